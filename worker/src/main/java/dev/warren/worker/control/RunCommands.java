package dev.warren.worker.control;

import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.ThreadStack;
import dev.warren.worker.job.RunningTasks;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** The commands that look into a running task. Its process has a second to answer. */
@NullMarked
@SuppressWarnings("FutureReturnValueIgnored") // the dispatcher awaits an answer that is a future
record RunCommands(RunningTasks running, TaskExecutor executor) {

  private static final long TIMEOUT_MILLIS = 1_000;

  /** Answers which code a task executes. The answer has no runs if it does not run here. */
  Object stack(CommandArguments arguments) {
    String id = arguments.text("id");
    Thread thread = running.threadOf(id);
    if (thread == null) {
      return Map.of("runs", List.of());
    }
    return reply(
        executor.stacks(thread),
        // The thread may have begun another task meanwhile.
        stacks -> Map.of("runs", thread == running.threadOf(id) ? runs(stacks) : List.of()));
  }

  private static List<Map<String, Object>> runs(List<ThreadStack> stacks) {
    long now = System.currentTimeMillis();
    return stacks.stream()
        .map(one ->
            Map.<String, Object>of(
                "thread",
                one.thread(),
                "state",
                one.state().name(),
                "isolation",
                one.isolation().name().toLowerCase(Locale.ROOT),
                "frames",
                one.frames(),
                "at",
                now))
        .toList();
  }

  /** Answers what a task has logged. The answer has no lines if it does not run here. */
  Object log(CommandArguments arguments) {
    String id = arguments.text("id");
    int after = arguments.numberOr("after", 0);
    Thread thread = running.threadOf(id);
    if (thread == null) {
      return Map.of("lines", List.of());
    }
    return reply(
        executor.log(thread, id),
        lines -> Map.of("lines", lines.stream().filter(line -> line.seq() > after).toList()));
  }

  /**
   * The reply to a command that needs the process.
   *
   * @param answer comes from the process
   * @param reply turns the answer into the reply
   * @return the reply, or an error if the process does not answer
   */
  private static <T> CompletableFuture<Map<String, Object>> reply(
      CompletableFuture<T> answer, Function<T, Map<String, Object>> reply) {
    return answer
        .orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
        .handle((value, failure) ->
            failure != null
                ? Map.of("error", "the task's process did not answer")
                : reply.apply(value));
  }
}
