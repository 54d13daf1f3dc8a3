package dev.warren.worker.control;

import dev.warren.rabbit.connection.AmqpMessages;
import dev.warren.rabbit.connection.Topology;
import dev.warren.schedule.RateText;
import dev.warren.wire.celery.ControlRequest;
import dev.warren.wire.celery.PythonText;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.step.Life;
import dev.warren.worker.ConsumedQueue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The commands that need permission, with the same answers as Celery's. All but {@link RunCommands}
 * change something.
 *
 * @param shutdown begins the graceful shutdown of this process
 */
public record ControlCommands(ControlSubjects subjects, WorkerPauses pauses, Runnable shutdown) {

  /** The commands that wait for the broker. */
  static final Set<String> BLOCKING =
      Set.of(
          "pool_grow",
          "pool_shrink",
          "add_consumer",
          "cancel_consumer",
          WorkerPauses.PAUSE,
          WorkerPauses.RESUME);

  private static final int LONGEST = 10_000;

  private static final Logger log = LoggerFactory.getLogger(ControlCommands.class);

  void addTo(Map<String, CommandDispatcher.Command> table) {
    RunCommands runs = new RunCommands(subjects.lifecycle().running(), subjects.executor());
    table.put("revoke", this::revoke);
    table.put(AllowedCommands.REVOKE_STAMPED, this::revokeStamped);
    table.put("terminate", arguments -> revoke(arguments.texts("task_id"), Map.of(), true));
    table.put("stack", runs::stack);
    table.put("log", runs::log);
    table.put("enable_events", arguments -> enableEvents());
    table.put("disable_events", arguments -> disableEvents());
    table.put("rate_limit", this::rateLimit);
    table.put("time_limit", this::timeLimit);
    table.put("pool_grow", arguments -> resize(positive(arguments), "pool will grow"));
    table.put("pool_shrink", arguments -> resize(-positive(arguments), "pool will shrink"));
    table.put("add_consumer", this::addConsumer);
    table.put("cancel_consumer", this::cancelConsumer);
    table.put(WorkerPauses.PAUSE, this::changePause);
    table.put(WorkerPauses.RESUME, this::changePause);
    table.put("autoscale", arguments -> notSupported("autoscale", "use pool_grow, pool_shrink"));
    table.put("pool_restart", arguments -> notSupported("pool_restart", "start the worker again"));
    table.put("shutdown", arguments -> shutDown());
  }

  private static Object ok(String what) {
    return Map.of("ok", what);
  }

  private static Object notSupported(String command, String instead) {
    throw new IllegalArgumentException(
        command + " is not supported by a Warren worker: " + instead);
  }

  // --- tasks -------------------------------------------------------------------------------------

  /** Obeys a command that was sent while this worker was not connected. */
  public void repeat(ControlRequest command) {
    CommandArguments arguments = new CommandArguments(command);
    switch (command.method()) {
      case "revoke" -> revoke(arguments);
      case WorkerPauses.PAUSE, WorkerPauses.RESUME -> note(WorkerPauses.Change.of(arguments));
      default -> log.debug("Command {} cannot be replayed; ignored", OneLine.of(command.method()));
    }
  }

  private Object revoke(CommandArguments arguments) {
    return revoke(
        arguments.texts("task_id"),
        arguments.textsByName(Life.OF_REVOKED),
        arguments.flag("terminate"));
  }

  private Object revoke(List<String> ids, Map<String, String> lives, boolean terminate) {
    List<String> terminated =
        ids.stream().distinct().filter(subjects.revocations()::isRunning).toList();
    subjects.revocations().revoke(ids, lives, terminate);
    log.debug("{} tasks are revoked", ids.size());
    if (!terminate) {
      return ok("tasks " + set(ids) + " flagged as revoked");
    }
    return ok(
        "terminate: "
            + (terminated.isEmpty() ? "tasks unknown" : OneLine.of(String.join(", ", terminated))));
  }

  private static String set(List<String> ids) {
    String list = OneLine.of(PythonText.of(ids, LONGEST));
    return ids.isEmpty() ? "set()" : "{" + list.substring(1, list.length() - 1) + "}";
  }

  private Object revokeStamped(CommandArguments arguments) {
    Map<String, List<Object>> stamps = arguments.stamps("headers");
    boolean terminate = arguments.flag("terminate");
    Map<String, Set<Object>> terminated = subjects.revocations().revokeStamped(stamps, terminate);
    String text = "headers " + PythonText.of(terminated.isEmpty() ? stamps : terminated, LONGEST);
    return ok(
        terminate
            ? text + (terminated.isEmpty() ? " were not terminated" : " revoked")
            : text + " flagged as revoked, but not terminated");
  }

  private Object rateLimit(CommandArguments arguments) {
    String task = arguments.text("task_name");
    String rate = arguments.textOr("rate_limit", "").strip();
    RateText given = RateText.parse(rate);
    boolean isNone =
        rate.isEmpty()
            || rate.matches("0+([./]0*[A-Za-z]*)?")
            || (given != null && given.count().signum() == 0);
    String text = !rate.matches("[0-9.]+") ? rate : rate.replaceFirst("\\.0*$", "") + "/s";
    if (!subjects.registry().limitRate(task, isNone ? "" : text)) {
      throw new IllegalArgumentException("unknown task");
    }
    log.info("task {} has another rate limit: {}", task, isNone ? "none" : text);
    return ok(isNone ? "rate limit disabled successfully" : "new rate limit set successfully");
  }

  private Object timeLimit(CommandArguments arguments) {
    String task = arguments.text("task_name");
    if (!subjects
        .registry()
        .limitTime(task, arguments.seconds("soft"), arguments.seconds("hard"))) {
      throw new IllegalArgumentException("unknown task");
    }
    log.info(
        "task {} has other time limits: soft {}, hard {}",
        task,
        arguments.seconds("soft"),
        arguments.seconds("hard"));
    return ok("time limits set successfully");
  }

  // --- events ------------------------------------------------------------------------------------

  private Object enableEvents() {
    if (!subjects.lifecycle().events().enable(true)) {
      return ok("task events already enabled");
    }
    subjects.events().online();
    log.info("events of tasks are enabled by a command");
    return ok("task events enabled");
  }

  private Object disableEvents() {
    if (!subjects.lifecycle().events().enable(false)) {
      return ok("task events already disabled");
    }
    log.info("events of tasks are disabled by a command");
    return ok("task events disabled");
  }

  // --- slots and queues --------------------------------------------------------------------------

  private static int positive(CommandArguments arguments) {
    int number = arguments.numberOr("n", 1);
    if (number < 1) {
      throw new IllegalArgumentException("argument 'n' must be at least 1: " + number);
    }
    return number;
  }

  private Object resize(int more, String done) {
    log.info("this worker has {} slots now, by a command", subjects.source().resize(more));
    return ok(done);
  }

  private Object addConsumer(CommandArguments arguments) {
    String queue = arguments.text("queue");
    String exchange = arguments.textOr("exchange", "");
    if (!exchange.isEmpty() && !exchange.equals(queue)) {
      throw new IllegalArgumentException(
          "a Warren worker binds no queues: leave the exchange out, and bind the queue yourself");
    }
    if (!AmqpMessages.fitsShortString(Topology.delay(queue)) || queue.startsWith("amq.")) {
      throw new IllegalArgumentException("that cannot be a task queue: " + OneLine.of(queue));
    }
    if (!subjects.source().add(new ConsumedQueue(queue, 1))) {
      return ok("already consuming from '" + queue + "'");
    }
    log.info("this worker takes tasks from '{}', too, by a command", OneLine.of(queue));
    return ok("add consumer " + queue);
  }

  private Object cancelConsumer(CommandArguments arguments) {
    String queue = arguments.text("queue");
    if (subjects.source().cancel(queue)) {
      log.info("this worker takes no more tasks from '{}', by a command", OneLine.of(queue));
    }
    return ok("no longer consuming from " + queue);
  }

  private Object changePause(CommandArguments arguments) {
    WorkerPauses.Change change = WorkerPauses.Change.of(arguments);
    note(change);
    pauses.enforce();
    return ok("queue " + change.queue() + (change.isPause() ? " paused" : " resumed"));
  }

  private void note(WorkerPauses.Change change) {
    subjects.source().noteVersion(change.queue(), change.version());
    pauses.note(change);
  }

  private Object shutDown() {
    log.warn("this worker ends by a command");
    shutdown.run();
    return ok("shutdown");
  }
}
