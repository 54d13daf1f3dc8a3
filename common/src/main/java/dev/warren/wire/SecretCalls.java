package dev.warren.wire;

import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.Secrets;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Marks the secrets in calls whose callers have not marked them, for whoever shows calls. Never
 * changes a tree that it is given.
 *
 * @param byTask has only tasks with secrets
 */
public record SecretCalls(Map<String, SecretPlaces> byTask) {

  private static final String TASK = "task";
  private static final String ARGS = SecretPlaces.ARGS;
  private static final String KWARGS = SecretPlaces.KWARGS;

  public SecretPlaces of(String task) {
    return byTask.getOrDefault(task, SecretPlaces.NONE);
  }

  /**
   * Returns whether {@link #mark} may change a call of a task. A chunk calls another one, and so do
   * the tasks that an engine runs itself.
   */
  public boolean mayHaveSecrets(String task) {
    return byTask.containsKey(task)
        || ((ChunkMessage.is(task) || task.startsWith("warren.")) && !byTask.isEmpty());
  }

  /** Returns a call as {@link #mark} takes it. */
  public static ObjectNode call(String task, JsonNode args, JsonNode kwargs) {
    ObjectNode call = JsonNodeFactory.instance.objectNode().put(TASK, task);
    return call.set(ARGS, args).set(KWARGS, kwargs);
  }

  /**
   * Marks each call in a tree: each object with a {@code task}, and its {@code args} or {@code
   * kwargs}. Signatures and schedules have that form.
   */
  public JsonNode mark(JsonNode tree) {
    return byTask.isEmpty() ? tree : mark(tree, false);
  }

  /**
   * @param takesResult whether the tree is the call, or the calls, of a stage that takes a result
   */
  private JsonNode mark(JsonNode tree, boolean takesResult) {
    boolean partsTake = tree.isArray() ? takesResult : tree.path("takes").booleanValue(false);
    JsonNode inner = Secrets.inside(tree, part -> mark(part, partsTake));
    if (!(inner instanceof ObjectNode call) || !call.path(TASK).isString()) {
      return inner;
    }
    JsonNode places = places(call, takesResult);
    return places.isEmpty() ? call : SecretPlaces.mark(call, places);
  }

  private JsonNode places(ObjectNode call, boolean takesResult) {
    String task = call.get(TASK).asString();
    ObjectNode places = JsonNodeFactory.instance.objectNode();
    if (ChunkMessage.is(task)) {
      JsonNode named = call.at("/kwargs/task/task");
      SecretPlaces items = of((named.isString() ? named : call.at("/args/0/task")).asString(""));
      if (!items.isEmpty()) {
        JsonNode inItems = items.ofItems(task.equals("celery.starmap"));
        places.putObject(ARGS).set("1", inItems);
        places.putObject(KWARGS).set("it", inItems);
      }
      return places;
    }
    JsonNode own = of(task).json();
    if (own.isEmpty() || call.path("immutable").asBoolean(!takesResult)) {
      return own;
    }
    // The result of the task before it will be its first argument.
    ObjectNode shifted = places.set(KWARGS, own.path(KWARGS)).putObject(ARGS);
    own.path(ARGS)
        .forEachEntry((index, place) ->
            shifted.set(
                index.matches("[0-9]{1,9}") ? String.valueOf(Integer.parseInt(index) - 1) : index,
                place));
    return places;
  }

  /** Returns a task that was read from a message, with {@code [secret]} for each secret. */
  public TaskMessage hide(TaskMessage task) {
    ArrayNode args = JsonNodeFactory.instance.arrayNode();
    task.args().forEach(value -> args.add((JsonNode) value));
    ObjectNode kwargs = args.objectNode();
    task.kwargs().forEach((name, value) -> kwargs.set(name, (JsonNode) value));
    JsonNode marked = Secrets.hide(mark(call(task.task(), args, kwargs)));
    Map<String, JsonNode> named = Json.members(marked.path(KWARGS));
    return task.calling(task.task(), List.copyOf(marked.path(ARGS).values()), named);
  }
}
