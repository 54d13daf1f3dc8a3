package dev.warren.benchmark;

import dev.warren.benchmark.SideTable.Sized;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures {@link dev.warren.WorkerPool#map} of integers with the default chunk, over a broker and
 * a worker with two slots, in turns with {@code multiprocessing.Pool(2).map} of CPython, which has
 * no broker between. Both return what they are given, and both results are compared with the items.
 *
 * <p>Arguments: {@code broker} (an AMQP URI; required), {@code broker-pid}, {@code items}
 * (1000000), {@code slots} (2), {@code rounds} (5), {@code seconds} of a round, which has at least
 * one map (5), {@code warm-up} in seconds (10) for each side, {@code type} of the queue (classic),
 * {@code python} (python3), {@code root}, {@code json} (a file).
 */
final class MapBenchmark {

  private final Arguments arguments;
  private final Path folder;
  private final Report report = new Report("map");
  private final List<RemoteClient> clients = new ArrayList<>();

  MapBenchmark(Arguments arguments) throws IOException {
    this.arguments = arguments;
    this.folder = Files.createTempDirectory("warren-benchmark-");
  }

  void run() throws Exception {
    System.out.println("Logs: " + folder);
    String type = arguments.text("type", "classic");
    try (Workers workers = new Workers(arguments, folder, "bench-map");
        RemoteClient python = python()) {
      List<SideRounds> sides = new ArrayList<>();
      sides.add(new SideRounds("CPython's `multiprocessing.Pool`", python, "-", List.of()));
      for (Build build : arguments.builds()) {
        sides.add(side("`WorkerPool.map`", build, workers, Workers.Kind.THREAD, type));
        sides.add(
            side("`WorkerPool.map`, process mode", build, workers, Workers.Kind.PROCESS, type));
      }
      workers.awaitAll();
      measure(sides);
      workers.mustBeAlive();
    } finally {
      clients.forEach(RemoteClient::close);
    }
    report.write(arguments);
  }

  private void measure(List<SideRounds> sides) throws Exception {
    int items = arguments.number("items", 1_000_000);
    List<Sized> sized = sides.stream().map(side -> new Sized(side, items)).toList();
    for (Sized one : sized) {
      one.warmUp(Duration.ofSeconds(arguments.number("warm-up", 10)));
    }
    String what =
        "A map of %,d integers on %s slots".formatted(items, arguments.text("slots", "2"));
    SideTable.measure(arguments, report, what, "items/s", sized);
  }

  private SideRounds side(
      String title, Build build, Workers workers, Workers.Kind kind, String type)
      throws IOException {
    Server worker = workers.start(build, kind, type);
    String queue = workers.queue(build, kind, type);
    RemoteClient client =
        RemoteClient.java(build, folder.resolve("client-" + queue + ".log"), "map");
    clients.add(client);
    return new SideRounds(
        build.title(title), client, queue, arguments.brokerProcess(), List.of(worker));
  }

  private RemoteClient python() throws IOException {
    return new RemoteClient(
        folder.resolve("python.log"),
        arguments.python("pool_map.py", arguments.text("slots", "2")));
  }
}
