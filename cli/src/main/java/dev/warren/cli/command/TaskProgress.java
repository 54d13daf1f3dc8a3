package dev.warren.cli.command;

import dev.warren.cli.api.Api;
import dev.warren.cli.output.SafeText;
import dev.warren.cli.output.StatusLine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Puts into words what an unfinished task does, or why it waits. Not thread-safe. */
final class TaskProgress {

  /** The producer gives the same reasons for so long. */
  private static final Duration SAME_REASONS = Duration.ofSeconds(2);

  private final Api api;
  private final String id;
  private final StatusLine status;
  private long nextQuestion = System.nanoTime();
  private String reason = "";
  private boolean hasSuggested;

  TaskProgress(Api api, String id, StatusLine status) {
    this.api = api;
    this.id = id;
    this.status = status;
  }

  /** Returns the words for the status line. A name to try instead is written above it, once. */
  String describe(JsonNode task) {
    if (task.path("state").asString("").equals("STARTED")) {
      JsonNode progress = task.path("progress");
      String worker = "on " + task.path("worker").asString("a worker");
      return progress.has("current")
          ? StatusLine.bar(progress.path("current").asLong(0), progress.path("total").asLong(0))
              + "  "
              + worker
          : worker;
    }
    return whyItWaits(task.path("task").asString(""));
  }

  String whyItWaits(String name) {
    if (System.nanoTime() - nextQuestion >= 0) {
      JsonNode first = firstReason(api, id);
      nextQuestion = System.nanoTime() + SAME_REASONS.toNanos();
      reason = words(first);
      if (isUnknownName(first) && !hasSuggested) {
        hasSuggested = true;
        status.above(SafeText.line(reason + suggestion(api, name)));
      }
    }
    return reason;
  }

  /** Returns why a task waits, to follow a sentence; empty if it does not, or if nobody knows. */
  static String explanation(Api api, JsonNode task) {
    JsonNode first = firstReason(api, task.path("id").asString());
    if (first.isMissingNode() || first.path("code").asString("").matches("running|finished")) {
      return "";
    }
    return ": "
        + words(first)
        + (isUnknownName(first) ? suggestion(api, task.path("task").asString("")) : "");
  }

  /** Returns the known name that is nearest to an unknown one, to follow a sentence; or nothing. */
  static String suggestion(Api api, String name) {
    return suggestion(knownNames(api), name);
  }

  /** Returns a warning if workers answer, and none of them has this task. */
  static Optional<String> unknownNameWarning(Api api, String name) {
    List<String> known = knownNames(api);
    return known.isEmpty() || known.contains(name) || name.startsWith("warren.")
        ? Optional.empty()
        : Optional.of("no worker knows a task '" + name + "'" + suggestion(known, name));
  }

  private static List<String> knownNames(Api api) {
    return api.getOrMissing("task-names")
        .path("tasks")
        .valueStream()
        .map(task -> task.path("name").asString())
        .toList();
  }

  private static String suggestion(List<String> known, String name) {
    return NearestName.among(known, name).map(near -> ". Did you mean " + near + "?").orElse("");
  }

  private static boolean isUnknownName(JsonNode reason) {
    return reason.path("code").asString("").equals("task-unknown");
  }

  private static String words(JsonNode reason) {
    long ahead = reason.path("ahead").asLong(0);
    return reason.path("detail").asString("") + (ahead == 0 ? "" : ", behind about " + ahead);
  }

  /** An unknown name goes first, because waiting does not end it. */
  private static JsonNode firstReason(Api api, String id) {
    JsonNode reasons = api.getOrMissing("tasks/" + Api.encoded(id) + "/why").path("reasons");
    return reasons
        .valueStream()
        .filter(TaskProgress::isUnknownName)
        .findFirst()
        .orElse(reasons.path(0));
  }
}
