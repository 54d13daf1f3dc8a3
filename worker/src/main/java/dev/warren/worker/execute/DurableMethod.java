package dev.warren.worker.execute;

import dev.warren.client.submit.SendGuard;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.step.DurableRules;
import dev.warren.worker.step.OnceTransactions;
import dev.warren.worker.step.RunningSteps;
import dev.warren.worker.step.StepJournal;
import dev.warren.worker.step.StepLine;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A durable task: gives each of its runs the recorded steps. */
record DurableMethod(TaskHandler method, DurableRules rules, Supplier<OnceTransactions.OfTask> once)
    implements TaskHandler {
  @Override
  public @Nullable Object call(
      List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context) throws Throwable {
    StepLine line = StepLine.current();
    if (line == null || context.isPart()) {
      throw new DoNotRetry(
          "task %s is durable, so it must be a stored task of its own: submit it with StoredTasks.enqueue or POST /api/v1/tasks, and not to a pool; in a map or a group, use a chunk size of 1"
              .formatted(context.name()));
    }
    StepJournal journal = new StepJournal(line, rules, context);
    RunningSteps steps = new RunningSteps(context, journal, rules, line, once);
    context.hasSteps(steps, journal);
    Object value = null;
    Throwable thrown = null;
    SendGuard.set(steps::sends);
    try {
      journal.load();
      context.output().hasSteps(journal.scope(), journal::isMuted);
      value = method.call(args, kwargs, context);
      steps.returned();
    } catch (Throwable e) {
      thrown = e;
    } finally {
      SendGuard.set(null);
    }
    thrown = journal.end(thrown);
    if (thrown != null) {
      throw thrown;
    }
    return value;
  }
}
