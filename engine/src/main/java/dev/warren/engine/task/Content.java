package dev.warren.engine.task;

import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.ValueIdentity;
import dev.warren.wire.step.PlanFormat;
import tools.jackson.databind.JsonNode;

/** Arguments as JSON texts: an array and an object. */
public record Content(String args, String kwargs) {
  /**
   * The arguments as one array, for a comparison of calls. The members of a workflow count without
   * their options, as the call itself does: a countdown gives another time at each try.
   */
  private JsonNode asMeant(String task) {
    JsonNode both = ExactJson.read("[" + args + "," + kwargs + "]");
    PlanFormat.dropOptions(task, both.path(0));
    return both;
  }

  /** Returns the {@link ValueIdentity} of the arguments. */
  public JsonNode identity(String task) {
    return ValueIdentity.of(asMeant(task));
  }

  /** Returns the arguments without their hints, as older keys know them. */
  public JsonNode compared(String task) {
    return HintedJson.compared(asMeant(task));
  }

  /** As {@link ValueIdentity#mayBeSame}. */
  public boolean mayBeSame(Content other, String task) {
    return ValueIdentity.mayBeSame(asMeant(task), other.asMeant(task));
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
