package dev.warren.engine.group;

import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.wire.WireFormat;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Accepts groups. Thread-safe.
 *
 * @param maxMessageBytes the largest body of a message
 * @param trace the trace of the calling thread, see {@link NewGroup#tracedBy}
 */
public record Groups(
    GroupLifecycle store,
    QueryStore queries,
    TaskCapacity capacity,
    WireFormat wire,
    int maxMessageBytes,
    Clock clock,
    Supplier<@Nullable String> trace) {

  /**
   * Opens a group. Blocks for the database.
   *
   * @throws NotAcceptedException if the store has no room for a task
   * @throws dev.warren.engine.db.StoreUnavailableException if the database is unavailable
   */
  public GroupUpload open(NewGroup group) {
    capacity.require(1);
    Instant now = DatabaseTime.micros(clock.instant());
    UUID id = StoreIds.next(now.toEpochMilli());
    store.open(id, group.task(), group.queue(), group.chunkSize(), now);
    return new GroupUpload(this, group.tracedBy(trace.get()), id, 0, now);
  }

  /**
   * Adds a page of items to a group that a client uploads, and opens it with the first. A page that
   * comes again changes nothing. Throws as {@link GroupUpload#add}.
   *
   * @param first the index of its first item
   * @throws IllegalArgumentException if the pages before are not there
   */
  public void add(UUID id, NewGroup group, int first, List<JsonNode> items) {
    Instant now = DatabaseTime.micros(clock.instant());
    store.addPage(
        id,
        group,
        first,
        items.size(),
        now,
        () -> {
          GroupUpload page = new GroupUpload(this, group, id, first, now);
          items.forEach(page::add);
          page.storeRest();
        });
  }
}
