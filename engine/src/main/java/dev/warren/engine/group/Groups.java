package dev.warren.engine.group;

import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.engine.task.TaskGroup;
import dev.warren.wire.WireFormat;
import java.time.Clock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Accepts groups. Thread-safe. */
public final class Groups {

  private final GroupLifecycle store;
  private final QueryStore queries;
  private final TaskCapacity capacity;
  private final WireFormat wire;
  private final int maxMessageBytes;

  private final Clock clock;
  private final Supplier<@Nullable String> trace;

  /**
   * @param maxMessageBytes the largest body of a message
   * @param trace the trace of the calling thread, see {@link NewGroup#tracedBy}
   */
  public Groups(
      GroupLifecycle store,
      QueryStore queries,
      TaskCapacity capacity,
      WireFormat wire,
      int maxMessageBytes,
      Clock clock,
      Supplier<@Nullable String> trace) {
    this.store = store;
    this.queries = queries;
    this.capacity = capacity;
    this.wire = wire;
    this.maxMessageBytes = maxMessageBytes;

    this.clock = clock;
    this.trace = trace;
  }

  /**
   * An accepted group.
   *
   * @param repeated whether an earlier request with the same idempotency key had submitted it
   * @param isFollowed whether a workflow waits for it
   */
  public record Taken(TaskGroup group, boolean repeated, boolean isFollowed) {}

  /**
   * Opens a group. Blocks for the database.
   *
   * @throws NotAcceptedException if the store has no room for a task
   * @throws dev.warren.engine.db.StoreUnavailableException if the database is unavailable
   */
  public GroupUpload open(NewGroup group) {
    capacity.require(1);
    return new GroupUpload(
        group.tracedBy(trace.get()),
        store,
        queries,
        capacity,
        wire,
        maxMessageBytes,
        DatabaseTime.micros(clock.instant()));
  }
}
