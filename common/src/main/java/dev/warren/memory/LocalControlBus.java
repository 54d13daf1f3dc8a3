package dev.warren.memory;

import dev.warren.concurrent.Threads;
import dev.warren.time.RetryLoop;
import dev.warren.transport.ControlBus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlReply;
import dev.warren.wire.celery.ControlRequest;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Commands and events between the worker and the engine of one JVM, as plain calls. */
final class LocalControlBus implements ControlBus {

  private static final int MAX_WAITING_BATCHES = 1_000;
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  /** What all buses of one application share. */
  static final class Shared {
    final List<Listener> workers = new CopyOnWriteArrayList<>();
    final List<Consumer<byte[]>> ofWorkers = new CopyOnWriteArrayList<>();
    final List<Consumer<byte[]>> ofTasks = new CopyOnWriteArrayList<>();
    final Map<String, ControlRequest> pauses = new ConcurrentHashMap<>(); // by queue
    volatile Consumer<ControlReply> answers = reply -> {}; // set by the engine
  }

  private final Shared shared;
  private final WireFormat wire;
  private final List<Listener> own = new CopyOnWriteArrayList<>();

  LocalControlBus(Shared shared, WireFormat wire) {
    this.shared = shared;
    this.wire = wire.ofAnySize();
  }

  @Override
  public void revoke(Collection<String> ids) {
    if (!ids.isEmpty()) {
      var _ = send(ControlRequest.revocation(List.copyOf(ids)));
    }
  }

  @Override
  public CompletableFuture<Void> send(ControlRequest command) {
    ControlRequest read = asJson(command);
    shared.workers.stream().filter(one -> read.isFor(one.name())).forEach(one -> one.execute(read));
    return CompletableFuture.completedFuture(null);
  }

  /** A worker reads the arguments of a command as JSON. */
  private ControlRequest asJson(ControlRequest command) {
    return Objects.requireNonNull(wire.readControl(wire.writeControl(command)).value());
  }

  @Override
  public void keepPause(ControlRequest command, Duration timeout) {
    shared.pauses.put(String.valueOf(command.arguments().get("queue")), asJson(command));
  }

  @Override
  public String answerAddress(Consumer<ControlReply> listener) {
    shared.answers = listener;
    return "warren.reply.engine";
  }

  @Override
  public void obey(Listener worker) {
    own.add(worker);
    shared.workers.add(worker);
    Runnable afterPauses = worker.afterPauses();
    if (afterPauses != null) {
      shared.pauses.values().forEach(worker::replay);
      afterPauses.run();
    }
  }

  @Override
  public void answer(ControlRequest.ReplyTo to, WireMessage answer) {
    shared.answers.accept(Objects.requireNonNull(wire.readControlReply(answer).value()));
  }

  @Override
  public EventOutlet eventOutlet() {
    return (routingKey, worker, body) ->
        (routingKey.startsWith("task.") ? shared.ofTasks : shared.ofWorkers)
            .forEach(listener -> listener.accept(body));
  }

  @Override
  public AutoCloseable listenToWorkers(Runnable listening, Consumer<byte[]> events) {
    shared.ofWorkers.add(events);
    listening.run();
    return () -> shared.ofWorkers.remove(events);
  }

  /** Events that find too many others waiting are dropped, as a broker would drop them. */
  @Override
  public <E> AutoCloseable listenToTasks(
      Supplier<String> group, Function<byte[], List<E>> reader, Consumer<List<E>> handler) {
    ExecutorService thread =
        Threads.pool("warren-task-events", 1, MAX_WAITING_BATCHES, RETRY_PAUSE);
    Consumer<byte[]> listener =
        body ->
            thread.execute(() ->
                new RetryLoop(RETRY_PAUSE, RETRY_PAUSE)
                    .pausingWith(pause -> !thread.isShutdown() && Threads.sleep(pause))
                    .run(() -> handler.accept(reader.apply(body))));
    shared.ofTasks.add(listener);
    return () -> {
      shared.ofTasks.remove(listener);
      Threads.finish(thread, Duration.ofSeconds(5));
    };
  }

  @Override
  public void close() {
    shared.workers.removeAll(own);
  }
}
