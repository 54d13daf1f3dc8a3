package dev.warren.worker.execute;

import dev.warren.ContextCarrier;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.process.WorkerObjects;
import dev.warren.wire.ChunkItems;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.Payloads;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.SharedValues;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TurnRule;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.DroppedFields;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.CodeVersion;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.Ticket;
import dev.warren.worker.CeleryProperties;
import dev.warren.worker.TaskInterceptor;
import dev.warren.worker.batch.BatchMessage;
import dev.warren.worker.batch.BatchRules;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.outcome.PythonNames;
import dev.warren.worker.outcome.SecretTexts;
import dev.warren.worker.outcome.TaskArgumentException;
import dev.warren.worker.outcome.ThrownError;
import dev.warren.worker.reflect.BeanMethod;
import dev.warren.worker.reflect.BuildId;
import dev.warren.worker.reflect.TaskParameter;
import dev.warren.worker.step.DurableRules;
import dev.warren.worker.step.OnceTransactions;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * The tasks that a worker knows, by name. A worker runs only registered tasks: it never looks up
 * anything in a message as a class, a bean or an expression. The registry is filled before the
 * worker starts, and then read by all slots. Later, only the rules change, and a pool adds the
 * methods that it names to its own processes.
 */
public final class TaskRegistry {

  private final JsonMapper mapper;
  private final Payloads payloads;
  private final SharedValues shared;
  private final WireFormat wire;
  private final Set<String> replaced = ConcurrentHashMap.newKeySet();
  private volatile Supplier<@Nullable String> ownIntake = () -> null;
  private int defaultRetries; // set before any task is registered
  private final Map<String, SecretPlaces> secrets = new ConcurrentHashMap<>();
  private final PythonNames pythonNames;
  private final PythonValues pythonValues;
  private final Map<String, TaskHandler> handlers = new ConcurrentHashMap<>();
  private final Map<String, TaskMethod> methods = new ConcurrentHashMap<>();
  private final Map<String, TaskRules> rules = new ConcurrentHashMap<>();
  private final Map<String, TurnRule> turnRules = new ConcurrentHashMap<>();
  private final Map<String, DurableRules> durable = new TreeMap<>();
  private final Map<String, Supplier<OnceTransactions.OfTask>> transactionsOfSteps =
      new HashMap<>();
  private final Map<String, BatchRules> batches = new HashMap<>();
  private final Map<String, Integer> slots =
      new ConcurrentHashMap<>(); // of the tasks that take several
  private final BuildId build = new BuildId();
  private final Set<String> onceNames = new HashSet<>();
  private final List<TaskInterceptor> around = new ArrayList<>(); // the innermost first
  private final Set<String> lookedUp = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Consumer<String> beforeFirstCall;
  private volatile DeclaredSchedules schedules = DeclaredSchedules.NONE;

  /** Creates a registry with the tasks that every Celery worker knows. */
  public TaskRegistry(WireFormat wire) {
    this(wire, Map.of(), CeleryProperties.Results.JSON);
  }

  /**
   * As the first.
   *
   * @param exceptions Python exception classes by Java exception class
   * @param results how results are written for Celery's callers
   */
  public TaskRegistry(
      WireFormat wire, Map<String, String> exceptions, CeleryProperties.Results results) {
    this.wire = wire;
    this.mapper = wire.mapper();
    this.payloads = wire.payloads();
    this.shared =
        new SharedValues(payloads, mapper, secrets -> SecretTexts.ofThisThread().add(secrets));
    this.pythonNames = new PythonNames(exceptions);
    this.pythonValues = new PythonValues(mapper, results);
    handlers.put(ChunkMessage.name(false), new MapTask(this, false));
    handlers.put(ChunkMessage.name(true), new MapTask(this, true));
    handlers.put(AccumulateTask.NAME, new AccumulateTask());
    handlers.put(PlanFormat.ERASE, new EraseTask(payloads, () -> null));
  }

  /** Sets the retries of the tasks that are registered from now on, and name none. Returns this. */
  public TaskRegistry retryingByDefault(int retries) {
    defaultRetries = retries;
    return this;
  }

  public int defaultRetries() {
    return defaultRetries;
  }

  /** As below, without rules. */
  public void register(String name, Object bean, Method method) {
    register(name, BeanMethod.of(bean, method), TaskRules.NONE);
  }

  /**
   * Registers a method of a bean that may have a proxy.
   *
   * @throws ConfigurationException if the name is taken, or the method cannot be a task
   */
  public void register(String name, BeanMethod method, TaskRules itsRules) {
    if (name.isBlank() || name.startsWith("celery.")) {
      throw new ConfigurationException(
          "@Task(\"%s\") on %s: a task needs a name that does not start with 'celery.'"
              .formatted(name, method.written()),
          null);
    }
    TaskMethod task = new TaskMethod(method, mapper, shared);
    TaskMethod other = methods.putIfAbsent(name, task);
    if (other != null) {
      throw new ConfigurationException(
          "two tasks are named '%s': %s and %s; rename one".formatted(name, other, task), null);
    }
    WorkerObjects.add(method.receiver());
    TaskHandler handler = task;
    for (TaskInterceptor interceptor : around) {
      handler = new InterceptedTask(interceptor, handler);
    }
    rules.put(name, itsRules);
    handlers.put(name, handler);
    if (!task.secrets().isEmpty()) {
      secrets.put(name, task.secrets());
    }
  }

  /** Returns whether a method of this class is registered under a name. */
  public boolean has(String name, Class<?> owner) {
    TaskMethod method = methods.get(name);
    return method != null && method.isOf(owner);
  }

  /** Returns the object on which a task runs; null if there is no such task. */
  public @Nullable Object receiverOf(String name) {
    TaskMethod method = methods.get(name);
    return method == null ? null : method.receiver();
  }

  /**
   * Sets what may register or refuse a task when it is first met. Only a pool's process has that.
   */
  public void beforeFirstCall(Consumer<String> lookup) {
    beforeFirstCall = lookup;
  }

  /** Returns whether there is a task, or a pool may name one. */
  public boolean expectsTasks() {
    return !methods.isEmpty() || beforeFirstCall != null;
  }

  /** Lets each call of a name fail, because its method cannot be registered. */
  public void refuse(String name, RuntimeException why) {
    handlers.put(
        name,
        (args, kwargs, context) -> {
          throw why;
        });
  }

  private void lookUp(String name) {
    Consumer<String> lookup = beforeFirstCall;
    if (lookup != null && !lookedUp.contains(name)) {
      synchronized (this) {
        if (!lookedUp.contains(name)) {
          lookup.accept(name);
          if (handlers.containsKey(name)) {
            lookedUp.add(name);
          }
        }
      }
    }
  }

  /** Records that an interface declares a registered method, so that Java reads its result. */
  public void makeTyped(List<String> names) {
    names.forEach(name -> Objects.requireNonNull(methods.get(name)).makeTyped());
  }

  private ResultForm resultForm(String name) {
    return Objects.requireNonNull(methods.get(name)).resultForm();
  }

  /** Lets a registered method run many calls at once. */
  public void makeBatch(
      String name, int size, Duration maxWait, int maxBytes, boolean halveOnFailure) {
    TaskMethod method = Objects.requireNonNull(methods.get(name));
    batches.put(
        name, new BatchRules(size, maxWait, maxBytes, halveOnFailure, method.keyParameters()));
    handlers.put(name, BatchTask.innermost(method));
  }

  /** The types of the arguments that a registered method takes of one call. */
  public List<JavaType> argumentTypes(String name) {
    return Objects.requireNonNull(methods.get(name)).argumentTypes();
  }

  /** How the calls of a task are gathered; null if each runs by itself. */
  public @Nullable BatchRules batchRules(String name) {
    return batches.get(name);
  }

  /** Returns the calls that share the failure of a batch; null if it is none, or is halved. */
  @Nullable List<TaskMessage> callsThatFailWith(TaskMessage task) {
    return failsAsAWhole(task.task()) ? BatchMessage.callsIn(task.args()) : null;
  }

  /** Returns whether a task has batches that are not halved when they fail. */
  boolean failsAsAWhole(String name) {
    BatchRules its = batches.get(name);
    return its != null && !its.halveOnFailure();
  }

  public void takesSlots(String name, int count) {
    slots.put(name, count);
  }

  /** How many slots the task of a message, or of its items, takes. */
  public int slotsOf(TaskMessage task) {
    return slots.isEmpty() ? 1 : slots.getOrDefault(ChunkMessage.called(task), 1);
  }

  /** Whether a codec hides even short arguments from the engine. */
  public boolean hidesArguments() {
    return payloads.encodesAll();
  }

  /** Lets a registered method run in the transactions of {@code once}. */
  public void runOnce(String name, OnceTransactions.OfTask transactions, WireFormat wire) {
    onceNames.add(name);
    handlers.computeIfPresent(
        name, (task, method) -> new OnceTask(method, transactions, wire, resultForm(name)));
  }

  /** Lets an erasure reach the results of {@code once}. */
  public void eraseIn(Supplier<@Nullable OnceTransactions> transactions) {
    handlers.put(PlanFormat.ERASE, new EraseTask(payloads, transactions));
  }

  /** Whether the task of this name takes effect once. */
  public boolean isOnce(String name) {
    return onceNames.contains(name);
  }

  /**
   * Gives a registered method its steps.
   *
   * @param once the transactions of its steps that take effect once; throws if there are none
   */
  public void makeDurable(
      String name, DurableRules its, Class<?> owner, Supplier<OnceTransactions.OfTask> once) {
    durable.put(name, its);
    build.add(owner);
    transactionsOfSteps.put(name, once);
    handlers.put(PlanFormat.FENCE, new FenceTask(transactionsOfSteps, payloads));
    handlers.computeIfPresent(name, (task, method) -> new DurableMethod(method, its, once));
  }

  /** Whether the task of this name has steps. */
  public boolean isDurable(String name) {
    return durable.containsKey(name);
  }

  /** The names of the tasks that have steps, sorted. */
  public Set<String> durableNames() {
    return Collections.unmodifiableSet(durable.keySet());
  }

  /** The build that has these tasks. */
  public BuildId build() {
    return build;
  }

  /** Returns the code of a task; null if the worker has no durable task, and so no build id. */
  public @Nullable CodeVersion codeOf(String name) {
    return code(isDurable(name));
  }

  /** As {@link #codeOf}, for all tasks with steps, or all without. */
  public @Nullable CodeVersion code(boolean hasSteps) {
    return durable.isEmpty() ? null : build.code(hasSteps);
  }

  @SuppressWarnings("try") // the scope is only closed
  private static TaskInterceptor restoring(ContextCarrier carrier) {
    return (context, next) -> {
      try (AutoCloseable restored = carrier.restore(context.headers())) {
        return next.call();
      }
    };
  }

  /**
   * Puts interceptors around all methods that are registered, with the first one outermost, inside
   * the context that carriers restore.
   */
  public void intercept(List<ContextCarrier> carriers, List<TaskInterceptor> interceptors) {
    List<TaskInterceptor> all =
        Stream.concat(carriers.stream().map(TaskRegistry::restoring), interceptors.stream())
            .toList();
    for (TaskInterceptor interceptor : all.reversed()) {
      around.add(interceptor);
      for (String name : methods.keySet()) {
        handlers.computeIfPresent(name, (task, inner) -> new InterceptedTask(interceptor, inner));
      }
    }
  }

  /**
   * The rules of the task that a message runs. For a chunk, the rules of the items' task, without
   * retries if it comes from Celery's clients.
   */
  TaskRules rules(TaskMessage task) {
    String called = ChunkMessage.called(task);
    lookUp(called);
    TaskRules its = rules.getOrDefault(called, TaskRules.NONE);
    return called.equals(task.task()) || ChunkMessage.isItemized(task) ? its : its.withoutRetries();
  }

  /** Returns the limits on a task's concurrency and rate in this worker; null if it has none. */
  public @Nullable TaskRateLimit quota(TaskMessage task) {
    return rules(task).quota();
  }

  /** Returns the format of values. */
  public WireFormat wire() {
    return wire;
  }

  /**
   * Returns how the items of a chunk go on if it must not run; else null. That is so after a lost
   * worker, and if a rule of the task counts single calls. A store itself holds an item to the
   * rules beside a rate.
   */
  public ChunkReport.@Nullable Rest apart(TaskMessage chunk) {
    if (!ChunkMessage.isItemized(chunk)) {
      return null;
    }
    String name = ChunkMessage.called(chunk);
    TaskRateLimit quota = rules.getOrDefault(name, TaskRules.NONE).quota();
    if ((quota != null && quota.rate() != null)
        || (!ChunkMessage.isStored(chunk) && countsSingleCalls(name) && !isCalls(chunk))) {
      return ChunkReport.Rest.ALWAYS_APART;
    }
    return chunk.lostAttempts() > 0 ? ChunkReport.Rest.APART : null;
  }

  private static boolean isCalls(TaskMessage chunk) {
    ChunkItems packed = ChunkItems.in(chunk);
    return packed != null && packed.areCalls();
  }

  private boolean countsSingleCalls(String name) {
    TurnRule turns = turnRules.get(name);
    return batches.containsKey(name)
        || isOnce(name)
        || isDurable(name)
        || replaced.contains(name)
        || (turns != null && !turns.limits().isEmpty());
  }

  /** Notes that a task replaces itself, which it cannot do in a chunk. */
  public void keepApart(String name) {
    replaced.add(name);
  }

  /** Returns whether calls of a task may run one after the other, without a rule between them. */
  public boolean isPlain(String name) {
    TaskRules its = rules.get(name);
    return its != null
        && its.quota() == null
        && slots.getOrDefault(name, 1) == 1
        && !countsSingleCalls(name);
  }

  PythonValues pythonValues() {
    return pythonValues;
  }

  PythonNames pythonNames() {
    return pythonNames;
  }

  /** The rules of a registered method; null if there is none of that name. */
  public @Nullable TaskRules rulesOf(String name) {
    return rules.get(name);
  }

  /**
   * Changes the rate limit of a task. Does not block.
   *
   * @param rate as {@code 10/s}; empty for no limit
   * @return false if there is no such task
   * @throws IllegalArgumentException if the rate is invalid
   */
  public boolean limitRate(String name, String rate) {
    TaskRules changed = rules.computeIfPresent(name, (task, its) -> its.withQuota());
    if (changed == null || changed.quota() == null) {
      return false;
    }
    changed.quota().changeRate(rate);
    return true;
  }

  /**
   * Changes the time limits of a task, from its next attempt on.
   *
   * @param soft the time before an interrupt asks the task to end; null for the worker's default
   * @param hard the time before the task fails; null for the worker's default
   * @return false if there is no such task
   */
  public boolean limitTime(String name, @Nullable Duration soft, @Nullable Duration hard) {
    return rules.computeIfPresent(name, (task, its) -> its.limitedTo(soft, hard)) != null;
  }

  /** Why a registered method does not take these arguments; null if it does. Calls nothing. */
  public @Nullable String misfit(String name, JsonNode args, JsonNode kwargs) {
    Map<String, JsonNode> named = new LinkedHashMap<>();
    kwargs.forEachEntry(named::put);
    try {
      Objects.requireNonNull(methods.get(name)).bind(args.valueStream().toList(), named);
      return null;
    } catch (TaskArgumentException e) {
      return e.getMessage();
    }
  }

  /**
   * As above, for a task from the wire, whose arguments may be encoded or secret.
   *
   * @param takesResult whether the first argument stands for a result that is still to come
   * @param risks gets a message for each field that seems renamed
   */
  @Nullable String misfit(TaskMessage task, boolean takesResult, List<String> risks) {
    TaskMethod method = Objects.requireNonNull(methods.get(task.task()));
    TaskHandler binding =
        (args, kwargs, context) -> {
          List<JsonNode> values = new ArrayList<>(args);
          if (takesResult) {
            values.set(0, MissingNode.getInstance());
          }
          if (ThreadExecutor.isStoredByJava(task)) {
            return method.bindInFull(values, kwargs);
          }
          Set<DroppedFields.Dropped> dropped = new LinkedHashSet<>();
          DroppedFields.during(dropped::add, () -> method.bind(values, kwargs));
          values.addAll(kwargs.values());
          dropped.stream()
              .filter(field -> field.isRenamedIn(values))
              .forEach(field -> risks.add(field.message()));
          return null;
        };
    try {
      new EncodedTask(binding, method.secrets(), payloads, ResultForm.NONE)
          .call(
              ThreadExecutor.args(task),
              ThreadExecutor.kwargs(task),
              RunningTask.uncalled(task.task()));
      return null;
    } catch (Throwable e) { // a type's own code may throw anything
      return ThrownError.of(e).message();
    } finally {
      SecretTexts.endRun();
    }
  }

  /** The parameters of a registered method; null if there is none of that name. */
  public @Nullable List<TaskParameter> parametersOf(String name) {
    TaskMethod method = methods.get(name);
    return method == null ? null : method.parameters();
  }

  /** The secrets of the registered methods, also of those that are registered later. */
  public SecretCalls secrets() {
    return new SecretCalls(Collections.unmodifiableMap(secrets));
  }

  /** Sets the schedules of the registered tasks. */
  public void declare(DeclaredSchedules declared) {
    schedules = declared;
  }

  /** The schedules of the registered tasks. */
  public DeclaredSchedules schedules() {
    return schedules;
  }

  /** The names of all registered methods, sorted. */
  public Set<String> names() {
    return new TreeSet<>(methods.keySet());
  }

  /** Whether this worker can run a task. */
  public boolean knows(TaskMessage task) {
    lookUp(ChunkMessage.called(task));
    return handlers.containsKey(task.task());
  }

  /** Sets how to find the intake of this application's own engine, which is null without one. */
  public void ownStore(Supplier<@Nullable String> intake) {
    ownIntake = intake;
  }

  /** A stored method is its application's own, also if another one has a method of that name. */
  public boolean isOfAnotherStore(TaskMessage task, WireMessage message) {
    String own = ownIntake.get();
    String its = own == null ? null : Ticket.intake(message.headers());
    if (its == null || its.equals(own)) {
      return false;
    }
    TaskMethod method = methods.get(ChunkMessage.called(task));
    return method != null && method.isStored();
  }

  /** The outcome of a task that this worker does not know. */
  public Outcome unknown(TaskMessage task) {
    return Outcome.unknownTask(unknown(task.task()));
  }

  private String unknown(String name) {
    return "no worker that saw it knows task '%s'; this one knows %s%s"
        .formatted(
            name,
            names(),
            beforeFirstCall != null && methods.isEmpty()
                ? "; name its class: warren.pool(4, MyTasks.class)"
                : "");
  }

  public @Nullable Object call(
      String name, List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context)
      throws Throwable {
    return handler(name).call(args, kwargs, context);
  }

  /**
   * The handler of a task.
   *
   * @throws UnknownTaskException if there is no task of that name
   */
  TaskHandler handler(String name) throws UnknownTaskException {
    lookUp(name);
    TaskHandler handler = handlers.get(name);
    if (handler == null) {
      throw new UnknownTaskException(unknown(name));
    }
    TaskMethod method = methods.get(name);
    if (method == null) {
      return handler;
    }
    BatchRules batch = batches.get(name);
    return batch == null
        ? new EncodedTask(handler, method.secrets(), payloads, resultForm(name))
        : new BatchTask(handler, method, batch, payloads, resultForm(name));
  }

  /** The keys and limits that tasks declare, by their names. */
  public Map<String, TurnRule> turnRules() {
    return turnRules;
  }

  /** What the task of a message, or of its items, declares; null if nothing. */
  public @Nullable TurnRule turnRule(TaskMessage task) {
    return turnRules.isEmpty() ? null : turnRules.get(ChunkMessage.called(task));
  }

  /** Lets the rates of all tasks begin anew, and count by the time of a test. */
  public void countRatesBy(Clock time) {
    rules.values().stream()
        .map(TaskRules::quota)
        .filter(Objects::nonNull)
        .forEach(quota -> quota.follow(time));
  }
}
