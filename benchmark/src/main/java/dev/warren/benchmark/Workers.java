package dev.warren.benchmark;

import dev.warren.benchmark.SideRounds.Role;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The workers of a comparison: one of each kind for each type of queue, with a queue of its own.
 */
final class Workers implements AutoCloseable {

  /** The same heap and collector for all. Compiler threads stay, so that their time can be read. */
  static final List<String> JAVA =
      Server.java(
          Server.JDK,
          List.of(
              "-Xms512m",
              "-Xmx512m",
              "-XX:+UseSerialGC",
              "-XX:-UseDynamicNumberOfCompilerThreads"));

  /** Celery's worker and client. */
  static final String CELERY_SCRIPT = "celery_side.py";

  private final Arguments arguments;
  private final String prefix;
  private final Map<String, Server> all = new LinkedHashMap<>();

  /**
   * None yet.
   *
   * @param prefix of the queues' names
   */
  Workers(Arguments arguments, String prefix) {
    this.arguments = arguments;
    this.prefix = prefix;
  }

  /** A kind of worker. */
  enum Kind {
    /** {@link RawRelay}. */
    TUNED,
    /** {@link SpringRelay}. */
    SPRING,
    /** Warren's, with tasks in threads. */
    THREAD,
    /** As {@link #THREAD}, with meters. */
    METERED,
    /** As {@link #METERED}, with spans, none of which is sampled. */
    TRACED,
    /** Warren's, with tasks in processes. */
    PROCESS,
    /** The demo worker. */
    PACKAGED,
    /** Celery's, with its default pool of processes. Its queue is always a classic one. */
    CELERY
  }

  String queue(Build build, Kind kind, String type) {
    String name = prefix + "-" + kind.name().toLowerCase(Locale.ROOT);
    return build.name(name + "-" + type);
  }

  /** A worker, which is started if there was none; it may not be ready. */
  Server start(Build build, Kind kind, String type) throws IOException {
    String queue = queue(build, kind, type);
    Server worker = all.get(queue);
    if (worker == null) {
      worker = started(build, kind, type, queue);
      all.put(queue, worker);
    }
    return worker;
  }

  /** Returns a client with its worker, which is started if there was none. */
  SideRounds side(String title, RemoteClient client, Build build, Kind kind, String type)
      throws IOException {
    Role worker = Role.of("worker", List.of(start(build, kind, type)));
    return new SideRounds(title, client, queue(build, kind, type), Role.broker(arguments), worker);
  }

  /** Waits until the workers take tasks. */
  void awaitAll() throws Exception {
    for (String queue : all.keySet()) {
      RawRelay.awaitConsumer(arguments.broker(), queue);
    }
  }

  void mustBeAlive() {
    all.values().forEach(Server::mustBeAlive);
  }

  private Server started(Build build, Kind kind, String type, String queue) throws IOException {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("spring.rabbitmq.addresses", arguments.broker());
    settings.put("spring.main.web-application-type", "none");
    if (kind == Kind.TUNED) {
      settings.clear();
      settings.putAll(Map.of("queue", queue, "type", type));
    } else if (kind == Kind.CELERY) {
      settings.putAll(Map.of("queue", queue, "slots", arguments.text("slots", "2")));
    } else if (kind == Kind.SPRING) {
      settings.putAll(
          Map.of("warren.worker.enabled", "false", "bench.queue", queue, "bench.type", type));
    } else {
      settings.put("warren.default-queue", queue);
      settings.put("warren.queues." + queue + ".type", type);
      settings.put("warren.worker.concurrency", arguments.text("slots", "2"));
      settings.put("warren.worker.isolation", kind == Kind.PROCESS ? "process" : "thread");
      settings.put("warren.worker.child.cache", RunFolder.resolve("cache").toString());
      settings.putAll(telemetry(kind));
    }
    return Server.start(
        RunFolder.resolve("worker-" + queue + ".log"),
        kind == Kind.CELERY ? List.of() : JAVA,
        program(build, kind),
        settings);
  }

  /** Returns the settings of a worker on one queue, in a map that the caller may change. */
  static Map<String, String> settings(Arguments arguments, String queue, int slots) {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put(Server.BROKER, arguments.broker());
    settings.put("spring.main.web-application-type", "none");
    settings.put("warren.default-queue", queue);
    settings.put("warren.worker.concurrency", String.valueOf(slots));
    return settings;
  }

  /** What would be measured and traced otherwise, because the libraries are there. */
  static Map<String, String> telemetry(Kind kind) {
    String traces = "dev.warren.autoconfigure.WarrenTelemetryAutoConfiguration";
    String meters = "dev.warren.worker.autoconfigure.WorkerTelemetryAutoConfiguration";
    return switch (kind) {
      case TRACED -> Map.of("management.tracing.sampling.probability", "0");
      case METERED -> Map.of("spring.autoconfigure.exclude", traces);
      default -> Map.of("spring.autoconfigure.exclude", traces + "," + meters);
    };
  }

  private List<String> program(Build build, Kind kind) {
    return switch (kind) {
      case TUNED -> build.benchmark(RawRelay.ROLE);
      case SPRING -> build.benchmark(SpringRelay.ROLE);
      case THREAD, METERED, TRACED, PROCESS -> build.benchmark(NothingWorker.ROLE);
      case PACKAGED -> Server.demoWorker(build.root());
      case CELERY -> arguments.python(CELERY_SCRIPT, "worker");
    };
  }

  @Override
  public void close() {
    all.values().forEach(Server::close);
  }
}
