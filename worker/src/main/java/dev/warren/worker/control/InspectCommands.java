package dev.warren.worker.control;

import dev.warren.wire.WireFormat;
import dev.warren.worker.job.HeldTask;
import dev.warren.worker.job.RunningTasks;
import dev.warren.worker.job.UnsettledJobs;
import dev.warren.worker.reflect.TaskParameter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The commands that only read, with the same answers as Celery's. */
public final class InspectCommands {

  private static final int MOST_SCHEDULED = 1_000;

  /** An answer lists so many tasks at most; of the running ones, the oldest. */
  private static final int MAX_LISTED = 200;

  /** The maximum number of ids in an answer; a message has room for about 100,000. */
  private static final int MOST_REVOKED = 10_000;

  /**
   * The argument that asks for details for Warren's clients, and the name of these details in the
   * answer.
   */
  private static final String WARREN = "warren";

  private static final double NANOS_OF_A_SECOND = 1e9;

  private final ControlSubjects subjects;

  private final UnsettledJobs unsettled;
  private final RequestInfo info;
  private final WorkerStats stats;

  private final AllowedCommands allowed;

  /** Distinguishes two workers with the same name. */
  private final String process = UUID.randomUUID().toString();

  InspectCommands(ControlSubjects subjects, WireFormat wire, AllowedCommands allowed) {
    this.subjects = subjects;
    this.unsettled = subjects.lifecycle().unsettled();
    this.info = new RequestInfo(wire, subjects.registry().secrets(), subjects.properties().name());
    this.stats = new WorkerStats(subjects);
    this.allowed = allowed;
  }

  void addTo(Map<String, CommandDispatcher.Command> table) {
    table.put("ping", arguments -> Map.of("ok", "pong"));
    table.put("clock", arguments -> Map.of("clock", subjects.clock().value()));
    table.put("hello", this::hello);
    table.put("query_task", this::queryTask);
    table.put("stats", arguments -> stats.stats());
    table.put("report", arguments -> Map.of("ok", stats.report()));
    table.put("heartbeat", this::heartbeat);
    table.put("election", arguments -> null); // between Celery's workers; needs no answer
    table.put("active_queues", arguments -> activeQueues());
    putWithAlias(table, "conf", "dump_conf", arguments -> stats.settings());
    putWithAlias(table, "active", "dump_active", arguments -> active());
    putWithAlias(table, "reserved", "dump_reserved", arguments -> reserved());
    putWithAlias(table, "scheduled", "dump_schedule", arguments -> scheduled());
    putWithAlias(
        table, "revoked", "dump_revoked", arguments -> subjects.revocations().last(MOST_REVOKED));
    putWithAlias(table, "registered", "dump_tasks", this::registered);
    table.put("declared_schedules", arguments -> subjects.registry().schedules().answer());
    table.put("task_parameters", this::parameters);
    table.put("memsample", arguments -> stats.memory());
    table.put("memdump", arguments -> "- rss: " + stats.memory());
  }

  private static void putWithAlias(
      Map<String, CommandDispatcher.Command> table,
      String name,
      String alias,
      CommandDispatcher.Command command) {
    table.put(name, command);
    table.put(alias, command);
  }

  private @Nullable Object heartbeat(CommandArguments arguments) {
    subjects.events().heartbeat();
    return null;
  }

  /** Exchanges revocations with a Celery worker that starts. */
  private @Nullable Object hello(CommandArguments arguments) {
    if (arguments.textOr("from_node", "").equals(subjects.properties().name())) {
      return null;
    }
    if (allowed.contains("revoke")) {
      subjects.revocations().revoke(arguments.texts("revoked"), false);
    }
    double now = System.nanoTime() / NANOS_OF_A_SECOND; // Python's monotonic clock
    Map<String, Double> revoked = new LinkedHashMap<>();
    subjects.revocations().last(MOST_REVOKED).forEach(id -> revoked.put(id, now));
    return Map.of("revoked", revoked, "clock", subjects.clock().forward());
  }

  // --- tasks -------------------------------------------------------------------------------------

  private List<Map<String, @Nullable Object>> active() {
    return subjects
        .lifecycle()
        .running()
        .all()
        .sorted(Comparator.comparing(RunningTasks.Run::startedAt))
        .limit(MAX_LISTED)
        .map(run -> info.of(run.job().held(), run.startedAt()))
        .toList();
  }

  /** The tasks that wait for a slot. */
  private List<Map<String, @Nullable Object>> reserved() {
    return unsettled.unsettled().stream()
        .filter(task -> startedAt(task) == null && task.isOpen())
        .limit(MAX_LISTED)
        .map(task -> info.of(task, null))
        .toList();
  }

  /** Returns null unless the task runs. */
  private @Nullable Instant startedAt(HeldTask task) {
    return subjects.lifecycle().running().of(String.valueOf(task.taskId())).stream()
        .filter(run -> run.job().held().equals(task))
        .map(RunningTasks.Run::startedAt)
        .findAny()
        .orElse(null);
  }

  /** The tasks that are not due yet and that this worker holds; the broker holds all others. */
  private List<Map<String, @Nullable Object>> scheduled() {
    return subjects.source().delayed(MOST_SCHEDULED).stream()
        .filter(one -> one.message().headers().get("eta") != null)
        .map(one -> info.scheduled(one.message(), one.queue()))
        .toList();
  }

  /** Celery's answer for the tasks that are held, and one more entry for Warren's clients. */
  private Object queryTask(CommandArguments arguments) {
    Map<String, Integer> consuming = subjects.source().consuming();
    Set<String> asked = new HashSet<>(arguments.texts("ids"));
    // Warren's clients ask for thousands of tasks, and need no details.
    Map<String, HeldTask> described = arguments.flag(WARREN) ? Map.of() : unsettled.find(asked);
    Map<String, Object> answer = new LinkedHashMap<>();
    boolean isMoving = subjects.source().movesDelays();
    for (String id : subjects.source().heldOf(asked)) {
      String state = subjects.revocations().isRunning(id) ? "active" : "reserved";
      answer.put(id, List.of(state, infoOf(id, described.get(id))));
    }
    if (arguments.flag(WARREN)) {
      answer.put(
          WARREN, Map.of("consumers", consuming, "process", process, "moves_delayed", isMoving));
    }
    return answer;
  }

  private Map<String, ? extends @Nullable Object> infoOf(String id, @Nullable HeldTask task) {
    return task == null
        ? Map.of("id", id, "hostname", subjects.properties().name())
        : info.of(task, startedAt(task));
  }

  private List<String> registered(CommandArguments arguments) {
    List<String> items = arguments.texts("taskinfoitems");
    List<String> names = new ArrayList<>(subjects.registry().names());
    if (arguments.flag("builtins")) {
      names.addAll(0, List.of("celery.accumulate", "celery.map", "celery.starmap"));
    }
    return names.stream()
        .map(name ->
            TaskInfo.of(
                name, subjects.registry().rulesOf(name), items.isEmpty() ? TaskInfo.USUAL : items))
        .toList();
  }

  private @Nullable Object parameters(CommandArguments arguments) {
    List<TaskParameter> parameters = subjects.registry().parametersOf(arguments.text("task_name"));
    return parameters == null ? null : parameters.stream().map(TaskParameter::answer).toList();
  }

  // --- queues ------------------------------------------------------------------------------------

  private List<Map<String, @Nullable Object>> activeQueues() {
    return subjects.queues().served().stream().map(InspectCommands::queue).toList();
  }

  /** Describes a queue as Celery does, with an exchange of the same name. */
  private static Map<String, @Nullable Object> queue(String name) {
    Map<String, @Nullable Object> exchange = new LinkedHashMap<>();
    exchange.put("name", name);
    exchange.put("type", "direct");
    exchange.put("arguments", null);
    exchange.put("durable", true);
    exchange.put("passive", false);
    exchange.put("auto_delete", false);
    exchange.put("delivery_mode", null);
    exchange.put("no_declare", false);
    Map<String, @Nullable Object> queue = new LinkedHashMap<>();
    queue.put("name", name);
    queue.put("exchange", exchange);
    queue.put("routing_key", name);
    queue.put("queue_arguments", null);
    queue.put("binding_arguments", null);
    queue.put("consumer_arguments", null);
    queue.put("durable", true);
    queue.put("exclusive", false);
    queue.put("auto_delete", false);
    queue.put("no_ack", false);
    queue.put("alias", null);
    queue.put("bindings", List.of());
    queue.put("no_declare", null);
    queue.put("expires", null);
    queue.put("message_ttl", null);
    queue.put("max_length", null);
    queue.put("max_length_bytes", null);
    queue.put("max_priority", null);
    return queue;
  }
}
