package dev.warren.worker.runtime;

import dev.warren.QueueSettings;
import dev.warren.client.stored.StepClient;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.concurrent.Threads;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.transport.ControlBus;
import dev.warren.transport.Queues;
import dev.warren.transport.Transport;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.LamportClock;
import dev.warren.wire.step.CodeVersion;
import dev.warren.wire.step.RehearsalSource;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.Rehearsal;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.control.CommandDispatcher;
import dev.warren.worker.control.ControlSubjects;
import dev.warren.worker.event.Events;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.execute.Rehearser;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.Source;
import dev.warren.worker.job.WorkerQueues;
import dev.warren.worker.slot.Slots;
import dev.warren.worker.slot.SpareSlots;
import dev.warren.worker.telemetry.WorkerTelemetry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * A running worker: consumes task queues with a number of slots, from {@link #start} to {@link
 * #stop}. See {@link GracefulStop} for the steps of a stop.
 */
public final class WorkerRuntime {

  private static final Logger log = LoggerFactory.getLogger(WorkerRuntime.class);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration UNLIMITED = Duration.ofDays(100 * 365);
  private static final Duration LENDING_CHECK = Duration.ofMillis(50);

  /** A shorter wait for a task is not worth another slot. */
  private static final Duration LENDING_GRACE = Duration.ofMillis(200);

  private final Transport transport;
  private final WireFormat wire;
  private final WorkerQueues queues;
  private final List<String> queueNames;
  private final ControlBus bus;
  private final Events events;
  private final Slots slots;
  private final JobLifecycle lifecycle;
  private final Source source;
  private final SpareSlots spare;
  private final CommandDispatcher commands;

  /** Runs repeated actions and commands that may wait for the broker. */
  private final SerialScheduler upkeep = new SerialScheduler("warren-upkeep");

  private final BlobSweeper sweeper;
  private final HeartbeatFields heartbeat;
  private final WorkerHealth health;
  private final GracefulStop gracefulStop;
  private final ScheduledExecutorService timer = Threads.scheduler("warren-settlement");

  private final CompletableFuture<Void> spent = new CompletableFuture<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile boolean isConsuming; // from the start to the stop; written by their threads

  /** The queues that {@link #pause} has left. Guarded by itself. */
  private final List<ConsumedQueue> left = new ArrayList<>();

  /**
   * Creates a worker without starting it.
   *
   * @param executors creates the executor of the tasks, with a timer that the worker owns. The
   *     worker closes the executor when it stops
   * @param telemetry receives what happens to tasks
   * @param spans records the spans of tasks
   */
  public WorkerRuntime(
      Transport transport,
      WireFormat sharedWire,
      TaskRegistry registry,
      WorkerProperties properties,
      Function<ScheduledExecutorService, TaskExecutor> executors,
      WorkerTelemetry telemetry,
      WarrenTelemetry spans) {
    this.transport = transport;
    this.wire = sharedWire.inZone(properties.celery().timeZone());
    this.queues = new WorkerQueues(properties.consumed(transport.settings().defaultQueue()));
    this.queueNames = queues.served();
    registry.ownStore(() -> transport.ownEngine().exists() ? transport.settings().intake() : null);
    Wiring wiring = Wiring.of(transport, wire);
    this.bus = wiring.bus();
    LamportClock lamport = new LamportClock();
    this.events =
        new Events(bus, wire.mapper(), properties.name(), lamport, () -> heartbeat().fields());
    TaskEvents taskEvents =
        new TaskEvents(events::ofTask, transport.clock(), properties.events(), telemetry);
    this.slots =
        new Slots(
            registry,
            executors.apply(timer),
            wiring.revocations(),
            properties,
            timer,
            transport.clock());

    this.lifecycle =
        new JobLifecycle(
            slots, properties, taskEvents, spans.on(transport::node), this::takeNoMore);
    this.source = wiring.sources().create(lifecycle, queues, upkeep);
    this.spare = new SpareSlots(slots.threads(), LENDING_GRACE, queues::served, source::resize);
    this.health = new WorkerHealth(transport, slots, source, timer);
    this.sweeper = new BlobSweeper(transport, sharedWire, lifecycle.signs().jobs());
    ControlSubjects subjects =
        new ControlSubjects(
            lifecycle, source, queues, events, lamport, transport.settings().defaultQueue());
    this.heartbeat = new HeartbeatFields(subjects, spare::blocked, transport);
    this.commands = new CommandDispatcher(subjects, bus, wire, upkeep, () -> spent.complete(null));
    this.gracefulStop = new GracefulStop(lifecycle, source, transport.settings().publishTimeout());
  }

  public JobLifecycle lifecycle() {
    return lifecycle;
  }

  /** Returns how many tasks run now. */
  public int runningTasks() {
    return slots.threads().running();
  }

  public Source source() {
    return source;
  }

  /** Returns the queues that this worker consumes from its start. */
  public List<String> queueNames() {
    return queueNames;
  }

  /** Returns the worker's name. */
  public String name() {
    return lifecycle.properties().name();
  }

  /** Returns the worker's tasks. */
  public TaskRegistry registry() {
    return slots.registry();
  }

  /** What this worker reports about itself to monitors and producers. */
  public HeartbeatFields heartbeat() {
    return heartbeat;
  }

  /**
   * Declares the queues and begins to consume. If the broker is unavailable, the worker waits for
   * it in the background.
   *
   * @throws dev.warren.WarrenException.TopologyMismatchException if a queue exists with other
   *     arguments
   */
  public void start() {
    source.declare();
    SecretCalls secrets = slots.registry().secrets();
    if (!secrets.byTask().isEmpty()) {
      Map<String, JsonNode> places = new TreeMap<>();
      secrets.byTask().forEach((task, its) -> places.put(task, its.json()));
      heartbeat.add(SecretPlaces.ANNOUNCED, () -> places);
    }
    TaskRegistry tasks = slots.registry();
    if (!tasks.durableNames().isEmpty()) {
      Map<String, Object> durable =
          Map.of("build", tasks.build().id(), "tasks", List.copyOf(tasks.durableNames()));
      heartbeat.add(CodeVersion.ANNOUNCED, () -> durable);
    }
    bus.obey(commands);
    new Thread(this::keepAlive, "warren-worker").start();
    long period = LENDING_CHECK.toMillis();
    var _ = upkeep.scheduleWithFixedDelay(spare::update, period, period, TimeUnit.MILLISECONDS);
    sweeper.start();
    source.start();
    events.start();
    isConsuming = true;
    log.info(
        transport.state() == Queues.State.DOWN
            ? "worker {} waits for the broker, to take tasks from '{}' with {} slots: {}"
            : "worker {} takes tasks from '{}' with {} slots: {}",
        lifecycle.properties().name(),
        String.join("', '", queueNames),
        lifecycle.properties().concurrency(),
        slots.registry().names());
    queueNames.forEach(this::logBound);
  }

  /** Takes the place of the start in a worker without tasks: it is ready, and consumes nothing. */
  public void idle() {
    health.idles();
    log.info("No bean has a @Task or @Stored method, so this application takes no tasks");
  }

  /**
   * Leaves all queues until {@link #resume}. Tasks that were delivered still run, and the pauses of
   * operators stay as they are. Blocks for the broker.
   */
  public void pause() {
    synchronized (left) {
      if (isConsuming) {
        left.addAll(queues.all());
        left.forEach(queue -> source.cancel(queue.name()));
      }
    }
  }

  /** Consumes the queues that {@link #pause} has left. Blocks for the broker. */
  public void resume() {
    synchronized (left) {
      left.forEach(source::add);
      left.clear();
    }
  }

  /**
   * Tries this worker's tasks against the unfinished ones of its queues, before or after its start.
   * Blocks.
   *
   * @throws dev.warren.WarrenException if no engine answers
   */
  public Rehearsal rehearse() {
    return rehearse(slots.registry());
  }

  /** As above, for the tasks of another build. */
  public Rehearsal rehearse(TaskRegistry build) {
    return rehearse(build, new StepClient(transport, wire, timer));
  }

  /** As above, and closes the source. */
  public Rehearsal rehearse(TaskRegistry build, RehearsalSource source) {
    try (source) {
      return new Rehearser(build, wire, source, timer).run(queueNames());
    }
  }

  /** Returns the number of slots. Thread-safe. */
  public int slotCount() {
    return slots.threads().count();
  }

  private void logBound(String queue) {
    QueueSettings settings = transport.settingsInEffect(queue);
    if (settings.isBounded()) {
      log.info("queue '{}' is bounded: at most {} tasks wait", queue, settings.maxLength());
    } else if (settings.maxLength() != null || settings.defaultMaxLength() == null) {
      log.info(
          settings.maxLength() == null
              ? "queue '{}' keeps its bound if it exists; a new one is unbounded"
              : "queue '{}' is unbounded",
          queue);
    }
  }

  /**
   * Keeps a worker without a web server alive: unlike the slots' threads, this thread is not a
   * daemon.
   */
  private void keepAlive() {
    try {
      stopped.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Whether this worker is alive and ready. */
  public WorkerHealth health() {
    return health;
  }

  /**
   * Completes when the worker must be stopped. Either all tasks up to its limit are settled, or a
   * command has requested a shutdown.
   */
  public CompletableFuture<Void> spent() {
    return spent;
  }

  /**
   * Runs before the last task begins, on that task's thread. Cancels the consumers first, so that
   * the broker delivers no tasks that this worker would only requeue.
   */
  private void takeNoMore() {
    heartbeat.drains();
    log.info("worker {} takes no more tasks: its last one begins", lifecycle.properties().name());
    source.stop();
    source.giveBackWaiting();
    slots.batches().waitNoMore();
    Threads.named("warren-spent").newThread(this::awaitLastTasks).start();
  }

  private void awaitLastTasks() {
    try {
      lifecycle
          .unsettled()
          .awaitSettled(UNLIMITED, UNLIMITED, slots.threads()::running, () -> false);
      spent.complete(null);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Starts the drain timeout of the running tasks, ahead of {@link #stop}. */
  public void expectStop() {
    gracefulStop.expect();
  }

  /** Stops gracefully. Blocks until that is done. */
  public void stop() {
    isConsuming = false;
    health.drains();
    heartbeat.drains();
    sweeper.close();
    try {
      gracefulStop.run(queueNames);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      log.warn("interrupted while stopping; the broker redelivers unsettled tasks");
    } finally {
      upkeep.shutdownNow();
      Threads.bounded("warren-stop", STOP_TIMEOUT, this::stopSending);
      slots.executor().close();
      timer.shutdownNow();
      stopped.countDown();
    }
  }

  /** Stops control last: until then this worker reports the tasks that it holds. */
  private void stopSending() {
    source.close();
    events.close();
    bus.close();
  }

  /** Returns the intake of the store that this worker belongs to. */
  public String intake() {
    return transport.settings().intake();
  }
}
