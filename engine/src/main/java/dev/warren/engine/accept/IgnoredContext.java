package dev.warren.engine.accept;

import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.TaskOptions;
import dev.warren.wire.ContextHeaders;
import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies the engine's {@code warren.context.ignore-in-keys} to the calls that do not name their
 * ignored entries themselves, as those of REST and Celery.
 */
@Component
final class IgnoredContext {

  private final String names;

  @Autowired
  IgnoredContext(Environment environment) {
    this(
        Binder.get(environment)
            .bind("warren.context.ignore-in-keys", Bindable.listOf(String.class))
            .orElseGet(List::of));
  }

  IgnoredContext(List<String> names) {
    this.names = String.join(",", names);
  }

  TaskOptions addTo(TaskOptions options) {
    String text = options.headers();
    if (text == null
        || names.isEmpty()
        || !(ExactJson.read(text) instanceof ObjectNode headers)
        || headers.has(ContextHeaders.IGNORED)) {
      return options;
    }
    String named = ExactJson.write(headers.put(ContextHeaders.IGNORED, names));
    return options.with(draft -> draft.headers = named);
  }
}
