package dev.warren.worker.outcome;

import dev.warren.wire.TaskError;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Describes an exception. Its methods are task code, too: a part whose method throws is omitted.
 */
public final class ThrownError {

  private static final int LONGEST_TRACE = 16_000;

  private ThrownError() {}

  public static TaskError of(Throwable thrown) {
    return of(thrown, SecretTexts.ofThisThread());
  }

  public static TaskError of(Throwable thrown, SecretTexts secrets) {
    String message = described(thrown::getMessage, secrets);
    String trace = described(() -> trace(thrown), secrets);
    return new TaskError(
        simpleName(thrown.getClass()),
        Outcome.bounded(message == null ? "" : message),
        trace == null ? null : Outcome.text(trace, LONGEST_TRACE));
  }

  private static @Nullable String described(Supplier<@Nullable String> text, SecretTexts secrets) {
    try {
      String quoted = text.get();
      return quoted == null ? null : secrets.hideIn(quoted);
    } catch (Throwable broken) { // also a StackOverflowError of a long chain of causes
      return null;
    }
  }

  private static String trace(Throwable thrown) {
    StringWriter trace = new StringWriter();
    thrown.printStackTrace(new PrintWriter(trace));
    return trace.toString();
  }

  private static String simpleName(Class<?> type) {
    String name = type.getName();
    return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
  }
}
