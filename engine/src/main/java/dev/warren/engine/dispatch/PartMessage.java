package dev.warren.engine.dispatch;

import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.Signature;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What a part of a group is sent as: the items that have no outcome yet. */
public final class PartMessage {

  private PartMessage() {}

  /**
   * The message of a part. With one item it is the plain task, otherwise a chunk, which reports the
   * values before a failed item. Its id contains the part's generation.
   */
  public static TaskMessage of(StoredTask task, GroupPart part, JsonNode items) {
    String id = StoreIds.inMessage(task.id(), part.generation()).toString();
    List<JsonNode> left = items.valueStream().skip(part.done()).limit(part.sent()).toList();
    if (left.size() == 1) {
      return ChunkMessage.of(id, task.task(), left, part.star());
    }
    // A claimed task is never written and read, so its arguments must be JSON already.
    JsonMapper json = JsonMapper.shared();
    JsonNode signature = json.valueToTree(Signature.of(task.task()));
    Map<String, JsonNode> kwargs =
        Map.of("task", signature, "it", json.createArrayNode().addAll(left));
    return TaskMessage.of(id, ChunkMessage.name(part.star()), List.of(), kwargs).wantingPartial();
  }
}
