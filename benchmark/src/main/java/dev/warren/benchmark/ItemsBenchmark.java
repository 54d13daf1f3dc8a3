package dev.warren.benchmark;

import dev.warren.benchmark.SideRounds.Role;
import dev.warren.benchmark.SideTable.Sized;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Measures the other ways to have tasks run, in turns with the tuned relay with 1,000 tasks in
 * flight: {@code imapUnordered}, and groups over REST, each until the results are there. An item
 * counts as much as a task of the relay.
 *
 * <p>Arguments: {@code broker}, {@code broker-pid}, {@code types}, {@code rounds}, {@code seconds},
 * {@code warm-up}, {@code slots}, {@code json} as {@link ThroughputBenchmark}'s; {@code
 * group-items} (10000), {@code postgres} (a JDBC URL for the producer; without it H2), {@code
 * root}, {@code before} (another checkout), {@code sides} (imap,rest-group), {@code sides-before}
 * (those of the other checkout, if they differ).
 */
final class ItemsBenchmark {

  private static final int WINDOW = 1_000;

  /** Enough for the relay, while a producer needs a minute. */
  private static final Duration RELAY_WARM_UP = Duration.ofSeconds(8);

  private final Arguments arguments;
  private final Workers workers;
  private final Report report = new Report("items");
  private final List<RemoteClient> clients = new ArrayList<>();
  private final Map<Build, Server> producers = new LinkedHashMap<>();

  /**
   * A way to have tasks run: its kind of client and worker, and the items that it sends at a time.
   */
  private record Way(String title, String client, Workers.Kind worker, int size) {}

  ItemsBenchmark(Arguments arguments) {
    this.arguments = arguments;
    this.workers = new Workers(arguments, "bench-items");
  }

  void run() throws Exception {
    System.out.println("Logs and data: " + RunFolder.PATH);
    try (workers) {
      List<String> types = arguments.list("types", "classic,quorum");
      for (Build build : arguments.builds()) {
        producers.put(build, producer(build, types).awaitAnswer("/api/v1/queues"));
      }
      for (String type : types) {
        measure(type);
      }
      producers.values().forEach(Server::mustBeAlive);
    } finally {
      clients.forEach(RemoteClient::close);
      producers.values().forEach(Server::close);
    }
    report.write(arguments);
  }

  private void measure(String type) throws Exception {
    List<Sized> sides = sides(type);
    workers.awaitAll();
    Duration warmUp = Duration.ofSeconds(arguments.number("warm-up", 10));
    for (Sized one : sides) {
      one.warmUp(one == sides.get(0) ? RELAY_WARM_UP : warmUp);
    }
    SideTable.measure(arguments, report, type + " queues", "items/s", sides);
    workers.mustBeAlive();
  }

  private List<Way> ways() {
    int group = arguments.number("group-items", 10_000);
    String groups = "REST, groups of %,d items".formatted(group);
    return List.of(
        new Way("`imapUnordered`", "imap", Workers.Kind.THREAD, 1),
        new Way("`imapUnordered`, chunks of 100", "imap", Workers.Kind.THREAD, 100),
        new Way(groups, "rest-group", Workers.Kind.PACKAGED, group));
  }

  private List<Sized> sides(String type) throws IOException {
    List<Sized> sides = new ArrayList<>();
    sides.add(
        side(
            new Way(RawRelay.TITLE, "tuned", Workers.Kind.TUNED, WINDOW), arguments.build(), type));
    for (Way way : ways()) {
      String wanted = arguments.text("sides", way.client);
      for (Build build : arguments.builds()) {
        String option = build.isEarlier() ? "sides-before" : "sides";
        if (arguments.list(option, wanted).contains(way.client)) {
          sides.add(side(way, build, type));
        }
      }
    }
    return sides;
  }

  private Sized side(Way way, Build build, String type) throws IOException {
    Server producer = Objects.requireNonNull(producers.get(build));
    Server worker = workers.start(build, way.worker, type);
    List<Server> servers =
        way.worker == Workers.Kind.PACKAGED ? List.of(producer, worker) : List.of(worker);
    Path log = RunFolder.resolve("client-%s-%d.log".formatted(way.client, clients.size()));
    RemoteClient client =
        RemoteClient.java(build, log, way.client, "--address=" + producer.address());
    clients.add(client);
    String queue = workers.queue(build, way.worker, type);
    Role serving = Role.of("worker", servers);
    return new Sized(
        new SideRounds(build.title(way.title), client, queue, Role.broker(arguments), serving),
        way.size);
  }

  private Server producer(Build build, List<String> types) throws IOException {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("spring.rabbitmq.addresses", arguments.broker());
    for (String type : types) {
      String queue = workers.queue(build, Workers.Kind.PACKAGED, type);
      settings.put("warren.default-queue", queue);
      settings.put("warren.queues." + queue + ".type", type);
    }
    String url = arguments.text("postgres");
    if (url == null) {
      settings.put("warren.producer.data", RunFolder.resolve(build.name("h2")).toString());
    } else {
      settings.putAll(Build.postgres(url, build.name("warren")));
    }
    return Server.start(
        RunFolder.resolve(build.name("producer") + ".log"),
        Workers.JAVA,
        build.producer(),
        settings);
  }
}
