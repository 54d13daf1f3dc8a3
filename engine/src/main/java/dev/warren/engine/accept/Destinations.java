package dev.warren.engine.accept;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Knows the queues and limits that a call may name. */
@NullMarked
public interface Destinations {

  /** Says which of them does not exist, and what helps; null if all do. May block. */
  @Nullable String unknown(String queue, List<String> limits);
}
