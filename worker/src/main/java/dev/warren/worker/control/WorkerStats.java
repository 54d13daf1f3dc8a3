package dev.warren.worker.control;

import dev.warren.logging.HostName;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.event.HostFacts;
import dev.warren.worker.slot.SlotThreads;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Facts about a worker: the answers to Celery's {@code stats}, {@code conf} and {@code report}. */
public final class WorkerStats {

  private static final double NANOS_OF_A_SECOND = 1e9;
  private static final long MILLIS = 1_000;

  private final ControlSubjects subjects;
  private final WorkerProperties properties;
  private final SlotThreads slots;

  WorkerStats(ControlSubjects subjects) {
    this.subjects = subjects;
    this.properties = subjects.properties();
    this.slots = subjects.lifecycle().slots().threads();
  }

  Map<String, Object> stats() {
    Map<String, Object> stats = new LinkedHashMap<>();
    stats.put("total", subjects.lifecycle().events().begun());
    stats.put("pid", ProcessHandle.current().pid());
    stats.put("clock", String.valueOf(subjects.clock().value()));
    stats.put("uptime", ManagementFactory.getRuntimeMXBean().getUptime() / MILLIS);
    stats.put("pool", pool());
    stats.put("broker", broker());
    stats.put("prefetch_count", slots.count() * subjects.queues().served().size());
    stats.put("rusage", usage());
    stats.putAll(HostFacts.software());
    return stats;
  }

  private Map<String, Object> pool() {
    List<Long> children = subjects.executor().processes();
    Map<String, Object> pool = new LinkedHashMap<>();
    pool.put("implementation", "warren:" + properties.isolation().name().toLowerCase(Locale.ROOT));
    pool.put("max-concurrency", slots.count());
    pool.put("processes", children.isEmpty() ? List.of(ProcessHandle.current().pid()) : children);
    pool.put(
        "max-tasks-per-child",
        properties.child().maxTasks() == null ? "N/A" : properties.child().maxTasks());
    pool.put("put-guarded-by-semaphore", false);
    pool.put("writes", "N/A");
    pool.put(
        "timeouts", List.of(seconds(properties.softTimeLimit()), seconds(properties.timeLimit())));
    return pool;
  }

  private static double seconds(@Nullable Duration limit) {
    return limit == null ? 0 : limit.toMillis() / 1_000.0;
  }

  /** The address of the broker, without credentials. */
  private Map<String, Object> broker() {
    Map<String, String> connection = subjects.source().connection();
    String addresses = connection.getOrDefault("spring.rabbitmq.addresses", "");
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("hostname", addresses);
    fields.put("transport", "amqp");
    fields.put("transport_options", Map.of());
    fields.put("alternates", List.of());
    fields.put("virtual_host", connection.getOrDefault("spring.rabbitmq.virtual-host", "/"));
    fields.put("ssl", Boolean.parseBoolean(connection.get("spring.rabbitmq.ssl.enabled")));
    return fields;
  }

  private static Map<String, Object> usage() {
    Runtime runtime = Runtime.getRuntime();
    Map<String, Object> usage = new LinkedHashMap<>(ProcessUsage.now());
    ProcessHandle.current()
        .info()
        .totalCpuDuration()
        .ifPresent(used -> usage.put("utime", used.toNanos() / NANOS_OF_A_SECOND));
    usage.put("heap_used", runtime.totalMemory() - runtime.freeMemory());
    usage.put("heap_max", runtime.maxMemory());
    usage.put("threads", ManagementFactory.getThreadMXBean().getThreadCount());
    return usage;
  }

  /** Settings by name. Arguments of the initializer and of JVMs may be secrets and are omitted. */
  Map<String, @Nullable Object> settings() {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("warren.worker.name", properties.name());
    fields.put("warren.worker.concurrency", properties.concurrency());
    fields.put("warren.worker.queues", subjects.queues().served());
    fields.put("warren.worker.isolation", properties.isolation().name().toLowerCase(Locale.ROOT));
    fields.put("warren.worker.drain-timeout", text(properties.drainTimeout()));
    fields.put("warren.worker.unknown-task-ttl", text(properties.unknownTaskTtl()));
    fields.put("warren.worker.max-lost-attempts", properties.maxLostAttempts());
    fields.put("warren.worker.renew-after", text(properties.renewAfter()));
    fields.put("warren.worker.max-tasks", properties.maxTasks());
    fields.put("warren.worker.initializer", properties.initializer());
    fields.put("warren.worker.soft-time-limit", text(properties.softTimeLimit()));
    fields.put("warren.worker.time-limit", text(properties.timeLimit()));
    fields.put("warren.worker.child.max-tasks", properties.child().maxTasks());
    fields.put("warren.worker.child.max-age", text(properties.child().maxAge()));
    fields.put("warren.worker.child.start-timeout", text(properties.child().startTimeout()));
    fields.put("warren.worker.child.silence", text(properties.child().silence()));
    fields.put("warren.worker.events", properties.events());
    fields.put("warren.worker.control.allow", properties.control().allow());
    putCelerys(fields);
    return fields;
  }

  /** Settings that Celery's tools look for, by Celery's names. */
  private void putCelerys(Map<String, @Nullable Object> fields) {
    fields.put("accept_content", List.of("json"));
    fields.put("broker_heartbeat", null);
    fields.put("broker_url", "amqp://" + broker().get("hostname"));
    fields.put("deprecated_settings", null);
    fields.put("enable_utc", true);
    fields.put("include", List.of());
    fields.put("result_backend", "rpc://");
    fields.put("result_serializer", "json");
    fields.put("task_default_queue", subjects.defaultQueue());
    fields.put("task_serializer", "json");
    fields.put("timezone", properties.celery().timeZone().getId());
    fields.put("worker_concurrency", slots.count());
    fields.put("worker_hijack_root_logger", false);
    fields.put("worker_log_color", false);
    fields.put("worker_send_task_events", properties.events());
  }

  /** Memory in use, as Celery writes it. */
  String memory() {
    Runtime runtime = Runtime.getRuntime();
    return "%.1fMB".formatted((runtime.totalMemory() - runtime.freeMemory()) / 1e6);
  }

  private static @Nullable String text(@Nullable Duration time) {
    return time == null ? null : time.toString();
  }

  String report() {
    return """

    software -> warren:%s java:%s (%s)
    platform -> system:%s %s arch:%s host:%s
    broker   -> amqp %s

    %s
    """
        .formatted(
            HostFacts.version(),
            System.getProperty("java.version"),
            System.getProperty("java.vm.name"),
            System.getProperty("os.name"),
            System.getProperty("os.version"),
            System.getProperty("os.arch"),
            HostName.get(),
            broker().get("hostname"),
            settings().entrySet().stream()
                .map(setting -> setting.getKey() + ": " + setting.getValue())
                .collect(Collectors.joining("\n")));
  }
}
