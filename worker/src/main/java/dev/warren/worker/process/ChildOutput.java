package dev.warren.worker.process;

import dev.warren.process.LastLines;
import dev.warren.time.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the output of a child: its own log, and anything that its tasks write to standard output. A
 * child that writes faster than that has to wait. One thread reads the output; any thread may wait
 * for its end and get its last lines.
 *
 * <p><b>C2</b> The output of a child has no meaning for the worker, which keeps only its last
 * lines.
 */
final class ChildOutput {

  private static final Logger log = LoggerFactory.getLogger(ChildOutput.class);
  private static final Logger lines = LoggerFactory.getLogger("dev.warren.worker.child.output");

  /** A JVM that writes a class archive prints its options after this. They may hold secrets. */
  private static final String JVM_OPTIONS = "Picked up JAVA_TOOL_OPTIONS";

  private static final Duration MAX_DRAIN = Duration.ofSeconds(3);

  private static final long EXIT_PAUSE_MILLIS = 20;

  /** The outputs that are being read. Their threads would not keep the JVM from ending. */
  private static final Set<ChildOutput> OPEN = ConcurrentHashMap.newKeySet();

  private final Supplier<String> child;
  private final AtomicLong logged = new AtomicLong();
  private final LastLines last = new LastLines();
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  ChildOutput(Supplier<String> child) {
    this.child = child;
  }

  /** Reads and logs the output. Blocks until the output ends. */
  void readAll(InputStream output) {
    OPEN.add(this);
    try (Reader reader = new InputStreamReader(output, Charset.defaultCharset())) {
      last.readAll(
          reader,
          line -> {
            if (!line.isEmpty() && !line.startsWith(JVM_OPTIONS)) {
              last.remember(line);
              lines.info("{}: {}", child.get(), line);
              logged.incrementAndGet();
            }
          });
    } catch (IOException e) {
      log.debug("Failed to read the output of {}", child.get(), e);
    } finally {
      OPEN.remove(this);
      end.complete(null);
    }
  }

  /** Waits for the end of the output, or for a pause in it. Another process may keep it open. */
  void awaitEnd(long pauseMillis) {
    Deadline deadline = Deadline.in(MAX_DRAIN);
    for (long seen = -1; seen != logged.get() && !deadline.hasPassed(); ) {
      seen = logged.get();
      try {
        end.get(pauseMillis, TimeUnit.MILLISECONDS);
        return;
      } catch (InterruptedException | ExecutionException | TimeoutException e) {
        log.debug("The output of {} is still open", child.get());
      }
    }
  }

  /** Waits until what the children have written so far is logged. For the end of the JVM. */
  static void drainAll() {
    OPEN.forEach(output -> output.awaitEnd(EXIT_PAUSE_MILLIS));
  }

  String lastLines() {
    return last.toString();
  }
}
