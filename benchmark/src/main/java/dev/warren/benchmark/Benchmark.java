package dev.warren.benchmark;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.springframework.boot.SpringApplication;

/**
 * Runs the part or the role that the first argument names, or {@link Comparison} without one.
 *
 * <p>{@code benchmark/run} starts a broker and a PostgreSQL and runs this. Most parts take these
 * arguments, each {@code --name=value}: {@code postgres} (a JDBC URL with user and password),
 * {@code rounds}, {@code seconds} of a round, {@code warm-up} in seconds, {@code before} (another
 * checkout), and {@code root} (where the project is; the working directory).
 */
public final class Benchmark {

  private static final Map<String, Class<?>> SERVERS =
      Map.of(
          NothingWorker.ROLE, NothingWorker.class,
          SpringRelay.ROLE, SpringRelay.class,
          JobsController.ROLE, JobsController.class);

  private Benchmark() {}

  /** Measures, and prints tables. */
  public static void main(String[] args) throws Exception {
    Class<?> server = args.length > 0 ? SERVERS.get(args[0]) : null;
    if (server != null) {
      SpringApplication.run(server, Arrays.copyOfRange(args, 1, args.length));
      return;
    }
    if (args.length > 1 && args[0].equals(LoadClient.ROLE)) {
      Thread.currentThread()
          .setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime()
                .halt(1); // other threads would keep the JVM, and its parent waiting
          });
      LoadClient.run(args[1], Arguments.of(List.of(args).subList(2, args.length)));
      System.exit(0);
    }
    boolean isNamed = args.length > 0 && !args[0].startsWith("--");
    Arguments arguments = Arguments.of(List.of(args).subList(isNamed ? 1 : 0, args.length));
    switch (isNamed ? args[0] : "") {
      case "" -> new Comparison(arguments).run();
      case "isolation" -> new IsolationBenchmark(arguments).run();
      case RawRelay.ROLE ->
          RawRelay.work(
              arguments.broker(),
              arguments.text("queue", "raw"),
              arguments.text("type", "classic"));
      case FloorWorker.ROLE -> FloorWorker.run(arguments);
      case "throughput" -> new ThroughputBenchmark(arguments).run();
      case "flow" -> FlowBenchmark.run(arguments);
      case "pool" -> PoolBenchmark.run(arguments);
      case "steering" -> new SteeringBenchmark(arguments).run();
      case "durable" -> new DurableBenchmark(arguments).run();
      case "items" -> new ItemsBenchmark(arguments).run();
      case "scale" -> new ScaleBenchmark(arguments).run();
      case "waiting" -> WaitingBenchmark.run(arguments);
      case WaitingSide.ROLE -> new WaitingSide(arguments).run();
      case "growth" -> new GrowthBenchmark(arguments).run();
      case "backlog" -> new BacklogBenchmark(arguments).run();
      case "crash" -> new CrashBenchmark(arguments).run();
      case "telemetry" -> new TelemetryBenchmark(arguments).run();
      case "footprint" -> new FootprintBenchmark(arguments).run();
      default -> throw new IllegalArgumentException("no benchmark: " + args[0]);
    }
    System.exit(0);
  }
}
