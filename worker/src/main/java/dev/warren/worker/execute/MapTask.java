package dev.warren.worker.execute;

import dev.warren.wire.ChunkItems;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.chunk.ChunkCheckpoint;
import dev.warren.worker.chunk.ChunkLog;
import dev.warren.worker.chunk.ChunkResults;
import dev.warren.worker.current.CurrentTask;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.outcome.TaskArgumentException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Celery's {@code celery.map} and {@code celery.starmap}: one message runs a task for each item of
 * a list, one after the other. The run ends with the first item that fails, or when its {@link
 * ChunkLog} lets no more begin.
 *
 * @see <a href="https://github.com/celery/celery/blob/main/celery/app/builtins.py">builtins.py</a>
 * @param star whether an item is a list of arguments rather than a single argument
 */
record MapTask(TaskRegistry registry, boolean star) implements TaskHandler {
  /**
   * A large chunk reports its progress in this many steps: a report costs as much as a small item.
   */
  private static final int MOST_REPORTS = 1000;

  @Override
  public @Nullable Object call(
      List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context) throws Throwable {
    ChunkItems packed = ChunkItems.in(context.message());
    JsonNode items = packed == null ? argument("it", 1, args, kwargs) : null;
    String task =
        packed == null
            ? argument("task", 0, args, kwargs).path("task").asString("")
            : packed.task();
    if (task.isEmpty() || (items != null && !items.isArray())) {
      throw new TaskArgumentException("needs 'task' with a signature and 'it' with a list");
    }
    if (ChunkMessage.is(task)) { // the rules of the innermost task would not apply
      throw new TaskArgumentException(
          "runs one task for each item: 'task' must not be " + task + " itself");
    }
    TaskHandler handler = registry.handler(task);
    ChunkResults results = new ChunkResults(context.message(), context.log(), registry.wire());
    RunningTask itemsContext = RunningTask.items(context);
    CurrentTask.set(itemsContext);
    try {
      if (packed != null) {
        runPacked(handler, packed, itemsContext, results);
      } else {
        runItems(handler, Objects.requireNonNull(items), itemsContext, results, context);
      }
      return results.value();
    } finally {
      itemsContext.end();
    }
  }

  private static void runPacked(
      TaskHandler handler, ChunkItems items, RunningTask context, ChunkResults results)
      throws Throwable {
    ThreadState clean = ThreadState.now();
    TaskMethod method =
        handler instanceof EncodedTask encoded && !items.star() ? encoded.bareMethod() : null;
    long[] numbers = method == null ? null : method.numbers(items.values());
    if (method != null && numbers != null) {
      runNumbers(method, numbers, context, results, clean);
      return;
    }
    Supplier<List<JsonNode>> next = items.reader();
    while (results.size() < items.size() && mayBegin(1, context, results)) {
      results.add(runItem(handler, next.get(), context, clean));
    }
  }

  /** The rules of each item, without the trees and lists that cost more than a small task. */
  private static void runNumbers(
      TaskMethod method,
      long[] numbers,
      RunningTask context,
      ChunkResults results,
      ThreadState clean)
      throws Throwable {
    for (int i = 0; i < numbers.length && mayBegin(1, context, results); i++) {
      Object value = method.callWithBits(numbers[i]);
      context.requireCompleted(value);
      clean.restore();
      results.add(value);
    }
  }

  private void runItems(
      TaskHandler handler,
      JsonNode items,
      RunningTask context,
      ChunkResults results,
      RunningTask chunk)
      throws Throwable {
    TaskMessage message = context.message();
    ThreadState clean = ThreadState.now();
    ChunkCheckpoint checkpoint = new ChunkCheckpoint(message);
    int step = 1 + (items.size() - 1) / MOST_REPORTS;
    int nextReport = message.headers().containsKey(ChunkMessage.REPORTS) ? Integer.MAX_VALUE : step;
    for (int place = 0; place < items.size(); place = results.size()) {
      boolean isSaved = checkpoint.has(place);
      BatchTask batch = !isSaved && handler instanceof BatchTask its ? its : null;
      int count = batch == null ? 1 : Math.min(items.size() - place, batch.rules().size());
      if (!mayBegin(count, context, results)) {
        return;
      }
      if (isSaved) {
        results.add(checkpoint.replay(place));
      } else if (batch != null) {
        List<List<JsonNode>> calls =
            IntStream.range(place, place + count).mapToObj(i -> arguments(items.get(i))).toList();
        batch.runItems(calls, context, results, checkpoint, registry.rules(message).retries());
        clean.restore();
      } else {
        Object value = runItem(handler, arguments(items.get(place)), context, clean);
        addOrSave(value, results, checkpoint);
      }
      if (results.size() >= nextReport) {
        chunk.progress(results.size(), items.size());
        nextReport = Math.min(results.size() + step, items.size());
      }
    }
  }

  private static boolean mayBegin(int count, RunningTask context, ChunkResults results)
      throws InterruptedException {
    // An item may leave an interrupt of its own behind, or swallow that of a cancellation.
    if (context.takeInterrupt() || (results.isStored() && context.isGivenUp())) {
      throw new InterruptedException();
    }
    context.beginItem(results.size());
    return results.begin(count);
  }

  private static @Nullable Object runItem(
      TaskHandler handler, List<JsonNode> arguments, RunningTask context, ThreadState clean)
      throws Throwable {
    Object value = handler.call(arguments, Map.of(), context);
    context.requireCompleted(value);
    clean.restore();
    return value;
  }

  private static void addOrSave(
      @Nullable Object value, ChunkResults results, ChunkCheckpoint checkpoint) {
    try {
      results.add(value);
    } catch (ChunkResults.EarlyEnd end) {
      if (end.leavesItem()) {
        checkpoint.save(Map.of(results.size(), Outcome.succeeded(value)), List.of());
      }
      throw end;
    }
  }

  private List<JsonNode> arguments(JsonNode item) {
    if (!star) {
      return List.of(item);
    }
    if (!item.isArray()) {
      throw new TaskArgumentException("every item of 'it' must be a list of arguments");
    }
    return List.copyOf(item.values());
  }

  private static JsonNode argument(
      String name, int position, List<JsonNode> args, Map<String, JsonNode> kwargs) {
    JsonNode value = kwargs.get(name);
    if (value == null && args.size() > position) {
      value = args.get(position);
    }
    if (value == null) {
      throw new TaskArgumentException("argument '" + name + "' is missing");
    }
    return value;
  }
}
