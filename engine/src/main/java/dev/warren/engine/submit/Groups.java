package dev.warren.engine.submit;

import dev.warren.engine.capacity.NotAcceptedException;
import dev.warren.engine.capacity.TaskCapacity;
import dev.warren.engine.store.DatabaseTime;
import dev.warren.engine.store.QueryStore;
import dev.warren.engine.store.SubmissionStore;
import dev.warren.engine.store.TaskGroup;
import dev.warren.wire.WireFormat;
import java.time.Clock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Accepts groups. Thread-safe. */
public final class Groups {

  private final SubmissionStore store;
  private final QueryStore queries;
  private final TaskCapacity capacity;
  private final WireFormat wire;
  private final int maxMessageBytes;
  private final Runnable relay;
  private final Clock clock;
  private final Supplier<@Nullable String> trace;

  /**
   * @param maxMessageBytes the largest body of a message
   * @param relay wakes the relay; must not block
   * @param trace the trace of the calling thread, see {@link NewGroup#tracedBy}
   */
  public Groups(
      SubmissionStore store,
      QueryStore queries,
      TaskCapacity capacity,
      WireFormat wire,
      int maxMessageBytes,
      Runnable relay,
      Clock clock,
      Supplier<@Nullable String> trace) {
    this.store = store;
    this.queries = queries;
    this.capacity = capacity;
    this.wire = wire;
    this.maxMessageBytes = maxMessageBytes;
    this.relay = relay;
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
   * @throws dev.warren.engine.store.StoreUnavailableException if the database is unavailable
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
        relay,
        DatabaseTime.micros(clock.instant()));
  }
}
