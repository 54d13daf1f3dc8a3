package dev.warren.benchmark;

import dev.warren.Warren;
import dev.warren.WarrenSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store with its engines, a worker and a client, each a process. Schema, queue and intake follow
 * from its name, so that several can take turns.
 */
final class StoredStack implements AutoCloseable {

  private final Arguments arguments;
  private final Build build;
  private final String name;
  private final List<Server> engines = new ArrayList<>();
  private @Nullable Server worker;
  private @Nullable RemoteClient client;

  /** Starts nothing yet. */
  StoredStack(Arguments arguments, String name) {
    this(arguments, arguments.build(), name);
  }

  StoredStack(Arguments arguments, Build build, String name) {
    this.arguments = arguments;
    this.build = build;
    this.name = name;
  }

  /** The settings that all processes of a store share. */
  static Map<String, String> settings(Arguments arguments, String name) {
    return Map.of(
        Server.BROKER,
        arguments.broker(),
        "spring.rabbitmq.requested-heartbeat",
        "1h", // a frozen side keeps its connections
        "warren.default-queue",
        queue(name),
        "warren.intake",
        intake(name));
  }

  /** A client of a store, in this process. */
  static Warren connect(Arguments arguments, String name) {
    return Warren.connect(arguments.broker(), clientSettings(name));
  }

  static WarrenSettings clientSettings(String name) {
    return WarrenSettings.defaults().withDefaultQueue(queue(name)).withIntake(intake(name));
  }

  private static String intake(String name) {
    return "warren.intake." + name;
  }

  static String queue(String name) {
    return "bench-" + name;
  }

  /** Starts a producer with room for any backlog, and waits for it. */
  Server addEngine(Map<String, String> more, String... jvmOptions)
      throws IOException, InterruptedException {
    Map<String, String> settings = new HashMap<>(settings(arguments, name));
    settings.putAll(Build.postgres(arguments.text("postgres", ""), name));
    settings.put("warren.producer.max-tasks", "5000000");
    settings.putAll(more);
    List<String> java = Stream.concat(Workers.JAVA.stream(), Stream.of(jvmOptions)).toList();
    Server engine = Server.start(log("engine" + engines.size()), java, build.producer(), settings);
    engines.add(engine);
    return engine.awaitAnswer("/api/v1/queues");
  }

  /** Starts a {@link NothingWorker}. */
  Server addWorker(int slots) throws IOException {
    return addWorker(slots, Map.of());
  }

  /** As above, with more settings. */
  Server addWorker(int slots, Map<String, String> more) throws IOException {
    Map<String, String> settings = workerSettings(slots);
    settings.putAll(more);
    worker =
        Server.start(log("worker"), Workers.JAVA, build.benchmark(NothingWorker.ROLE), settings);
    return worker;
  }

  /**
   * Runs a {@link NothingWorker} that only rehearses, with a heap of this size. Returns its report.
   */
  String rehearse(String heap) throws IOException, InterruptedException {
    Map<String, String> settings = workerSettings(1);
    settings.put("warren.worker.rehearse", "only");
    List<String> program = new ArrayList<>(List.of("-Xmx" + heap, "-XX:+ExitOnOutOfMemoryError"));
    program.addAll(build.benchmark(NothingWorker.ROLE));
    try (Server rehearsal = Server.start(log("rehearsal"), program, settings)) {
      rehearsal.process().onExit().orTimeout(30, TimeUnit.MINUTES).join();
    }
    return Files.readAllLines(log("rehearsal")).stream()
        .filter(line -> line.startsWith("[rehearsal] Safe"))
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException("the rehearsal has failed; see " + log("rehearsal")));
  }

  private Map<String, String> workerSettings(int slots) {
    Map<String, String> settings = Workers.settings(arguments, queue(name), slots);
    settings.putAll(settings(arguments, name));
    settings.putAll(Workers.telemetry(Workers.Kind.THREAD));
    return settings;
  }

  /** Starts a {@link LoadClient}, after the engines. */
  RemoteClient addClient(String kind) throws IOException {
    client =
        RemoteClient.java(
            build,
            log("client"),
            kind,
            "--postgres=" + arguments.text("postgres", ""),
            "--store=" + name,
            "--unfinished=" + arguments.number("unfinished", StoredLoad.MAX_UNFINISHED),
            "--address=" + engines.get(0).address());
    return client;
  }

  private Path log(String role) {
    return RunFolder.resolve(name + "-" + role + ".log");
  }

  /** A side whose client submits tasks in a way. */
  SideRounds side(String title, String way) {
    return new SideRounds(
        title,
        Objects.requireNonNull(client),
        way,
        new SideRounds.Role("database", arguments.processes("postgres-pid")),
        SideRounds.Role.broker(arguments),
        SideRounds.Role.of("engine", engines),
        SideRounds.Role.of("worker", Stream.ofNullable(worker).toList()));
  }

  @Override
  public void close() {
    Stream.ofNullable(client).forEach(RemoteClient::close);
    Stream.concat(Stream.ofNullable(worker), engines.stream()).forEach(Server::close);
  }
}
