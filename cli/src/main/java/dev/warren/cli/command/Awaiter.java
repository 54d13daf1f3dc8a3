package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.SafeText;
import dev.warren.cli.output.StatusLine;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Waits for a task, a group or a bulk operation. A terminal shows how it goes. Not thread-safe. */
final class Awaiter {

  /** The longest wait of one request; the producer's own limit is a minute by default. */
  private static final Duration ONE_WAIT = Duration.ofSeconds(20);

  private static final Duration REFRESH = Duration.ofMillis(500);
  private static final Set<String> FINAL =
      Set.of("SUCCEEDED", "FAILED", "REVOKED", "EXPIRED", "DONE", "STOPPED");

  private final Api api;
  private final StatusLine status;
  private final long began = System.nanoTime();
  private final long deadline;

  /** Begins the time limit, which is for all waits together. */
  Awaiter(ApiCommand command, Duration limit) {
    this.api = command.api();
    this.status = command.status();
    this.deadline = began + limit.toNanos();
  }

  static boolean isFinal(JsonNode view) {
    return FINAL.contains(view.path("state").asString(""));
  }

  /** Returns the exit code for the last view of a wait. */
  static int exitCode(JsonNode view) {
    if (!isFinal(view)) {
      return ExitCode.TIMED_OUT;
    }
    return view.path("state").asString().matches("SUCCEEDED|DONE")
        ? ExitCode.DONE
        : ExitCode.FAILED;
  }

  /** Returns a task as soon as it is final, or when the time has passed. */
  Answer forTask(String id) {
    TaskProgress progress = new TaskProgress(api, id, status);
    return until(
        "task " + id, wait -> api.get("tasks/" + Api.encoded(id), wait), progress::describe);
  }

  /** As {@link #forTask}, but shows nothing, and may be called from several threads. */
  Answer silentlyForTask(String id) {
    while (true) {
      Answer task = api.get("tasks/" + Api.encoded(id), left(ONE_WAIT));
      if (isOver(task)) {
        return task;
      }
    }
  }

  /** Returns a group as soon as it is final, or when the time has passed. */
  Answer forGroup(String id) {
    GroupProgress progress = new GroupProgress(api, id, status);
    return until(
        "group " + id, wait -> api.get("groups/" + Api.encoded(id), wait), progress::describe);
  }

  /** Returns a bulk operation as soon as it has ended, or when the time has passed. */
  Answer forOperation(String id) {
    return until(
        "operation " + id,
        wait -> {
          LockSupport.parkNanos(Math.min(wait.toNanos(), REFRESH.toNanos())); // it has no long poll
          return api.get("bulk/" + Api.encoded(id));
        },
        operation -> {
          long skipped = operation.path("skipped").valueStream().mapToLong(JsonNode::asLong).sum();
          long total =
              operation.at("/matches/exact").asBoolean(false)
                  ? operation.at("/matches/value").asLong(0)
                  : 0;
          return StatusLine.bar(operation.path("done").asLong(0) + skipped, total)
              + (skipped == 0 ? "" : ", " + skipped + " skipped");
        });
  }

  /** Shows how many of several things have finished. */
  void show(int finished, int all) {
    status.show(StatusLine.since(began) + "  " + StatusLine.bar(finished, all) + " finished");
  }

  private Answer until(
      String name, Function<Duration, Answer> read, Function<JsonNode, String> describe) {
    boolean isNamed = false;
    try {
      while (true) {
        Answer view = read.apply(left(status.isVisible() ? REFRESH : ONE_WAIT));
        if (isOver(view)) {
          return view;
        }
        if (status.isVisible()) {
          if (!isNamed) {
            status.above(SafeText.line(name));
            isNamed = true;
          }
          String state = view.json().path("state").asString("");
          status.show(StatusLine.since(began) + "  " + state + "  " + describe.apply(view.json()));
        }
      }
    } finally {
      erase();
    }
  }

  private boolean isOver(Answer view) {
    return isFinal(view.json()) || System.nanoTime() - deadline >= 0;
  }

  private Duration left(Duration atMost) {
    return Duration.ofNanos(Math.max(0, Math.min(atMost.toNanos(), deadline - System.nanoTime())));
  }

  /** Erases what the terminal shows of the wait. */
  void erase() {
    status.erase();
  }
}
