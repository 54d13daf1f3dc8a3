package dev.warren.worker.settle;

import dev.warren.wire.ChordMessage;
import dev.warren.wire.PythonError;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.celery.PythonText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/**
 * The results of the tasks before a chord's callback. A pure decision.
 *
 * @param values the results of the tasks that succeeded, in the order of the tasks
 * @param failure why the callback must not run; null if all tasks succeeded
 */
public record ChordResults(List<JsonNode> values, @Nullable String failure) {

  private static final int MOST_NAMED = 3;
  private static final int LONGEST = 1_000;

  /**
   * Collects the results. A task without a reply counts as failed.
   *
   * @param replies finds the final reply of a task by its id
   */
  public static ChordResults of(
      ChordMessage chord, Function<String, @Nullable ReplyMessage> replies) {
    List<JsonNode> values = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    for (int i = 0; i < chord.parts().size(); i++) {
      String id = chord.parts().get(i);
      ReplyMessage reply = replies.apply(id);
      if (reply == null || reply.status() != TaskStatus.SUCCESS) {
        TaskError error = reply == null ? null : reply.error();
        failures.add(chord.callback() == null ? raised(id, error) : reported(i, id, error));
      } else {
        values.add(reply.result() instanceof JsonNode value ? value : NullNode.getInstance());
      }
    }
    return new ChordResults(
        values, failures.isEmpty() ? null : summary(failures, chord.parts().size()));
  }

  private static String summary(List<String> failures, int tasks) {
    String named = String.join("; ", failures.subList(0, Math.min(MOST_NAMED, failures.size())));
    return "%d of its %d tasks failed: %s%s"
        .formatted(failures.size(), tasks, named, failures.size() > MOST_NAMED ? "; …" : "");
  }

  /** The same text as Celery's. */
  private static String raised(String id, @Nullable TaskError error) {
    if (error == null) {
      return "Dependency " + id + " did not succeed";
    }
    PythonError python = error.python();
    String type = python == null ? error.type() : python.type();
    String arguments =
        PythonText.of(python == null ? List.of(error.message()) : python.arguments(), LONGEST);
    return "Dependency %s raised %s(%s)"
        .formatted(id, type, arguments.replaceFirst("^\\[", "").replaceFirst("]$", ""));
  }

  private static String reported(int place, String id, @Nullable TaskError error) {
    return "number %d (%s)%s"
        .formatted(
            place, id, error == null ? "" : " with " + error.type() + ": " + error.message());
  }
}
