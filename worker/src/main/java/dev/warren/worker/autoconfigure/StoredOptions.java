package dev.warren.worker.autoconfigure;

import dev.warren.TaskCall;
import dev.warren.worker.bean.StoredMethod;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The key and the order that {@link dev.warren.worker.Stored} gives each call. Thread-safe. */
@NullMarked
record StoredOptions(@Nullable KeyExpression key, boolean inOrder) {

  static StoredOptions of(StoredMethod stored) {
    return new StoredOptions(
        stored.annotation().key().isEmpty() ? null : new KeyExpression(stored),
        stored.annotation().inOrder());
  }

  <R> TaskCall<R> applyTo(TaskCall<R> call, @Nullable Object[] arguments) {
    String named = key == null ? null : key.of(arguments);
    TaskCall<R> keyed = named == null ? call : call.key(named);
    return inOrder ? keyed.inOrder() : keyed;
  }
}
