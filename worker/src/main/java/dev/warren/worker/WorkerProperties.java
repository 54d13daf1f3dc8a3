package dev.warren.worker;

import static dev.warren.worker.PropertyChecks.atLeast;
import static dev.warren.worker.PropertyChecks.notNegative;
import static dev.warren.worker.PropertyChecks.positive;
import static dev.warren.worker.PropertyChecks.share;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.logging.HostName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.ConstructorBinding;

/**
 * The worker's settings, {@code warren.worker.*}. An unset value (null) gets its default here, and
 * nowhere else. An invalid value stops the start with an error that names the property.
 *
 * <p>In code, begin with {@link #defaults()} and change single values with the {@code with…}
 * methods.
 *
 * @param concurrency the number of slots, that is, how many tasks run at once. At most 100000.
 *     Default: the machine's processors
 * @param virtualThreads whether tasks run in virtual threads, which suit only tasks that wait: one
 *     that computes keeps its carrier thread. More than 5,000 slots need this setting. Default:
 *     false
 * @param name the worker's name for callers and operators. Default: pid@host
 * @param queue the task queue to consume. Default: warren.default-queue
 * @param queues several task queues to consume instead of queue, each as name or name:weight. With
 *     urgent:3, bulk, three urgent tasks begin for each bulk task while both queues have waiting
 *     tasks. Default: none
 * @param drainTimeout how long running tasks may continue after SIGTERM before they are interrupted
 *     and requeued. Keep this timeout shorter than the platform's kill timeout. Default: 30s
 * @param unknownTaskTtl how long an unknown task is requeued, waiting for a worker that knows it,
 *     before it fails as NotRegistered. Covers a rolling deployment. Default: 10m
 * @param defaultRetries how often a failed task is retried if its code sets no maxRetries. The
 *     waits double from 1 s to 10 minutes, so 10 retries last 17 minutes, and 150 about a day. Not
 *     for durable tasks. Default: 0
 * @param maxLostAttempts at how many lost workers (killed, or cut off from the broker) a task fails
 *     as WorkerLostError. A task that kills its workers takes down this many, and up to five more
 *     if they have over 16 slots. The last loss counts only if the task had begun, and a worker
 *     runs one last attempt at a time. At least 2, because earlier losses also count tasks that
 *     only waited. Use the same value in all workers of a queue. Default: 3
 * @param renewAfter the interval at which the message of a running task is delivered anew, so that
 *     the broker's consumer_timeout does not pass. Use less than half of that timeout, which is 30
 *     min by default. At least 1s. Default: 10m
 * @param readyFile a file for health checks of processes without a port. The worker writes the file
 *     every 2 s while it takes tasks, and removes it otherwise. Default: none
 * @param maxTasks the number of tasks after which the process ends with exit code 0, so that its
 *     supervisor starts a new one. Corresponds to Python's maxtasksperchild. A chunk of a map
 *     counts as one task. Running tasks finish first, without a time limit. Default: none
 * @param initializer a task that runs once before the worker takes tasks. If this task fails, the
 *     worker does not start. Default: none
 * @param initializerArgs positional arguments of the initializer, a JSON list. Default: none
 * @param isolation where tasks run, unless a task sets its own isolation: thread or process.
 *     Default: thread
 * @param softTimeLimit how long one attempt may run before an interrupt asks it to end, unless the
 *     task or its caller sets another limit. Default: none
 * @param timeLimit how long one attempt may run, unless the task or its caller sets another limit.
 *     In a process, the task is then killed; in a thread, it is interrupted. Default: none
 * @param stackAt the share of its first time limit at which an attempt logs its stack, once. Less
 *     than 1; 0 switches it off. Default: 0.8
 * @param child the processes of isolation=process
 * @param events whether the worker sends events of each task, like Celery's -E. The worker always
 *     sends its own heartbeat. Default: false
 * @param declareSchedules whether engines take over the schedules in the code of this worker. Set
 *     it to false in a worker that only tries new code out. Default: true
 * @param captureLogs whose latest log lines engines get with the result of a stored task: those of
 *     failed attempts, of all, or none (off). Up to 200 lines and 32 kB of an attempt. Needs
 *     Logback. Default: failed
 * @param control the remote-control commands that the worker obeys
 * @param celery counterparts of Celery's own worker settings
 */
@ConfigurationProperties("warren.worker")
public record WorkerProperties(
    Integer concurrency,
    @Nullable Boolean virtualThreads,
    String name,
    @Nullable String queue,
    List<String> queues,
    Duration drainTimeout,
    Duration unknownTaskTtl,
    Integer defaultRetries,
    Integer maxLostAttempts,
    Duration renewAfter,
    @Nullable Path readyFile,
    @Nullable Integer maxTasks,
    @Nullable String initializer,
    @Nullable String initializerArgs,
    Isolation isolation,
    @Nullable Duration softTimeLimit,
    @Nullable Duration timeLimit,
    Double stackAt,
    ChildProperties child,
    Boolean events,
    Boolean declareSchedules,
    CaptureLogs captureLogs,
    ControlProperties control,
    @NestedConfigurationProperty CeleryProperties celery) {

  /** The highest {@link #concurrency()}. */
  public static final int MAX_SLOTS = 100_000;

  /** More platform threads than these may exhaust a container, so the user has to choose. */
  private static final int MAX_DEFAULT_PLATFORM_SLOTS = 5_000;

  private static final Duration SHORTEST_RENEWAL = Duration.ofSeconds(1);

  /** Sets the defaults and checks the values. */
  @ConstructorBinding
  public WorkerProperties(
      @Nullable Integer concurrency,
      @Nullable Boolean virtualThreads,
      @Nullable String name,
      @Nullable String queue,
      @Nullable List<String> queues,
      @Nullable Duration drainTimeout,
      @Nullable Duration unknownTaskTtl,
      @Nullable Integer defaultRetries,
      @Nullable Integer maxLostAttempts,
      @Nullable Duration renewAfter,
      @Nullable Path readyFile,
      @Nullable Integer maxTasks,
      @Nullable String initializer,
      @Nullable String initializerArgs,
      @Nullable Isolation isolation,
      @Nullable Duration softTimeLimit,
      @Nullable Duration timeLimit,
      @Nullable Double stackAt,
      @Nullable ChildProperties child,
      @Nullable Boolean events,
      @Nullable Boolean declareSchedules,
      @Nullable CaptureLogs captureLogs,
      @Nullable ControlProperties control,
      @Nullable CeleryProperties celery) {
    this.concurrency =
        concurrency == null ? Runtime.getRuntime().availableProcessors() : concurrency;
    if (this.concurrency < 1 || this.concurrency > MAX_SLOTS) {
      throw new IllegalArgumentException(
          "warren.worker.concurrency must be 1 to %d: %d".formatted(MAX_SLOTS, concurrency));
    }
    this.virtualThreads = virtualThreads;
    this.name = name == null || name.isBlank() ? defaultName() : name;
    this.queue = queue;
    this.queues = queues == null ? List.of() : List.copyOf(queues);
    checkQueues();
    this.drainTimeout =
        notNegative("warren.worker.drain-timeout", drainTimeout, Duration.ofSeconds(30));
    this.unknownTaskTtl =
        notNegative("warren.worker.unknown-task-ttl", unknownTaskTtl, Duration.ofMinutes(10));
    this.defaultRetries = defaultRetries == null ? 0 : defaultRetries;
    atLeast("warren.worker.default-retries", 0, defaultRetries);
    this.maxLostAttempts = maxLostAttempts == null ? 3 : maxLostAttempts;
    atLeast("warren.worker.max-lost-attempts", 2, maxLostAttempts);
    this.renewAfter = renewAfter == null ? Duration.ofMinutes(10) : renewAfter;
    if (this.renewAfter.compareTo(SHORTEST_RENEWAL) < 0) {
      throw new IllegalArgumentException(
          "warren.worker.renew-after must be at least 1s: " + renewAfter);
    }
    this.readyFile = readyFile;
    atLeast("warren.worker.max-tasks", 1, maxTasks);
    this.maxTasks = maxTasks;
    this.initializer = initializer == null || initializer.isBlank() ? null : initializer;
    this.initializerArgs = initializerArgs;
    this.isolation =
        isolation == null || isolation == Isolation.DEFAULT ? Isolation.THREAD : isolation;
    this.softTimeLimit = positive("warren.worker.soft-time-limit", softTimeLimit);
    this.timeLimit = positive("warren.worker.time-limit", timeLimit);
    this.stackAt = share("warren.worker.stack-at", stackAt == null ? 0.8 : stackAt);
    this.child = child == null ? ChildProperties.defaults() : child;
    this.events = events != null && events;
    this.declareSchedules = declareSchedules == null || declareSchedules;
    this.captureLogs = captureLogs == null ? CaptureLogs.FAILED : captureLogs;
    this.control = control == null ? new ControlProperties(null) : control;
    this.celery = celery == null ? CeleryProperties.defaults() : celery;
  }

  /** Returns settings with all defaults. */
  public static WorkerProperties defaults() {
    return new WorkerProperties(
        null, null, null, null, null, null, null, null, null, null, null, null, null, null, null,
        null, null, null, null, null, null, null, null, null);
  }

  /**
   * Returns whether tasks run in virtual threads, by {@link #virtualThreads()} or its default.
   *
   * @throws ConfigurationException if it is not set, and there are more than 5,000 slots
   */
  public boolean hasVirtualThreads() {
    // Tasks that compute would starve all virtual threads of the JVM. Raising the scheduler's
    // parallelism is no remedy: it starts no carrier while its queues already have work.
    if (virtualThreads == null && concurrency > MAX_DEFAULT_PLATFORM_SLOTS) {
      throw new ConfigurationException(
          ("warren.worker.concurrency is %d, so choose the kind of threads: set"
                  + " warren.worker.virtual-threads=true if all tasks mostly wait, or false to"
                  + " give each running task a platform thread")
              .formatted(concurrency),
          null);
    }
    return Boolean.TRUE.equals(virtualThreads);
  }

  /** Returns these settings with another {@link #virtualThreads()}. */
  public WorkerProperties withVirtualThreads(@Nullable Boolean value) {
    return with(draft -> draft.virtualThreads = value);
  }

  /** Returns these settings with another {@link #concurrency()}. */
  public WorkerProperties withConcurrency(int value) {
    return with(draft -> draft.concurrency = value);
  }

  /** Returns these settings with another {@link #name()}. */
  public WorkerProperties withName(String value) {
    return with(draft -> draft.name = value);
  }

  /** Returns these settings with another {@link #queue()}. */
  public WorkerProperties withQueue(@Nullable String value) {
    return with(draft -> draft.queue = value);
  }

  /** Returns these settings with another {@link #queues()}. */
  public WorkerProperties withQueues(List<String> value) {
    return with(draft -> draft.queues = value);
  }

  /** Returns these settings with another {@link #drainTimeout()}. */
  public WorkerProperties withDrainTimeout(Duration value) {
    return with(draft -> draft.drainTimeout = value);
  }

  /** Returns these settings with another {@link #unknownTaskTtl()}. */
  public WorkerProperties withUnknownTaskTtl(Duration value) {
    return with(draft -> draft.unknownTaskTtl = value);
  }

  /** Returns these settings with another {@link #defaultRetries()}. */
  public WorkerProperties withDefaultRetries(int value) {
    return with(draft -> draft.defaultRetries = value);
  }

  /** Returns these settings with another {@link #maxLostAttempts()}. */
  public WorkerProperties withMaxLostAttempts(int value) {
    return with(draft -> draft.maxLostAttempts = value);
  }

  /** Returns these settings with another {@link #renewAfter()}. */
  public WorkerProperties withRenewAfter(Duration value) {
    return with(draft -> draft.renewAfter = value);
  }

  /** Returns these settings with another {@link #readyFile()}. */
  public WorkerProperties withReadyFile(@Nullable Path value) {
    return with(draft -> draft.readyFile = value);
  }

  /** Returns these settings with another {@link #maxTasks()}. */
  public WorkerProperties withMaxTasks(@Nullable Integer value) {
    return with(draft -> draft.maxTasks = value);
  }

  /** Returns these settings with another {@link #initializer()}. */
  public WorkerProperties withInitializer(@Nullable String value) {
    return with(draft -> draft.initializer = value);
  }

  /** Returns these settings with another {@link #initializerArgs()}. */
  public WorkerProperties withInitializerArgs(@Nullable String value) {
    return with(draft -> draft.initializerArgs = value);
  }

  /** Returns these settings with another {@link #isolation()}. */
  public WorkerProperties withIsolation(Isolation value) {
    return with(draft -> draft.isolation = value);
  }

  /** Returns these settings with another {@link #softTimeLimit()}. */
  public WorkerProperties withSoftTimeLimit(@Nullable Duration value) {
    return with(draft -> draft.softTimeLimit = value);
  }

  /** Returns these settings with another {@link #timeLimit()}. */
  public WorkerProperties withTimeLimit(@Nullable Duration value) {
    return with(draft -> draft.timeLimit = value);
  }

  /** Returns these settings with another {@link #stackAt()}. */
  public WorkerProperties withStackAt(double value) {
    return with(draft -> draft.stackAt = value);
  }

  /** Returns these settings with another {@link #child()}. */
  public WorkerProperties withChild(ChildProperties value) {
    return with(draft -> draft.child = value);
  }

  /** Returns these settings with another {@link #events()}. */
  public WorkerProperties withEvents(boolean value) {
    return with(draft -> draft.events = value);
  }

  /** Returns these settings with another {@link #declareSchedules()}. */
  public WorkerProperties withDeclareSchedules(boolean value) {
    return with(draft -> draft.declareSchedules = value);
  }

  /** Returns these settings with another {@link #captureLogs()}. */
  public WorkerProperties withCaptureLogs(CaptureLogs value) {
    return with(draft -> draft.captureLogs = value);
  }

  /** Returns these settings with another {@link #control()}. */
  public WorkerProperties withControl(ControlProperties value) {
    return with(draft -> draft.control = value);
  }

  /** Returns these settings with another {@link #celery()}. */
  public WorkerProperties withCelery(CeleryProperties value) {
    return with(draft -> draft.celery = value);
  }

  private WorkerProperties with(Consumer<Draft> change) {
    Draft draft = new Draft();
    change.accept(draft);
    return new WorkerProperties(
        draft.concurrency,
        draft.virtualThreads,
        draft.name,
        draft.queue,
        draft.queues,
        draft.drainTimeout,
        draft.unknownTaskTtl,
        draft.defaultRetries,
        draft.maxLostAttempts,
        draft.renewAfter,
        draft.readyFile,
        draft.maxTasks,
        draft.initializer,
        draft.initializerArgs,
        draft.isolation,
        draft.softTimeLimit,
        draft.timeLimit,
        draft.stackAt,
        draft.child,
        draft.events,
        draft.declareSchedules,
        draft.captureLogs,
        draft.control,
        draft.celery);
  }

  /** A copy of these settings that one value is changed in. */
  private final class Draft {
    Integer concurrency = concurrency();
    @Nullable Boolean virtualThreads = virtualThreads();
    String name = name();
    @Nullable String queue = queue();
    List<String> queues = queues();
    Duration drainTimeout = drainTimeout();
    Duration unknownTaskTtl = unknownTaskTtl();
    Integer defaultRetries = defaultRetries();
    Integer maxLostAttempts = maxLostAttempts();
    Duration renewAfter = renewAfter();
    @Nullable Path readyFile = readyFile();
    @Nullable Integer maxTasks = maxTasks();
    @Nullable String initializer = initializer();
    @Nullable String initializerArgs = initializerArgs();
    Isolation isolation = isolation();
    @Nullable Duration softTimeLimit = softTimeLimit();
    @Nullable Duration timeLimit = timeLimit();
    Double stackAt = stackAt();
    ChildProperties child = child();
    Boolean events = events();
    Boolean declareSchedules = declareSchedules();
    CaptureLogs captureLogs = captureLogs();
    ControlProperties control = control();
    CeleryProperties celery = celery();
  }

  private void checkQueues() {
    if (queue != null && !queues.isEmpty()) {
      throw new IllegalArgumentException(
          "warren.worker.queue and warren.worker.queues are both set; remove one of them");
    }
    var _ = ConsumedQueue.parse(queues);
  }

  /**
   * The task queues to consume, at least one.
   *
   * @param defaultQueue the queue to consume if none is set
   */
  public List<ConsumedQueue> consumed(String defaultQueue) {
    return queues.isEmpty()
        ? List.of(new ConsumedQueue(queue == null ? defaultQueue : queue, 1))
        : ConsumedQueue.parse(queues);
  }

  private static String defaultName() {
    return ProcessHandle.current().pid() + "@" + HostName.get();
  }

  /**
   * Remote control, {@code warren.worker.control.*}. The worker always answers commands that only
   * read.
   *
   * @param allow the names of the restricted commands that the worker obeys; * for all. Anyone who
   *     may publish on the virtual host can send them. Without revoke in this list, callers cannot
   *     cancel tasks. Default: revoke, terminate, enable_events, disable_events, pause_queue,
   *     resume_queue, stack
   */
  public record ControlProperties(List<String> allow) {

    private static final List<String> HARMLESS =
        List.of(
            "revoke",
            "terminate",
            "enable_events",
            "disable_events",
            "pause_queue",
            "resume_queue",
            "stack");

    /** Sets the defaults. */
    public ControlProperties(@Nullable List<String> allow) {
      this.allow = allow == null ? HARMLESS : allow.stream().map(String::strip).toList();
    }
  }

  /**
   * The child processes that run tasks, {@code warren.worker.child.*}. There are at most {@code
   * concurrency} children. If a worker with more than 256 slots runs tasks in threads by default,
   * it has one child for each processor. Any worker that runs tasks in threads by default has at
   * most one child for each 128 MB of memory, unless {@code jvmArgs} sizes the heap.
   *
   * @param maxTasks the number of tasks after which a child is replaced. Default: never
   * @param maxAge the age at which a child is replaced, once it is idle. Default: never
   * @param maxMemory the resident memory above which a child is replaced after a task. Linux only.
   *     Default: any
   * @param startTimeout the timeout for the start of a child. Default: 60s
   * @param silence the time without a sign of life after which a child with a task is killed. Such
   *     a child was stopped, or only collects garbage. Default: 60s
   * @param jvmArgs arguments of a child's JVM, as -Xmx512m. Default: none; the heaps of all
   *     children share half of the memory, and each needs 32 MB
   * @param environment names of environment variables that a child inherits although they configure
   *     the broker or a producer. A child inherits all other variables anyway. Default: none
   * @param cache a folder that outlives the worker, for the unpacked application jar and an archive
   *     of its classes. Children start faster with it. Default: ~/.cache/warren
   * @param exposeOutput whether the caller of a task gets the last output of a lost child. The
   *     output may contain other callers' data. Default: false
   */
  public record ChildProperties(
      @Nullable Integer maxTasks,
      @Nullable Duration maxAge,
      @Nullable MemorySize maxMemory,
      Duration startTimeout,
      Duration silence,
      List<String> jvmArgs,
      List<String> environment,
      @Nullable Path cache,
      Boolean exposeOutput) {

    /** Sets the defaults and checks the values. */
    @ConstructorBinding
    public ChildProperties(
        @Nullable Integer maxTasks,
        @Nullable Duration maxAge,
        @Nullable MemorySize maxMemory,
        @Nullable Duration startTimeout,
        @Nullable Duration silence,
        @Nullable List<String> jvmArgs,
        @Nullable List<String> environment,
        @Nullable Path cache,
        @Nullable Boolean exposeOutput) {
      atLeast("warren.worker.child.max-tasks", 1, maxTasks);
      this.maxTasks = maxTasks;
      this.maxAge = positive("warren.worker.child.max-age", maxAge);
      if (maxMemory != null && maxMemory.bytes() <= 0) {
        throw new IllegalArgumentException(
            "warren.worker.child.max-memory must be more than 0: " + maxMemory.bytes());
      }
      this.maxMemory = maxMemory;
      Duration start = positive("warren.worker.child.start-timeout", startTimeout);
      this.startTimeout = start == null ? Duration.ofSeconds(60) : start;
      Duration quiet = positive("warren.worker.child.silence", silence);
      this.silence = quiet == null ? Duration.ofSeconds(60) : quiet;
      this.jvmArgs = jvmArgs == null ? List.of() : List.copyOf(jvmArgs);
      this.environment = environment == null ? List.of() : List.copyOf(environment);
      this.cache = cache == null ? homeCache() : cache;
      this.exposeOutput = exposeOutput != null && exposeOutput;
    }

    /** Returns settings with all defaults. */
    public static ChildProperties defaults() {
      return new ChildProperties(null, null, null, null, null, null, null, null, null);
    }

    /** Returns these settings with another {@link #maxTasks()}. */
    public ChildProperties withMaxTasks(@Nullable Integer value) {
      return with(draft -> draft.maxTasks = value);
    }

    /** Returns these settings with another {@link #maxAge()}. */
    public ChildProperties withMaxAge(@Nullable Duration value) {
      return with(draft -> draft.maxAge = value);
    }

    /** Returns these settings with another {@link #maxMemory()}. */
    public ChildProperties withMaxMemory(@Nullable MemorySize value) {
      return with(draft -> draft.maxMemory = value);
    }

    /** Returns these settings with another {@link #startTimeout()}. */
    public ChildProperties withStartTimeout(Duration value) {
      return with(draft -> draft.startTimeout = value);
    }

    /** Returns these settings with another {@link #silence()}. */
    public ChildProperties withSilence(Duration value) {
      return with(draft -> draft.silence = value);
    }

    /** Returns these settings with another {@link #jvmArgs()}. */
    public ChildProperties withJvmArgs(List<String> value) {
      return with(draft -> draft.jvmArgs = value);
    }

    /** Returns these settings with another {@link #environment()}. */
    public ChildProperties withEnvironment(List<String> value) {
      return with(draft -> draft.environment = value);
    }

    /** Returns these settings with another {@link #cache()}. */
    public ChildProperties withCache(@Nullable Path value) {
      return with(draft -> draft.cache = value);
    }

    /** Returns these settings with another {@link #exposeOutput()}. */
    public ChildProperties withExposeOutput(boolean value) {
      return with(draft -> draft.exposeOutput = value);
    }

    private ChildProperties with(Consumer<ChildDraft> change) {
      ChildDraft draft = new ChildDraft();
      change.accept(draft);
      return new ChildProperties(
          draft.maxTasks,
          draft.maxAge,
          draft.maxMemory,
          draft.startTimeout,
          draft.silence,
          draft.jvmArgs,
          draft.environment,
          draft.cache,
          draft.exposeOutput);
    }

    /** A copy of these settings that one value is changed in. */
    private final class ChildDraft {
      @Nullable Integer maxTasks = maxTasks();
      @Nullable Duration maxAge = maxAge();
      @Nullable MemorySize maxMemory = maxMemory();
      Duration startTimeout = startTimeout();
      Duration silence = silence();
      List<String> jvmArgs = jvmArgs();
      List<String> environment = environment();
      @Nullable Path cache = cache();
      Boolean exposeOutput = exposeOutput();
    }

    private static @Nullable Path homeCache() {
      Path home = Path.of(System.getProperty("user.home", ""));
      return home.isAbsolute() && Files.isWritable(home)
          ? home.resolve(".cache").resolve("warren")
          : null;
    }
  }
}
