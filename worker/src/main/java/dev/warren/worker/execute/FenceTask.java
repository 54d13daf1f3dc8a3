package dev.warren.worker.execute;

import dev.warren.wire.Payloads;
import dev.warren.wire.step.PlanFormat;
import dev.warren.worker.outcome.TaskArgumentException;
import dev.warren.worker.step.OnceTransactions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The task {@link PlanFormat#FENCE}, with which an undo begins. It takes the marker of a {@code
 * stepOnce}. So it waits while that transaction is open, and keeps a later one from running. Its
 * arguments are the durable task's name and the marker's id.
 *
 * @param transactions by the names of durable tasks
 */
record FenceTask(Map<String, Supplier<OnceTransactions.OfTask>> transactions, Payloads payloads)
    implements TaskHandler {
  @Override
  public @Nullable Object call(
      List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context) throws Throwable {
    if (args.size() != 2) {
      throw new TaskArgumentException("takes the name of a task and the id of a marker");
    }
    String task = payloads.decode(args.get(0)).asString("");
    Supplier<OnceTransactions.OfTask> its = transactions.get(task);
    if (its == null) {
      throw new UnknownTaskException(
          "no worker that saw it knows the durable task '%s'".formatted(task));
    }
    its.get()
        .run(
            payloads.decode(args.get(1)).asString(""),
            0,
            () -> "null".getBytes(StandardCharsets.UTF_8),
            stored -> false);
    return null;
  }
}
