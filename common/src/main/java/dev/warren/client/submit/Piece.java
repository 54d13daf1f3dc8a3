package dev.warren.client.submit;

import dev.warren.wire.ChunkReport;
import dev.warren.wire.TaskIds;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive items of a map that wait to be sent, or are on their way together.
 *
 * @param first the index of the first one in the map
 * @param id that of the first one; each item keeps its id wherever it travels
 * @param isApart whether each goes as a chunk of one
 * @param resumes how the first attempt of the only item has ended; null if it has had none
 */
record Piece(
    long first,
    UUID id,
    List<? extends @Nullable Object> items,
    boolean isApart,
    ChunkReport.@Nullable ItemEnd resumes) {

  int size() {
    return items.size();
  }

  /** Returns the items from one place to before another. */
  Piece part(int from, int to, boolean goesApart) {
    return new Piece(
        first + from, TaskIds.ofItem(id, from), items.subList(from, to), goesApart, resumes);
  }

  /** Returns one item, for its next attempt. */
  Piece resumed(int place, ChunkReport.ItemEnd end) {
    return new Piece(
        first + place, TaskIds.ofItem(id, place), items.subList(place, place + 1), true, end);
  }
}
