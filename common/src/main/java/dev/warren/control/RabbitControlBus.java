package dev.warren.control;

import dev.warren.concurrent.SerialScheduler;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.CommandLog;
import dev.warren.rabbit.ControlConsumer;
import dev.warren.rabbit.ControlPublisher;
import dev.warren.rabbit.EventPublisher;
import dev.warren.rabbit.Subscription;
import dev.warren.rabbit.TaskEventListener;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.BrokerLink;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.connection.WorkerTopology;
import dev.warren.rabbit.reply.ReplyListener;
import dev.warren.transport.ControlBus;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlReply;
import dev.warren.wire.celery.ControlRequest;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commands and events over RabbitMQ, as Celery's clients and workers know them. Thread-safe. */
public final class RabbitControlBus implements ControlBus {

  private static final Duration STREAM_CHECK = Duration.ofSeconds(10);
  private static final Logger log = LoggerFactory.getLogger(RabbitControlBus.class);

  private final Broker broker;
  private final WireFormat wire;
  private final ControlSender commands;
  private final PauseLog pauses;
  private final ControlPublisher answers;
  private final List<Runnable> stops = new CopyOnWriteArrayList<>();
  private @Nullable ReplyListener replies; // guarded by this

  public RabbitControlBus(Broker broker, WireFormat wire) {
    this.broker = broker;
    this.wire = wire;
    this.commands = new ControlSender(broker, wire);
    this.pauses = new PauseLog(broker, wire);
    this.answers = new ControlPublisher(broker);
  }

  public ControlSender commands() {
    return commands;
  }

  @Override
  public void revoke(Collection<String> ids) {
    commands.revoke(ids);
  }

  @Override
  public CompletableFuture<Void> send(ControlRequest command) {
    return commands.send(command);
  }

  @Override
  public void keepPause(ControlRequest command, Duration timeout) throws InterruptedException {
    pauses.write(command, timeout);
  }

  @Override
  public synchronized String answerAddress(Consumer<ControlReply> listener) {
    if (replies == null) {
      replies = new ReplyListener(broker, wire, new Answers(listener));
      stops.add(replies::close);
    }
    if (!replies.isDeclared(replies.queue())) {
      replies.awaitOpen();
    }
    return replies.queue();
  }

  private record Answers(Consumer<ControlReply> listener) implements ReplyListener.Handler {
    @Override
    public void onReply(ReplyMessage reply) {
      log.debug("Dropped a reply to a task, which came to the queue for answers to commands");
    }

    @Override
    public void onControlReply(ControlReply reply) {
      listener.accept(reply);
    }
  }

  @Override
  public void obey(Listener worker) {
    ControlConsumer consumer = new ControlConsumer(broker, wire, worker.name(), worker::execute);
    consumer.start();
    stops.add(consumer::stop);
    if (!broker.settings().streams()) {
      consumer.listenFirst(PAUSES_REPEATED_EVERY.plusSeconds(1)); // for the pauses that hold now
      return;
    }
    follow(Topology.REVOCATIONS, Topology::declareRevocations, worker, () -> {});
    Runnable afterPauses = worker.afterPauses();
    if (afterPauses != null) {
      follow(WorkerTopology.PAUSES, WorkerTopology::declarePauses, worker, afterPauses);
    }
  }

  private void follow(String name, BrokerLink.Opener declaration, Listener worker, Runnable read) {
    CommandLog stream = new CommandLog(broker, wire, name, declaration, worker::replay, read);
    SerialScheduler upkeep = new SerialScheduler("warren-streams");
    stream.start();
    upkeep.every(STREAM_CHECK, stream::redeclare);
    stops.addAll(List.of(upkeep::shutdownNow, stream::stop));
  }

  @Override
  public void answer(ControlRequest.ReplyTo to, WireMessage answer) {
    CompletableFuture<?> sent =
        to.exchange().isEmpty()
            ? broker
                .publisher()
                .publish(to.routingKey(), AmqpMessages.properties(answer), answer.body())
            : answers.publish(to.exchange(), to.routingKey(), () -> answer);
    var _ =
        sent.exceptionally(failure -> {
          log.debug("Failed to send the answer to a command: {}", failure.toString());
          return null;
        });
  }

  @Override
  public EventOutlet eventOutlet() {
    return new EventPublisher(broker);
  }

  @Override
  public AutoCloseable listenToWorkers(Runnable listening, Consumer<byte[]> events) {
    return new Subscription(
            broker,
            "the events of workers",
            WorkerTopology::declareWorkerEvents,
            message -> events.accept(message.body()))
        .whenListening(queue -> listening.run())
        .start();
  }

  @Override
  public <E> AutoCloseable listenToTasks(
      Supplier<String> group, Function<byte[], List<E>> reader, Consumer<List<E>> handler) {
    TaskEventListener<E> listener = new TaskEventListener<>(broker, reader, handler);
    listener.start(group);
    return listener;
  }

  @Override
  public void close() {
    stops.forEach(Runnable::run);
    commands.close();
    answers.close();
  }
}
