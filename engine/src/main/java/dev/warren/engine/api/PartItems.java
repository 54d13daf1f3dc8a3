package dev.warren.engine.api;

import dev.warren.engine.api.GroupsApi.Item;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.ItemOutcomes;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.codec.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.json.JsonMapper;

/** Reads the items of a group from one of its parts. */
final class PartItems {

  /** The state of an item whose outcome has been removed from the store. */
  private static final String REMOVED = "{\"index\":%d,\"state\":\"REMOVED\"}";

  private static final String VALUE = "{\"v\":";
  private static final String REVOKED = "{\"e\":{\"type\":\"TaskRevokedError\"";
  private static final JsonMapper JSON = JsonMapper.shared();

  private PartItems() {}

  /** All items of a part, in order. */
  static List<Item> of(StoredTask part) {
    GroupPart place = Objects.requireNonNull(part.part(), "no part of a group");
    List<String> outcomes = ItemOutcomes.elements(part.result());
    int known = outcomes == null ? 0 : Math.min(outcomes.size(), place.items());
    List<Item> items = new ArrayList<>(place.items());
    for (int i = 0; i < place.items(); i++) {
      int index = place.first() + i;
      items.add(
          outcomes != null && i < known && !outcomes.get(i).equals(ItemOutcomes.ERASED)
              ? new Item(
                  index,
                  true,
                  isGap(outcomes.get(i), part)
                      ? without(index, part)
                      : done(index, outcomes.get(i)))
              : i < place.done() || ItemOutcomes.areErased(part)
                  ? new Item(index, true, REMOVED.formatted(index))
                  : new Item(index, part.state().isFinished(), without(index, part)));
    }
    return items;
  }

  /** Whether the part has ended before this item did, but has kept the value of a later one. */
  private static boolean isGap(String outcome, StoredTask part) {
    return (part.state() == TaskState.REVOKED || part.state() == TaskState.EXPIRED)
        && outcome.startsWith(REVOKED);
  }

  private static String done(int index, String outcome) {
    String content = Secrets.hide(outcome.substring(VALUE.length(), outcome.length() - 1));
    return outcome.startsWith(VALUE)
        ? "{\"index\":%d,\"state\":\"SUCCEEDED\",\"result\":%s}".formatted(index, content)
        : "{\"index\":%d,\"state\":\"FAILED\",\"error\":%s}".formatted(index, content);
  }

  /** An item without an outcome, because its part has not reached it, or never will. */
  private static String without(int index, StoredTask part) {
    if (!part.state().isFinished()) {
      return "{\"index\":%d,\"state\":\"PENDING\"}".formatted(index);
    }
    TaskView.ErrorView error = TaskView.ErrorView.brief(part.error());
    return "{\"index\":%d,\"state\":\"%s\"%s}"
        .formatted(
            index,
            part.state(),
            error == null ? "" : ",\"error\":" + JSON.writeValueAsString(error));
  }
}
