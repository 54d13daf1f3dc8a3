package dev.warren.engine.task;

import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.step.PlanFormat;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Arguments as JSON texts: an array and an object. */
public record Content(String args, String kwargs) {
  /**
   * The arguments as one array, for a comparison of calls. The members of a workflow count without
   * their options, as the call itself does: a countdown gives another time at each try.
   */
  public JsonNode asMeant(String task) {
    JsonNode both = HintedJson.compared(ExactJson.read("[" + args + "," + kwargs + "]"));
    dropOptions(task, both.path(0));
    return both;
  }

  /**
   * Returns the arguments of a task's call. A part of one item has stored the list of its items.
   */
  public Content ofCall(StoredTask task) {
    GroupPart part = task.part();
    return part == null || !part.star()
        ? this
        : new Content(ExactJson.write(ExactJson.read(args).path(0)), kwargs);
  }

  private static void dropOptions(String task, JsonNode stages) {
    if (!PlanFormat.is(task)) {
      return;
    }
    for (JsonNode stage : stages) {
      for (JsonNode call : stage.has("call") ? List.of(stage.path("call")) : stage.path("calls")) {
        if (call instanceof ObjectNode member) {
          member.remove("options");
          dropOptions(member.path("task").asString(""), member.path("args"));
        }
      }
    }
  }
}
