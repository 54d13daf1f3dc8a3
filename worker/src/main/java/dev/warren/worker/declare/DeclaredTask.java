package dev.warren.worker.declare;

import dev.warren.Calls;
import dev.warren.TaskApi;
import dev.warren.TaskKey;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.schedule.DurationText;
import dev.warren.wire.Turn;
import dev.warren.wire.TurnRule;
import dev.warren.wire.codec.SealedSubtypes;
import dev.warren.worker.Batch;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Retry;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.execute.TaskRateLimit;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.TaskRules;
import dev.warren.worker.outcome.RetryPolicy;
import dev.warren.worker.reflect.BeanMethod;
import dev.warren.worker.reflect.TaskParameter;
import dev.warren.worker.step.DurableRules;
import dev.warren.worker.step.OnceTransactions;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Proxy;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * A method that is a task, by its annotation or by an interface of its class.
 *
 * @param names its name, and then its aliases
 * @param annotation its rules; null if it has none
 * @param api the method that callers call, of an interface or with {@code @Stored}; or null
 * @param durable null if it lacks that annotation
 */
public record DeclaredTask(
    Method method,
    List<String> names,
    @Nullable Task annotation,
    Calls.@Nullable Declared api,
    @Nullable Durable durable) {

  private static final Logger log = LoggerFactory.getLogger(DeclaredTask.class);

  /**
   * Returns the tasks of a class.
   *
   * @param annotated its methods with {@link Task}
   * @param durable its methods with {@link Durable}
   * @throws ConfigurationException if one of its interfaces is wrong
   */
  public static List<DeclaredTask> of(
      Class<?> type, Map<Method, Task> annotated, Map<Method, Durable> durable) {
    Map<Method, DeclaredTask> tasks = new LinkedHashMap<>();
    annotated.forEach((method, task) -> {
      Calls.Declared single = DeclaredBatch.api(method);
      List<String> own = List.of(task.value());
      tasks.put(
          method,
          new DeclaredTask(method, single == null ? own : names(single, own), task, single, null));
    });
    durable.forEach((method, its) -> {
      Task task = annotated.get(method);
      String name = its.value().isEmpty() && task != null ? task.value() : its.value();
      if (task != null && !task.value().isEmpty() && !task.value().equals(name)) {
        throw new ConfigurationException(
            "%s is named '%s' by @Task and '%s' by @Durable; remove one name"
                .formatted(method, task.value(), name),
            null);
      }
      tasks.put(method, new DeclaredTask(method, List.of(name), task, null, its));
    });
    for (Class<?> api : apis(type)) {
      for (Calls.Declared declared : Calls.of(api).declared()) {
        Method method = implementation(type, declared.method());
        DeclaredTask known = tasks.get(method);
        List<String> names = names(declared, known == null ? List.of() : known.names);
        tasks.put(
            method,
            new DeclaredTask(method, names, annotated.get(method), declared, durable.get(method)));
      }
    }
    return List.copyOf(tasks.values());
  }

  /** Refuses a method with {@link Batch} that is none of these tasks. */
  public static void requireTasks(Set<Method> batched, Collection<DeclaredTask> tasks) {
    for (Method method : batched) {
      if (tasks.stream().noneMatch(task -> task.method.getName().equals(method.getName()))) {
        throw DeclaredBatch.wrong(method, "it needs @Task, too");
      }
    }
  }

  private static List<String> names(Calls.Declared declared, List<String> ofAnnotations) {
    Set<String> names = new LinkedHashSet<>(List.of(declared.task().name()));
    names.addAll(declared.aliases());
    names.addAll(ofAnnotations);
    names.remove("");
    return List.copyOf(names);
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

  /** Returns this task with the name of its class and its method, unless it has a name. */
  public DeclaredTask named(Class<?> type) {
    return name().isEmpty() && durable == null
        ? new DeclaredTask(
            method, List.of(type.getSimpleName() + "." + method.getName()), annotation, api, null)
        : this;
  }

  public String name() {
    return names.get(0);
  }

  /** The queue that its interface names, or null. */
  public @Nullable String queue() {
    return api == null ? null : api.queue();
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
            ? TaskRules.NONE.retrying(defaultRetries(registry))
            : new TaskRules(
                annotation.isolation(),
                duration("softTimeLimit", annotation.softTimeLimit()),
                duration("timeLimit", annotation.timeLimit()),
                retries(annotation, defaultRetries(registry)),
                quota(annotation));
    names.forEach(name -> registry.register(name, callable, rules));
    if (api != null) {
      registry.makeTyped(names);
    }
    registerTurn(registry);
    registerSlots(registry);
    DeclaredBatch.register(this, registry);
    if (durable != null) {
      if (isOnce()) {
        throw new ConfigurationException(
            "@Task(\"%s\") cannot have both @Durable and once; use stepOnce in it"
                .formatted(name()),
            null);
      }
      names.forEach(name ->
          registry.makeDurable(
              name, durableRules(durable), callable.beanClass(), () -> required(once.get())));
    }
  }

  public boolean isDurable() {
    return durable != null;
  }

  private DurableRules durableRules(Durable durable) {
    try {
      return new DurableRules(
          Retry.times(durable.tries()).backoff(durable.backoff()), List.of(durable.failOn()));
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException("@Durable(\"%s\"): %s".formatted(name(), e.getMessage()), e);
    }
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
    return tasks.stream().allMatch(task -> task.queue() == null)
        ? List.of()
        : tasks.stream()
            .map(task -> Objects.requireNonNullElse(task.queue(), defaultQueue))
            .distinct()
            .sorted()
            .toList();
  }

  private void registerSlots(TaskRegistry registry) {
    int slots = annotation == null ? 1 : annotation.slots();
    if (slots < 1) {
      throw new ConfigurationException(
          "@Task(\"%s\", slots = %d): a task takes at least one slot".formatted(name(), slots),
          null);
    }
    if (slots > 1) {
      names.forEach(name -> registry.takesSlots(name, slots));
    }
  }

  private void registerTurn(TaskRegistry registry) {
    String named = annotation == null ? "" : annotation.key();
    List<String> limits = annotation == null ? List.of() : List.of(annotation.limits());
    String cost = annotation == null ? "" : annotation.cost();
    int marked = markedKey();
    if (named.isEmpty() && cost.isEmpty() && limits.isEmpty() && marked < 0) {
      return;
    }
    List<String> known =
        Objects.requireNonNull(registry.parametersOf(name())).stream()
            .map(TaskParameter::name)
            .toList();
    String key = marked < 0 ? named : known.get(marked);
    if (!named.isEmpty() && !(named.equals(key) && known.contains(key))) {
      throw new ConfigurationException(
          "@Task(\"%s\", key = \"%s\"): the key is the name of a parameter, one of %s"
              .formatted(name(), named, marked < 0 ? known : "[" + key + "], which has @TaskKey"),
          null);
    }
    if (!cost.isEmpty() && !known.contains(cost)) {
      throw new ConfigurationException(
          "@Task(\"%s\", cost = \"%s\"): the cost is the name of a parameter, one of %s"
              .formatted(name(), cost, known),
          null);
    }
    if (limits.size() > Turn.MOST_LIMITS
        || !limits.stream().allMatch(Turn.NAME.asMatchPredicate())) {
      throw new ConfigurationException(
          "@Task(\"%s\"): limits are up to %d names of %s"
              .formatted(name(), Turn.MOST_LIMITS, Turn.NAME_RULE),
          null);
    }
    if (marked < 0 && !key.isEmpty() && registry.hidesArguments()) {
      log.info(
          "An engine without warren.payloads.keys cannot read the key '{}' of task {} from encoded arguments, and refuses a call"
              + " without a key. Mark the parameter with @TaskKey in its @TaskApi interface, or give"
              + " each call a key",
          key,
          name());
    }
    TurnRule turn =
        new TurnRule(
            key,
            known.indexOf(key),
            limits,
            registry.secrets().of(name()).areIn(key),
            isSealed(registry.argumentTypes(name()), known.indexOf(key)),
            cost,
            known.indexOf(cost));
    names.forEach(name -> registry.turnRules().put(name, turn));
  }

  private static boolean isSealed(List<JavaType> types, int place) {
    return place >= 0
        && place < types.size()
        && !SealedSubtypes.namesIn(types.get(place).getRawClass()).isEmpty();
  }

  /** The place of the parameter with {@link TaskKey} among the arguments; -1 if there is none. */
  private int markedKey() {
    int place = 0;
    for (Parameter parameter : api == null ? new Parameter[0] : api.method().getParameters()) {
      if (parameter.isAnnotationPresent(TaskKey.class)) {
        return place;
      }
      place += parameter.getType() == TaskContext.class ? 0 : 1;
    }
    return -1;
  }

  private @Nullable TaskRateLimit quota(Task task) {
    try {
      return TaskRateLimit.of(task.maxConcurrent(), task.rateLimit());
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException("@Task(\"%s\"): %s".formatted(name(), e.getMessage()), e);
    }
  }

  /** A durable task retries its steps instead. */
  private int defaultRetries(TaskRegistry registry) {
    return isDurable() ? 0 : registry.defaultRetries();
  }

  private RetryPolicy retries(Task task, int byDefault) {
    int most = task.maxRetries() == -1 ? byDefault : task.maxRetries();

    Duration backoff = duration("backoff", task.backoff());
    Duration maxBackoff = duration("maxBackoff", task.maxBackoff());
    boolean isFit = most >= 0 && task.jitter() >= 0 && task.jitter() <= 1;
    if (!isFit || backoff == null || maxBackoff == null) {
      if (most == 0) {
        return RetryPolicy.NONE;
      }
      throw new ConfigurationException(
          "@Task(\"%s\"): maxRetries must not be negative, jitter be 0 to 1, and backoff and"
                  .formatted(name())
              + " maxBackoff be there",
          null);
    }
    return new RetryPolicy(
        most,
        backoff,
        maxBackoff,
        task.jitter(),
        List.of(task.retryOn()),
        List.of(task.dontRetryOn()));
  }

  @Nullable Duration duration(String rule, String text) {
    if (text.isEmpty()) {
      return null;
    }
    // As in Spring's settings, a bare number is milliseconds, and a capital M is minutes.
    Duration duration = DurationText.parse(text.toLowerCase(Locale.ROOT), ChronoUnit.MILLIS);
    if (duration != null && !duration.isNegative() && !duration.isZero()) {
      return duration;
    }
    throw new ConfigurationException(
        "@Task(\"%s\", %s = \"%s\"): that is not a duration above zero, such as 30s or 500ms"
            .formatted(name(), rule, text),
        null);
  }
}
