package dev.warren.worker.outcome;

import dev.warren.wire.PythonError;
import dev.warren.worker.PythonException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Maps Java's exceptions to Python's. Immutable. */
public final class PythonNames {

  private static final Map<String, String> KNOWN =
      Map.ofEntries(
          Map.entry(TaskArgumentException.class.getName(), "builtins.TypeError"),
          Map.entry(IllegalArgumentException.class.getName(), "builtins.ValueError"),
          Map.entry(NoSuchElementException.class.getName(), "builtins.KeyError"),
          Map.entry(IndexOutOfBoundsException.class.getName(), "builtins.IndexError"),
          Map.entry(ArithmeticException.class.getName(), "builtins.ArithmeticError"),
          Map.entry(UnsupportedOperationException.class.getName(), "builtins.NotImplementedError"),
          Map.entry(TimeoutException.class.getName(), "builtins.TimeoutError"),
          Map.entry(SocketTimeoutException.class.getName(), "builtins.TimeoutError"),
          Map.entry(FileNotFoundException.class.getName(), "builtins.FileNotFoundError"),
          Map.entry(NoSuchFileException.class.getName(), "builtins.FileNotFoundError"),
          Map.entry(AccessDeniedException.class.getName(), "builtins.PermissionError"),
          Map.entry(IOException.class.getName(), "builtins.OSError"),
          Map.entry(OutOfMemoryError.class.getName(), "builtins.MemoryError"));

  private final Map<String, String> names = new HashMap<>(KNOWN);

  /**
   * @param others Python classes by Java classes, both with package or module; they take precedence
   *     over the built-in names
   */
  public PythonNames(Map<String, String> others) {
    names.putAll(others);
  }

  /**
   * The exception for a Python caller, by the nearest superclass with a Python name; null if there
   * is none.
   *
   * @param message the exception's message, already truncated
   */
  @Nullable PythonError of(Throwable thrown, String message) {
    if (thrown instanceof PythonException own) {
      return error(
          own.type(), own.arguments().stream().<@Nullable Object>map(PythonNames::plain).toList());
    }
    for (Class<?> type = thrown.getClass(); type != null; type = type.getSuperclass()) {
      String name = names.get(type.getName());
      if (name != null) {
        return error(name, List.of(message));
      }
    }
    return null;
  }

  private static PythonError error(String name, List<? extends @Nullable Object> arguments) {
    int dot = name.lastIndexOf('.');
    return new PythonError(
        dot < 0 ? "builtins" : name.substring(0, dot), name.substring(dot + 1), arguments);
  }

  /** Converts an argument so that the failure can always be written as JSON. */
  private static @Nullable Object plain(@Nullable Object argument) {
    String text = String.valueOf(argument);
    String hidden = SecretTexts.ofThisThread().hideIn(text);
    if (!hidden.equals(text)) {
      return Outcome.bounded(hidden);
    }
    return argument == null
            || argument instanceof Boolean
            || argument instanceof Integer
            || argument instanceof Long
            || argument instanceof Double
        ? argument
        : Outcome.bounded(text);
  }
}
