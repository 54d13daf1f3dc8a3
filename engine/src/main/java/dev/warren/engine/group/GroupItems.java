package dev.warren.engine.group;

import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.ItemOutcomes;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads the items of a group in pages of bounded size. Thread-safe; blocks for the database. */
@NullMarked
public record GroupItems(QueryStore store) {
  private static final int PARTS_AT_ONCE = 20;
  private static final int PARTS_OF_A_PAGE = 200;

  /** In characters, each of which takes at most three bytes of a message of 512 KiB. */
  private static final int PAGE = 128 * 1024;

  /**
   * Some items.
   *
   * @param next the index behind them
   * @param isLast whether the group has no item from that index on
   */
  public record Page<T>(List<T> items, int next, boolean isLast) {}

  /**
   * Some failed items.
   *
   * @param part one that has such an item, and so the options of the map; null if none has
   */
  public record Failed(Page<JsonNode> page, @Nullable StoredTask part) {}

  /** The outcomes from an index on, as {@link ItemOutcomes} has them, until one is missing. */
  public Page<String> outcomes(UUID group, int from) {
    List<String> page = new ArrayList<>();
    int size = 0;
    for (int read = 0; read < PARTS_OF_A_PAGE; read += PARTS_AT_ONCE) {
      List<StoredTask> parts = store.parts(group, from + page.size(), PARTS_AT_ONCE);
      for (StoredTask part : parts) {
        GroupPart place = Objects.requireNonNull(part.part());
        List<String> known = outcomes(part);
        for (int i = from + page.size() - place.first(); i < place.items(); i++) {
          if (i >= known.size() || (size > 0 && size + known.get(i).length() > PAGE)) {
            return new Page<>(page, from + page.size(), false);
          }
          size += known.get(i).length();
          page.add(known.get(i));
        }
      }
      if (parts.size() < PARTS_AT_ONCE) {
        return new Page<>(page, from + page.size(), true);
      }
    }
    return new Page<>(page, from + page.size(), false);
  }

  /** A part that has finished has an outcome for each item. */
  private static List<String> outcomes(StoredTask part) {
    GroupPart place = Objects.requireNonNull(part.part());
    String all =
        part.result() == null
            ? ItemOutcomes.withErrors(null, ItemOutcomes.REMOVED, place.done())
            : part.result();
    if (part.state().isFinished()) {
      all =
          ItemOutcomes.withErrors(
              all, Objects.requireNonNullElse(part.error(), ItemOutcomes.REMOVED), place.left());
    }
    return Objects.requireNonNullElse(ItemOutcomes.elements(all), List.of());
  }

  /**
   * The next items of a finished group that have no result, and no retry of their own.
   *
   * @param from the first index of a part
   * @throws IllegalArgumentException if the store has removed such an item
   */
  public Failed failed(UUID group, int from) {
    StoredTask last = null;
    List<JsonNode> page = new ArrayList<>();
    int next = from;
    int size = 0;
    for (int read = 0; read < PARTS_OF_A_PAGE; read += PARTS_AT_ONCE) {
      List<StoredTask> parts = store.parts(group, next, PARTS_AT_ONCE);
      for (StoredTask part : parts) {
        if (size > PAGE) {
          return new Failed(new Page<>(page, next, false), last);
        }
        if (part.state() != TaskState.SUCCEEDED
            && !ItemOutcomes.areErased(part)
            && !store.isRetried(part.id())) {
          size += addFailed(part, page);
          last = part;
        }
        next += Objects.requireNonNull(part.part()).items();
      }
      if (parts.size() < PARTS_AT_ONCE) {
        return new Failed(new Page<>(page, next, true), last);
      }
    }
    return new Failed(new Page<>(page, next, false), last);
  }

  /** Returns the characters of the part's arguments. */
  private int addFailed(StoredTask part, List<JsonNode> page) {
    String args =
        store
            .content(part.id())
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "its items are removed, by an erasure or for warren.producer.max-finished-bytes"))
            .args();
    JsonNode items = ExactJson.read(args);
    List<String> outcomes = outcomes(part);
    for (int i = 0; i < outcomes.size(); i++) {
      if (!ItemOutcomes.isValue(outcomes.get(i)) && !items.path(i).has(ItemOutcomes.ERASED_MARK)) {
        page.add(items.path(i));
      }
    }
    return args.length();
  }
}
