package dev.warren.test.rig;

import dev.warren.WarrenSettings;
import dev.warren.engine.embed.SteppedEngine;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.inprocess.InProcessBroker;
import dev.warren.rabbit.inprocess.InProcessBroker.QueueView;
import dev.warren.rabbit.publish.DelayQueues;
import dev.warren.wire.WireFormat;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;

/** A broker, an engine and their time. One application at a time uses it. Thread-safe. */
final class Site implements AutoCloseable {
  private static final int MOST_SPARE = 4;

  /**
   * Sites of closed probes. An engine takes far longer to start than to empty. Guarded by itself.
   */
  private static final Deque<Site> SPARE = new ArrayDeque<>();

  final Clock clock = ((InstantSource) this::now).withZone(ZoneOffset.UTC);
  final InProcessBroker broker;
  final Broker ofTheEngine;
  final SteppedEngine engine;

  /** The task queues that the worker consumes, each with its {@code .due}. */
  private final Set<String> consumed = ConcurrentHashMap.newKeySet();

  private final AtomicReference<Instant> now = new AtomicReference<>(present());
  private final Set<String> ownQueues;

  Site(WarrenSettings settings, WireFormat wire, ConfigurableEnvironment environment) {
    broker = new InProcessBroker(clock);
    broker.turnstile().hold(queue -> isConsumed(queue) || isDelayLevel(queue));
    ofTheEngine = new Broker(broker, settings, "warren-test-engine");
    try {
      ofTheEngine.start();
      engine = SteppedEngine.start(ofTheEngine, wire, environment);
    } catch (RuntimeException | Error e) {
      ofTheEngine.close();
      broker.close();
      throw e;
    }
    ownQueues =
        broker.queues(all -> true).stream().map(QueueView::name).collect(Collectors.toSet());
  }

  /** Returns an empty site for a probe without Spring. */
  static Site borrow(WarrenSettings settings) {
    synchronized (SPARE) {
      for (Site spare : SPARE) {
        if (spare.ofTheEngine.settings().equals(settings)) {
          SPARE.remove(spare);
          spare.returnToThePresent();
          return spare;
        }
      }
    }
    return new Site(
        settings, new WireFormat(settings.maxMessageBytes()), new AbstractEnvironment() {});
  }

  /** Takes back an idle site whose application has disconnected. */
  void giveBack() {
    consumed.clear();
    broker.turnstile().clear(queue -> !ownQueues.contains(queue));
    engine.forgetWorkers();
    engine.clear();
    Site oldest;
    synchronized (SPARE) {
      SPARE.addFirst(this);
      oldest = SPARE.size() > MOST_SPARE ? SPARE.removeLast() : null;
    }
    if (oldest != null) {
      oldest.close();
    }
  }

  // --- time --------------------------------------------------------------------------------------

  private static Instant present() {
    return Instant.now().truncatedTo(ChronoUnit.MILLIS);
  }

  Instant now() {
    return Objects.requireNonNull(now.get());
  }

  void moveTo(Instant time) {
    now.updateAndGet(before -> time.isAfter(before) ? time : before);
    broker.expire();
  }

  void returnToThePresent() {
    now.set(present());
  }

  // --- queues ------------------------------------------------------------------------------------

  void consume(String queue) {
    consumed.add(queue);
    consumed.add(Topology.due(queue));
  }

  void consumeNothing() {
    consumed.clear();
  }

  boolean isConsumed(String queue) {
    return consumed.contains(queue);
  }

  static boolean isDelayLevel(String queue) {
    return queue.startsWith("warren.delay.") && !queue.equals(DelayQueues.DEAD);
  }

  /**
   * The queues whose consumers acknowledge a message once all that follows from it is under way.
   */
  List<QueueView> workQueues() {
    String intake = ofTheEngine.settings().intake();
    String requests = IntakeTopology.requests(intake);
    return broker.queues(queue ->
        isConsumed(queue)
            || isDelayLevel(queue)
            || queue.equals(intake)
            || queue.equals(requests)
            || queue.startsWith(WireFormat.STORE_REPLIES));
  }

  /**
   * Whether no message is on its way, or being handled. Work passes from part to part without a
   * gap, and this asks the parts in that order. Work that returns to an earlier part takes a
   * callback of the broker.
   *
   * @param blocked how many tasks hold their messages while they wait
   * @param isClientBusy whether the application handles replies, or publishes
   */
  boolean isQuiet(int blocked, BooleanSupplier isClientBusy) {
    long callbacks = broker.callbacksSoFar();
    return broker.pendingCallbacks() == 0
        && workQueues().stream().mapToInt(QueueView::unacknowledged).sum() <= blocked
        && !isClientBusy.getAsBoolean()
        && !engine.isBusy()
        && !ofTheEngine.isSending()
        && broker.callbacksSoFar() == callbacks;
  }

  @Override
  public void close() {
    engine.close();
    ofTheEngine.close();
    broker.close();
  }
}
