package dev.warren.worker.process;

import dev.warren.process.LastLines;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the output of a child: its own log, and anything that its tasks write to standard output.
 * Logs at most {@value #MOST_A_SECOND} lines a second. One thread reads the output; any thread may
 * wait for its end and get its last lines.
 *
 * <p><b>C2</b> The output of a child has no meaning for the worker, which keeps only its last
 * lines.
 */
final class ChildOutput {

  private static final Logger log = LoggerFactory.getLogger(ChildOutput.class);
  private static final Logger lines = LoggerFactory.getLogger("dev.warren.worker.child.output");
  private static final int MOST_A_SECOND = 200;
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** A JVM that writes a class archive prints its options after this. They may hold secrets. */
  private static final String JVM_OPTIONS = "Picked up JAVA_TOOL_OPTIONS";

  private final Supplier<String> child;
  private final LastLines last = new LastLines();
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  // used by the reading thread
  private long second = System.nanoTime();
  private int logged;
  private long leftOut;

  ChildOutput(Supplier<String> child) {
    this.child = child;
  }

  /** Reads and logs the output. Blocks until the output ends. */
  void readAll(InputStream output) {
    try (Reader reader = new InputStreamReader(output, Charset.defaultCharset())) {
      last.readAll(
          reader,
          line -> {
            if (!line.isEmpty() && !line.startsWith(JVM_OPTIONS)) {
              last.remember(line);
              log(line);
            }
          });
    } catch (IOException e) {
      log.debug("Failed to read the output of {}", child.get(), e);
    } finally {
      end.complete(null);
    }
  }

  /** Waits for the end of the output, up to a timeout. Another process may keep it open. */
  void awaitEnd(long millis) {
    try {
      end.get(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      log.debug("{}: another process keeps its output open", child.get());
    }
  }

  String lastLines() {
    return last.toString();
  }

  private void log(String line) {
    long now = System.nanoTime();
    if (now - second > SECOND) {
      if (leftOut > 0) {
        lines.warn("{}: {} lines were left out", child.get(), leftOut);
      }
      second = now;
      logged = 0;
      leftOut = 0;
    }
    if (logged < MOST_A_SECOND) {
      logged++;
      lines.info("{}: {}", child.get(), line);
    } else {
      leftOut++;
    }
  }
}
