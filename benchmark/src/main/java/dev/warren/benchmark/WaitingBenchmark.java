package dev.warren.benchmark;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;

/**
 * Measures how many tasks that only wait one worker holds. Each side runs alone, in a new JVM.
 *
 * <p>Arguments: {@code slots} (10000), {@code sides}, {@code work} ({@code sleep}, or {@code http}
 * for calls of a slow server in this process), {@code heap} (768m), {@code warm-up} (30) and {@code
 * seconds} (20).
 */
final class WaitingBenchmark {

  private static final List<String> PEERS = List.of("db-scheduler", "jobrunr");

  private WaitingBenchmark() {}

  static void run(Arguments arguments) throws IOException, InterruptedException {
    List<String> options = new ArrayList<>();
    arguments.values().forEach((name, value) -> options.add("--" + name + "=" + value));
    if (arguments.text("work", "sleep").equals("http")) {
      options.add("--url=http://127.0.0.1:" + startSlowServer() + "/");
    }
    System.out.println(
        "| side | slots | busy | platform threads | live heap, MB | processor time for a task, µs |");
    System.out.println("| --- | --- | --- | --- | --- | --- |");
    for (String side :
        arguments.list("sides", "floor,db-scheduler,jobrunr,direct,stored,embedded")) {
      List<String> command = new ArrayList<>();
      command.add(ProcessHandle.current().info().command().orElseThrow());
      command.addAll(List.of("-Xmx" + arguments.text("heap", "768m"), "-XX:+UseSerialGC"));
      Build build = arguments.build();
      command.addAll(
          PEERS.contains(side)
              ? build.benchmark(WaitingSide.ROLE)
              : build.application(WaitingSide.ROLE));
      command.add("--side=" + side);
      command.addAll(options);
      Path log = RunFolder.resolve("waiting-" + side + ".log");
      Process process = new ProcessBuilder(command).redirectError(log.toFile()).start();
      System.out.println(
          process
              .inputReader(StandardCharsets.UTF_8)
              .lines()
              .filter(line -> line.startsWith("| "))
              .reduce("| %s | failed: see %s |".formatted(side, log), (_, last) -> last));
      process.waitFor();
    }
  }

  /** Returns the port of a server that answers each call after a task's wait. */
  private static int startSlowServer() throws IOException {
    System.setProperty("sun.net.httpserver.maxIdleConnections", "100000");
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 10_000);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            WaitingTask.sleep();
            exchange.sendResponseHeaders(204, -1);
          }
        });
    server.start();
    return server.getAddress().getPort();
  }
}
