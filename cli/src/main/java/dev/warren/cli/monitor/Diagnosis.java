package dev.warren.cli.monitor;

import dev.warren.cli.installation.Installation;
import dev.warren.cli.installation.ShellWord;
import dev.warren.cli.monitor.Finding.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** Finds faults in the answers of a producer. Pure functions. */
public final class Diagnosis {

  private static final double MOST_SKEW = 5;
  private static final double LONG_WAIT = 600;

  private static final Duration LATE = Duration.ofMinutes(1);

  private final List<Finding> findings = new ArrayList<>();

  private Diagnosis() {}

  /**
   * Checks queues.
   *
   * @param loads the load of each queue, by name
   */
  public static List<Finding> ofQueues(JsonNode queues, Map<String, JsonNode> loads) {
    Diagnosis diagnosis = new Diagnosis();
    for (JsonNode queue : queues) {
      String name = queue.path("name").asString();
      diagnosis.queue(name, queue, loads.getOrDefault(name, queue));
    }
    return diagnosis.findings;
  }

  private void add(Level level, String what, String remedy) {
    findings.add(new Finding(level, what, remedy));
  }

  private void queue(String name, JsonNode queue, JsonNode load) {
    int before = findings.size();
    long waiting = queue.path("size").asLong() + queue.path("due").asLong();
    JsonNode paused = queue.path("paused");
    boolean isRunning = load.path("running").asLong(0) > 0;
    if (paused.isObject()) {
      add(
          Level.WARN,
          "queue %s is paused by %s".formatted(name, paused.path("by").asString("nobody known")),
          Installation.command() + " queue resume " + ShellWord.of(name));
    } else if (waiting > 0 && queue.path("consumers").asLong() == 0 && !isRunning) {
      add(
          Level.FAIL,
          "%d tasks wait in queue %s, and no worker listens".formatted(waiting, name),
          "Start a worker with warren.worker.queue=" + name);
    }
    if (queue.path("full").asBoolean(false)) {
      add(Level.WARN, "queue %s is full".formatted(name), "Start more workers");
    }
    double oldest = load.path("oldestSeconds").asDouble(0);
    if (oldest > LONG_WAIT && !paused.isObject()) {
      add(
          Level.WARN,
          "a task of queue %s has waited for %d minutes".formatted(name, (long) oldest / 60),
          "The queue needs %d slots".formatted(load.path("wantedSlots").asLong()));
    }
    if (queue.path("dead").asLong() > 0) {
      add(
          Level.WARN,
          "queue %s has %d dead letters".formatted(name, queue.path("dead").asLong()),
          Installation.command() + " dead-letter list " + ShellWord.of(name));
    }
    if (findings.size() == before) {
      add(Level.OK, "queue %s: %d tasks wait".formatted(name, waiting), "");
    }
  }

  /** Checks workers. */
  public static List<Finding> ofWorkers(JsonNode workers) {
    Diagnosis diagnosis = new Diagnosis();
    Set<String> versions = new TreeSet<>();
    int online = 0;
    for (JsonNode worker : workers) {
      String name = worker.path("name").asString();
      String status = worker.path("status").asString();
      if (status.equals("online")) {
        online++;
        diagnosis.clock(name, worker.path("process").path("clockSkewSeconds").asDouble(0));
        if (worker.path("kind").asString().equals("warren")) {
          versions.add(worker.path("version").asString("unknown"));
        }
      } else if (status.equals("silent")) {
        diagnosis.add(
            Level.WARN,
            "worker %s does not report".formatted(name),
            "Look at its log, and at its connection to the broker");
      }
    }
    if (versions.size() > 1) {
      diagnosis.add(
          Level.WARN,
          "the workers have several versions: " + String.join(", ", versions),
          "Update all of them");
    }
    diagnosis.findings.add(
        0,
        online == 0
            ? new Finding(
                Level.FAIL,
                "no worker reports",
                "Start one, as with " + Installation.command() + " up")
            : new Finding(Level.OK, online + " workers report", ""));
    return diagnosis.findings;
  }

  private void clock(String worker, double skew) {
    if (Math.abs(skew) >= MOST_SKEW) {
      add(
          Level.WARN,
          "the clock of worker %s differs by %d s".formatted(worker, Math.round(skew)),
          "Synchronize its machine's time");
    }
  }

  /** Reports what workers have found out about the broker, from the problems of the overview. */
  public static List<Finding> ofBroker(JsonNode problems) {
    return problems
        .valueStream()
        .filter(one -> one.path("code").asString().equals("delays-expire"))
        .map(
            one ->
                new Finding(
                    Level.FAIL,
                    one.path("detail").asString(),
                    "Let its pattern spare warren.*; rabbitmqctl list_policies names it"))
        .toList();
  }

  /** Says so if the overview is that of a producer without RabbitMQ. */
  public static Optional<Finding> ofEmbedding(JsonNode overview) {
    return overview.path("embedded").asBoolean(false)
        ? Optional.of(
            new Finding(
                Level.OK,
                "the broker is embedded in the producer; workers and clients in other processes need RabbitMQ",
                ""))
        : Optional.empty();
  }

  /** Checks that schedules fire. */
  public static List<Finding> ofSchedules(JsonNode schedules, Instant now) {
    Diagnosis diagnosis = new Diagnosis();
    for (JsonNode schedule : schedules) {
      String id = schedule.path("id").asString();
      String status = schedule.path("status").asString();
      String next = schedule.path("nextAt").asString("");
      if (status.equals("PAUSED")) {
        String note = schedule.path("note").asString("");
        diagnosis.add(
            Level.WARN,
            "schedule %s is paused%s".formatted(id, note.isEmpty() ? "" : ": " + note),
            Installation.command() + " schedule resume " + id);
      } else if (status.equals("ACTIVE")
          && !next.isEmpty()
          && Instant.parse(next).plus(LATE).isBefore(now)) {
        diagnosis.add(
            Level.WARN,
            "schedule %s has not fired since %s".formatted(id, next),
            "Read the producers' logs; one of them needs warren.producer.schedules.enabled=true");
      }
    }
    if (diagnosis.findings.isEmpty() && !schedules.isEmpty()) {
      diagnosis.add(Level.OK, "schedules fire in time", "");
    }
    return diagnosis.findings;
  }

  /**
   * Checks that a worker knows each waiting task.
   *
   * @param waiting tasks that have not begun
   * @param names the tasks that workers know
   */
  public static List<Finding> ofNames(JsonNode waiting, JsonNode names) {
    Diagnosis diagnosis = new Diagnosis();
    Set<String> known = new TreeSet<>();
    names.forEach(one -> known.add(one.path("name").asString()));
    Set<String> unknown = new TreeSet<>();
    waiting.forEach(task -> unknown.add(task.path("task").asString()));
    unknown.removeIf(name -> known.contains(name) || name.startsWith("celery."));
    unknown.forEach(
        name ->
            diagnosis.add(
                Level.FAIL,
                "tasks %s wait, and no worker knows them".formatted(name),
                "Correct the name, or start the worker that has it: "
                    + Installation.command()
                    + " task names"));
    if (unknown.isEmpty()) {
      diagnosis.add(Level.OK, "workers know all waiting tasks", "");
    }
    return diagnosis.findings;
  }
}
