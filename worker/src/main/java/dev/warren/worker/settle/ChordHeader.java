package dev.warren.worker.settle;

import dev.warren.wire.celery.Signature;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The header of a chord that this worker starts for a Celery client. Its tasks reply to the queue
 * of the chord instead of the client, so they may run on workers of both kinds.
 *
 * <p>As in Celery, the result of a chain in the header is the result of its last step. The result
 * of a chord is the result of its callback. Each task of a group counts by itself. The results of a
 * group at the end of a chain form a separate list.
 */
final class ChordHeader {

  private static final String TASKS = "tasks";

  /** Options that are set for each task of the header, and not for the group. */
  private static final Set<String> OF_REPLIES = Set.of("reply_to", "ignore_result", "chord");

  private final String queue;
  private final String seed;
  private final List<String> parts = new ArrayList<>();
  private final ArrayNode shape = JsonNodeFactory.instance.arrayNode();
  private ArrayNode list = shape; // the list for the next task's result
  private @Nullable String listener;

  /**
   * Creates an empty header.
   *
   * @param queue the queue of the chord's results
   * @param seed the seed for deterministic ids of tasks that have none
   */
  ChordHeader(String queue, String seed) {
    this.queue = queue;
    this.seed = seed;
  }

  /**
   * Returns the tasks to send, as a group.
   *
   * @param whole a chord, or a group with a follow-up task
   */
  Signature group(Signature whole) {
    Map<String, @Nullable Object> options = new LinkedHashMap<>();
    JsonNode header =
        whole.kwargs().get(whole.isChord() ? "header" : TASKS) instanceof JsonNode it
            ? it
            : JsonNodeFactory.instance.arrayNode();
    ArrayNode tasks = JsonNodeFactory.instance.arrayNode();
    if (header.isArray()) {
      tasks.addAll((ArrayNode) header);
    } else if (isA(header, Signature.GROUP)) {
      header.path("options").properties().forEach(o -> options.put(o.getKey(), o.getValue()));
      header.path("kwargs").path(TASKS).forEach(tasks::add);
    } else {
      tasks.add(header);
    }
    whole
        .options()
        .forEach((name, value) -> {
          if (!whole.isChord() || !GroupMembers.isItsOwn(name)) {
            options.put(name, value);
          }
        });
    options.keySet().removeAll(OF_REPLIES);
    ArrayNode answered = JsonNodeFactory.instance.arrayNode();
    tasks.forEach(task -> answered.add(answered(task.deepCopy(), null)));
    return new Signature(
        Signature.GROUP, List.of(), Map.of(TASKS, answered), options, "group", whole.immutable());
  }

  /** The ids of the tasks whose results count, in order. */
  List<String> parts() {
    return parts;
  }

  /** The same ids, nested in lists like the results. */
  JsonNode shape() {
    return shape;
  }

  /** The queue that the client waits on for the results of the header, or null. */
  @Nullable String listener() {
    return listener;
  }

  private JsonNode answered(JsonNode signature, @Nullable JsonNode idOfWhole) {
    JsonNode kwargs = signature.path("kwargs");
    JsonNode id = signature.path("options").path("task_id");
    JsonNode ownId = id.isString() || idOfWhole == null ? id : idOfWhole;
    if (isA(signature, Signature.CHAIN) && kwargs.path(TASKS) instanceof ArrayNode steps) {
      int last = steps.size() - 1;
      steps.set(last, last(steps.get(last), ownId));
    } else if (isA(signature, Signature.CHORD) && kwargs instanceof ObjectNode chord) {
      chord.set("body", last(chord.path("body"), ownId));
    } else if (isA(signature, Signature.GROUP)) {
      kwargs.path(TASKS).forEach(task -> answered(task, null));
    } else if (signature instanceof ObjectNode task) {
      answer(task.withObject("options"), ownId);
    }
    return signature;
  }

  private JsonNode last(JsonNode signature, JsonNode idOfWhole) {
    ArrayNode before = list;
    if (isA(signature, Signature.GROUP)) {
      list = before.addArray();
    }
    JsonNode answered = answered(signature, idOfWhole);
    list = before;
    return answered;
  }

  private void answer(ObjectNode options, JsonNode givenId) {
    String id =
        givenId.isString()
            ? givenId.asString()
            : UUID.nameUUIDFromBytes((seed + '/' + parts.size()).getBytes(StandardCharsets.UTF_8))
                .toString();
    String replyTo = options.path("reply_to").asString("");
    if (!replyTo.isEmpty()) {
      listener = replyTo;
    }
    options.put("task_id", id).put("reply_to", queue).put("ignore_result", false);
    options.remove("chord");
    parts.add(id);
    list.add(id);
  }

  private static boolean isA(JsonNode signature, String name) {
    return signature.path("task").asString("").equals(name);
  }
}
