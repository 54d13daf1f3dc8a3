package dev.warren.worker.settle;

import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.ItemPlace;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.Canvas;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.step.Life;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates the tasks that replace another task. The last one gets the id, the caller, the place in a
 * group and the callbacks of the replaced task. All of them get its errbacks, which run whichever
 * task fails.
 *
 * @see <a href="https://github.com/celery/celery/blob/main/celery/app/task.py">Task.replace</a>
 */
public final class Replacement {

  private Replacement() {}

  /**
   * Returns the signatures of the replacement.
   *
   * @param steps the signatures from the task
   * @throws EncodingException if an argument cannot be written as JSON
   */
  public static List<Signature> of(TaskMessage task, List<Signature> steps, JsonMapper mapper) {
    JsonNode tree = tree(steps, mapper);
    Canvas canvas = task.canvas();
    List<Signature> replacement = new ArrayList<>();
    for (int i = 0; i < tree.size(); i++) {
      ObjectNode options = (ObjectNode) tree.get(i).path("options");
      add(options, "link_error", canvas.errbacks(), mapper);
      ObjectNode headers = mapper.valueToTree(task.headers());
      boolean isCounted =
          headers.has(RetryBudget.HEADER) || headers.has(RetryBudget.EARLIER_ATTEMPTS);
      // The store knows no single step, and ignores the reply of an attempt that is over.
      headers.remove(
          List.of(
              RetryBudget.HEADER,
              RetryBudget.EARLIER_ATTEMPTS,
              RetryBudget.SNOOZES,
              ItemPlace.HEADER,
              Life.HEADER));
      if (isCounted && i == tree.size() - 1) {
        headers.put(RetryBudget.EARLIER_ATTEMPTS, task.attempt() - 1);
      }
      options.path("headers").forEachEntry(headers::set);
      if (!headers.isEmpty()) {
        options.set("headers", headers);
      }

      if (i == tree.size() - 1) {
        options.put("task_id", task.id());
        options.put("reply_to", task.wantsReply() ? task.replyTo() : null);
        options.put("group_id", canvas.group());
        options.put("group_index", canvas.groupIndex());
        options.set("chord", mapper.valueToTree(canvas.chord()));
        add(options, "link", canvas.callbacks(), mapper);
      }
      Signature read = WireFormat.readSignature(tree.get(i)).value();
      if (read == null) {
        throw new IllegalStateException("not a signature: " + tree.get(i));
      }
      replacement.add(read);
    }
    return replacement;
  }

  private static JsonNode tree(List<Signature> steps, JsonMapper mapper) {
    try {
      return mapper.valueToTree(steps);
    } catch (JacksonException e) {
      throw new EncodingException(
          "an argument of a task that replaces another one is not JSON: " + e.getOriginalMessage(),
          e);
    }
  }

  private static void add(
      ObjectNode options, String name, List<Signature> signatures, JsonMapper mapper) {
    if (!signatures.isEmpty()) {
      ArrayNode all = options.putArray(name);
      signatures.forEach(signature -> all.add(mapper.<JsonNode>valueToTree(signature)));
    }
  }
}
