package dev.warren.benchmark;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One of the applications that are measured, as a process of its own. */
final class Server implements AutoCloseable {

  static final String BROKER = "spring.rabbitmq.addresses";

  /** Of a program that is started with {@code -jar} the class path is its jar. */
  static final String OWN_JAR = System.getProperty("java.class.path");

  /** The JDK that runs the benchmark. */
  static final Path JDK = Path.of(System.getProperty("java.home"));

  private static final String DEMO_WORKER = "examples/demo-worker/target/warren-demo-worker.jar";

  private static final long START_SECONDS = 90;

  private final Process process;
  private final String address;

  private Server(Process process, String address) {
    this.process = process;
    this.address = address;
  }

  /** Starts a jar; its output goes to a file. */
  static Server start(Path log, List<String> program, Map<String, String> settings)
      throws IOException {
    return start(log, java(JDK, List.of("-Xmx512m", "-XX:+UseSerialGC")), program, settings);
  }

  /** The program of the demo worker. */
  static List<String> demoWorker(Path root) {
    return List.of("-jar", root.resolve(DEMO_WORKER).toString());
  }

  /** The command of a JDK's {@code java}, with options. */
  static List<String> java(Path home, List<String> options) {
    List<String> command = new ArrayList<>(List.of(home.resolve("bin/java").toString()));
    command.addAll(options);
    return command;
  }

  /**
   * As above, by another JVM.
   *
   * @param java its command, and its options
   */
  static Server start(
      Path log, List<String> java, List<String> program, Map<String, String> settings)
      throws IOException {
    int port = freePort();
    List<String> command = new ArrayList<>(java);
    command.addAll(program);
    command.add("--server.port=" + port);
    command.add("--warren.producer.trust-localhost=true");
    command.add("--management.server.port=" + freePort());
    ProcessBuilder builder = new ProcessBuilder(command);
    settings.forEach((name, value) -> {
      if (name.equals(BROKER)) { // every user of the machine can read arguments
        builder.environment().put("SPRING_RABBITMQ_ADDRESSES", value);
      } else {
        command.add("--" + name + "=" + value);
      }
    });
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    return new Server(process, "http://127.0.0.1:" + port);
  }

  /** Waits until it answers a path, in whatever way. */
  Server awaitAnswer(String path) throws InterruptedException {
    Rest rest = new Rest(address);
    for (long n = 0; n < START_SECONDS * 10; n++) {
      try {
        rest.get(path);
        return this;
      } catch (IOException e) {
        if (process.waitFor(100, TimeUnit.MILLISECONDS)) {
          break;
        }
      }
    }
    throw new IllegalStateException("it did not start; see its log");
  }

  void mustBeAlive() {
    if (!process.isAlive()) {
      throw new IllegalStateException("it has ended; see its log");
    }
  }

  ProcessHandle process() {
    return process.toHandle();
  }

  String address() {
    return address;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  @Override
  public void close() {
    process.destroy();
    try {
      if (!process.waitFor(20, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
