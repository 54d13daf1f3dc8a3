package dev.warren.rabbit.reply;

import dev.warren.concurrent.Gathering;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.CoalescedReplies;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends replies. If a caller understands several replies in one message, replies that become ready
 * while earlier ones are unconfirmed share a message. So a reply to a client never waits for
 * another task. The fewer messages a busy broker accepts, the more replies each message carries.
 * Thread-safe; never blocks.
 *
 * <p>Each reply gets the outcome of its message. If {@link #expire} finds a reply unconfirmed for
 * too long, the outcome of this reply and of all replies behind it is UNKNOWN. The caller bounds
 * the waiting replies: each belongs to an unsettled delivery, a request or a watcher.
 */
public final class ReplyCoalescer {

  /** While fewer replies to a client are unconfirmed, a reply is sent at once. */
  static final int AT_ONCE = 4;

  /** Their deliveries wait too, so this is less than the time that a worker prefetches for. */
  private static final Duration LONGEST_GATHERING = Duration.ofMillis(2);

  private static final int MOST_REPLIES = 100;
  private static final int MOST_BYTES = 64 * 1024;

  /** Larger replies are sent alone, because sharing a message would gain nothing. */
  private static final int LARGEST = 8 * 1024;

  /** Publishes a message to a queue. */
  private final BiFunction<String, WireMessage, CompletableFuture<PublishOutcome>> publisher;

  /**
   * Lanes by queue; a lane exists while a message to its queue is unconfirmed, and one that gathers
   * until the next {@link #expire}.
   */
  private final Map<String, Lane> lanes = new HashMap<>(); // guarded by this

  /**
   * The queues whose messages each cost a transaction. Only one message to such a queue is
   * unconfirmed.
   *
   * @param timer lets its replies wait for a moment, see {@link Gathering}; null for no wait. With
   *     one, {@link #expire} must be called
   */
  public record Thrift(Predicate<String> queues, @Nullable ScheduledExecutorService timer) {}

  /** Listens for queues that confirm late. Must not block. */
  public interface Watch {
    /** A queue has not confirmed a reply in time. */
    default void isOverdue(String queue) {}

    /** A queue has confirmed a reply that was overdue. */
    default void isLate(String queue) {}
  }

  /** The replies to one queue. */
  private static final class Lane {
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final Set<Sent> inFlight = new LinkedHashSet<>(); // the oldest first
    private final int atOnce;
    private final @Nullable Gathering gathering;
    private int unconfirmed; // replies that may share a message

    private Lane(int atOnce, @Nullable Gathering gathering) {
      this.gathering = gathering;
      this.atOnce = atOnce;
    }

    private boolean isEmpty() {
      return inFlight.isEmpty() && waiting.isEmpty();
    }
  }

  private record Waiting(WireMessage reply, CompletableFuture<PublishOutcome> outcome) {}

  /** A message without a publisher confirm yet. */
  private static final class Sent { // not a record: compared by identity
    private final List<Waiting> replies;
    private final int counted;
    private final long since;

    private Sent(List<Waiting> replies, int counted, long since) {
      this.replies = replies;
      this.counted = counted;
      this.since = since;
    }
  }

  private final Watch watch;
  private final LongSupplier nanos;
  private final Thrift thrift;
  private int holds; // guarded by this

  /**
   * Creates a sender without any reply.
   *
   * @param publisher as {@link dev.warren.rabbit.publish.ConfirmedPublisher#publish}
   * @param nanos as {@link System#nanoTime}
   */
  public ReplyCoalescer(
      Thrift thrift,
      BiFunction<String, WireMessage, CompletableFuture<PublishOutcome>> publisher,
      Watch watch,
      LongSupplier nanos) {
    this.publisher = publisher;
    this.watch = watch;
    this.thrift = thrift;
    this.nanos = nanos;
  }

  /**
   * Sends a reply to a queue, and completes with the broker's answer.
   *
   * @param withOthers whether the reply may share a message with others
   */
  public CompletableFuture<PublishOutcome> publish(
      String queue, WireMessage reply, boolean withOthers) {
    boolean isCounted =
        withOthers && reply.body().length <= LARGEST && CoalescedReplies.canHold(reply);
    CompletableFuture<PublishOutcome> outcome = new CompletableFuture<>();
    Waiting waiting = new Waiting(reply, outcome);
    Sent sent;
    synchronized (this) {
      Lane lane = lanes.computeIfAbsent(queue, this::lane);
      if (isCounted) {
        lane.waiting.add(waiting);
      }
      sent = isCounted ? next(queue) : begin(lane, List.of(waiting), 0);
    }
    send(queue, sent);
    return outcome;
  }

  /**
   * Runs calls of {@link #publish}, which must not block, so that not even their first reply goes
   * alone.
   */
  public void together(Runnable publishes) {
    synchronized (this) {
      holds++;
    }
    try {
      publishes.run();
    } finally {
      List<String> queues;
      synchronized (this) {
        holds--;
        queues = List.copyOf(lanes.keySet());
      }
      queues.forEach(queue -> send(queue, next(queue)));
    }
  }

  private Lane lane(String queue) {
    return thrift.queues().test(queue)
        ? new Lane(1, thrift.timer() == null ? null : new Gathering(LONGEST_GATHERING))
        : new Lane(AT_ONCE, null);
  }

  /** The waiting replies of a queue, if it is their turn. */
  private synchronized @Nullable Sent next(String queue) {
    Lane lane = lanes.get(queue);
    if (holds > 0 || lane == null || lane.unconfirmed >= lane.atOnce || lane.waiting.isEmpty()) {
      return null;
    }
    ScheduledExecutorService timer = thrift.timer();
    if (lane.gathering != null
        && timer != null
        && !lane.gathering.isEnough(lane.waiting.size(), timer, () -> send(queue, next(queue)))) {
      return null;
    }
    List<Waiting> some = new ArrayList<>();
    takeWaiting(lane, some);
    return begin(lane, some, some.size());
  }

  private Sent begin(Lane lane, List<Waiting> some, int counted) {
    Sent sent = new Sent(some, counted, nanos.getAsLong());
    lane.inFlight.add(sent);
    lane.unconfirmed += counted;
    return sent;
  }

  private void send(String queue, @Nullable Sent sent) {
    if (sent == null) {
      return;
    }
    List<Waiting> some = sent.replies;
    WireMessage message =
        some.size() == 1
            ? some.get(0).reply()
            : CoalescedReplies.of(some.stream().map(Waiting::reply).toList());
    published(queue, message)
        .whenComplete((outcome, failure) -> {
          if (!sendNext(queue, sent) && outcome == PublishOutcome.ACCEPTED) {
            watch.isLate(queue);
          }
          for (Waiting one : some) {
            if (failure == null) {
              one.outcome().complete(outcome);
            } else {
              one.outcome().completeExceptionally(failure);
            }
          }
        });
  }

  /**
   * Stops waiting for publisher confirms that are overdue, and for the replies behind them: their
   * outcome is UNKNOWN. Call it periodically.
   */
  public void expire(Duration longest) {
    Map<String, List<Waiting>> overdue = new LinkedHashMap<>();
    long now = nanos.getAsLong();
    synchronized (this) {
      lanes.forEach((queue, lane) -> {
        List<Waiting> some = takeOverdue(lane, now - longest.toNanos());
        if (!some.isEmpty()) {
          overdue.put(queue, some);
        }
      });
      lanes.values().removeIf(Lane::isEmpty);
    }
    overdue.forEach((queue, some) -> {
      watch.isOverdue(queue);
      some.forEach(one -> one.outcome().complete(PublishOutcome.UNKNOWN));
    });
  }

  private static List<Waiting> takeOverdue(Lane lane, long before) {
    List<Waiting> some = new ArrayList<>();
    Iterator<Sent> oldest = lane.inFlight.iterator();
    while (oldest.hasNext()) {
      Sent sent = oldest.next();
      if (sent.since - before > 0) {
        break;
      }
      oldest.remove();
      lane.unconfirmed -= sent.counted;
      some.addAll(sent.replies);
    }
    if (!some.isEmpty()) {
      some.addAll(lane.waiting);
      lane.waiting.clear();
    }
    return some;
  }

  /**
   * Publishes a message. Never throws: otherwise all later replies would wait in the lane for ever.
   */
  private CompletableFuture<PublishOutcome> published(String queue, WireMessage message) {
    try {
      return publisher.apply(queue, message);
    } catch (Throwable e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * @return false if the message was overdue, and its confirm no longer expected
   */
  private boolean sendNext(String queue, Sent sent) {
    Sent next;
    synchronized (this) {
      Lane lane = lanes.get(queue);
      if (lane == null || !lane.inFlight.remove(sent)) {
        return false;
      }
      lane.unconfirmed -= sent.counted;
      if (lane.gathering != null && sent.counted > 0) {
        lane.gathering.ended(sent.counted, lane.waiting.size());
      }
      next = next(queue);
      if (lane.isEmpty() && lane.gathering == null) {
        lanes.remove(queue);
      }
    }
    send(queue, next);
    return true;
  }

  private static void takeWaiting(Lane lane, List<Waiting> some) {
    int bytes = 0;
    while (!lane.waiting.isEmpty() && some.size() < MOST_REPLIES && bytes < MOST_BYTES) {
      Waiting next = lane.waiting.remove();
      bytes += next.reply().body().length;
      some.add(next);
    }
  }
}
