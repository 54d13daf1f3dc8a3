package dev.warren.worker.runtime;

import dev.warren.transport.Queues;
import dev.warren.worker.job.Source;
import dev.warren.worker.slot.Slots;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Whether a worker is alive and ready. Thread-safe; never blocks.
 *
 * <ul>
 *   <li>H1: A worker is alive while its main loop turns. That loop settles tasks and enforces their
 *       time limits. It calls no broker, so a broker that is unavailable or hangs does not stop it.
 *   <li>H2: A worker is ready while tasks reach every slot, and their replies can go out.
 * </ul>
 */
public final class WorkerHealth {

  private static final Duration LONGEST_TURN = Duration.ofSeconds(30);
  private static final Duration TURN = Duration.ofSeconds(1);

  private final Queues queues;
  private final Slots slots;
  private final Source source;
  private final MainLoop loop;
  private volatile boolean draining;
  private volatile boolean isIdle;

  WorkerHealth(Queues queues, Slots slots, Source source, ScheduledExecutorService mainLoop) {
    this.queues = queues;
    this.slots = slots;
    this.source = source;
    this.loop = new MainLoop(System::nanoTime);
    mainLoop.scheduleWithFixedDelay(loop::turned, 0, TURN.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Remembers when a loop turned last. */
  static final class MainLoop {
    private final LongSupplier nanoTime;
    private volatile long turned;

    MainLoop(LongSupplier nanoTime) {
      this.nanoTime = nanoTime;
      this.turned = nanoTime.getAsLong();
    }

    void turned() {
      turned = nanoTime.getAsLong();
    }

    boolean isTurning() {
      return nanoTime.getAsLong() - turned < LONGEST_TURN.toNanos();
    }
  }

  /** Records that the worker takes no more tasks, because it stops. */
  void drains() {
    draining = true;
  }

  /** Records that the worker has no tasks, and so needs nothing to be ready. */
  void idles() {
    isIdle = true;
  }

  /** Whether the main loop has turned within 30 s; if not, only a restart helps. */
  public boolean isAlive() {
    return loop.isTurning();
  }

  /** Why tasks do not reach every slot; null if they do. */
  public @Nullable String reasonNotReady() {
    if (draining) {
      return "the worker stops";
    }
    if (isIdle) {
      return null;
    }
    return switch (queues.state()) {
      case DOWN -> "the broker is not connected";
      case BLOCKED -> "the broker takes no messages, because it is short of memory or disk";
      case UP -> reasonOfItsOwn();
    };
  }

  private @Nullable String reasonOfItsOwn() {
    if (!slots.executor().isReady()) {
      return "the processes for tasks are not ready";
    }
    if (!slots.threads().isWithinCap()) {
      return "too many threads are stuck in tasks: restart the worker";
    }
    return source.reasonNotReady();
  }
}
