package dev.warren.autoconfigure;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.util.ClassUtils;

/**
 * The answer of a health indicator, for every version of Spring Boot. Internal.
 *
 * @param status {@code UP}, {@code DOWN} or {@code OUT_OF_SERVICE}
 */
public record HealthReport(String status, Map<String, Object> details) {

  /** The interface of Spring Boot 3, which has it in another package than Boot 4. */
  public static final String BOOT_3 = "org.springframework.boot.actuate.health.HealthIndicator";

  /** Returns {@code UP} or {@code DOWN}. */
  public static HealthReport of(boolean isUp, Map<String, Object> details) {
    return new HealthReport(isUp ? "UP" : "DOWN", details);
  }

  /** The indicators of Spring Boot 4. */
  public static final class Boot4 {

    private Boot4() {}

    /** Returns an indicator that asks for a report at each check. */
    public static HealthIndicator indicator(Supplier<HealthReport> check) {
      return () -> {
        HealthReport report = check.get();
        return Health.status(report.status()).withDetails(report.details()).build();
      };
    }
  }

  /**
   * An indicator of Spring Boot 3, whose classes Warren is not compiled with. Spring creates a
   * factory early, to learn its type, so the check must find its beans only when it runs.
   */
  public static final class Boot3 implements FactoryBean<Object> {

    private final ClassLoader loader = HealthReport.class.getClassLoader();
    private final Supplier<HealthReport> check;

    /** Creates an indicator that asks for a report at each check. */
    public Boot3(Supplier<HealthReport> check) {
      this.check = check;
    }

    @Override
    public Class<?> getObjectType() {
      return ClassUtils.resolveClassName(BOOT_3, loader);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    public Object getObject() {
      return Proxy.newProxyInstance(
          loader,
          new Class<?>[] {getObjectType()},
          (proxy, method, arguments) ->
              switch (method.getName()) {
                case "health" -> health(method.getReturnType());
                case "equals" -> proxy == arguments[0];
                case "hashCode", "toString" -> method.invoke(this);
                default -> InvocationHandler.invokeDefault(proxy, method, arguments);
              });
    }

    private Object health(Class<?> type) throws ReflectiveOperationException {
      HealthReport report = check.get();
      Object builder = type.getMethod("status", String.class).invoke(null, report.status());
      builder.getClass().getMethod("withDetails", Map.class).invoke(builder, report.details());
      return builder.getClass().getMethod("build").invoke(builder);
    }
  }
}
