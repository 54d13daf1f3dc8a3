package dev.warren.worker.execute;

import dev.warren.wire.ChunkMessage;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.CustomHeaders;
import dev.warren.worker.current.CurrentTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Celery's {@code celery.map} and {@code celery.starmap}: one message runs a task for each item of
 * a list, one after the other. The message fails with the first item that fails. Reports how many
 * items are done.
 *
 * @see <a href="https://github.com/celery/celery/blob/main/celery/app/builtins.py">builtins.py</a>
 */
final class MapTask implements TaskHandler {

  static final String MAP = "celery.map";
  static final String STARMAP = "celery.starmap";

  /**
   * A large chunk reports its progress in this many steps: a report costs as much as a small item.
   */
  private static final int MOST_REPORTS = 1000;

  private final TaskRegistry registry;
  private final boolean star;

  /**
   * @param star whether an item is a list of arguments rather than a single argument
   */
  MapTask(TaskRegistry registry, boolean star) {
    this.registry = registry;
    this.star = star;
  }

  /** The name of the task that a message runs; for a chunk, the task that runs for each item. */
  static String called(TaskMessage message) {
    if (!ChunkMessage.is(message.task())) {
      return message.task();
    }
    Object signature = message.kwargs().get("task");
    if (signature == null && !message.args().isEmpty()) {
      signature = message.args().get(0);
    }
    return signature instanceof JsonNode node ? node.path("task").asString("") : "";
  }

  static int size(TaskMessage chunk) {
    return argument("it", 1, ThreadExecutor.args(chunk), ThreadExecutor.kwargs(chunk)).size();
  }

  /** Returns whether a store sends a chunk again from the item at which it has ended. */
  static boolean isRetriedByItem(TaskMessage chunk) {
    return chunk.wantsPartial() && RetryBudget.of(chunk.headers()) != null;
  }

  /** Returns how many of a stored chunk's first items are suspects, which run one by one. */
  static int suspects(TaskMessage chunk, int batchSize) {
    if (chunk.lostAttempts() > 0) {
      return batchSize;
    }
    return chunk.headers().get(CustomHeaders.SPLIT_BATCH) instanceof Integer count ? count : 0;
  }

  @Override
  public @Nullable Object call(
      List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context) throws Throwable {
    JsonNode signature = argument("task", 0, args, kwargs);
    JsonNode items = argument("it", 1, args, kwargs);
    String task = signature.path("task").asString("");
    if (task.isEmpty() || !items.isArray()) {
      throw new TaskArgumentException("needs 'task' with a signature and 'it' with a list");
    }
    RunningTask itemsContext = RunningTask.items(context);
    CurrentTask.set(itemsContext);
    try {
      return results(task, items, itemsContext, context);
    } finally {
      itemsContext.end();
    }
  }

  private List<@Nullable Object> results(
      String task, JsonNode items, RunningTask itemsContext, RunningTask context)
      throws ChunkFailedException {
    if (ChunkMessage.is(task)) { // the rules of the innermost task would not apply
      throw new TaskArgumentException(
          "runs one task for each item: 'task' must not be " + task + " itself");
    }
    boolean isStored = isRetriedByItem(itemsContext.message());
    ChunkResults collected = new ChunkResults(isStored ? registry.wire() : null);
    List<@Nullable Object> results = collected.values();
    TaskHandler handler = registry.handler(task);
    ThreadState clean = ThreadState.now();

    int step = 1 + (items.size() - 1) / MOST_REPORTS;
    int nextReport = step;
    ChunkCheckpoint checkpoint = new ChunkCheckpoint(itemsContext.message());
    while (results.size() < items.size()) {
      // An item may leave an interrupt of its own behind, or swallow that of a cancellation.
      if (itemsContext.takeInterrupt() || (isStored && itemsContext.isGivenUp())) {
        throw new ChunkFailedException(new InterruptedException(), results, true);
      }
      itemsContext.beginItem(results.size());
      try {
        collected.requireRoom();
        if (checkpoint.has(results.size())) {
          collected.add(checkpoint.replay(results.size()));
        } else if (handler instanceof BatchTask batch) {
          TaskMessage chunk = itemsContext.message();
          int size = batch.rules().size();
          int together = isStored && results.size() < suspects(chunk, size) ? 1 : size;
          batch.runItems(
              IntStream.range(results.size(), Math.min(items.size(), results.size() + together))
                  // If the batch gets stuck, a saved item in its midst would fail with it.
                  .takeWhile(place -> chunk.timeLimit() == null || !checkpoint.has(place))
                  .mapToObj(place -> arguments(items.get(place)))
                  .toList(),
              itemsContext,
              collected,
              checkpoint,
              registry.rules(chunk).retries());
        } else {
          Object value = handler.call(arguments(items.get(results.size())), Map.of(), itemsContext);
          itemsContext.requireCompleted(value);
          addOrSave(value, collected, checkpoint);
        }
      } catch (UnknownTaskException e) {
        if (isStored && !results.isEmpty()) { // the finished items must not wait, and run again
          throw new ChunkFailedException(ChunkResults.full(), results, false);
        }
        throw e;
      } catch (Throwable e) {
        throw new ChunkFailedException(e, results, false);
      } finally {
        clean.restore();
      }
      if (results.size() >= nextReport) {
        context.progress(results.size(), items.size());
        nextReport = Math.min(results.size() + step, items.size());
      }
    }
    return results;
  }

  private static void addOrSave(
      @Nullable Object value, ChunkResults collected, ChunkCheckpoint checkpoint) {
    try {
      collected.add(value);
    } catch (ChunkResults.EarlyEnd end) {
      if (ChunkResults.isFull(end)) {
        checkpoint.save(Map.of(collected.values().size(), Outcome.succeeded(value)), List.of());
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
    List<JsonNode> arguments = new ArrayList<>(item.size());
    item.forEach(arguments::add);
    return arguments;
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
