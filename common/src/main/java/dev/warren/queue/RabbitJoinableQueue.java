package dev.warren.queue;

import dev.warren.JoinableQueue;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.rabbit.Broker;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import dev.warren.wire.WireFormat;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Consumer;

/** One end of a joinable queue on RabbitMQ. */
public final class RabbitJoinableQueue<T> extends RabbitQueue<T> implements JoinableQueue<T> {

  private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(250);
  private static final Duration BEFORE_SECOND_LOOK = Duration.ofMillis(100);

  /** The timeout of one check. */
  private static final Duration LOOK = Duration.ofSeconds(2);

  private final HoldingItemConsumer<T> intake;

  RabbitJoinableQueue(
      Broker broker,
      WireFormat wire,
      HoldingItemConsumer<T> intake,
      Consumer<? super RabbitQueue<?>> whenClosed) {
    super(broker, wire, intake, whenClosed);
    this.intake = intake;
  }

  @Override
  public void taskDone() {
    requireOpen();
    Thread caller = Thread.currentThread();
    Deadline once = Deadline.in(Duration.ZERO);
    Waits.Wait<Boolean> done =
        intake.channel().ask(() -> intake.done(caller), once, Broker.DECLARE_TIMEOUT);
    if (!Waits.uninterruptibly(done)) {
      throw new IllegalStateException("taskDone() called too many times");
    }
  }

  @Override
  public void join() throws InterruptedException {
    joined(Deadline.NEVER);
  }

  @Override
  public boolean join(Duration timeout) throws InterruptedException {
    return joined(Deadline.in(timeout));
  }

  /**
   * Waits until all items are done in two checks in a row; {@link HoldingItemConsumer} explains why
   * two.
   */
  private boolean joined(Deadline limit) throws InterruptedException {
    Backoff backoff = new Backoff(FIRST_PAUSE, LONGEST_PAUSE);
    boolean done = false;
    while (true) {
      boolean before = done;
      done = isAllDone();
      if (before && done) {
        return true;
      }
      if (limit.hasPassed() && !done) {
        return false;
      }
      Duration pause = backoff.next();
      pause(done ? BEFORE_SECOND_LOOK : atMost(limit, pause));
    }
  }

  private boolean isAllDone() throws InterruptedException {
    requireOpen();
    Waits.Wait<Boolean> check =
        intake.channel().ask(intake::isAllDone, Deadline.in(Duration.ZERO), LOOK);
    try {
      return check.run();
    } catch (BrokerUnavailableException e) {
      return false; // unknown
    }
  }

  private static Duration atMost(Deadline limit, Duration pause) {
    return Duration.ofNanos(Math.min(pause.toNanos(), limit.leftNanos()));
  }

  /** Each item stays with the handle until it is done, so they come one by one. */
  @Override
  int drainMany(Collection<? super T> target, int maxItems) {
    return 0;
  }
}
