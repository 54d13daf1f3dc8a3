package dev.warren.worker.reflect;

import dev.warren.WarrenException.ConfigurationException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kotlin.jvm.JvmClassMappingKt;
import kotlin.reflect.KClass;
import kotlin.reflect.KFunction;
import kotlin.reflect.KParameter;
import kotlin.reflect.KType;
import kotlin.reflect.jvm.KCallablesJvm;
import kotlin.reflect.jvm.ReflectJvmMapping;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A task in Kotlin: callers may omit parameters that are nullable or have a default value. Needs
 * {@code kotlin-reflect}, which Spring requires of applications in Kotlin anyway.
 */
public final class KotlinFunction {

  /** Stands for an argument that takes the parameter's default value. */
  static final Object DEFAULT = new Object();

  private static final String METADATA = "kotlin.Metadata";
  private static final String CONTINUATION = "kotlin.coroutines.Continuation";
  private static final boolean HAS_REFLECTION = hasReflection();

  private final KFunction<?> function;
  private final List<KParameter> parameters;

  private KotlinFunction(KFunction<?> function) {
    this.function = function;
    this.parameters = function.getParameters(); // the first one is the bean
  }

  /** A class of its own, because the JVM loads Kotlin's types when it verifies this call. */
  private static final class Access {
    /** For a public function of a private class. */
    static void open(KFunction<?> function) {
      KCallablesJvm.setAccessible(function, true);
    }
  }

  private static boolean hasReflection() {
    try {
      Class.forName("kotlin.reflect.full.KClasses");
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  /**
   * Returns the Kotlin function of a method; null if the method is not in Kotlin.
   *
   * @throws ConfigurationException for a {@code suspend} function, which no worker can run
   */
  public static @Nullable KotlinFunction of(Method method) {
    boolean isSuspending =
        Arrays.stream(method.getParameterTypes())
            .anyMatch(type -> type.getName().equals(CONTINUATION));
    if (isSuspending) {
      throw BeanMethod.refused(method, "remove suspend, and call runBlocking inside");
    }
    boolean isKotlin = isKotlin(method.getDeclaringClass());
    KFunction<?> function =
        isKotlin && HAS_REFLECTION ? ReflectJvmMapping.getKotlinFunction(method) : null;
    if (function == null || Modifier.isStatic(method.getModifiers())) {
      return null;
    }
    Access.open(function);
    return new KotlinFunction(function);
  }

  static boolean isKotlin(Class<?> type) {
    return Arrays.stream(type.getAnnotations())
        .anyMatch(annotation -> annotation.annotationType().getName().equals(METADATA));
  }

  /** Returns whether a mapper reads and writes value classes as their values. */
  public static boolean isKnownTo(JsonMapper mapper) {
    return mapper.registeredModules().stream()
        .anyMatch(module -> module.getClass().getName().endsWith(".KotlinModule"));
  }

  /** Returns whether a parameter or the result is of a value class other than {@code Result}. */
  public boolean hasValueClass() {
    return Stream.concat(
            parameters.stream().skip(1).map(KParameter::getType),
            Stream.of(function.getReturnType()))
        .map(KotlinFunction::valueClass)
        .anyMatch(type -> type != null && !type.getName().equals("kotlin.Result"));
  }

  /** Returns the value class of a parameter, which the Java method does not show; or null. */
  public @Nullable Class<?> valueClass(int index) {
    return valueClass(parameters.get(index + 1).getType());
  }

  private static @Nullable Class<?> valueClass(KType type) {
    return type.getClassifier() instanceof KClass<?> known && known.isValue()
        ? JvmClassMappingKt.getJavaClass(known)
        : null;
  }

  public @Nullable String name(int index) {
    return parameters.get(index + 1).getName();
  }

  /** Returns whether callers may omit the parameter at an index of the Java method. */
  public boolean isOptional(int index) {
    KParameter parameter = parameters.get(index + 1);
    return parameter.isOptional() || parameter.getType().isMarkedNullable();
  }

  /** Returns the value of an omitted parameter: {@link #DEFAULT} or null. */
  public @Nullable Object omitted(int index) {
    return parameters.get(index + 1).isOptional() ? DEFAULT : null;
  }

  /** Calls the function; {@link #DEFAULT} among the values selects a default value. */
  public @Nullable Object call(Object bean, @Nullable Object[] values) throws Throwable {
    Map<KParameter, @Nullable Object> arguments = new HashMap<>();
    arguments.put(parameters.get(0), bean);
    for (int i = 0; i < values.length; i++) {
      if (values[i] != DEFAULT) {
        arguments.put(parameters.get(i + 1), values[i]);
      }
    }
    try {
      return function.callBy(arguments);
    } catch (Exception e) { // Kotlin does not declare what it throws
      throw e instanceof InvocationTargetException thrown ? thrown.getTargetException() : e;
    }
  }
}
