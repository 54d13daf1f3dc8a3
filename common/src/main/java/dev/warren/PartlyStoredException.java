package dev.warren;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Says which calls {@link StoredTasks#enqueueAll} has stored before it failed. It is never thrown:
 * the exception of the call that failed has it as a suppressed one. Calls are numbered from 0, and
 * those in neither {@link #stored} nor {@link #unknown} do not run.
 *
 * <pre>{@code
 * } catch (StoreFullException e) {
 *   PartlyStoredException.of(e).ifPresent(part -> markAsSent(part.stored().keySet()));
 * }
 * }</pre>
 */
@NullMarked
public final class PartlyStoredException extends WarrenException {
  private static final long serialVersionUID = 1L;

  private final transient Map<Integer, TaskId<?>> stored;
  private final transient Map<Integer, TaskId<?>> unknown;

  /** Creates the report. */
  public PartlyStoredException(Map<Integer, TaskId<?>> stored, Map<Integer, TaskId<?>> unknown) {
    super(
        "enqueueAll has stored %d calls, and %d more may be stored; PartlyStoredException.of(e) says which"
            .formatted(stored.size(), unknown.size()));
    this.stored = Map.copyOf(stored);
    this.unknown = Map.copyOf(unknown);
  }

  /**
   * Returns the report in an exception of {@code enqueueAll}; empty if no other call may be stored.
   */
  public static Optional<PartlyStoredException> of(Throwable failure) {
    return Stream.of(failure.getSuppressed())
        .filter(PartlyStoredException.class::isInstance)
        .map(PartlyStoredException.class::cast)
        .findFirst();
  }

  /** Returns the ids of the calls that will run, by their numbers. */
  public Map<Integer, TaskId<?>> stored() {
    return stored;
  }

  /**
   * Returns the calls that may be stored or not. Repeat each {@link TaskCall#withId with its id}.
   */
  public Map<Integer, TaskId<?>> unknown() {
    return unknown;
  }
}
