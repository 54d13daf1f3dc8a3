package dev.warren.test.rig;

import dev.warren.QueueSettings;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.client.EmbeddedWarren;
import dev.warren.client.stored.Intake;
import dev.warren.concurrent.Threads;
import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.LimitsApi;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.transport.Transport;
import dev.warren.wire.RefusalException;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Isolation;
import dev.warren.worker.Rehearsal;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.declare.PlainTasks;
import dev.warren.worker.execute.IsolationRouter;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.ThreadExecutor;
import dev.warren.worker.local.MemoryHub;
import dev.warren.worker.runtime.WorkerRuntime;
import dev.warren.worker.slot.Slots;
import dev.warren.worker.telemetry.WorkerTelemetry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import tools.jackson.databind.json.JsonMapper;

/**
 * An application's client and worker at a {@link Site}, with what a test does to them. Thread-safe.
 */
public final class Rig implements AutoCloseable {
  /** The slots of the worker. Only tasks that wait for other tasks use more than one. */
  public static final int SLOTS = 16;

  private static final ExecutorService HELPERS =
      Executors.newCachedThreadPool(Threads.named("warren-test"));

  final Site site;
  final EmbeddedWarren client;
  final UnderWay underWay;
  final Runs runs;
  final Drain drain;
  final StoredHandles handles = new StoredHandles(this);

  private final Faults faults = new Faults();
  private final Deliveries deliveries;
  private final boolean isInline;
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private volatile @Nullable WorkerRuntime worker; // set once
  private volatile boolean isBorrowed; // set once
  private volatile CompletableFuture<@Nullable Void> brokerIsBack =
      CompletableFuture.completedFuture(null);

  private Rig(Site site, WireFormat wire, boolean isInline) {
    this.site = site;
    this.isInline = isInline;
    wire.clock().follow(clock());
    this.client =
        new EmbeddedWarren(site.transport, wire, WarrenTelemetry.NONE, UnaryOperator.identity());
    client.fixChunks();
    this.underWay = new UnderWay(site, client);
    this.runs = new Runs(faults);
    this.deliveries = new Deliveries(site, faults, runs);
    site.transport.submitted = queue -> deliveries.called(queue, false);
    this.drain = new Drain(site, runs, deliveries, underWay);
  }

  /**
   * Starts a rig for a Spring application, whose engine reads its settings. The application brings
   * the worker.
   */
  public static Rig forApplication(
      WarrenSettings settings,
      WireFormat wire,
      ConfigurableEnvironment environment,
      boolean isInline) {
    return new Rig(apart(() -> new Site(settings, wire, environment)), wire, isInline);
  }

  /** Starts a rig with a worker for these tasks. */
  public static Rig withWorker(
      WarrenSettings settings,
      WireFormat wire,
      TaskRegistry tasks,
      List<String> queues,
      boolean isInline) {
    return apart(() -> {
      Rig rig = new Rig(Site.borrow(settings), wire, isInline);
      rig.isBorrowed = true;
      try {
        WorkerRuntime runtime = rig.newWorker(wire, tasks, queues);
        rig.attach(runtime);
        runtime.start();
        rig.begin();
        return rig;
      } catch (RuntimeException | Error e) {
        rig.close();
        throw e;
      }
    });
  }

  /**
   * Returns a worker that has not started. It runs each task in a thread, whatever the task asks
   * for.
   */
  private WorkerRuntime newWorker(WireFormat wire, TaskRegistry tasks, List<String> queues) {
    WorkerProperties properties =
        WorkerProperties.defaults().withConcurrency(SLOTS).withQueues(queues);

    return new WorkerRuntime(
        site.transport,
        wire,
        tasks,
        properties,
        timer -> IsolationRouter.only(tasks, Isolation.THREAD, new ThreadExecutor(tasks, timer)),
        WorkerTelemetry.NONE,
        WarrenTelemetry.NONE);
  }

  /** Runs work on a daemon thread that has no transaction. */
  static <T extends @Nullable Object> T apart(Callable<T> work) {
    return Patience.join(HELPERS.submit(work));
  }

  private static void runApart(Runnable work) {
    Patience.join(HELPERS.submit(work));
  }

  /** Takes charge of a worker that has not started. */
  public void attach(WorkerRuntime runtime) {
    runtime.queueNames().forEach(site::consume);
    Slots slots = runtime.lifecycle().slots();
    ((IsolationRouter) slots.executor()).runAllInThreads();
    slots.surround(runs::run);
    runs.attach(slots.batches());
    deliveries.attach(runtime);
    worker = runtime;
  }

  /** Waits until the worker is ready, and lets the engine take over what it declares. */
  public void begin() {
    WorkerRuntime runtime = worker;
    if (runtime != null && runtime.registry().names().isEmpty()) {
      site.consumeNothing();
    } else if (runtime != null) {
      runtime.registry().countRatesBy(site.transport.clock());
      Patience.await(
          "the worker is ready",
          () -> runtime.health().reasonNotReady() == null && site.engine.knows(runtime.name()));
    }
    runApart(() ->
        Patience.await("the engine has the worker's schedules", site.engine::readDeclarations));
  }

  /**
   * Returns a client for the code under test. Call it once.
   *
   * @param recorder receives each call, and whether it goes with the transaction of its thread
   * @param around makes the stored tasks that callers get
   */
  public Warren warren(
      BiConsumer<TaskCall<?>, Boolean> recorder, UnaryOperator<StoredTasks> around) {
    return new ProbeWarren(this, recorder, around);
  }

  public Transport transport() {
    return site.transport;
  }

  /** Notes a stored call, so that its task runs in its turn. */
  void called(Intake.Entry entry) {
    Optional.ofNullable(entry.parsed())
        .ifPresent(call -> deliveries.called(call.path("queue").asString(""), true));
  }

  public Clock clock() {
    return site.transport.clock();
  }

  public Faults faults() {
    return faults;
  }

  /**
   * Asks one of the engine's services, once all that is on its way has arrived. No task begins for
   * that.
   */
  public <S, T extends @Nullable Object> T ask(Class<S> service, Function<S, T> question) {
    drain.settle();
    return apart(() -> question.apply(site.engine.bean(service)));
  }

  /**
   * Tries the tasks of these objects, or else the worker's own, against the unfinished stored ones.
   */
  public Rehearsal rehearse(List<Object> build) {
    WorkerRuntime runtime = worker;
    if (runtime == null) {
      throw new IllegalStateException("a rehearsal needs a worker; this application has none");
    }
    TaskRegistry tasks = build.isEmpty() ? runtime.registry() : new TaskRegistry(client.wire());
    build.forEach(object -> PlainTasks.register(object, tasks));
    drain.settle();
    return apart(() -> runtime.rehearse(tasks));
  }

  /** Makes the worker's tasks those of another build, which has this version. */
  public void deploy(String version) {
    Objects.requireNonNull(worker).registry().build().of(null, version);
  }

  // --- time --------------------------------------------------------------------------------------

  /** Moves the time, and runs all that is due on the way. */
  public void advance(Duration time) {
    Instant end = site.transport.now().plus(time);
    drain.all();
    while (site.transport.now().isBefore(end)) {
      runApart(() -> moveTowards(end));
      drain.all();
    }
    runApart(() -> {
      handles.awaitFinished();
      site.engine.keepHouse();
    });
  }

  private void moveTowards(Instant end) {
    site.transport.moveTo(
        Stream.of(site.engine.nextDue(), site.transport.nextDue())
            .flatMap(Optional::stream)
            .reduce(end, (one, other) -> other.isBefore(one) ? other : one));
    site.engine.keepHouse();
    runs.timeHasMoved();
  }

  /**
   * In the mode INLINE, runs what has become due. While a task runs, a drain is under way already.
   */
  void submitted() {
    if (isInline && !drain.isInside()) {
      drain.all();
    }
  }

  /** As {@link #submitted()}, after a change with this outcome. */
  <T> T changed(T outcome) {
    submitted();
    return outcome;
  }

  /** As {@link #submitted}, for the thread of an outbox, which a drain waits for. */
  void submittedInTheBackground() {
    if (isInline) {
      HELPERS.execute(Threads.guarded("warren-test", this::submitted));
    }
  }

  /** Creates or replaces a limit. */
  public void limit(String name, Map<String, ?> definition) {
    try {
      var _ =
          apart(() ->
              site.engine
                  .bean(LimitsApi.class)
                  .put(ApiCaller.TEST, name, JsonMapper.shared().valueToTree(definition)));
    } catch (RefusalException e) {
      throw new IllegalArgumentException("limit " + name + ": " + e.inWords(), e);
    }
    submitted();
  }

  // --- faults of the broker ----------------------------------------------------------------------

  /** From now on a queue rejects each task. */
  public void fillQueue(String queue) {
    QueueSettings settings = client.settings().queue(queue);
    if (settings.maxLength() != null && !settings.isBounded()) {
      throw new IllegalArgumentException(
          "queue '%s' is never full, because its settings say that it has no bound; give it one for this test"
              .formatted(queue));
    }
    site.transport.filled.add(queue);
  }

  /** Lets nothing run, and refuses all calls, until {@link #heal}. */
  public void stopBroker() {
    if (!site.transport.isStopped) {
      drain.settle();
      brokerIsBack = new CompletableFuture<>();
      site.transport.isStopped = true;
    }
  }

  /** Ends all faults. */
  public void heal() {
    faults.heal();
    site.transport.filled.clear();
    site.transport.isStopped = false;
    brokerIsBack.complete(null);
  }

  /** Completes once the broker is not stopped. */
  CompletableFuture<@Nullable Void> brokerIsBack() {
    return brokerIsBack;
  }

  // --- the end of a test -------------------------------------------------------------------------

  /** Ends all faults, and drops the tasks and items that wait in memory. */
  public void empty() {
    heal();
    underWay.stopFeeds();
    runs.all().forEach(run -> run.thread().interrupt());
    runApart(() ->
        Patience.await(
            "the tasks of the last test have ended",
            () ->
                !runs.stepBatches()
                    && !underWay.outboxes.hasRows()
                    && deliveries.held() == 0
                    && !site.engine.isBusy()
                    && !underWay.isBusy(true)));
    ((MemoryHub) site.transport.workers()).clear();
    site.transport.clear();
  }

  /** Forgets all tasks, items and faults, and returns to the present. */
  public void reset() {
    empty();
    underWay.forgetRefusals();
    handles.clear();
    deliveries.clear();
    runs.clear();
    site.transport.returnToThePresent();
    runApart(site.engine::clear);
    begin();
  }

  /** A second call does nothing. */
  @Override
  public void close() {
    if (isClosed.getAndSet(true)) {
      return;
    }
    drain.close();
    if (!isBorrowed) {
      client.close();
      site.close();
      return;
    }
    try {
      empty();
      runApart(() -> {
        stopThreads();
        site.giveBack();
      });
    } catch (RuntimeException | Error e) {
      HELPERS.execute(this::stopThreads);
      site.close();
      throw e;
    }
  }

  private void stopThreads() {
    client.close();
    Optional.ofNullable(worker).ifPresent(WorkerRuntime::stop);
  }
}
