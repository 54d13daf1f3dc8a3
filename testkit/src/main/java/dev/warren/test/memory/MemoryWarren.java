package dev.warren.test.memory;

import dev.warren.BoundedQueue;
import dev.warren.CallInterceptor;
import dev.warren.JoinableQueue;
import dev.warren.PayloadCodec;
import dev.warren.ProcessPoolSettings;
import dev.warren.QueueSettings;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.Warren;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.client.submit.Interceptors;
import dev.warren.engine.flow.LimitSettings;
import dev.warren.engine.request.RefusalException;
import dev.warren.rabbit.KnownQueues;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRequest;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.execute.WorkerTasks;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.springframework.core.env.Environment;
import tools.jackson.core.type.TypeReference;

/** A client, a broker, a worker and a store in memory. Thread-safe. */
public final class MemoryWarren implements Warren {

  private final WarrenSettings settings;
  private final WireFormat wire;
  private final Supplier<WorkerTasks> tasks;
  private final BiConsumer<TaskCall<?>, Boolean> recorder;
  private final boolean isInline;
  private final Interceptors interceptors = new Interceptors();
  private final MemoryBroker broker = new MemoryBroker();
  private final Faults faults = new Faults();
  private final MemoryAdmission admission = new MemoryAdmission(broker);
  private final KnownQueues queues;
  private final MemoryWorker worker;
  private final MemoryStore store;
  private final StoredTasks storedForCallers;
  private final AtomicBoolean hasSchedules = new AtomicBoolean();

  /**
   * Creates an empty one.
   *
   * @param tasks asked for when they are first needed
   * @param recorder receives each call, and whether it goes with the transaction of its thread
   * @param isInline whether tasks run as soon as they are submitted
   * @param around makes the stored tasks that callers get
   */
  public MemoryWarren(
      WarrenSettings settings,
      WireFormat wire,
      Supplier<WorkerTasks> tasks,
      BiConsumer<TaskCall<?>, Boolean> recorder,
      boolean isInline,
      UnaryOperator<StoredTasks> around) {
    this.settings = settings;
    this.wire = wire;
    this.tasks = tasks;
    this.recorder = recorder;
    this.isInline = isInline;
    this.queues = new KnownQueues(settings);
    this.worker = new MemoryWorker(broker, wire, faults, tasks, this::answer);
    this.store = new MemoryStore(this, broker, faults, admission);
    this.storedForCallers = around.apply(store);
  }

  private StepAnswer answer(StepRequest request) {
    return store.answer(request);
  }

  public Clock clock() {
    return broker.clock();
  }

  public Faults faults() {
    return faults;
  }

  /** Takes the limits of the settings, with which each test begins. */
  public void declareLimits(Environment environment) {
    admission.declare(LimitSettings.read(environment, MemoryStore.BINDER));
  }

  /** Creates or replaces a limit. */
  public void limit(String name, Map<String, ?> definition) {
    try {
      admission.put(name, LimitSettings.read(name, definition, MemoryStore.BINDER.get()));
    } catch (RefusalException e) {
      throw new IllegalArgumentException("limit " + name + ": " + e.getMessage(), e);
    }
    submitted();
  }

  /** Moves the time, and runs all that is due on the way. */
  public void advance(Duration time) {
    if (!time.isZero() && hasSchedules.compareAndSet(false, true)) {
      store.schedule(tasks.get().registry().schedules());
    }
    broker.runUntil(broker.now().plus(time), () -> false, store::awaitOutbox);
  }

  /** Forgets all tasks and faults, and returns to the present. */
  public void reset() {
    store.awaitOutbox();
    faults.reset();
    broker.reset();
    store.reset();
    hasSchedules.set(false);
  }

  void drainUntil(BooleanSupplier isDone) {
    broker.runUntil(broker.now(), isDone, store::awaitOutbox);
  }

  /** An outbox sends on its own thread, which must not wait for itself. */
  void submitted() {
    if (isInline && !broker.isInsideAJob()) {
      broker.runUntil(broker.now(), () -> false, () -> {});
    }
  }

  /** Intercepts and records a call, and returns it with its countdown from this broker's time. */
  <R> TaskCall<R> seen(TaskCall<R> given, boolean isTransactional) {
    TaskCall<R> call = interceptors.apply(given);
    recorder.accept(call, isTransactional);
    return call.countdown() == null ? call : call.notBefore(broker.now().plus(call.countdown()));
  }

  /** Throws what the broker's answer to a direct task would become. */
  void requireRoom(String queue, boolean isOfThePool) {
    faults.requireBroker();
    if (!queues().accepts(queue)) {
      if (isOfThePool) { // on a broker the task would wait for ever
        throw new AssertionError(
            "no worker consumes queue '%s'; if it is another application's, name it in warren.queues"
                .formatted(queue));
      }
      throw new NoSuchQueueException(queue);
    }
    if (faults.isFull(queue)) {
      throw new QueueFullException(queue);
    }
  }

  KnownQueues queues() {
    consumed().forEach(queues::learn);
    queues.found(queues.learned());
    return queues;
  }

  TaskRegistry registry() {
    return tasks.get().registry();
  }

  List<String> consumed() {
    return tasks.get().queues();
  }

  WarrenSettings settings() {
    return settings;
  }

  WireFormat wire() {
    return wire;
  }

  MemoryWorker worker() {
    return worker;
  }

  @Override
  public WorkerPool pool() {
    return pool(settings.defaultQueue());
  }

  @Override
  public WorkerPool pool(String queue) {
    WarrenSettings.requireQueueName("a pool's queue", queue);
    return new MemoryPool(this, queue);
  }

  @Override
  public StoredTasks stored() {
    return storedForCallers;
  }

  @Override
  public Warren intercept(CallInterceptor interceptor) {
    interceptors.add(interceptor);
    return this;
  }

  /** The worker in memory shares the codecs of its client. */
  @Override
  public Warren codec(PayloadCodec codec) {
    wire.payloads().add(codec);
    return this;
  }

  @Override
  public WorkerPool pool(ProcessPoolSettings processes) {
    throw needsABroker();
  }

  @Override
  public <T> BoundedQueue<T> queue(String name, int maxSize, Class<T> type) {
    throw needsABroker();
  }

  @Override
  public <T> BoundedQueue<T> queue(String name, QueueSettings its, TypeReference<T> type) {
    throw needsABroker();
  }

  @Override
  public <T> JoinableQueue<T> joinableQueue(String name, int maxSize, Class<T> type) {
    throw needsABroker();
  }

  @Override
  public <T> JoinableQueue<T> joinableQueue(String name, QueueSettings its, TypeReference<T> type) {
    throw needsABroker();
  }

  private static UnsupportedOperationException needsABroker() {
    return new UnsupportedOperationException(
        "queues of items and pools of processes need a real broker; use the mode BROKER");
  }

  @Override
  public void close() {
    worker.close();
  }
}
