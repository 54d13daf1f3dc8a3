package dev.warren.engine.accept;

import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.TaskOptions;
import dev.warren.wire.ContextHeaders;
import dev.warren.wire.OptionRules;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Labels a task with values of its caller's context, which travel in its headers.
 *
 * @param names see {@link dev.warren.engine.TaskProperties#contextLabels}
 */
record ContextLabels(List<String> names) {
  /** A label of the call itself stays. */
  TaskOptions addTo(TaskOptions options, FieldErrors errors) {
    String text = options.headers();
    if (text == null || names.isEmpty()) {
      return options;
    }
    JsonNode headers = ExactJson.read(text);
    SortedMap<String, String> labels = new TreeMap<>(options.labels());
    for (String name : names) {
      String value =
          ContextHeaders.PREFIXES.stream()
              .map(prefix -> headers.path(prefix + name).asString(""))
              .filter(one -> !one.isEmpty())
              .findFirst()
              .orElse(null);
      if (value == null || labels.containsKey(name)) {
        continue;
      }
      if (OptionRules.TEXT.matcher(value).matches()) {
        labels.put(name, value);
      } else {
        errors.add(
            "/options/headers",
            "give the label '%s' (warren.producer.context-labels), which %s"
                .formatted(name, OptionRules.TEXT_RULE));
      }
    }
    return options.with(draft -> draft.labels = labels);
  }
}
