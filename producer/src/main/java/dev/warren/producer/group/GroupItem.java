package dev.warren.producer.group;

import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.ItemOutcomes;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.task.TaskView;
import dev.warren.wire.TaskError;
import dev.warren.wire.codec.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The outcome of one item of a group.
 *
 * @param index the index of the item in the group
 * @param isDone whether the outcome is final
 * @param json the item as callers see it: {@code {"index": 0, "state": "SUCCEEDED", "result": …}},
 *     or with {@code error} instead of a result; values are as the worker sent them
 */
public record GroupItem(int index, boolean isDone, String json) {

  /** The state of an item whose outcome has been removed from the store. */
  private static final String REMOVED = "{\"index\":%d,\"state\":\"REMOVED\"}";

  private static final String VALUE = "{\"v\":";
  private static final JsonMapper JSON = JsonMapper.shared();

  /** All items of a part, in order. */
  static List<GroupItem> of(StoredTask part) {
    GroupPart place = Objects.requireNonNull(part.part(), "no part of a group");
    List<String> outcomes = ItemOutcomes.elements(part.result());
    int known = outcomes == null ? 0 : Math.min(outcomes.size(), place.items());
    List<GroupItem> items = new ArrayList<>(place.items());
    for (int i = 0; i < place.items(); i++) {
      int index = place.first() + i;
      items.add(
          outcomes != null && i < known
              ? new GroupItem(index, true, done(index, outcomes.get(i)))
              : i < place.done()
                  ? new GroupItem(index, true, REMOVED.formatted(index))
                  : new GroupItem(index, part.state().isFinished(), without(index, part)));
    }
    return items;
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
    String error = error(part.error());
    return "{\"index\":%d,\"state\":\"%s\"%s}"
        .formatted(index, part.state(), error == null ? "" : ",\"error\":" + error);
  }

  private static @Nullable String error(@Nullable TaskError error) {
    return error == null
        ? null
        : JSON.writeValueAsString(new TaskView.ErrorView(error.type(), error.message(), null));
  }
}
