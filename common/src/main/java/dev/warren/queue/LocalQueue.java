package dev.warren.queue;

import dev.warren.BoundedQueue;
import dev.warren.JoinableQueue;
import dev.warren.QueueSettings;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.QueueClosedException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.rabbit.connection.Topology;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.CheckedValue;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.PackedValues;
import dev.warren.wire.codec.QueueJson;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** One handle of a queue that needs no broker: turns its items into bytes, and back. */
final class LocalQueue<T> implements JoinableQueue<T>, QueueJson.Addressable {
  private final ItemQueue queue;
  private final ItemPort port;
  private final ItemPort.End end;
  private final WireFormat wire;
  private final boolean isJoinable;
  private final Consumer<? super BoundedQueue<?>> whenClosed;

  /** The receipts of the items that each thread has yet to mark as done. */
  private final Map<Thread, Deque<Long>> held = new ConcurrentHashMap<>();

  private volatile boolean isClosed;

  LocalQueue(
      ItemQueue queue,
      ItemPort port,
      WireFormat wire,
      boolean isJoinable,
      Consumer<? super BoundedQueue<?>> whenClosed) {
    this.queue = queue;
    this.port = port;
    port.requireReachable();
    this.end = port.open(queue.name(), queue.settings());
    this.wire = wire;
    this.isJoinable = isJoinable;
    this.whenClosed = whenClosed;
  }

  @Override
  public QueueJson.Address address() {
    return new QueueJson.Address(queue.name(), queue.settings(), isJoinable, true);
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
    requireReady();
    end.put(pack(item), Long.MAX_VALUE);
  }

  @Override
  public void put(@Nullable T item, Duration timeout) throws InterruptedException {
    requireReady();
    if (!end.put(pack(item), nanos(timeout))) {
      throw new QueueFullException(queue.name());
    }
  }

  @Override
  public boolean offer(@Nullable T item) {
    byte[] bytes = pack(item);
    return Waits.uninterruptibly(() -> end.put(bytes, 0));
  }

  @Override
  public void putAll(Iterable<? extends @Nullable T> items) throws InterruptedException {
    for (T item : items) {
      put(item);
    }
  }

  private byte[] pack(@Nullable T item) {
    requireOpen();
    PackedValues packed = wire.pack();
    packed.append("the item", CheckedValue.of(item, queue.type()));
    return packed.toBytes();
  }

  @Override
  public @Nullable T take() throws InterruptedException {
    requireReady();
    return item(Objects.requireNonNull(end.take(Long.MAX_VALUE)));
  }

  @Override
  public @Nullable T take(Duration timeout) throws InterruptedException, TimeoutException {
    requireReady();
    ItemPort.Taken taken = end.take(nanos(timeout));
    if (taken == null) {
      throw new TimeoutException("queue '%s' was empty for %s".formatted(queue.name(), timeout));
    }
    return item(taken);
  }

  @Override
  public @Nullable T poll() {
    return takeNow().map(this::item).orElse(null);
  }

  @Override
  public @Nullable T poll(Duration timeout) throws InterruptedException {
    requireReady();
    ItemPort.Taken taken = end.take(nanos(timeout));
    return taken == null ? null : item(taken);
  }

  @Override
  public int drainTo(Collection<? super T> target, int maxItems) {
    int count = 0;
    for (; count < maxItems; count++) {
      Optional<ItemPort.Taken> taken = takeNow();
      if (taken.isEmpty()) {
        break;
      }
      T item = decode(taken.get());
      try {
        target.add(item);
      } catch (RuntimeException | Error e) {
        end.giveBack(taken.get().receipt());
        throw e;
      }
      keep(taken.get());
    }
    return count;
  }

  private Optional<ItemPort.Taken> takeNow() {
    requireOpen();
    return Waits.uninterruptibly(() -> Optional.ofNullable(end.take(0)));
  }

  private @Nullable T item(ItemPort.Taken taken) {
    T item = decode(taken);
    keep(taken);
    return item;
  }

  private @Nullable T decode(ItemPort.Taken taken) {

    byte[] bytes = taken.item();
    Decoded<Optional<T>> decoded =
        wire.bindItem(wire.unpack(bytes, 0, bytes.length, 1).get(0), queue.type());
    Optional<T> item = decoded.value();
    if (item == null) {
      throw setAside(taken, decoded);
    }
    return item.orElse(null);
  }

  private void keep(ItemPort.Taken taken) {
    if (isJoinable) {
      held.computeIfAbsent(Thread.currentThread(), key -> new ArrayDeque<>()).add(taken.receipt());
    } else {
      end.done(taken.receipt());
    }
  }

  private EncodingException setAside(ItemPort.Taken taken, Decoded<?> why) {
    String name = Topology.dead(queue.name());
    ItemPort.End dead = port.open(name, QueueSettings.AS_IT_IS);
    var _ = Waits.uninterruptibly(() -> dead.put(taken.item(), Long.MAX_VALUE));
    dead.close();
    end.done(taken.receipt());
    return new EncodingException(
        "an item of queue '%s' is not a %s: %s; it is kept in '%s'"
            .formatted(queue.name(), queue.type().toCanonical(), why.detail(), name),
        null);
  }

  @Override
  public void taskDone() {
    requireOpen();
    Deque<Long> own = held.get(Thread.currentThread());
    if (own == null) {
      throw new IllegalStateException("taskDone() called too many times");
    }
    end.done(own.remove());
    if (own.isEmpty()) {
      held.remove(Thread.currentThread());
    }
  }

  @Override
  public void join() throws InterruptedException {
    requireOpen();
    end.join(Long.MAX_VALUE);
  }

  @Override
  public boolean join(Duration timeout) throws InterruptedException {
    requireOpen();
    return end.join(nanos(timeout));
  }

  @Override
  public int size() {
    requireOpen();
    return end.size();
  }

  @Override
  public int remainingCapacity() {
    int size = size();
    return queue.bound() == Integer.MAX_VALUE ? queue.bound() : Math.max(0, queue.bound() - size);
  }

  @Override
  public void delete() {
    requireOpen();
    end.delete();
    close();
  }

  @Override
  public void close() {
    isClosed = true;
    end.close();
    whenClosed.accept(this);
  }

  private void requireOpen() {
    if (isClosed) {
      throw new QueueClosedException(queue.name());
    }
    port.requireReachable();
  }

  private void requireReady() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    requireOpen();
  }

  private static long nanos(Duration timeout) {
    return Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
  }
}
