package dev.warren.benchmark;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * A client as a process of its own: reads rounds from its input, a line {@code queue size
 * milliseconds} for each, and writes what it measured, a line {@code result tasks seconds p50 p99
 * unanswered} with the latencies in microseconds. A time line may follow.
 */
final class LoadClient {

  /** The argument with which this program is a client; the next one says which. */
  static final String ROLE = "load-client";

  private LoadClient() {}

  /** Runs until its input ends. */
  static void run(String kind, Arguments arguments) throws Exception {
    PrintStream answers = System.out;
    System.setOut(System.err); // the log
    try (Load load = load(kind, arguments)) {
      BufferedReader orders =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      for (String line = orders.readLine(); line != null; line = orders.readLine()) {
        String[] order = line.split(" ");
        Duration time = Duration.ofMillis(Long.parseLong(order[2]));
        answers.println(load.round(order[0], Integer.parseInt(order[1]), time).line());
      }
    }
  }

  private static Load load(String kind, Arguments arguments) throws Exception {
    String broker = arguments.broker();
    return switch (kind) {
      case "map", "imap" -> new PoolLoad(broker, kind.equals("imap"));
      case "rest-group" -> new RestGroupLoad(arguments.text("address", ""));
      case StoredLoad.WARREN -> new StoredLoad(arguments, WarrenJobs::new);
      case "db-scheduler" -> new StoredLoad(arguments, DbSchedulerOneJvm::new);
      case "db-scheduler-rest" ->
          new StoredLoad(
              arguments, (_, _) -> JobsController.client(arguments, DbSchedulerOneJvm.UNFINISHED));
      case "floor-rest" ->
          new StoredLoad(arguments, (_, _) -> JobsController.client(arguments, Floor.UNFINISHED));
      case "dbos" -> new StoredLoad(arguments, DbosJobs::new);
      case "floor" ->
          new StoredLoad(
              arguments, (_, database) -> new Floor(arguments, database, Floor.Mode.EMBEDDED));
      case "floor-broker" ->
          new StoredLoad(
              arguments, (_, database) -> new Floor(arguments, database, Floor.Mode.BROKER));
      case DurableLoad.WARREN -> new DurableLoad(arguments);
      case "tuned" -> new CallLoad(new RawRelay.Client(broker));
      case "warren-plain" -> new CallLoad(new WarrenCaller(broker, false));
      case "warren-coalesced" -> new CallLoad(new WarrenCaller(broker, true));
      case "warren-typed" -> new CallLoad(new TypedCaller(new WarrenCaller(broker, true)));
      case "warren-spread" ->
          new CallLoad(
              new SpreadCaller(
                  broker, arguments.number("queues", 1), arguments.number("pending", 0)));
      case "warren-traced" -> new CallLoad(new WarrenCaller(broker, Unsampled.telemetry()));
      case "spring" -> new CallLoad(new SpringRelay.Client(broker));
      default -> throw new IllegalArgumentException("no client: " + kind);
    };
  }
}
