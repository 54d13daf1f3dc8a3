package dev.warren;

import java.io.Console;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Waits for a map, and shows on standard error how far it is. Without a terminal, it writes a line
 * every ten seconds. It counts the items that have succeeded.
 *
 * <pre>{@code
 * List<Long> squares = ProgressBar.await(pool.mapAsync(SQUARE, numbers));
 * // [#########.....................]  30%  3,000/10,000  1,500/s  0:05 left
 * }</pre>
 */
@NullMarked
public final class ProgressBar {
  private static final Duration LOOK = Duration.ofMillis(200);
  private static final Duration WITHOUT_TERMINAL = Duration.ofSeconds(10);
  private static final int WIDTH = 30;

  private final PrintStream out = System.err;
  private final long before;
  private final long began = System.nanoTime();
  private Duration printedAt = Duration.ZERO;
  private int length;

  private final boolean isTerminal =
      Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();

  private ProgressBar(Progress first) {
    before = first.current();
  }

  /** Waits and throws as {@link AsyncResult#get()}, without a time limit. */
  public static <R> @Nullable R await(AsyncResult<R> map) throws InterruptedException {
    ProgressBar bar = new ProgressBar(map.progress());
    while (!map.await(LOOK)) {
      bar.show(map.progress(), "", false);
    }
    bar.show(map.progress(), map.isSuccessful() ? "" : "  failed", true);
    return map.get();
  }

  /** Waits until all items have ended, and throws as {@link StoredMap#status()}. */
  public static StoredMap.Status await(StoredMap<?> map) throws InterruptedException {
    StoredMap.Status status = map.status();
    ProgressBar bar = new ProgressBar(succeeded(status));
    while (!status.isFinished()) {
      bar.show(succeeded(status), "", false);
      status = map.await(LOOK);
    }
    Progress last = succeeded(status);
    bar.show(last, last.current() == last.total() ? "" : "  failed", true);
    return status;
  }

  private static Progress succeeded(StoredMap.Status status) {
    return new Progress(status.done() - status.failed(), status.items());
  }

  private void show(Progress progress, String failure, boolean isLast) {
    Duration time = Duration.ofNanos(System.nanoTime() - began);
    String line =
        line(progress, failure.isEmpty() ? progress.current() - before : 0, time) + failure;
    if (isTerminal) {
      length = Math.max(length, line.length());
      out.print(
          "\r"
              + line
              + " ".repeat(length - line.length())
              + (isLast ? System.lineSeparator() : ""));
      out.flush();
    } else if (isLast || time.minus(printedAt).compareTo(WITHOUT_TERMINAL) >= 0) {
      printedAt = time;
      out.println(line);
    }
  }

  /**
   * @param seen the items that have ended in this time
   */
  static String line(Progress progress, long seen, Duration time) {
    int filled = (int) (WIDTH * progress.fraction());
    String line =
        String.format(
            Locale.ROOT,
            "[%s%s] %3d%%  %,d/%,d",
            "#".repeat(filled),
            ".".repeat(WIDTH - filled),
            (int) (100 * progress.fraction()),
            progress.current(),
            progress.total());
    if (seen <= 0) {
      return line;
    }
    double rate = seen * 1e9 / Math.max(1, time.toNanos());
    long left = (long) Math.ceil((progress.total() - progress.current()) / rate);
    return line
        + String.format(Locale.ROOT, rate < 10 ? "  %.1f/s" : "  %,.0f/s", rate)
        + (left <= 0 ? "" : String.format(Locale.ROOT, "  %d:%02d left", left / 60, left % 60));
  }
}
