package dev.warren.worker.execute;

import dev.warren.wire.codec.HintedJson;
import dev.warren.worker.outcome.TaskArgumentException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Celery's {@code celery.accumulate}: returns its arguments, or the one at {@code index}. Clients
 * use this task to find out how far workers have processed a queue.
 *
 * @see <a href="https://github.com/celery/celery/blob/main/celery/app/builtins.py">builtins.py</a>
 */
final class AccumulateTask implements TaskHandler {

  static final String NAME = "celery.accumulate";

  @Override
  public @Nullable Object call(
      List<JsonNode> given, Map<String, JsonNode> kwargs, RunningTask context) {
    List<JsonNode> args =
        ThreadExecutor.hasCeleryCaller(context.message())
            ? given.stream().map(HintedJson::plain).toList()
            : given;
    JsonNode index = kwargs.get("index");
    if (index == null || index.isNull()) {
      return args;
    }
    int place = HintedJson.plain(index).asInt(-1);
    if (place < 0 || place >= args.size()) {
      throw new TaskArgumentException("'index' must be from 0 to below " + args.size());
    }
    return args.get(place);
  }
}
