package dev.warren.queue;

import dev.warren.BoundedQueue;
import dev.warren.JoinableQueue;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.QueueClosedException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.logging.ErrorText;
import dev.warren.queue.PendingTake.Taken;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.connection.Topology;
import dev.warren.time.Deadline;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.CheckedValue;
import dev.warren.wire.codec.QueueJson;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** One end of a queue on RabbitMQ: puts by {@link PendingPut}, takes by an {@link ItemConsumer}. */
public class RabbitQueue<T> implements BoundedQueue<T>, QueueJson.Addressable {

  private final Broker broker;
  private final WireFormat wire;
  private final ItemQueue queue;
  private final ItemConsumer<T> intake;
  private final Consumer<? super RabbitQueue<?>> whenClosed;
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * Declares the queue; closes the intake if that fails.
   *
   * @param whenClosed called with the queue each time it is closed, on the closing thread
   */
  RabbitQueue(
      Broker broker,
      WireFormat wire,
      ItemConsumer<T> intake,
      Consumer<? super RabbitQueue<?>> whenClosed) {
    this.broker = broker;
    this.wire = wire;
    this.queue = intake.queue();
    this.intake = intake;
    this.whenClosed = whenClosed;
    try {
      intake.channel().declare();
    } catch (RuntimeException | Error e) {
      intake.close();
      throw e;
    }
    if (queue.settings().expiry() != null) {
      keepFromExpiring(queue.settings().expiry());
    }
  }

  @Override
  public QueueJson.Address address() {
    return new QueueJson.Address(
        queue.name(), queue.settings(), this instanceof JoinableQueue<?>, false);
  }

  @Override
  public JsonMapper mapper() {
    return wire.mapper();
  }

  @Override
  public String name() {
    return queue.name();
  }

  @Override
  public void put(@Nullable T item) throws InterruptedException {
    putting(item, Deadline.NEVER).run();
  }

  @Override
  public void put(@Nullable T item, Duration timeout) throws InterruptedException {
    if (!putting(item, Deadline.in(timeout)).run()) {
      throw new QueueFullException(queue.name());
    }
  }

  @Override
  public boolean offer(@Nullable T item) {
    return Waits.uninterruptibly(putting(item, Deadline.in(Duration.ZERO))::run);
  }

  @Override
  public void putAll(Iterable<? extends @Nullable T> items) throws InterruptedException {
    if (queue.bound() == Integer.MAX_VALUE) {
      PendingPuts.run(items.iterator(), item -> putting(item, Deadline.NEVER));
      return;
    }
    // One at a time, because a queue at its bound may reject one item and accept the next.
    for (T item : items) {
      put(item);
    }
  }

  @Override
  public int drainTo(Collection<? super T> target, int maxItems) {
    requireOpen();
    int count = drainMany(target, maxItems);
    // One look more, which also sets an unreadable item aside.
    for (Taken<T> taken; count < maxItems && (taken = takeNow()) != null; ) {
      target.add(taken.item());
      count += 1 + drainMany(target, maxItems - count - 1);
    }
    return count;
  }

  /** Takes waiting items in fewer round trips than one for each, and returns their number. */
  int drainMany(Collection<? super T> target, int maxItems) {
    return ItemDrain.<T>run(broker, wire, queue, maxItems, target::add);
  }

  private PendingPut putting(@Nullable T item, Deadline room) {
    requireOpen();
    WireMessage message = wire.writeItemForBroker(CheckedValue.of(item, queue.type()));
    return new PendingPut(broker, queue, intake.channel(), closed, message, room);
  }

  @Override
  public @Nullable T take() throws InterruptedException {
    Taken<T> taken = next(Deadline.NEVER);
    if (taken == null) {
      throw new AssertionError("a wait without a limit has ended");
    }
    return taken.item();
  }

  @Override
  public @Nullable T take(Duration timeout) throws InterruptedException, TimeoutException {
    Taken<T> taken = next(Deadline.in(timeout));
    if (taken == null) {
      throw new TimeoutException("queue '%s' was empty for %s".formatted(queue.name(), timeout));
    }
    return taken.item();
  }

  @Override
  public @Nullable T poll() {
    Taken<T> taken = takeNow();
    return taken == null ? null : taken.item();
  }

  @SuppressWarnings("NullAway") // it does not know that a type argument may be nullable
  private @Nullable Taken<T> takeNow() {
    PendingTake<T> taker = taker(Deadline.in(Duration.ZERO));
    try {
      return Waits.uninterruptibly(taker::await);
    } finally {
      intake.leave(taker);
    }
  }

  @Override
  public @Nullable T poll(Duration timeout) throws InterruptedException {
    Taken<T> taken = next(Deadline.in(timeout));
    return taken == null ? null : taken.item();
  }

  @SuppressWarnings("NullAway") // it does not know that a type argument may be nullable
  private @Nullable Taken<T> next(Deadline limit) throws InterruptedException {
    PendingTake<T> taker = taker(limit);
    try {
      return taker.await();
    } catch (InterruptedException e) {
      if (taker.claim()) {
        throw e;
      }
      Thread.currentThread().interrupt(); // an item was given to this call at the same time
      return Waits.uninterruptibly(taker::end);
    } finally {
      intake.leave(taker);
    }
  }

  private PendingTake<T> taker(Deadline limit) {
    requireOpen();
    PendingTake<T> taker = new PendingTake<>(limit, broker.settings().publishTimeout());
    intake.admit(taker);
    return taker;
  }

  @Override
  public int size() {
    requireOpen();
    Duration timeout = broker.settings().publishTimeout();
    Waits.Wait<Long> ready = intake.channel().ask(this::ready, Deadline.in(timeout), timeout);
    return (int) Math.min(Integer.MAX_VALUE, Waits.uninterruptibly(ready));
  }

  private long ready() throws IOException, TimeoutException {
    return intake.channel().channel().messageCount(queue.name());
  }

  @Override
  public int remainingCapacity() {
    int bound = queue.bound();
    if (bound == Integer.MAX_VALUE) {
      requireOpen();
      return bound;
    }
    return Math.max(0, bound - size());
  }

  final void requireOpen() {
    if (closed.getCount() == 0) {
      throw new QueueClosedException(queue.name());
    }
  }

  /**
   * Waits, for as long as the queue is open.
   *
   * @throws QueueClosedException if it is closed meanwhile
   */
  final void pause(Duration length) throws InterruptedException {
    if (closed.await(TimeUnit.NANOSECONDS.convert(length), TimeUnit.NANOSECONDS)) {
      requireOpen();
    }
  }

  @Override
  public void delete() {
    requireOpen();
    close(); // or this handle would declare the queue again
    try {
      Channels.delete(
          broker.consuming().connection(), name(), Topology.dead(name()), Topology.held(name()));
    } catch (IOException | TimeoutException e) {
      throw new BrokerUnavailableException(
          "queue '%s' may still exist: %s".formatted(queue.name(), ErrorText.of(e)), e);
    }
  }

  /**
   * The broker counts a queue as unused although items are put into it, but not if it is declared.
   */
  private void keepFromExpiring(Duration expiry) {
    intake
        .channel()
        .in(
            expiry.dividedBy(3),
            () -> {
              intake.channel().redeclare();
              keepFromExpiring(expiry);
            });
  }

  @Override
  public void close() {
    closed.countDown();
    intake.close();
    whenClosed.accept(this);
  }
}
