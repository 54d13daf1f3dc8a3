package dev.warren.test.rig;

import dev.warren.BoundedQueue;
import dev.warren.CallInterceptor;
import dev.warren.JoinableQueue;
import dev.warren.PayloadCodec;
import dev.warren.ProcessPoolSettings;
import dev.warren.QueueSettings;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.client.EmbeddedWarren;
import dev.warren.client.submit.Interceptors;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import tools.jackson.core.type.TypeReference;

/** The real client, whose calls are recorded and whose waits run tasks. Thread-safe. */
final class ProbeWarren implements Warren {
  private final Rig rig;
  private final EmbeddedWarren client;
  private final BiConsumer<TaskCall<?>, Boolean> recorder;
  private final StoredTasks stored;

  /** They run before the client sees a call, so that the record has what they have added. */
  private final Interceptors interceptors = new Interceptors();

  @SuppressWarnings("ThreadLocalUsage") // each probe has its own interceptors
  private final ThreadLocal<Boolean> isMapping = ThreadLocal.withInitial(() -> false);

  ProbeWarren(
      Rig rig, BiConsumer<TaskCall<?>, Boolean> recorder, UnaryOperator<StoredTasks> around) {
    this.rig = rig;
    this.client = rig.client;
    this.recorder = recorder;
    client.intercept(call -> isMapping.get() ? interceptors.apply(call) : call);
    this.stored = around.apply(new ProbeTasks(rig, this));
  }

  Interceptors interceptors() {
    return interceptors;
  }

  void record(TaskCall<?> call, boolean isTransactional) {
    recorder.accept(call, isTransactional);
  }

  /** Starts a map or a stream. The client itself asks the interceptors for its headers. */
  <T> T mapping(Supplier<T> start) {
    isMapping.set(true);
    try {
      return start.get();
    } finally {
      isMapping.remove();
    }
  }

  @Override
  public WorkerPool pool() {
    return pool(client.settings().defaultQueue());
  }

  @Override
  public WorkerPool pool(String queue) {
    return new ProbePool(rig, this, client.pool(queue));
  }

  @Override
  public WorkerPool pool(ProcessPoolSettings processes) {
    throw new UnsupportedOperationException(
        "a pool of processes runs in real time; use the mode BROKER");
  }

  @Override
  public StoredTasks stored() {
    return stored;
  }

  @Override
  public Warren intercept(CallInterceptor interceptor) {
    interceptors.add(interceptor);
    return this;
  }

  /** The worker shares the codecs of its client. */
  @Override
  public Warren codec(PayloadCodec codec) {
    client.codec(codec);
    return this;
  }

  @Override
  public <T> BoundedQueue<T> queue(String name, int maxSize, Class<T> type) {
    return client.queue(name, maxSize, type);
  }

  @Override
  public <T> BoundedQueue<T> queue(String name, QueueSettings settings, TypeReference<T> type) {
    return client.queue(name, settings, type);
  }

  @Override
  public <T> JoinableQueue<T> joinableQueue(String name, int maxSize, Class<T> type) {
    return client.joinableQueue(name, maxSize, type);
  }

  @Override
  public <T> JoinableQueue<T> joinableQueue(
      String name, QueueSettings settings, TypeReference<T> type) {
    return client.joinableQueue(name, settings, type);
  }

  @Override
  public long unacceptedTasks() {
    return client.unacceptedTasks();
  }

  @Override
  public void close() {
    client.close();
  }
}
