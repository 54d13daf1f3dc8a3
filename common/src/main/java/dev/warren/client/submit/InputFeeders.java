package dev.warren.client.submit;

import dev.warren.WarrenException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.client.result.OpenHandles;
import dev.warren.rabbit.connection.ErrorText;
import dev.warren.rabbit.connection.Threads;
import dev.warren.telemetry.WarrenTelemetry;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the inputs of maps and streams. Each input has its own thread, because reading may block.
 * Thread-safe.
 */
public final class InputFeeders implements Executor {

  private static final Logger log = LoggerFactory.getLogger(InputFeeders.class);

  /** How many inputs may be read at the same time. */
  private static final int MOST_INPUTS = 1_000;

  private final Duration timeout;
  private final WarrenTelemetry telemetry;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Threads.named("warren-feeder"));

  /** The callbacks that end the maps and streams that have not ended. */
  private final Set<Consumer<? super WarrenException>> inputs = ConcurrentHashMap.newKeySet();

  private final Semaphore mayRead = new Semaphore(MOST_INPUTS);
  private volatile boolean closed;

  /**
   * @param timeout how long an input waits while too many others are being read
   * @param telemetry continues the caller's trace where its input is read
   */
  public InputFeeders(Duration timeout, WarrenTelemetry telemetry) {
    this.timeout = timeout;
    this.telemetry = telemetry;
  }

  /** Runs other work that may block. */
  @Override
  public void execute(Runnable work) {
    OpenHandles.propagate(threads).execute(telemetry.wrap(work));
  }

  /** Ends all maps and streams that have not ended, and those that start later. */
  public void endAll() {
    closed = true;
    inputs.forEach(
        end -> end.accept(new PoolClosedException("closed before a map or stream had ended")));
  }

  /** Interrupts the inputs that are being read. */
  public void close() {
    threads.shutdownNow();
  }

  private static PoolClosedException closed() {
    return new PoolClosedException("this Warren is closed");
  }

  /**
   * Reads an input on its own thread. While {@value #MOST_INPUTS} other inputs are being read,
   * blocks until the timeout.
   *
   * @param done completes when the map or stream has ended
   * @param end ends the map or stream at once, because the input will not be read; may be called
   *     twice
   */
  public void feed(
      Runnable feeder, CompletableFuture<?> done, Consumer<? super WarrenException> end) {
    inputs.add(end);
    done.whenComplete((nothing, failure) -> inputs.remove(end));
    try {
      if (!mayRead.tryAcquire()
          && !mayRead.tryAcquire(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS)) {
        end.accept(
            new WarrenException(
                "the inputs of %d maps and streams of this client are being read, and none ended in time; wait for results, or add workers"
                    .formatted(MOST_INPUTS)));
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      end.accept(new WarrenException("interrupted before the input was read", e));
      return;
    }
    try {
      execute(
          () -> {
            try {
              feeder.run();
            } catch (Throwable e) { // else the handle would never end
              log.error("Failed to read the input of a map, stream or chord", e);
              end.accept(
                  new WarrenException("the input could not be submitted: " + ErrorText.of(e), e));
            } finally {
              mayRead.release();
            }
          });
      if (closed) { // endAll() may not have seen it
        end.accept(closed());
      }
    } catch (RejectedExecutionException e) {
      mayRead.release();
      end.accept(closed());
    }
  }
}
