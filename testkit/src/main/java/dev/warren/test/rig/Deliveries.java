package dev.warren.test.rig;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.inprocess.Turnstile;
import dev.warren.rabbit.inprocess.Turnstile.HeldMessage;
import dev.warren.rabbit.publish.DelayHeaders;
import dev.warren.wire.ChordMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.Ticket;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Chooses the messages that the broker gives to the worker. One thread at a time. */
final class Deliveries {
  private final Site site;
  private final Turnstile turnstile;
  private final WireFormat wire;
  private final Faults faults;
  private final Runs runs;

  /**
   * @param identity what all copies of the message share; empty for a duplicate
   */
  private record Passed(HeldMessage message, String id, List<@Nullable Object> identity) {}

  /** The messages that may come again, the latest first. */
  private final Deque<Passed> once = new ArrayDeque<>();

  /** A second run sends its followers a second time. Those have run twice already. */
  private final Set<List<@Nullable Object>> twice = new HashSet<>();

  private long passed;

  Deliveries(Site site, WireFormat wire, Faults faults, Runs runs) {
    this.site = site;
    this.turnstile = site.broker.turnstile();
    this.wire = wire;
    this.faults = faults;
    this.runs = runs;
  }

  /**
   * Grows with each task that has left its queue; not with a chord that only looks for its results.
   */
  long progress() {
    return passed + runs.begun();
  }

  /** Delivers the task that has waited longest. Returns false if there is none. */
  boolean passTask() {
    return pass(turnstile.next(site::isConsumed).orElse(null), turnstile::pass);
  }

  /** Delivers the next call of the task whose batch gathers. Returns false if there is none. */
  boolean passCallToBatch() {
    return pass(
        runs.gatheringTask()
            .flatMap(task -> turnstile.nextOfTask(site::isConsumed, task))
            .orElse(null),
        turnstile::passBeyondPrefetch);
  }

  private boolean pass(
      @Nullable HeldMessage next, BiConsumer<HeldMessage, BasicProperties> deliver) {
    if (next == null) {
      return false;
    }
    BasicProperties properties = next.properties();
    WireMessage message = AmqpMessages.read(properties, next.body());
    TaskMessage task = wire.readTask(message).value();
    passed += task != null && ChordMessage.is(task) ? 0 : 1;
    if (task != null) {
      runs.requireNoLoop(task);
    }
    if (task != null && faults.deliversTwice()) {
      List<@Nullable Object> identity =
          Arrays.asList(
              task.id(),
              task.task(),
              task.retries(),
              Ticket.of(message.headers(), task.lostAttempts()),
              Arrays.hashCode(next.body()));
      if (twice.contains(identity)) {
        turnstile.drop(next);
        return true;
      }
      once.push(new Passed(next, task.id(), identity));
    }
    deliver.accept(next, properties);
    return true;
  }

  /**
   * Delivers a task again that has run. Returns false if there is none. The copy does not ask for a
   * claim, as most messages on RabbitMQ do not; a task that is durable or has {@code once} claims
   * anyway.
   */
  boolean passDuplicate() {
    for (Passed first = once.poll(); first != null; first = once.poll()) {
      if (runs.takeEnded(first.id) && !first.identity.isEmpty() && faults.deliversTwice()) {
        twice.add(first.identity);
        BasicProperties properties = first.message.properties();
        Map<String, Object> headers = new HashMap<>(properties.getHeaders());
        headers.remove(Ticket.CLAIM);
        turnstile.pass(first.message, properties.builder().headers(headers).build());
        once.push(new Passed(first.message, first.id, List.of()));
        return true;
      }
    }
    return false;
  }

  // --- delays ------------------------------------------------------------------------------------

  /**
   * The delayed messages that are due, the earliest first; and the chords that wait for results.
   */
  List<HeldMessage> dueDelays() {
    return turnstile.waiting(Site::isDelayLevel).stream()
        .filter(delayed -> !due(delayed).isAfter(site.now()))
        .sorted(Comparator.comparing(this::due))
        .toList();
  }

  /** Gives a delayed message to the worker's mover, as one whose time in the levels is over. */
  void passDelayed(HeldMessage delayed) {
    long now = site.clock.millis();
    turnstile.pass(
        delayed,
        DelayHeaders.moved(
            DelayHeaders.withHeaders(delayed.properties(), Map.of(DelayHeaders.DUE, now)),
            0,
            now,
            now));
  }

  /** The next time at which a delayed message is due. */
  Optional<Instant> nextDue() {
    return turnstile.waiting(Site::isDelayLevel).stream()
        .map(this::due)
        .filter(site.now()::isBefore)
        .min(Comparator.naturalOrder());
  }

  /**
   * A chord looks for its results whenever all else is done, instead of every few seconds of a long
   * wait.
   */
  private Instant due(HeldMessage delayed) {
    BasicProperties properties = delayed.properties();
    WireMessage message = AmqpMessages.read(properties, delayed.body());
    TaskMessage chord =
        ChordMessage.TASK.equals(WireFormat.taskName(message))
            ? wire.readTask(message).value()
            : null;
    if (chord != null && (chord.eta() == null || !chord.eta().isAfter(site.now()))) {
      return site.now();
    }
    return Instant.ofEpochMilli(
        Objects.requireNonNullElse(DelayHeaders.number(properties, DelayHeaders.DUE), 0L));
  }

  void clear() {
    once.clear();
    twice.clear();
  }
}
