package dev.warren.test;

import dev.warren.PayloadCodec;
import dev.warren.Signal;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskStatus;
import dev.warren.Warren;
import dev.warren.WarrenException;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenSettings;
import dev.warren.test.rig.Rig;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Rehearsal;
import dev.warren.worker.TaskInterceptor;
import dev.warren.worker.declare.DeclaredTask;
import dev.warren.worker.declare.PlainTasks;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.plain.Worker;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Shows what a test has submitted, runs it, moves the time, and causes faults. A {@link WarrenTest}
 * gets it as a parameter. Without Spring:
 *
 * <pre>{@code
 * try (WarrenProbe probe = WarrenProbe.of(new MailTasks())) {
 *   new Shop(probe.warren().stored()).place(order);
 *   probe.assertEnqueued(MAILS.call(mails -> mails.confirm(7))).advance(Duration.ofHours(1));
 * }
 * }</pre>
 *
 * It runs the real client, engine and worker, as an application without RabbitMQ does. Thread-safe;
 * probes are independent of each other.
 */
public final class WarrenProbe implements AutoCloseable {

  /** When tasks run. */
  public enum Mode {
    /** When the test drains, advances, or waits for a result. */
    MANUAL,
    /** As soon as they are submitted, before the submission returns. */
    INLINE,
    /**
     * On a real broker, at once and in real time. Stored tasks need an engine; there are no faults.
     */
    BROKER
  }

  private final Warren warren;
  private final SubmittedCalls calls;
  private final Consumer<Duration> advance;
  private final @Nullable Rig rig;
  private final Runnable end;

  WarrenProbe(Warren warren, SubmittedCalls calls, Rig rig, Runnable end) {
    this(warren, calls, rig::advance, rig, end);
  }

  private WarrenProbe(
      Warren warren,
      SubmittedCalls calls,
      Consumer<Duration> advance,
      @Nullable Rig rig,
      Runnable end) {
    this.rig = rig;
    this.warren = warren;
    this.calls = calls;
    this.advance = advance;
    this.end = end;
  }

  static WarrenProbe onBroker(
      Warren warren, SubmittedCalls calls, RealBroker worker, List<String> queues, Runnable end) {
    warren.intercept(call -> {
      // An interceptor has seen the follow-up just before, but that is not submitted yet.
      Optional.ofNullable(call.followUp()).ifPresent(calls::remove);
      calls.add(call, true);
      return call;
    });
    return new WarrenProbe(
        warren,
        calls,
        time -> worker.await(time, queues.stream().map(warren::pool).toList()),
        null,
        end);
  }

  /** Returns a probe in the mode MANUAL, for the tasks of these objects. */
  public static WarrenProbe of(Object... tasks) {
    Builder builder = builder();
    List.of(tasks).forEach(builder::register);
    return builder.start();
  }

  /** Begins a probe with other settings. */
  public static Builder builder() {
    return new Builder();
  }

  /** Returns the client to give to the code under test. */
  public Warren warren() {
    return warren;
  }

  /** Returns the time by which tasks are due, for the code under test. */
  public Clock clock() {
    return rig == null ? Clock.systemUTC() : rig.clock();
  }

  /**
   * Returns all calls so far, direct and stored, whether or not they have run. A call counts while
   * it waits for its commit, and not after a rollback.
   */
  public List<TaskCall<?>> enqueued() {
    return calls.all();
  }

  /** Asserts that a call has this task, these arguments, and each option that this one has. */
  public WarrenProbe assertEnqueued(TaskCall<?> call) {
    calls.assertSome(call);
    return this;
  }

  /** Asserts that {@link #assertEnqueued} would fail. */
  public WarrenProbe assertNotEnqueued(TaskCall<?> call) {
    calls.assertNone(call);
    return this;
  }

  /** Asserts that there was no call. */
  public WarrenProbe assertNothingEnqueued() {
    calls.assertNone(null);
    return this;
  }

  /**
   * Runs all tasks that are due, and those that they submit. A failure of a task is its result.
   *
   * @throws AssertionError if no bean has a task's name, or tasks submit each other without end
   */
  public WarrenProbe drain() {
    return advance(Duration.ZERO);
  }

  /**
   * Moves the time, and runs delays, retries and schedules in the order in which they become due.
   */
  public WarrenProbe advance(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("time only moves on: " + time);
    }
    advance.accept(time);
    return this;
  }

  /**
   * Runs one task as a direct one, and returns its result.
   *
   * @throws WarrenException.TaskFailedException if it fails for good
   * @throws AssertionError if it waits for a later time, such as that of a retry
   */
  public <R> @Nullable R perform(TaskCall<R> call) {
    try {
      return warren.pool().apply(call);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while waiting for " + call.task(), e);
    }
  }

  /**
   * Creates or replaces a limit, until the end of the test. The definition has the members of
   * {@code PUT /api/v1/limits/{name}}: {@code Map.of("rate", "5/m", "perKey", Map.of("concurrent",
   * 1))}.
   *
   * @throws IllegalArgumentException if the name or a member is wrong
   * @throws UnsupportedOperationException in the mode BROKER, where the engine has the limits
   */
  public WarrenProbe limit(String name, Map<String, ?> definition) {
    if (rig == null) {
      throw new UnsupportedOperationException(
          "on a real broker, set warren.limits." + name + " in the engine");
    }
    rig.limit(name, definition);
    return this;
  }

  /**
   * Returns the stored tasks that match a search of the console, the oldest first: {@code
   * "task:mail.* state:failed"}. Those of one moment are in no order. An empty search matches all.
   *
   * @throws IllegalArgumentException if the search is wrong
   * @throws UnsupportedOperationException in the mode BROKER, where the engine has the store
   */
  public List<TaskStatus<Object>> tasks(String search) {
    return lookUps().search(search).stream()
        .flatMap(id -> warren.stored().find(id).stream())
        .toList();
  }

  /**
   * Returns the steps of a durable task, in the order in which it began them. Not in the mode
   * BROKER.
   */
  public List<StepStatus> steps(TaskId<?> id) {
    return lookUps().steps(id);
  }

  /** Returns the attempts of a stored task, the oldest first. Not in the mode BROKER. */
  public List<AttemptStatus> attempts(TaskId<?> id) {
    return lookUps().attempts(id);
  }

  /**
   * Says what a build would do to the unfinished stored tasks, as {@code warren rehearse} does. Not
   * in the mode BROKER.
   *
   * @param build objects with all tasks of the new build; none for those of this probe
   */
  public Rehearsal rehearse(Object... build) {
    return lookUps().rig().rehearse(List.of(build));
  }

  /**
   * Lets all held tasks go on that need no choice, as the deployment of another build does, and
   * runs all that is due then. Not in the mode BROKER.
   */
  public WarrenProbe resumeHeld() {
    var _ = warren.stored().resumeAll(TaskQuery.all().held());
    return drain();
  }

  LookUps lookUps() {
    if (rig == null) {
      throw new UnsupportedOperationException("on a real broker, ask the engine's REST API");
    }
    return new LookUps(rig);
  }

  /** From now on each task is delivered twice, as after a lost acknowledgement. */
  public WarrenProbe deliverTwice() {
    faulty().faults().deliverTwice();
    return this;
  }

  /**
   * The worker of the next task is lost after the task's effect, before its reply. The task runs
   * again.
   */
  public WarrenProbe loseWorker() {
    faulty().faults().loseWorker();
    return this;
  }

  /** From now on durable tasks lose their workers, as with {@link CrashAtEveryStep}. */
  public WarrenProbe crashAtEveryStep() {
    faulty().faults().crashAtEveryStep();
    return this;
  }

  /** Gives a signal to a durable task, and runs all that is due then. */
  public <T> WarrenProbe signal(TaskId<?> id, Signal<T> signal, T value) {
    warren.stored().signal(id, signal, value);
    return drain();
  }

  /** From now on a queue is full: a direct task fails, and a stored one waits. */
  public WarrenProbe fillQueue(String queue) {
    faulty().fillQueue(queue);
    return this;
  }

  /**
   * From now on the broker is away: nothing runs, queues of items throw, and only an outbox takes
   * tasks.
   */
  public WarrenProbe stopBroker() {
    faulty().stopBroker();
    return this;
  }

  /** Ends all faults. */
  public WarrenProbe heal() {
    faulty().heal();
    return this;
  }

  private Rig faulty() {
    if (rig != null) {
      return rig;
    }
    throw new UnsupportedOperationException("a real broker has no faults on request");
  }

  /** Forgets the calls of an earlier test. */
  void reset() {
    if (rig != null) {
      rig.reset();
    }
    calls.clear();
  }

  @Override
  public void close() {
    end.run();
  }

  /** Collects what a probe without Spring needs. Not thread-safe. */
  public static final class Builder {

    private final List<Object> objects = new ArrayList<>();
    private final List<TaskInterceptor> interceptors = new ArrayList<>();
    private final List<PayloadCodec> codecs = new ArrayList<>();
    private WarrenSettings settings = WarrenSettings.defaults();
    private boolean isInline;
    private @Nullable String uri;

    private Builder() {}

    /** Adds the tasks of an object. */
    public Builder register(Object tasks) {
      objects.add(tasks);
      return this;
    }

    /** Adds an interceptor of tasks. Those of calls go to {@link Warren#intercept}. */
    public Builder intercept(TaskInterceptor interceptor) {
      interceptors.add(interceptor);
      return this;
    }

    /** Adds a codec for arguments and results, to the caller and to the worker. */
    public Builder codec(PayloadCodec codec) {
      codecs.add(codec);
      return this;
    }

    /** Sets the settings. They name the queues of other applications, in which tasks only wait. */
    public Builder settings(WarrenSettings shared) {
      settings = shared;
      return this;
    }

    /** Chooses the mode INLINE. */
    public Builder inline() {
      isInline = true;
      return this;
    }

    /** Chooses the mode BROKER, with a worker in this process. */
    public Builder onBroker(String brokerUri) {
      uri = brokerUri;
      return this;
    }

    /** Returns the probe. Close it. */
    public WarrenProbe start() {
      WireFormat wire = new WireFormat(settings.maxMessageBytes());
      codecs.forEach(wire.payloads()::add);
      TaskRegistry registry = new TaskRegistry(wire);
      List<DeclaredTask> declared =
          objects.stream()
              .flatMap(object -> PlainTasks.register(object, registry).stream())
              .toList();
      declared.stream()
          .filter(DeclaredTask::isOnce)
          .findFirst()
          .ifPresent(task -> {
            throw new ConfigurationException(
                "task %s has once, which needs a database; use @WarrenTest".formatted(task.name()),
                null);
          });
      List<String> named = DeclaredTask.queues(declared, settings.defaultQueue());
      List<String> queues = named.isEmpty() ? List.of(settings.defaultQueue()) : named;
      SubmittedCalls calls = new SubmittedCalls(wire.mapper());
      if (uri != null) {
        return startOn(uri, calls, queues);
      }
      registry.intercept(List.of(), interceptors);
      Rig rig = Rig.withWorker(settings, wire, registry, queues, isInline);
      return new WarrenProbe(
          rig.warren(calls::add, UnaryOperator.identity()), calls, rig, rig::close);
    }

    private WarrenProbe startOn(String brokerUri, SubmittedCalls calls, List<String> queues) {
      RealBroker watch = new RealBroker();
      Worker.Builder builder = Worker.builder(brokerUri).settings(settings).intercept(watch);
      objects.forEach(builder::register);
      interceptors.forEach(builder::intercept);
      codecs.forEach(builder::codec);
      Warren warren = Warren.connect(brokerUri, settings);
      try {
        codecs.forEach(warren::codec);
        Worker worker = builder.start();
        return WarrenProbe.onBroker(
            warren,
            calls,
            watch,
            queues,
            () -> {
              warren.close();
              worker.close();
            });
      } catch (RuntimeException e) {
        warren.close();
        throw e;
      }
    }
  }
}
