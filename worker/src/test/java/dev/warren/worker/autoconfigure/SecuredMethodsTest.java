package dev.warren.worker.autoconfigure;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.autoconfigure.ContextSettings;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Stored;
import dev.warren.worker.Task;
import dev.warren.worker.TaskInterceptor;
import dev.warren.worker.execute.TaskRegistry;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.Advisor;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.access.annotation.Secured;
import org.springframework.security.access.prepost.PostAuthorize;
import org.springframework.security.access.prepost.PostFilter;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.access.prepost.PreFilter;
import org.springframework.security.authorization.method.AuthorizationManagerAfterMethodInterceptor;
import org.springframework.security.authorization.method.AuthorizationManagerBeforeMethodInterceptor;
import org.springframework.security.authorization.method.PostFilterAuthorizationMethodInterceptor;
import org.springframework.security.authorization.method.PreFilterAuthorizationMethodInterceptor;

@NullMarked
class SecuredMethodsTest {
  private static final WireFormat WIRE = new WireFormat(1 << 20);

  /** The advisors that {@code @EnableMethodSecurity} registers. */
  static class MethodSecurity {
    @Bean
    Advisor preAuthorize() {
      return AuthorizationManagerBeforeMethodInterceptor.preAuthorize();
    }

    @Bean
    Advisor postAuthorize() {
      return AuthorizationManagerAfterMethodInterceptor.postAuthorize();
    }

    @Bean
    Advisor preFilter() {
      return new PreFilterAuthorizationMethodInterceptor();
    }

    @Bean
    Advisor postFilter() {
      return new PostFilterAuthorizationMethodInterceptor();
    }

    @Bean
    Advisor secured() {
      return AuthorizationManagerBeforeMethodInterceptor.secured();
    }

    @Bean
    Advisor jsr250() {
      return AuthorizationManagerBeforeMethodInterceptor.jsr250();
    }
  }

  public static class OnMethod {
    @Stored
    @PreAuthorize("hasRole('ADMIN')")
    public void lock() {}
  }

  @Secured("ROLE_ADMIN")
  public static class OnClass {
    @Stored
    public void lock() {}
  }

  @RolesAllowed("ADMIN")
  public interface Admin {
    void lock();
  }

  public static class OnInterface implements Admin {
    @Stored
    @Override
    public void lock() {}
  }

  @Retention(RetentionPolicy.RUNTIME)
  @PreAuthorize("@rules.allow()")
  @interface Allowed {}

  public static class ByMetaAnnotation {
    @Stored
    @Allowed
    public void lock() {}
  }

  public static class FiltersArguments {
    @Stored
    @PreFilter("filterObject.equals(principal.username)")
    public void lock(List<String> users) {}
  }

  public static class ChecksResult {
    @Task("owner")
    @PostAuthorize("returnObject == authentication.name")
    public String owner() {
      return "ada";
    }
  }

  public static class FiltersResult {
    @Task("owners")
    @PostFilter("hasPermission(filterObject, 'read')")
    public List<String> owners() {
      return List.of();
    }
  }

  @PreAuthorize("hasRole('ADMIN')")
  @RolesAllowed("ADMIN")
  public static class OpenToAll {
    @Stored
    @PreAuthorize("permitAll()")
    @PermitAll
    @PreFilter("filterObject.length() < #max")
    public void lock(List<String> users, int max) {}
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        OnMethod.class,
        OnClass.class,
        OnInterface.class,
        ByMetaAnnotation.class,
        FiltersArguments.class,
        ChecksResult.class,
        FiltersResult.class
      })
  void aSecuredTaskStopsTheStartUnlessThePrincipalTravels(Class<?> bean) {
    assertThatThrownBy(
            () -> startWorker(false, beans -> beans.register(MethodSecurity.class, bean)))
        .hasMessageContainingAll(bean.getSimpleName(), "warren.context.principal=true");
    assertThatCode(() -> startWorker(true, beans -> beans.register(MethodSecurity.class, bean)))
        .doesNotThrowAnyException();
  }

  @Test
  void anApplicationThatOnlyStoresCallsIsRefusedToo() {
    try (AnnotationConfigApplicationContext beans = context(false)) {
      beans.register(MethodSecurity.class, OnMethod.class);

      assertThatThrownBy(beans::refresh).hasMessageContaining("warren.context.principal=true");
    }
  }

  @Test
  void aTaskThatCanRunWithoutTheSettingIsNotRefused() {
    startWorker(false, beans -> beans.register(OnMethod.class)); // method security is off
    startWorker(false, beans -> beans.register(MethodSecurity.class, OpenToAll.class));
    startWorker(
        false,
        beans -> {
          beans.register(MethodSecurity.class, OnMethod.class);
          beans.registerBean(TaskInterceptor.class, () -> (_, next) -> next.call());
        });
  }

  private static AnnotationConfigApplicationContext context(boolean carriesPrincipal) {
    AnnotationConfigApplicationContext beans = new AnnotationConfigApplicationContext();
    beans.registerBean(WireFormat.class, () -> WIRE);
    beans.registerBean(
        ContextSettings.class, () -> new ContextSettings(null, null, carriesPrincipal, null));
    beans.register(StoredMethodsAutoConfiguration.class);
    return beans;
  }

  private static void startWorker(
      boolean carriesPrincipal, Consumer<AnnotationConfigApplicationContext> application) {
    try (AnnotationConfigApplicationContext beans = context(carriesPrincipal)) {
      application.accept(beans);
      beans.refresh();
      new TaskBeans(beans, new TaskRegistry(WIRE)).register();
    }
  }
}
