package dev.warren.engine.api;

import dev.warren.engine.ObserveProperties;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.QueueShare;
import dev.warren.engine.worker.WorkerEvent;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.wire.Precondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Describes the workers that this engine has heard of. Never blocks. */
public record WorkersApi(WorkerRegistry registry, ObserveProperties observe) {

  /**
   * A worker, by its latest heartbeat.
   *
   * @param kind {@code warren} or {@code celery}
   * @param status {@code online}, {@code silent} or {@code offline}
   * @param queues what it does for each queue. All zero for a Celery worker with several queues
   * @param silentSeconds the age of that heartbeat. Unless it is online, all figures are that old
   */
  public record Worker(
      String name,
      String kind,
      @Nullable String version,
      String status,
      SlotsView slots,
      List<QueueShareView> queues,
      ProcessView process,
      long silentSeconds) {

    /** Returns an entity tag that changes with the process, its slots and its queues. */
    public String entityTag() {
      return Precondition.tagOf(
          process.pid(),
          slots.all(),
          slots.draining(),
          queues.stream().map(QueueShareView::name).sorted().toList());
    }
  }

  /**
   * The slots of a worker.
   *
   * @param all null if a Celery worker has not answered yet
   * @param draining whether the worker takes no more tasks, because it stops
   */
  public record SlotsView(@Nullable Integer all, int busy, boolean draining) {}

  /** What a worker does for a queue; see {@link QueueShare}. */
  public record QueueShareView(
      String name, int weight, int running, int held, int renewed, boolean paused) {}

  /**
   * The process of a worker.
   *
   * @param processed tasks that have begun since its start
   * @param memoryBytes its resident memory; null if unknown
   * @param load the load of its machine over 1, 5 and 15 minutes
   * @param clockSkewSeconds by how much its clock is ahead of the producer's
   * @param application null if the worker reports neither a name nor a version
   */
  public record ProcessView(
      @Nullable String host,
      @Nullable Long pid,
      long processed,
      @Nullable Long uptimeSeconds,
      @Nullable Long memoryBytes,
      List<Double> load,
      double clockSkewSeconds,
      @Nullable ApplicationView application) {}

  /** The application whose tasks a worker runs. */
  public record ApplicationView(@Nullable String name, @Nullable String version) {}

  /** Returns what the engine hears of workers, as {@code warren.producer.observe} spells it. */
  public String observes() {
    return observe.observe().toString();
  }

  public List<Worker> list() {
    return registry.all().stream().map(WorkersApi::describe).toList();
  }

  public Optional<Worker> find(String name) {
    return registry.find(name).map(WorkersApi::describe);
  }

  /** Returns the names of the workers that may still answer. */
  public List<String> live() {
    return registry.live().stream().map(KnownWorker::name).toList();
  }

  /**
   * Of all workers with the same tasks, the one that started last: during a deployment, it has the
   * new code. The newest comes first.
   */
  public List<Worker> newestOfEachKind(Predicate<String> among) {
    Set<JsonNode> kinds = new HashSet<>();
    return registry.online().stream()
        .filter(worker -> among.test(worker.name()))
        .filter(worker -> worker.event().warren("tasks").isString())
        .sorted(Comparator.comparingLong(worker -> worker.event().warren("uptime").asLong(0)))
        .filter(worker -> kinds.add(worker.event().warren("tasks")))
        .map(WorkersApi::describe)
        .toList();
  }

  static Worker describe(KnownWorker worker) {
    WorkerEvent event = worker.event();
    List<String> paused =
        event.warren("paused").valueStream().map(queue -> queue.asString("")).toList();
    return new Worker(
        worker.name(),
        event.isWarren() ? "warren" : "celery",
        event.fields().path("sw_ver").asString(null),
        worker.status().toString(),
        new SlotsView(event.slots(), event.active(), event.warren("draining").asBoolean(false)),
        event.queues().entrySet().stream()
            .map(queue -> share(queue, paused.contains(queue.getKey())))
            .toList(),
        process(event),
        worker.silence().toSeconds());
  }

  private static QueueShareView share(Map.Entry<String, QueueShare> queue, boolean isPaused) {
    QueueShare share = queue.getValue();
    return new QueueShareView(
        queue.getKey(), share.weight(), share.running(), share.held(), share.renewed(), isPaused);
  }

  private static ProcessView process(WorkerEvent event) {
    List<Double> load = new ArrayList<>();
    event.fields().path("loadavg").forEach(one -> load.add(one.asDouble(0)));
    int at = event.worker().lastIndexOf('@');
    return new ProcessView(
        at < 0 ? null : event.worker().substring(at + 1),
        number(event.fields().path("pid")),
        event.processed(),
        number(event.warren("uptime")),
        number(event.warren("rss")),
        load,
        Math.round(event.clockSkew() * 10) / 10.0,
        application(event.warren("application")));
  }

  private static @Nullable ApplicationView application(JsonNode node) {
    return node.isEmpty()
        ? null
        : new ApplicationView(
            node.path("name").asString(null), node.path("version").asString(null));
  }

  private static @Nullable Long number(JsonNode node) {
    return node.isIntegralNumber() ? node.asLong() : null;
  }
}
