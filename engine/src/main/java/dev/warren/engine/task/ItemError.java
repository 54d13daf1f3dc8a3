package dev.warren.engine.task;

import dev.warren.wire.TaskError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The items of one chunk that have failed alike.
 *
 * @param message that of the first of them
 */
@NullMarked
public record ItemError(ErrorFingerprint fingerprint, String message, int items) {

  /** Returns the errors of a failed chunk's items; none for any other task. */
  public static List<ItemError> of(StoredTask task) {
    GroupPart part = task.part();
    return task.state() == TaskState.FAILED && part != null && part.items() > 1
        ? in(task.result())
        : List.of();
  }

  /** Groups the errors among {@link ItemOutcomes}, in the order of their first items. */
  public static List<ItemError> in(@Nullable String outcomes) {
    Map<ErrorFingerprint, ItemError> groups = new LinkedHashMap<>();
    TaskError last = null;
    for (String outcome :
        Objects.requireNonNullElse(ItemOutcomes.elements(outcomes), List.<String>of())) {
      if (!ItemOutcomes.isValue(outcome)) {
        last = read(outcome, last);
        ErrorFingerprint fingerprint = ErrorFingerprint.of(last);
        groups.merge(
            fingerprint,
            new ItemError(fingerprint, last.message(), 1),
            (first, next) -> new ItemError(fingerprint, first.message, first.items + 1));
      }
    }
    return List.copyOf(groups.values());
  }

  /** Of items that have failed together, only the first has the trace. */
  private static TaskError read(String outcome, @Nullable TaskError previous) {
    JsonNode error = JsonMapper.shared().readTree(outcome).path("e");
    String type = error.path("type").asString("");
    String message = error.path("message").asString("");
    return previous != null
            && !error.has("trace")
            && previous.type().equals(type)
            && previous.message().equals(message)
        ? previous
        : new TaskError(type, message, error.path("trace").stringValue(null));
  }
}
