package dev.warren.engine.task;

import dev.warren.wire.TaskError;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * The outcomes of a part's items, as {@link StoredTask#result} of a part has them. They form a JSON
 * array with an element for each item that has an outcome, in order. An element is {@code
 * {"v":value}} or {@code {"e":{"type":…,"message":…,"trace":…}}}, where {@code trace} is optional.
 *
 * <p>Values are copied and never parsed. So numbers keep their digits, and the cost of a failing
 * item does not grow with the number of items.
 */
public final class ItemOutcomes {

  /** The error of an item whose outcome the store no longer has. */
  public static final TaskError REMOVED =
      new TaskError(
          "ResultRemoved", "the store has removed it, by an erasure or to save space", null);

  /** Replaces an erased item among the outcomes of its part. */
  public static final String ERASED = element(REMOVED, null);

  /** The only member of the object that replaces an erased item among the arguments. */
  public static final String ERASED_MARK = "__warren_erased__";

  private ItemOutcomes() {}

  /** Appends a value for each JSON text; null is an empty list. */
  public static @Nullable String withValues(@Nullable String outcomes, List<String> values) {
    return with(outcomes, values.stream().map(value -> "{\"v\":" + value + "}").toList());
  }

  /** Appends the same failure for a number of items; null is an empty list. */
  public static @Nullable String withErrors(@Nullable String outcomes, TaskError error, int items) {
    List<String> elements = new ArrayList<>(items);
    for (int i = 0; i < items; i++) {
      // the first one keeps the trace
      elements.add(element(error, i == 0 ? error.trace() : null));
    }
    return with(outcomes, elements);
  }

  /** Whether an erasure has taken all items of a part that had not succeeded. */
  public static boolean areErased(StoredTask part) {
    TaskError error = part.error();
    // An item may fail with that type too, but then it has an outcome or a message.
    return error != null
        && error.type().equals(REMOVED.type())
        && error.message().isEmpty()
        && part.result() == null;
  }

  /** Whether an element is that of an item that has succeeded. */
  public static boolean isValue(String element) {
    return element.startsWith("{\"v\":");
  }

  /** The JSON text of the one value, or of the list of several. A failed item has null. */
  public static String asResult(String outcomes) {
    List<String> values =
        Objects.requireNonNull(elements(outcomes)).stream()
            .map(one ->
                isValue(one) ? one.substring(one.indexOf(':') + 1, one.length() - 1) : "null")
            .toList();
    return values.size() == 1 ? values.get(0) : "[" + String.join(",", values) + "]";
  }

  /** The JSON texts of the elements of a JSON list; null if the text is none. */
  public static @Nullable List<String> elements(@Nullable String json) {
    String text = json == null ? "" : json.strip();
    int last = text.length() - 1;
    if (last < 1 || text.charAt(0) != '[' || text.charAt(last) != ']') {
      return null;
    }
    List<String> elements = new ArrayList<>();
    int depth = 0;
    int start = 1;
    for (int i = 1; i < last; i++) {
      switch (text.charAt(i)) {
        case '"' -> i = endOfString(text, i);
        case '[', '{' -> depth++;
        case ']', '}' -> depth--;
        case ',' -> {
          if (depth == 0) {
            elements.add(text.substring(start, i).strip());
            start = i + 1;
          }
        }
        default -> {}
      }
    }
    String rest = text.substring(start, last).strip();
    if (!rest.isEmpty()) {
      elements.add(rest);
    }
    return elements;
  }

  private static int endOfString(String text, int quote) {
    int i = quote + 1;
    while (i < text.length() && text.charAt(i) != '"') {
      i += text.charAt(i) == '\\' ? 2 : 1;
    }
    return i;
  }

  private static @Nullable String with(@Nullable String outcomes, List<String> elements) {
    if (elements.isEmpty()) {
      return outcomes;
    }
    String more = String.join(",", elements) + "]";
    return outcomes == null
        ? "[" + more
        : outcomes.substring(0, outcomes.length() - 1) + "," + more;
  }

  private static String element(TaskError error, @Nullable String trace) {
    String traceMember = trace == null ? "" : ",\"trace\":" + quoted(trace);
    return "{\"e\":{\"type\":%s,\"message\":%s%s}}"
        .formatted(quoted(error.type()), quoted(error.message()), traceMember);
  }

  private static String quoted(String text) {
    return '"' + new String(JsonStringEncoder.getInstance().quoteAsCharArray(text)) + '"';
  }
}
