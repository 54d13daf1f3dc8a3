package dev.warren.worker.execute;

import dev.warren.Calls;
import dev.warren.TaskApi;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.Turn;
import dev.warren.wire.TurnRule;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Task;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * A method that is a task, by its annotation or by an interface of its class.
 *
 * @param names its name, and then its aliases
 * @param annotation its rules; null if it has none
 * @param queue the queue that its interface names, or null
 */
public record DeclaredTask(
    Method method, List<String> names, @Nullable Task annotation, @Nullable String queue) {

  /** Durations as Spring reads them, which a worker may not have. */
  private static final Pattern DURATION =
      Pattern.compile("\\+?([0-9]{1,18})(ns|us|ms|s|m|h|d|)", Pattern.CASE_INSENSITIVE);

  private static final Map<String, ChronoUnit> UNITS =
      Map.of(
          "ns",
          ChronoUnit.NANOS,
          "us",
          ChronoUnit.MICROS,
          "ms",
          ChronoUnit.MILLIS,
          "",
          ChronoUnit.MILLIS,
          "s",
          ChronoUnit.SECONDS,
          "m",
          ChronoUnit.MINUTES,
          "h",
          ChronoUnit.HOURS,
          "d",
          ChronoUnit.DAYS);

  /**
   * Returns the tasks of a class.
   *
   * @param annotated its methods with {@link Task}
   * @throws ConfigurationException if one of its interfaces is wrong
   */
  public static List<DeclaredTask> of(Class<?> type, Map<Method, Task> annotated) {
    Map<Method, DeclaredTask> tasks = new LinkedHashMap<>();
    annotated.forEach(
        (method, task) ->
            tasks.put(method, new DeclaredTask(method, List.of(task.value()), task, null)));
    for (Class<?> api : apis(type)) {
      for (Calls.Declared declared : Calls.of(api).declared()) {
        Method method = implementation(type, declared.method());
        DeclaredTask known = tasks.get(method);
        Set<String> names = new LinkedHashSet<>(List.of(declared.task().name()));
        names.addAll(declared.aliases());
        names.addAll(known == null ? List.of() : known.names);
        names.remove("");
        tasks.put(
            method,
            new DeclaredTask(method, List.copyOf(names), annotated.get(method), declared.queue()));
      }
    }
    return List.copyOf(tasks.values());
  }

  /**
   * Returns the interfaces with {@link TaskApi} that a class implements. A stub implements none: it
   * only calls.
   */
  public static Set<Class<?>> apis(Class<?> type) {
    Set<Class<?>> apis = new LinkedHashSet<>();
    if (!type.isInterface() && !Proxy.isProxyClass(type)) {
      addApis(type, apis);
    }
    return apis;
  }

  private static void addApis(@Nullable Class<?> type, Set<Class<?>> apis) {
    if (type != null) {
      if (type.isAnnotationPresent(TaskApi.class)) {
        apis.add(type);
      }
      Arrays.stream(type.getInterfaces()).forEach(parent -> addApis(parent, apis));
      addApis(type.getSuperclass(), apis);
    }
  }

  /**
   * The method as it is written, and not a bridge to it: only that has the types and names of the
   * parameters.
   */
  private static Method implementation(Class<?> type, Method declared) {
    List<Class<?>> wanted = parameters(type, declared);
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
      for (Method method : owner.getDeclaredMethods()) {
        if (!method.isBridge()
            && method.getName().equals(declared.getName())
            && parameters(type, method).equals(wanted)) {
          return method;
        }
      }
    }
    return declared; // a default method of another interface implements it
  }

  private static List<Class<?>> parameters(Class<?> type, Method method) {
    TypeFactory types = TypeFactory.createDefaultInstance();
    JavaType owner = types.constructType(type).findSuperType(method.getDeclaringClass());
    return Arrays.stream(method.getGenericParameterTypes())
        .<Class<?>>map(
            parameter -> types.resolveMemberType(parameter, owner.getBindings()).getRawClass())
        .toList();
  }

  public String name() {
    return names.get(0);
  }

  public boolean isOnce() {
    return annotation != null && annotation.once();
  }

  /**
   * Registers this task under all its names, which share its limits.
   *
   * @throws ConfigurationException if a name is taken, or a rule is wrong
   */
  public void register(TaskRegistry registry, BeanMethod callable) {
    register(registry, callable, () -> null);
  }

  /**
   * As above.
   *
   * @param once the transactions for steps of a durable task; null if there is no database
   */
  public void register(
      TaskRegistry registry,
      BeanMethod callable,
      Supplier<OnceTransactions.@Nullable OfTask> once) {
    TaskRules rules =
        annotation == null
            ? TaskRules.NONE
            : new TaskRules(
                annotation.isolation(),
                duration("softTimeLimit", annotation.softTimeLimit()),
                duration("timeLimit", annotation.timeLimit()),
                retries(annotation),
                quota(annotation));
    names.forEach(name -> registry.register(name, callable, rules));
    if (annotation != null && (annotation.limits().length > 0 || !annotation.key().isEmpty())) {
      TurnRule turn =
          turnRule(
              annotation,
              Objects.requireNonNull(registry.parametersOf(name())),
              registry.secrets().of(name()));
      names.forEach(name -> registry.turnRules().put(name, turn));
    }
    if (isDurable()) {
      if (isOnce()) {
        throw new ConfigurationException(
            "@Task(\"%s\") cannot have both durable and once; use stepOnce in it".formatted(name()),
            null);
      }
      names.forEach(name -> registry.makeDurable(name, () -> required(once.get())));
    }
  }

  public boolean isDurable() {
    return annotation != null && annotation.durable();
  }

  private static OnceTransactions.OfTask required(OnceTransactions.@Nullable OfTask once) {
    if (once == null) {
      throw new DoNotRetry(
          "stepOnce needs a database: add the dependency dev.warren:warren-jdbc-spring-boot-starter, and configure a data source");
    }
    return once;
  }

  /** Returns the queues for these tasks, if an interface names one; else none. */
  public static List<String> queues(Collection<DeclaredTask> tasks, String defaultQueue) {
    return tasks.stream().allMatch(task -> task.queue == null)
        ? List.of()
        : tasks.stream()
            .map(task -> Objects.requireNonNullElse(task.queue, defaultQueue))
            .distinct()
            .sorted()
            .toList();
  }

  private TurnRule turnRule(Task task, List<TaskParameter> parameters, SecretPlaces secrets) {
    List<String> known = parameters.stream().map(TaskParameter::name).toList();
    if (!task.key().isEmpty() && !known.contains(task.key())) {
      throw new ConfigurationException(
          "@Task(\"%s\", key = \"%s\"): the key is the name of a parameter, one of %s"
              .formatted(name(), task.key(), known),
          null);
    }
    if (task.limits().length > Turn.MOST_LIMITS
        || !Arrays.stream(task.limits()).allMatch(Turn.NAME.asMatchPredicate())) {
      throw new ConfigurationException(
          "@Task(\"%s\"): limits are up to %d names of %s"
              .formatted(name(), Turn.MOST_LIMITS, Turn.NAME_RULE),
          null);
    }
    return new TurnRule(
        task.key(), known.indexOf(task.key()), List.of(task.limits()), secrets.areIn(task.key()));
  }

  private @Nullable TaskRateLimit quota(Task task) {
    try {
      return TaskRateLimit.of(task.maxConcurrent(), task.rateLimit());
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException("@Task(\"%s\"): %s".formatted(name(), e.getMessage()), e);
    }
  }

  private RetryPolicy retries(Task task) {

    Duration backoff = duration("backoff", task.backoff());
    Duration maxBackoff = duration("maxBackoff", task.maxBackoff());
    boolean isFit = task.maxRetries() >= 0 && task.jitter() >= 0 && task.jitter() <= 1;
    if (!isFit || backoff == null || maxBackoff == null) {
      if (task.maxRetries() == 0) {
        return RetryPolicy.NONE;
      }
      throw new ConfigurationException(
          "@Task(\"%s\"): maxRetries must not be negative, jitter be 0 to 1, and backoff and"
                  .formatted(name())
              + " maxBackoff be there",
          null);
    }
    return new RetryPolicy(
        task.maxRetries(),
        backoff,
        maxBackoff,
        task.jitter(),
        List.of(task.retryOn()),
        List.of(task.dontRetryOn()));
  }

  private @Nullable Duration duration(String rule, String text) {
    if (text.isEmpty()) {
      return null;
    }
    try {
      Duration duration = parse(text);
      if (!duration.isNegative() && !duration.isZero()) {
        return duration;
      }
    } catch (DateTimeException | ArithmeticException e) { // reported below
    }
    throw new ConfigurationException(
        "@Task(\"%s\", %s = \"%s\"): that is not a duration, such as 30s or 500ms"
            .formatted(name(), rule, text),
        null);
  }

  private static Duration parse(String text) {
    Matcher simple = DURATION.matcher(text);
    return simple.matches()
        ? Duration.of(
            Long.parseLong(simple.group(1)),
            Objects.requireNonNull(UNITS.get(simple.group(2).toLowerCase(Locale.ROOT))))
        : Duration.parse(text);
  }
}
