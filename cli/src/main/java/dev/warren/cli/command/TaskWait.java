package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Output;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code warren task wait}: prints tasks in the order in which they finish. */
@Command(name = "wait", description = "Waits for tasks, and shows each one when it has finished.")
final class TaskWait extends ApiCommand {

  private static final int CONNECTIONS = 8;

  @Mixin private GivenIds ids;
  @Mixin private WaitLimit limit;

  @Override
  public Integer call() throws InterruptedException {
    List<String> all = ids.all();
    ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);
    CompletionService<Answer> finished = new ExecutorCompletionService<>(threads);
    Map<Future<Answer>, String> pending = new HashMap<>();
    int exitCode = ExitCode.DONE;
    Awaiter awaiter = new Awaiter(this, limit.duration);
    try (Output.Series tasks = output().series()) {
      for (String id : all) {
        pending.put(
            finished.submit(() -> {
              String whole = ShortId.resolve(api(), id);
              return all.size() == 1 ? awaiter.forTask(whole) : awaiter.silentlyForTask(whole);
            }),
            id);
      }
      while (!pending.isEmpty()) {
        Future<Answer> next = finished.poll(1, TimeUnit.SECONDS);
        if (next != null) {
          awaiter.erase();
          exitCode =
              Math.max(exitCode, show(Objects.requireNonNull(pending.remove(next)), next, tasks));
        } else if (all.size() > 1) {
          awaiter.show(all.size() - pending.size(), all.size());
        }
      }
      return exitCode;
    } finally {
      threads.shutdownNow();
    }
  }

  private int show(String id, Future<Answer> answer, Output.Series tasks)
      throws InterruptedException {
    try {
      Answer task = answer.get();
      tasks.add(task.json(), task.text());
      return Awaiter.exitCode(task.json());
    } catch (ExecutionException e) {
      return noteFailure(id, refusalOf(e));
    }
  }
}
