package dev.warren.client.submit;

import dev.warren.WarrenException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.concurrent.Threads;
import dev.warren.logging.ErrorText;
import dev.warren.telemetry.WarrenTelemetry;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the inputs of maps and streams. Each input has its own thread, because reading may block.
 * Thread-safe.
 */
public final class InputFeeders {
  /**
   * A map, stream or chord that has not ended.
   *
   * @param isSending whether it is about to send tasks, although no result arrives
   * @param unfinished how many of its items have not ended
   * @param finish lets it send the rest of its input, or stop an endless one
   * @param end ends it at once; may be called twice
   */
  public record Input(
      BooleanSupplier isSending,
      LongSupplier unfinished,
      Runnable finish,
      Consumer<? super WarrenException> end) {}

  private static final Logger log = LoggerFactory.getLogger(InputFeeders.class);

  /** How many inputs may be read at the same time. */
  private static final int MOST_INPUTS = 1_000;

  private final Duration timeout;
  private final WarrenTelemetry telemetry;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Threads.named("warren-feeder"));

  private final Set<Input> inputs = ConcurrentHashMap.newKeySet();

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

  /** Runs work that may block. Returns false if this client is closed. */
  boolean tryRun(Runnable work) {
    try {
      threads.execute(work);
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  /** Keeps an input until it is done, so that the closing of this client ends it. */
  public void track(Input input, CompletableFuture<?> done) {
    inputs.add(input);
    var unused = done.whenComplete((nothing, failure) -> inputs.remove(input));
    if (closed) { // endAll() may not have seen it
      input.end.accept(closed());
    }
  }

  /** Returns whether an input is about to send tasks. */
  public boolean isSending() {
    return inputs.stream().anyMatch(input -> input.isSending.getAsBoolean());
  }

  /** Returns how many items have not ended. */
  public long unfinishedItems() {
    return inputs.stream().mapToLong(input -> input.unfinished.getAsLong()).sum();
  }

  /** Lets all inputs come to their ends. */
  public void finishAll() {
    inputs.forEach(input -> input.finish.run());
  }

  /** Ends all maps and streams that have not ended, and those that start later. */
  public void endAll() {
    closed = true;
    inputs.forEach(input ->
        input.end.accept(new PoolClosedException("closed before a map or stream had ended")));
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
   * @param end ends the map or stream at once, because the input will not be read; may be called
   *     twice
   */
  public void feed(Runnable feeder, Consumer<? super WarrenException> end) {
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
    Runnable reading =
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
        };
    if (!tryRun(telemetry.wrap(reading))) {
      mayRead.release();
      end.accept(closed());
    }
  }
}
