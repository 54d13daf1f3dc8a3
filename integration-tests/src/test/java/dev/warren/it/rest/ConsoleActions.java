package dev.warren.it.rest;

import static dev.warren.it.rest.ConsolePages.QUEUE;
import static dev.warren.it.rest.ConsolePages.get;
import static dev.warren.it.rest.ConsolePages.post;
import static dev.warren.it.rest.ConsolePages.put;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** The buttons of the console that change something, each with a way to make its target. */
final class ConsoleActions {

  /** No worker takes its tasks. */
  static final String IDLE_QUEUE = QUEUE + "-idle";

  private static final List<?> YEARLY = List.of(Map.of("cron", "0 2 1 1 *"));

  private ConsoleActions() {}

  /**
   * Something that a page shows.
   *
   * @param name what a dialog must call it
   * @param change a colleague's change; null if its request names the only state that it can have
   * @param cleanUp leaves the console as other tests expect it
   */
  record Target(String page, String name, Runnable change, Runnable cleanUp) {}

  /**
   * A button.
   *
   * @param target makes a target from a unique word
   * @param confirmations the buttons of its dialogs
   */
  record Action(Function<String, Target> target, String button, List<String> confirmations) {
    Action(Function<String, Target> target, String button, String... confirmations) {
      this(target, button, List.of(confirmations));
    }
  }

  static List<Action> all(String worker) {
    return List.of(
        new Action(ConsoleActions::delayedTask, "Run now", "Run it now"),
        new Action(ConsoleActions::delayedTask, "Cancel", "Cancel the task"),
        new Action(_ -> taskBeforeASignal(), "Send a signal", "Send the signal"),
        new Action(_ -> heldTask(), "Resume", "Resume it"),
        new Action(_ -> heldTask(), "Fail", "Fail the task"),
        new Action(ConsoleActions::failedTask, "Run again", "Run again"),
        new Action(ConsoleActions::search, "Cancel all", "Cancel them"),
        new Action(ConsoleActions::group, "Cancel", "Cancel the group"),
        new Action(_ -> queue("queues/" + IDLE_QUEUE, false), "Pause", "Pause"),
        new Action(_ -> queue("queues/" + IDLE_QUEUE, true), "Resume", "Resume"),
        new Action(_ -> queue("queues", false), "Pause", "Pause"),
        new Action(word -> limit(word, 3), "Change", "Save"),
        new Action(word -> limit(word, 3), "Pause", "Pause it"),
        new Action(word -> limit(word, 0), "Resume", "Resume it"),
        new Action(word -> limit(word, 3), "Delete", "Delete it"),
        new Action(word -> schedule(word, false), "Run now", "Run it"),
        new Action(ConsoleActions::scheduleThatAnotherRuns, "Run now", "Run it"),
        new Action(word -> schedule(word, false), "Run past ticks", "Count them", "Run them"),
        new Action(word -> schedule(word, false), "Edit", "Save"),
        new Action(word -> schedule(word, false), "Pause", "Pause"),
        new Action(word -> schedule(word, true), "Resume", "Resume"),
        new Action(word -> schedule(word, false), "Delete", "Delete"),
        new Action(word -> error(word, false), "Resolve", "Resolve it"),
        new Action(word -> error(word, false), "Ignore", "Ignore"),
        new Action(word -> error(word, true), "Reopen", "Reopen it"),
        new Action(ConsoleActions::deadLetter, "Drop these", "Drop them"),
        new Action(_ -> worker(worker), "More slots", "More slots"));
  }

  private static Target task(String id, Runnable change) {
    return new Target("tasks/" + id, id, change, () -> cancel(id));
  }

  private static void cancel(String id) {
    if (get("tasks/" + id).has("etag")) {
      post("tasks/" + id + "/cancel", Map.of());
    }
  }

  private static Target delayedTask(String word) {
    String id =
        post(
            "tasks",
            Map.of("task", word, "queue", IDLE_QUEUE, "options", Map.of("countdown", 3_600)));
    return task(
        id,
        () -> {
          post("tasks/" + id + "/resume?now=true", Map.of());
          await(id, task -> task.path("state").asString().equals("QUEUED"));
        });
  }

  private static Target taskBeforeASignal() {
    String id = post("tasks", Map.of("task", "demo.approval"));
    await(id, task -> task.at("/waitingFor/reason").asString("").equals("signal"));
    return task(
        id,
        () -> {
          post("tasks/" + id + "/signals/approval", Map.of());
          get("tasks/" + id + "?wait=30s");
        });
  }

  private static Target heldTask() {
    String id = post("tasks", Map.of("task", "demo.approval", "args", List.of(1, 2)));
    await(id, task -> task.has("waitingFor"));
    return task(
        id,
        () -> {
          post("tasks/" + id + "/resume", Map.of());
          await(id, task -> task.has("waitingFor"));
        });
  }

  private static void await(String id, Predicate<JsonNode> condition) {
    Deadline.await("the task goes on", Deadline.TASK, () -> condition.test(get("tasks/" + id)));
  }

  private static Target failedTask(String word) {
    String id = post("tasks?wait=30s", Map.of("task", "demo.fail", "args", List.of(word)));
    return task(id, () -> post("tasks/" + id + "/retry", Map.of()));
  }

  private static Target search(String word) {
    return new Target("tasks?q=" + word, word, null, delayedTask(word).cleanUp());
  }

  private static Target group(String word) {
    Map<String, Object> group = new LinkedHashMap<>();
    group.put("task", word);
    group.put("queue", IDLE_QUEUE);
    group.put("items", List.of(1));
    String id = post("groups", group);
    return new Target("groups/" + id, id, null, () -> post("groups/" + id + "/cancel", Map.of()));
  }

  private static Target queue(String page, boolean isPaused) {
    String path = "queues/" + IDLE_QUEUE;
    if (isPaused) {
      post(path + "/pause", Map.of("reason", "first"));
    }
    return new Target(
        page,
        IDLE_QUEUE,
        () -> post(path + "/pause", Map.of("reason", "second")),
        () -> post(path + "/resume", Map.of()));
  }

  private static Target limit(String word, int concurrent) {
    put("limits/" + word, Map.of("concurrent", 3));
    put("limits/" + word, Map.of("concurrent", concurrent));
    return new Target(
        "limits",
        word,
        () -> put("limits/" + word, Map.of("concurrent", 7)),
        () -> ConsolePages.delete("limits/" + word));
  }

  private static Target schedule(String word, boolean isPaused) {
    String path = "schedules/" + word;
    put(path, Map.of("task", "first.name", "when", YEARLY));
    if (isPaused) {
      post(path + "/pause", Map.of());
    }
    return new Target(
        path,
        word,
        () -> put(path, Map.of("task", "second.name", "when", YEARLY)),
        () -> ConsolePages.delete(path));
  }

  private static Target scheduleThatAnotherRuns(String word) {
    Target its = schedule(word, false);
    return new Target(its.page(), word, () -> post(its.page() + "/run", Map.of()), its.cleanUp());
  }

  private static Target error(String word, boolean isResolved) {
    String id = post("tasks?wait=30s", Map.of("task", "demo.fail", "args", List.of(word)));
    String path = "errors/" + get("errors?of=" + id).at("/errors/0/fingerprint").asString();
    if (isResolved) {
      post(path + "/resolve", Map.of());
    }
    Runnable ignore = () -> post(path + "/ignore", Map.of());
    return new Target(isResolved ? "errors?status=RESOLVED" : "errors", word, ignore, ignore);
  }

  private static Target deadLetter(String word) {
    try (PlainAmqp amqp = PlainAmqp.to(TestBroker.shared().uri())) {
      BasicProperties properties =
          new BasicProperties.Builder().headers(Map.of("task", word)).build();
      amqp.put(IDLE_QUEUE + ".dead", properties, new byte[] {'x'});
    }
    return new Target(
        "dead-letters?task=" + word,
        word,
        null,
        () -> ConsolePages.delete("dead-letters/" + IDLE_QUEUE));
  }

  private static Target worker(String name) {
    String path = "workers/" + ConsolePages.encoded(name);
    int slots = get(path).at("/slots/all").asInt();
    return new Target(path, name, () -> resize(path, slots + 1), () -> resize(path, slots));
  }

  private static void resize(String worker, int slots) {
    int more = slots - get(worker).at("/slots/all").asInt();
    if (more != 0) {
      post(
          worker + "/commands",
          Map.of(
              "command",
              more > 0 ? "pool_grow" : "pool_shrink",
              "arguments",
              Map.of("n", Math.abs(more))));
    }
    Deadline.await(
        "the worker reports it",
        Deadline.TASK,
        () -> get(worker).at("/slots/all").asInt() == slots);
  }
}
