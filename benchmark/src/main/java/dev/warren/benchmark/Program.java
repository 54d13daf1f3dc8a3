package dev.warren.benchmark;

import dev.dbos.transact.DBOS;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The running processes of a {@link Side}: its client, and the servers that only it uses. */
final class Program {
  private static final Duration START = Duration.ofMinutes(2);

  /** What a round may take beyond its time. */
  private static final Duration GRACE = Duration.ofSeconds(45);

  private static final Path DELAY_SWITCH = RunFolder.resolve("delay");

  private final Arguments arguments;
  private final Path log;
  private final String name;
  private final List<ProcessHandle> started = new ArrayList<>();
  private final Processes processes = new Processes(started);
  private final RemoteClient client;

  /** Only a side with direct tasks has one. */
  private @Nullable String queue;

  /**
   * Starts a side, and waits until it is ready.
   *
   * @param name of its schema, queue and logs
   * @param like the schema whose tables a floor copies
   */
  Program(Arguments arguments, Side side, String name, String like) throws Exception {
    this.arguments =
        arguments.with(
            "postgres", DelayedSockets.url(arguments.text("postgres", ""), DELAY_SWITCH));
    this.log = RunFolder.resolve(name + ".log");
    this.name = name;
    try {
      client = start(side, like);
      started.add(client.process());
      if (isStored()) {
        round(Way.VACUUM.name(), 0, START);
      }
    } catch (Exception e) {
      processes.kill();
      throw e;
    }
  }

  private RemoteClient start(Side side, String like) throws Exception {
    List<String> plain = arguments.build().benchmark(LoadClient.ROLE);
    Build build = side.isEarlier() ? arguments.builds().get(0) : arguments.build();
    List<String> whole = build.application(LoadClient.ROLE);
    int slots = arguments.number("slots", 32);
    return switch (side) {
      case DB_SCHEDULER, DBOS -> oneJvm(plain, side.option());
      case DB_SCHEDULER_REST -> behindController(side, like);
      case FLOOR_REST -> {
        Path workerLog = RunFolder.resolve(name + "-worker.log");
        started.add(
            Server.start(
                    workerLog,
                    Workers.JAVA,
                    build.benchmark(FloorWorker.ROLE),
                    Map.of("store", name))
                .process());
        yield behindController(side, like);
      }
      case ALONE, THREE -> {
        int instances = side == Side.THREE ? 3 : 1;
        String[] options = {
          "--slots=" + StoredLoad.LIMIT, "--embedded=true", "--instances=" + instances
        };
        for (int i = 1; i < instances; i++) {
          RemoteClient other = oneJvm(whole, StoredLoad.WARREN, options);
          started.add(other.process());
          other.round(Way.VACUUM.name(), 0, START);
        }
        yield oneJvm(whole, StoredLoad.WARREN, options);
      }
      case FLOOR, FLOOR_BROKER -> oneJvm(plain, side.option(), "--like=" + like);
      case ONE, APP, APP_BEFORE ->
          oneJvm(whole, StoredLoad.WARREN, "--slots=" + slots, "--embedded=" + (side == Side.ONE));
      case H2, H2_BEFORE ->
          oneJvm(
              whole,
              StoredLoad.WARREN,
              "--slots=" + slots,
              "--embedded=true",
              "--h2=jdbc:h2:" + RunFolder.resolve(name) + ";WRITE_DELAY=0");
      case JAVA, REST, REST_QUORUM, JAVA_BEFORE, REST_BEFORE -> {
        StoredStack stack = new StoredStack(arguments, build, name);
        Map<String, String> settings = new HashMap<>();
        if (side == Side.REST_QUORUM) {
          settings.put("warren.queues." + StoredStack.queue(name) + ".type", "quorum");
        }
        started.add(stack.addWorker(slots, settings).process());
        settings.put("warren.producer.allow-clients", "limits");
        started.add(
            stack
                .addEngine(settings, DelayedSockets.export(RunFolder.resolve("classes")))
                .process());
        yield stack.addClient(StoredLoad.WARREN);
      }
      case RELAY -> direct(Workers.Kind.TUNED, "tuned");
      case DIRECT -> direct(Workers.Kind.THREAD, "warren-coalesced");
      case THREADS -> direct(Workers.Kind.THREAD, "map");
      case PROCESSES -> direct(Workers.Kind.PROCESS, "map");
      case PYTHON -> {
        queue = "none";
        yield new RemoteClient(log, arguments.python("pool_map.py", arguments.text("slots", "2")));
      }
    };
  }

  private RemoteClient behindController(Side side, String like) throws Exception {
    Map<String, String> settings =
        Map.ofEntries(
            Map.entry(Server.BROKER, arguments.broker()),
            Map.entry("warren.worker.enabled", "false"),
            Map.entry("postgres", arguments.text("postgres", "")),
            Map.entry("store", name),
            Map.entry("side", side.option()),
            Map.entry("like", like));
    Build build = arguments.build();
    Server server =
        Server.start(
            RunFolder.resolve(name + "-server.log"),
            Workers.JAVA,
            build.benchmark(JobsController.ROLE),
            settings);
    started.add(server.process());
    return oneJvm(
        build.benchmark(LoadClient.ROLE),
        side.option(),
        "--address=" + server.awaitAnswer("/").address());
  }

  private RemoteClient oneJvm(List<String> program, String kind, String... more)
      throws IOException {
    List<String> options = new ArrayList<>(List.of(more));
    arguments.values().forEach((option, value) -> options.add("--" + option + "=" + value));
    options.add("--store=" + name);
    return RemoteClient.java(
        program, RunFolder.resolve(name + "-" + started.size() + ".log"), kind, options);
  }

  private RemoteClient direct(Workers.Kind worker, String kind) throws Exception {
    Workers workers = new Workers(arguments, name);
    started.add(workers.start(arguments.build(), worker, "classic").process());
    queue = workers.queue(arguments.build(), worker, "classic");
    workers.awaitAll();
    return RemoteClient.java(arguments.build(), log, kind);
  }

  String name() {
    return name;
  }

  Processes processes() {
    return processes;
  }

  boolean isStored() {
    return queue == null;
  }

  /** Runs a round. Direct tasks have no ways. */
  RemoteClient.Round round(String way, int size, Duration time) throws Exception {
    DelayedSockets.turn(DELAY_SWITCH, way.contains(Way.DELAY.name()));
    FutureTask<RemoteClient.Round> round =
        new FutureTask<>(() -> client.round(queue == null ? way : queue, size, time));
    new Thread(round).start();
    return round.get(time.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS);
  }
}
