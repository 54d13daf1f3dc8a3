package dev.warren.engine.task;

import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.step.PlanFormat;
import tools.jackson.databind.JsonNode;

/** Arguments as JSON texts: an array and an object. */
public record Content(String args, String kwargs) {
  /**
   * The arguments as one array, for a comparison of calls. The members of a workflow count without
   * their options, as the call itself does: a countdown gives another time at each try.
   */
  public JsonNode asMeant(String task) {
    JsonNode both = HintedJson.compared(ExactJson.read("[" + args + "," + kwargs + "]"));
    PlanFormat.dropOptions(task, both.path(0));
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
}
