package dev.warren.engine.bulk;

import dev.warren.engine.bulk.BulkBatches.Effect;
import dev.warren.engine.db.Database;
import dev.warren.engine.output.OutputWrites;
import dev.warren.engine.search.ArgumentSearch;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.ItemOutcomes;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.codec.BlobName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The items of a finished part that an erasure has found by their arguments. The other items of the
 * group may be other customers', and stay.
 *
 * @param places within the part
 * @param blobs those that no other item of the part has
 */
record MatchedItems(StoredTask part, BitSet places, Set<BlobName> blobs) {
  private static final String ERASED_ARGUMENT = "{\"" + ItemOutcomes.ERASED_MARK + "\":[]}";

  static MatchedItems find(Database database, TaskFilter filter, StoredTask part, Effect effect) {
    TaskReads reads = new TaskReads(database);
    Content content = reads.content(part.id()).orElse(new Content("[]", "{}"));
    List<String> items = elements(content.args());
    List<String> outcomes = elements(reads.find(part.id()).map(StoredTask::result).orElse(null));
    ArgumentSearch.Items found = new ArgumentSearch(database, filter).matchingItems(part, content);
    BitSet places = found.places();
    if (places.isEmpty()) { // the items match only together
      places.set(0, items.size());
    } else if (found.mayMissSome()) {
      effect.skip(Leftover.UNSEARCHABLE.reason());
    }

    Set<BlobName> blobs = new HashSet<>();
    Set<BlobName> kept = new HashSet<>();
    for (int i = 0; i < items.size(); i++) {
      String outcome = i < outcomes.size() ? outcomes.get(i) : "";

      (places.get(i) ? blobs : kept).addAll(BlobName.mentionedIn(items.get(i) + outcome));
    }
    blobs.removeAll(kept);
    return new MatchedItems(part, places, blobs);
  }

  boolean isWholePart() {
    return places.cardinality() == Objects.requireNonNull(part.part()).items();
  }

  /**
   * Erases the items, and the logs and errors that they share with the others. Call it in a
   * transaction.
   */
  void erase(Database database) {
    TaskReads reads = new TaskReads(database);
    List<UUID> id = List.of(part.id());
    reads.lock(id); // another erasure may take other items of this part
    String args =
        replaced(reads.content(part.id()).map(Content::args).orElse(null), ERASED_ARGUMENT);
    String result =
        replaced(reads.find(part.id()).map(StoredTask::result).orElse(null), ItemOutcomes.ERASED);
    // The last item of a chunk may have run as a task of its own.
    TaskRows.removeSteps(database, id);
    OutputWrites.removeContents(database, id);
    database.sql("{deleteFrom task_log, primary} where task_id {in :ids}", id).update();
    database.sql("{deleteFrom task_attempt, primary} where task_id {in :ids}", id).update();
    database.sql("{deleteFrom item_error, primary} where task_id {in :ids}", id).update();
    database.batch(
        "update task_content {index primary} set args = ? where task_id = ?",
        id,
        (to, one) -> to.text(args).id(one));
    database.batch(
        "update task {index primary} set result = ?, error_message = null, error_trace = null, error_fingerprint = null where id = ?",
        id,
        (to, one) -> to.text(result).id(one));
  }

  private @Nullable String replaced(@Nullable String list, String erased) {
    List<String> all = new ArrayList<>(elements(list));
    places.stream().filter(place -> place < all.size()).forEach(place -> all.set(place, erased));
    return list == null ? null : "[" + String.join(",", all) + "]";
  }

  private static List<String> elements(@Nullable String list) {
    return Objects.requireNonNullElse(ItemOutcomes.elements(list), List.of());
  }
}
