package dev.warren.worker.execute;

import dev.warren.worker.DoNotRetry;
import dev.warren.worker.TaskContext;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A task with {@code durable}: gives each of its runs the recorded steps. */
record DurableMethod(TaskHandler method, Supplier<OnceTransactions.OfTask> once)
    implements TaskHandler {
  @Override
  public @Nullable Object call(
      List<JsonNode> args, Map<String, JsonNode> kwargs, TaskContext context) throws Throwable {
    StepLine line = StepLine.current();
    RunningTask running = (RunningTask) context;
    if (line == null || running.isPart()) {
      throw new DoNotRetry(
          "task %s is durable, so it must be a stored task of its own: submit it with StoredTasks.enqueue or POST /api/v1/tasks, and not to a pool or as an item"
              .formatted(context.name()));
    }
    UUID task = UUID.fromString(context.id());
    StepJournal journal = new StepJournal(line, task);
    journal.load();
    running.hasSteps(new RunningSteps(running, journal, line.wire(), once));
    Object value;
    try {
      value = method.call(args, kwargs, context);
    } catch (Throwable thrown) {
      journal.escaped(thrown);
      throw thrown;
    }
    journal.requireWhole();
    return value;
  }
}
