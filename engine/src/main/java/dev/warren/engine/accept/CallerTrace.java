package dev.warren.engine.accept;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Supplies the {@code traceparent} of the call on this thread; null if it has none. */
public interface CallerTrace extends Supplier<@Nullable String> {}
