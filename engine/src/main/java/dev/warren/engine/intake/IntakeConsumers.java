package dev.warren.engine.intake;

import dev.warren.WarrenException;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.TopologyMismatchException;
import dev.warren.concurrent.Threads;
import dev.warren.engine.ProducerProperties;
import dev.warren.engine.accept.IntakeBarrier;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.result.ResultQueue;
import dev.warren.engine.submit.ArrivalRows;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.rabbit.consume.BatchConsumer;
import dev.warren.rabbit.reply.IntakeQueues;
import dev.warren.transport.OwnEngine;
import dev.warren.wire.WireFormat;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes the intake and the requests, as soon as the broker, the database and the intake's owner
 * allow it. Whatever stands in the way, the rest of the engine works. Thread-safe.
 */
public final class IntakeConsumers implements AutoCloseable {

  private static final Duration WHILE_AWAY = Duration.ofMillis(500);
  private static final Duration WHILE_REFUSED = Duration.ofSeconds(30);

  private static final Logger log = LoggerFactory.getLogger(IntakeConsumers.class);

  private final String intake;
  private final IntakeQueues queues;
  private final ResultQueue results;
  private final IntakeBarrier barrier;
  private final OwnEngine own;
  private final ArrivalRows rows;
  private final Function<String, List<BatchConsumer<?>>> consumers;
  private final ScheduledExecutorService starter = Threads.scheduler("warren-intake-start");
  private List<BatchConsumer<?>> running = List.of(); // guarded by this, as are the next two
  private @Nullable Class<?> refusal;
  private boolean isClosed;
  private volatile @Nullable String owner; // set once, when the consumers have started

  IntakeConsumers(
      Broker broker,
      WireFormat wire,
      ProducerProperties properties,
      ResultQueue results,
      IntakeBarrier barrier,
      ArrivalRows rows,
      IntakeWriter writer,
      ClientRequests requests) {
    this.intake = broker.settings().intake();
    this.queues =
        new IntakeQueues(
            broker, properties.resultQueueTypeBeside(broker.settings().queues().values()));
    this.results = results;
    this.barrier = barrier;
    TaskSender marks = new TaskSender(broker, wire);
    barrier.sendsBy(mark -> marks.sendTransient(intake, mark));
    this.own = broker.ownEngine();
    this.rows = rows;
    this.consumers =
        store ->
            List.of(
                queues.consumer(
                    intake, store, new OfferReader(wire)::read, arrived -> take(arrived, writer)),
                queues.consumer(
                    IntakeTopology.requests(intake), store, requests::read, requests::answer));
  }

  private void take(List<Offer> arrived, IntakeWriter writer) {
    List<Offer> calls = arrived.stream().filter(offer -> !offer.isMark()).toList();
    if (!calls.isEmpty()) {
      writer.write(calls);
    }
    if (calls.size() < arrived.size()) {
      barrier.arrived(arrived.stream().filter(Offer::isMark).map(Offer::id).toList());
    }
  }

  /** Starts consuming, or tries again in the background. */
  synchronized void start() {
    if (isClosed) {
      return;
    }
    try {
      queues.declare(); // without the database too, so that clients can leave their tasks
      String store = results.name();
      claim(store);
      running = consumers.apply(store);
      awaitOpen();
      owner = store;
      barrier.hasIntake(true);
      if (refusal != null) {
        log.info("Consuming queue '{}'", intake);
      }
      starter.shutdown();
    } catch (AccessRefusedException e) {
      refused(
          e,
          "the broker's user needs the permissions configure and read for '%s' and the queues that begin with '%s.'"
              .formatted(intake, intake));
    } catch (TopologyMismatchException e) {
      refused(e, String.valueOf(e.getMessage()));
    } catch (BrokerUnavailableException | StoreUnavailableException e) {
      log.debug("Failed to consume queue '{}'; trying again", intake, e);
      Threads.later(starter, WHILE_AWAY.toMillis(), this::start);
    }
  }

  private void claim(String store) {
    try {
      // A store without tasks may replace one that is gone.
      queues.claim(store, refusal == null && rows.isEmpty());
      own.foreignIntake(null);
    } catch (TopologyMismatchException e) {
      own.foreignIntake(e.getMessage());
      throw e;
    }
  }

  /** After any other failure a consumer tries again by itself. */
  private void awaitOpen() {
    for (BatchConsumer<?> consumer : running) {
      try {
        consumer.start().get(Broker.DECLARE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      } catch (ExecutionException | TimeoutException e) {
        if (e.getCause() instanceof Exception cause
            && (cause instanceof AccessRefusedException || ChannelErrors.isRefused(cause))) {
          running.forEach(BatchConsumer::stop);
          throw new AccessRefusedException(ErrorText.of(cause), cause);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void refused(WarrenException failure, String why) {
    if (refusal != failure.getClass()) {
      log.warn("This engine takes no stored tasks from Java or Celery: {}. All else works", why);
    }
    refusal = failure.getClass();
    barrier.hasIntake(false);
    Threads.later(starter, WHILE_REFUSED.toMillis(), this::start);
  }

  /** Whether the intake is known to be this store's. */
  boolean isConsumed() {
    return owner != null;
  }

  /** Hands back what it has not handled, and takes no more until {@link #resume}. */
  synchronized void pause() {
    running.forEach(BatchConsumer::stop);
    running = List.of();
  }

  synchronized void resume() {
    String store = owner;
    if (store != null && running.isEmpty() && !isClosed) {
      running = consumers.apply(store);
      running.forEach(consumer -> {
        var _ = consumer.start(); // it tries again by itself
      });
    }
  }

  @Override
  public void close() {
    starter.shutdown();
    synchronized (this) {
      isClosed = true;
      running.forEach(BatchConsumer::stop);
    }
  }
}
