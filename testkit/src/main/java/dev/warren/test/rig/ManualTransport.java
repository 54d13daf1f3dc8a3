package dev.warren.test.rig;

import dev.warren.QueueSettings;
import dev.warren.QueueStatus;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.WarrenSettings;
import dev.warren.memory.LocalTransport;
import dev.warren.process.TaskPort;
import dev.warren.queue.ItemPort;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** The transport of an embedded application, on a test's clock and with its faults. Thread-safe. */
final class ManualTransport extends LocalTransport {

  private record Alarm(Instant at, long number, FutureTask<?> action) {}

  private final Clock clock = ((InstantSource) this::now).withZone(ZoneOffset.UTC);
  private final AtomicReference<Instant> now = new AtomicReference<>(present());
  private final AtomicLong numbers = new AtomicLong();
  private final Queue<Alarm> alarms =
      new PriorityBlockingQueue<>(
          16, Comparator.comparing(Alarm::at).thenComparingLong(Alarm::number));

  final Set<String> filled = ConcurrentHashMap.newKeySet();
  volatile boolean isStopped;

  /** Gets the queue of each direct task that a client has submitted. Set by each rig. */
  volatile Consumer<String> submitted = queue -> {};

  ManualTransport(WarrenSettings settings, WireFormat wire) {
    super(settings, wire);
  }

  private static Instant present() {
    return Instant.now().truncatedTo(ChronoUnit.MILLIS);
  }

  Instant now() {
    return Objects.requireNonNull(now.get());
  }

  void moveTo(Instant time) {
    now.updateAndGet(before -> time.isAfter(before) ? time : before);
  }

  void returnToThePresent() {
    alarms.clear();
    now.set(present());
  }

  @Override
  public Clock clock() {
    return clock;
  }

  @Override
  public Future<?> after(Duration wait, Runnable action, ScheduledExecutorService timer) {
    FutureTask<?> alarm = new FutureTask<>(action, true);
    alarms.add(new Alarm(now().plus(wait), numbers.incrementAndGet(), alarm));
    return alarm;
  }

  Optional<Instant> nextDue() {
    alarms.removeIf(alarm -> alarm.action.isCancelled());
    return Optional.ofNullable(alarms.peek()).map(Alarm::at);
  }

  /** Runs the first alarm whose time has come. Returns false if there is none. */
  boolean ring() {
    boolean isDue = nextDue().filter(at -> !at.isAfter(now())).isPresent();
    if (isDue) {
      alarms.remove().action.run();
    }
    return isDue;
  }

  /** Throws what a call would get on RabbitMQ while the broker is away. */
  void requireUp() {
    if (isStopped) {
      throw new BrokerUnavailableException("the test has stopped the broker", false);
    }
  }

  @Override
  public ItemPort items() {
    ItemPort items = super.items();
    return new ItemPort() {
      @Override
      public End open(String name, QueueSettings settings) {
        return items.open(name, settings);
      }

      @Override
      public void requireReachable() {
        requireUp();
      }
    };
  }

  @Override
  public TaskPort openPort(Consumer<ReplyMessage> listener) {
    TaskPort port = super.openPort(listener);
    return new TaskPort() {
      @Override
      public void submit(String queue, TaskMessage task, int bytes, boolean waitsForRoom)
          throws InterruptedException {
        while (waitsForRoom && filled.contains(queue)) {
          Thread.sleep(1);
        }
        requireUp();
        if (filled.contains(queue)) {
          throw new QueueFullException(queue);
        }
        port.submit(queue, task, bytes, waitsForRoom);
        submitted.accept(queue);
      }

      @Override
      public String replyQueue() {
        return port.replyQueue();
      }

      @Override
      public void revoke(Collection<String> ids) {
        port.revoke(ids);
      }

      @Override
      public QueueStatus status(String queue) {
        return port.status(queue);
      }

      @Override
      public void close() {
        port.close();
      }
    };
  }
}
