package dev.warren.worker.execute;

import dev.warren.WarrenException.TaskFailedException;
import dev.warren.wire.TaskError;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.UUID;

/** Makes the exception of a step again, which an earlier run of the same task has caught. */
final class RecordedFailure {
  private RecordedFailure() {}

  /** Loads no class but an exception's, and initialises no other. */
  static Exception of(UUID task, TaskError error) {
    try {
      Class<? extends Exception> type =
          Class.forName(error.type(), false, Thread.currentThread().getContextClassLoader())
              .asSubclass(Exception.class);
      for (Constructor<?> constructor : type.getDeclaredConstructors()) {
        List<Class<?>> parameters = List.of(constructor.getParameterTypes());
        if (parameters.equals(List.of(String.class)) && constructor.trySetAccessible()) {
          return (Exception) constructor.newInstance(error.message());
        }
      }
      return type.getConstructor(String.class, Throwable.class).newInstance(error.message(), null);
    } catch (ReflectiveOperationException | ClassCastException | LinkageError e) {
      return new TaskFailedException(task.toString(), error.type(), error.message(), null);
    }
  }
}
