package dev.warren.worker.execute;

import dev.warren.wire.codec.CheckedValue;
import dev.warren.wire.codec.StyledValue;
import dev.warren.wire.codec.StyledValue.Style;
import dev.warren.wire.codec.ValueCheck;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;

/**
 * Gives a task's result the form in which it is written. It applies outside of the interceptors,
 * which must see the result itself.
 *
 * @param declared the type that the method returns for one call; null for {@code Object}
 * @param isTyped whether an interface declares the task
 * @param check finds the subtypes in a result; null if there is no result
 */
@NullMarked
record ResultForm(@Nullable JavaType declared, boolean isTyped, @Nullable ValueCheck check) {
  /** For a handler that has no result. */
  static final ResultForm NONE = new ResultForm(null, false, null);

  /** Returns a result with what only Java reads, its hints and zones, unless Python gets it. */
  @Nullable Object of(@Nullable Object result, RunningTask context) {
    Object hinted = CheckedValue.ofResult(result, declared);
    Object styled = isTyped ? StyledValue.of(hinted, Style.ZONES) : hinted;
    if (!(styled instanceof CheckedValue || styled instanceof StyledValue)
        || !context.hasCaller()) {
      return result;
    }
    if (ThreadExecutor.hasCeleryCaller(context.message())) {
      return check == null || result == null ? result : check.withSubtypeNames(result, declared);
    }
    return styled;
  }
}
