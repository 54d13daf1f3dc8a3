package dev.warren.test.rig;

import dev.warren.ResultStream;
import dev.warren.WarrenException;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A stream that runs what is due when its reader waits. One reader at a time. */
final class ProbeStream<R> implements ResultStream<R> {
  /** A stream sends the rest of a failed chunk in the background, and gives no sign of that. */
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(10);

  private static final Duration LOOK = Duration.ofMillis(5);

  private final ResultStream<R> stream;
  private final Drain drain;

  /** Returns or throws what the stream has given, and the reader has not taken. */
  private volatile @Nullable Supplier<@Nullable R> ahead;

  private volatile boolean hasEnded;

  ProbeStream(ResultStream<R> stream, Drain drain) {
    this.stream = stream;
    this.drain = drain;
  }

  private synchronized boolean take(Duration timeout) {
    try {
      if (ahead == null && !hasEnded) {
        R value = stream.next(timeout);
        ahead = () -> value;
      }
    } catch (TimeoutException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WarrenException("interrupted while waiting for the next result", e);
    } catch (NoSuchElementException e) {
      hasEnded = true;
    } catch (RuntimeException e) {
      ahead =
          () -> {
            throw e;
          };
    }
    return true;
  }

  private boolean await(Duration timeout) {
    Deadline end = Deadline.in(timeout.compareTo(LONGEST_SILENCE) < 0 ? timeout : LONGEST_SILENCE);
    boolean isThere = take(Duration.ZERO);
    while (!isThere) {
      drain.until(() -> take(Duration.ZERO));
      isThere = take(LOOK);
      if (end.hasPassed()) {
        break;
      }
    }
    return isThere;
  }

  private static String waiting() {
    return "the stream has no result, and nothing is due: its tasks wait for a later time (advance the probe), or in a queue that this application does not consume";
  }

  @Override
  public boolean hasNext() {
    if (!await(LONGEST_SILENCE)) {
      throw new AssertionError(waiting());
    }
    return ahead != null;
  }

  @Override
  public @Nullable R next() {
    Supplier<@Nullable R> next = hasNext() ? ahead : null;
    if (next == null) {
      throw new NoSuchElementException("the stream has ended");
    }
    ahead = null;
    return next.get();
  }

  @Override
  public @Nullable R next(Duration timeout) throws TimeoutException {
    if (!await(timeout)) {
      throw new TimeoutException(waiting());
    }
    return next();
  }

  @Override
  public void close() {
    ahead = null;
    stream.close();
  }
}
