package dev.warren.worker.runtime;

import dev.warren.QueueSettings;
import dev.warren.client.stored.StepClient;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.Broker;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.CodeVersion;
import dev.warren.wire.step.RehearsalSource;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.Rehearsal;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.claim.StoreSource;
import dev.warren.worker.consume.CeleryDelays;
import dev.warren.worker.consume.SlotCount;
import dev.warren.worker.event.Events;
import dev.warren.worker.event.TaskEvents;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.execute.Rehearser;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.slot.Batches;
import dev.warren.worker.slot.TaskRunner;
import dev.warren.worker.telemetry.WorkerTelemetry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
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

  private final WorkerContext context;
  private final Broker broker;
  private final Events events;
  private final SettlementParts settle;
  private final SlotParts slot;
  private final ConsumeParts consume;
  private final Upkeep upkeep;
  private final BlobSweeper sweeper;
  private final HeartbeatFields heartbeat;
  private final WorkerHealth health;
  private final ControlParts control;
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
   * @param factory creates the slots' threads
   * @param executors creates the executor of the tasks, with a timer that the worker owns. The
   *     worker closes the executor when it stops
   * @param telemetry receives what happens to tasks
   * @param spans records the spans of tasks
   */
  public WorkerRuntime(
      Broker broker,
      WireFormat sharedWire,
      TaskRegistry registry,
      WorkerProperties properties,
      ThreadFactory factory,
      Function<ScheduledExecutorService, TaskExecutor> executors,
      WorkerTelemetry telemetry,
      WarrenTelemetry spans) {
    this.broker = broker;
    registry.ownStore(() -> broker.ownEngine().exists() ? broker.settings().intake() : null);

    this.context = WorkerContext.of(broker, sharedWire, properties, timer, spans);
    this.events = context.events(() -> heartbeat().fields());
    TaskEvents taskEvents = new TaskEvents(events, context.clock(), properties.events(), telemetry);
    this.settle = SettlementParts.assemble(context, taskEvents);
    this.slot =
        SlotParts.assemble(
            context,
            settle,
            taskEvents,
            registry,
            executors.apply(timer),
            factory,
            this::takeNoMore);
    this.consume = ConsumeParts.assemble(context, settle, slot, taskEvents);
    this.health = new WorkerHealth(broker, slot, consume.consumers(), timer);
    this.upkeep = new Upkeep(context, slot, consume);
    this.sweeper = new BlobSweeper(broker, sharedWire, settle.settlement().signs().jobs());
    this.heartbeat =
        new HeartbeatFields(
            slot,
            consume,
            events,
            taskEvents,
            settle.settlement().signs(),
            upkeep::blockedSlots,
            broker.consuming().leaderless());
    this.control =
        ControlParts.assemble(
            context,
            ControlParts.subjects(settle, slot, consume),
            events,
            taskEvents,
            upkeep,
            () -> spent.complete(null));
    this.gracefulStop = new GracefulStop(context, slot, consume);
  }

  /** Returns the queues that this worker consumes from its start. */
  public List<String> queueNames() {
    return List.copyOf(context.queueNames());
  }

  /** Returns the worker's name. */
  public String name() {
    return context.worker();
  }

  /** Returns the worker's tasks. */
  public TaskRegistry registry() {
    return slot.jobs().registry();
  }

  /** As {@link TaskRunner#surround}, for the faults of a test. */
  public void surroundRuns(BiFunction<TaskMessage, Supplier<Outcome>, Outcome> runs) {
    slot.runner().surround(runs);
  }

  /** Returns the batches, for a test that steps them. */
  public Batches batches() {
    return slot.jobs().batches();
  }

  /** Returns how many tasks run now. */
  public int runningTasks() {
    return slot.jobs().threads().running();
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
    context.queueNames().forEach(broker::declare);
    settle.shared().inspect(context.queueNames());
    consume.celeryDelays().ifPresent(CeleryDelays::start);
    SecretCalls secrets = slot.jobs().registry().secrets();
    if (!secrets.byTask().isEmpty()) {
      Map<String, JsonNode> places = new TreeMap<>();
      secrets.byTask().forEach((task, its) -> places.put(task, its.json()));
      heartbeat.add(SecretPlaces.ANNOUNCED, () -> places);
    }
    TaskRegistry tasks = slot.jobs().registry();
    if (!tasks.durableNames().isEmpty()) {
      Map<String, Object> durable =
          Map.of("build", tasks.build().id(), "tasks", List.copyOf(tasks.durableNames()));
      heartbeat.add(CodeVersion.ANNOUNCED, () -> durable);
    }
    control.start();
    slot.jobs().threads().start();
    new Thread(this::keepAlive, "warren-worker").start();
    upkeep.start(control.logs(), settle.settlement().signs().jobs());
    sweeper.start();
    consume.mover().start();
    if (broker.ownEngine().holdsWorker()) {
      broker.ownEngine().workerMayStart().thenRun(consume.consumers()::start);
    } else {
      consume.consumers().start();
    }
    settle.replies().start();
    events.start();
    consume.stored().ifPresent(StoreSource::start);
    isConsuming = true;
    log.info(
        broker.state() == Broker.State.DOWN
            ? "worker {} waits for the broker, to take tasks from '{}' with {} slots: {}"
            : "worker {} takes tasks from '{}' with {} slots: {}",
        context.worker(),
        String.join("', '", context.queueNames()),
        context.properties().concurrency(),
        slot.jobs().registry().names());
    context.queueNames().forEach(this::logBound);
  }

  /** Takes the place of the start in a worker without tasks: it is ready, and consumes nothing. */
  public void idle() {
    health.idles();
    log.info("No bean has a @Task or @Stored method, so this application takes no tasks");
  }

  /**
   * Leaves all queues until {@link #resume}. Tasks that were delivered still run, and the pauses of
   * operators stay as they are. Blocks for the broker. The test kit holds tasks back itself.
   */
  public void pause() {
    synchronized (left) {
      if (isConsuming && !broker.isStepped()) {
        left.addAll(consume.queues().all());
        left.forEach(queue -> consume.consumers().cancel(queue.name()));
      }
    }
  }

  /** Consumes the queues that {@link #pause} has left. Blocks for the broker. */
  public void resume() {
    synchronized (left) {
      left.forEach(consume.consumers()::add);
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
    return rehearse(slot.jobs().registry());
  }

  /** As above, for the tasks of another build. */
  public Rehearsal rehearse(TaskRegistry build) {
    return rehearse(build, new StepClient(broker, context.wire(), timer));
  }

  /** As above, and closes the source. */
  public Rehearsal rehearse(TaskRegistry build, RehearsalSource source) {
    try (source) {
      return new Rehearser(build, context.wire(), source, timer).run(queueNames());
    }
  }

  /** The number of slots, and how many of them take tasks. Thread-safe. */
  public SlotCount slotCount() {
    return consume.consumers().slotCount();
  }

  private void logBound(String queue) {
    QueueSettings settings = broker.settingsInEffect(queue);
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
    log.info("worker {} takes no more tasks: its last one begins", context.worker());
    consume.stopClaiming();
    Threads.bounded("warren-cancel", STOP_TIMEOUT, consume.consumers()::stop);
    slot.slots().requeueWaiting();
    Threads.named("warren-spent").newThread(this::awaitLastTasks).start();
  }

  private void awaitLastTasks() {
    try {
      consume
          .unsettled()
          .awaitSettled(UNLIMITED, UNLIMITED, slot.jobs().threads()::running, () -> false);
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
      gracefulStop.run(context.queueNames(), consume.consumers()::stop, consume.mover()::close);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      log.warn("interrupted while stopping; the broker redelivers unsettled tasks");
    } finally {
      upkeep.close();
      Threads.bounded("warren-stop", STOP_TIMEOUT, this::stopSending);
      slot.jobs().executor().close();
      timer.shutdownNow();
      stopped.countDown();
    }
  }

  /** Stops control last: until then this worker reports the tasks that it holds. */
  private void stopSending() {
    consume.mover().close();
    consume.celeryDelays().ifPresent(CeleryDelays::stop);
    settle.replies().stop();
    slot.claims().close();
    consume.consumers().close();
    control.stop();
    events.close();
    control.answers().close();
  }

  /** Returns the intake of the store that this worker belongs to. */
  public String intake() {
    return broker.settings().intake();
  }
}
