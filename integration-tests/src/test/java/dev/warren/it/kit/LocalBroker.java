package dev.warren.it.kit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/**
 * A private node of the installed RabbitMQ, as whoever runs the tests: its own ports, name service,
 * cookie and data; nothing of the system's node is read or written.
 *
 * <p>It calls the server's own launcher, because a distribution's wrapper insists on its own user.
 * The system property {@code warren.test.rabbitmq-server} names the launcher of another version.
 */
final class LocalBroker implements TestBroker {

  private static final int CTL_SECONDS = 60;
  private static final String STARTED = "Server startup complete";
  private static final String EVALUATED = "{ok,";
  private static final String LAUNCHER = System.getProperty("warren.test.rabbitmq-server", "");

  private final Path home = launcherHome();
  private final Path base;
  private final int port = FreePort.next();
  private final int distributionPort = FreePort.next();
  private final Distribution distribution;
  private final String nodeName;
  private @Nullable LoggedProcess node;

  /**
   * Prepares a node and starts nothing.
   *
   * @param distribution closed with the node if the node is alone in it
   * @param moreConfiguration lines for {@code rabbitmq.conf}
   */
  LocalBroker(Distribution distribution, String nodeName, String moreConfiguration) {
    this.distribution = distribution;
    this.nodeName = nodeName;
    try {
      base = Files.createTempDirectory("warren-broker-");
      Files.createDirectories(base.resolve("home"));
      Path cookie = Files.writeString(base.resolve("home/.erlang.cookie"), distribution.cookie());
      Files.setPosixFilePermissions(cookie, PosixFilePermissions.fromString("r--------"));
      Files.writeString(base.resolve("enabled_plugins"), "[].");
      Files.writeString(base.resolve("rabbitmq.conf"), configuration() + moreConfiguration);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What nodes need to find each other: a name service of their own and a common cookie. */
  static final class Distribution implements AutoCloseable {

    private final int port = FreePort.next();
    private final String cookie = TestBroker.uniqueName("WARREN").toUpperCase(Locale.ROOT);
    private final boolean ofOneNode;
    private final Process epmd;

    /**
     * @param ofOneNode whether the only node closes it
     */
    Distribution(boolean ofOneNode) {
      this.ofOneNode = ofOneNode;
      ProcessBuilder builder =
          new ProcessBuilder(
              onPath("epmd"), "-address", "127.0.0.1", "-port", String.valueOf(port));
      builder.environment().put("PATH", path());
      builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
      try {
        epmd = LiveProcesses.register(builder.start());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private String cookie() {
      return cookie;
    }

    @Override
    public void close() {
      epmd.destroyForcibly();
    }
  }

  static boolean isInstalled() {
    return findHome() != null;
  }

  static TestBroker started(String moreConfiguration) {
    LocalBroker broker =
        new LocalBroker(new Distribution(true), "warren-test@localhost", moreConfiguration);
    try {
      broker.start();
    } catch (RuntimeException | Error e) {
      broker.close();
      throw e;
    }
    return broker;
  }

  private static Path launcherHome() {
    Path found = findHome();
    if (found == null) {
      throw new IllegalStateException("there is no rabbitmq-server on this machine's PATH");
    }
    return found;
  }

  private static @Nullable Path findHome() {
    if (!LAUNCHER.isEmpty()) {
      return Path.of(LAUNCHER).getParent();
    }
    Stream<Path> onPath =
        Stream.of(System.getenv("PATH").split(":")).filter(d -> !d.isEmpty()).map(Path::of);
    return Stream.concat(Stream.of(Path.of("/usr/lib/rabbitmq/bin")), onPath)
        .filter(folder -> Files.isExecutable(folder.resolve("rabbitmq-server")))
        .findFirst()
        .orElse(null);
  }

  private static String path() {
    String usual = System.getenv().getOrDefault("PATH", "/usr/bin:/bin") + ":/usr/sbin:/sbin";
    // A launcher in PREFIX/lib/rabbitmq/sbin has its own Erlang in PREFIX/bin.
    return LAUNCHER.isEmpty()
        ? usual
        : Path.of(LAUNCHER).resolve("../../../../bin").normalize() + ":" + usual;
  }

  private static String onPath(String program) {
    return Stream.of(path().split(":"))
        .map(folder -> Path.of(folder, program))
        .filter(Files::isExecutable)
        .findFirst()
        .map(Path::toString)
        .orElse(program);
  }

  private String configuration() {
    return """
    listeners.tcp.1 = 127.0.0.1:%d
    default_user = %s
    default_pass = %s
    vm_memory_high_watermark.absolute = 512MB
    disk_free_limit.absolute = 50MB
    log.console = true
    log.console.level = info
    log.file = false
    """
        .formatted(port, USER, PASSWORD);
  }

  private ProcessBuilder environment(ProcessBuilder builder) {
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.put("PATH", path());
    environment.put("LANG", "C.UTF-8");
    environment.put("HOME", base.resolve("home").toString());
    environment.put("ERL_EPMD_ADDRESS", "127.0.0.1");
    environment.put("ERL_EPMD_PORT", String.valueOf(distribution.port));
    environment.put("RABBITMQ_CONF_ENV_FILE", "/dev/null");
    environment.put("RABBITMQ_NODENAME", nodeName);
    environment.put("RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1");
    environment.put("RABBITMQ_NODE_PORT", String.valueOf(port));
    environment.put("RABBITMQ_DIST_PORT", String.valueOf(distributionPort));
    Map.of(
            "RABBITMQ_BASE", "",
            "RABBITMQ_MNESIA_BASE", "mnesia",
            "RABBITMQ_LOG_BASE", "log",
            "RABBITMQ_SCHEMA_DIR", "schema",
            "RABBITMQ_GENERATED_CONFIG_DIR", "config",
            "RABBITMQ_PID_FILE", "rabbit.pid",
            "RABBITMQ_CONFIG_FILE", "rabbitmq.conf",
            "RABBITMQ_ADVANCED_CONFIG_FILE", "advanced.config",
            "RABBITMQ_ENABLED_PLUGINS_FILE", "enabled_plugins")
        .forEach((name, file) -> environment.put(name, base.resolve(file).toString()));
    String loopback = "-kernel inet_dist_use_interface {127,0,0,1}";
    environment.put(
        "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", loopback + " -start_epmd false " + ERLANG_OPTIONS);
    environment.put("RABBITMQ_CTL_ERL_ARGS", loopback + " " + ERLANG_OPTIONS);
    return builder;
  }

  @Override
  public int port() {
    return port;
  }

  @Override
  public void start() {
    launch();
    awaitStarted();
  }

  /** Starts it, and does not wait: a node of a cluster may need the others before it is ready. */
  void launch() {
    ClassCosts.countStart("broker");
    node =
        LoggedProcess.start(
            "broker", environment(new ProcessBuilder(home.resolve("rabbitmq-server").toString())));
  }

  /** Waits until it takes connections. */
  void awaitStarted() {
    LoggedProcess started = Objects.requireNonNull(node, "launch() comes first");
    Deadline.await(
        "broker on port " + port + " says '" + STARTED + "'",
        Deadline.BROKER_START,
        () -> started.mustBeAlive().log().contains(STARTED));
  }

  @Override
  public String ctl(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(home.resolve("rabbitmqctl").toString());
    command.add("--quiet");
    command.addAll(List.of(arguments));
    ClassCosts.countStart("rabbitmqctl");
    return run(command, "");
  }

  @Override
  public String eval(String expressions) {
    Path erlCall = erlCall();
    if (!Files.isExecutable(erlCall)) {
      return TestBroker.super.eval(expressions);
    }
    String answer =
        run(
                List.of(
                    erlCall.toString(),
                    "-address",
                    "127.0.0.1:" + distributionPort,
                    "-c",
                    distribution.cookie(),
                    "-h",
                    TestBroker.uniqueName("kit"),
                    "-e"),
                expressions + ".\n")
            .strip();
    if (!answer.startsWith(EVALUATED)) {
      throw new IllegalStateException(expressions + ": " + answer);
    }
    return answer.substring(EVALUATED.length(), answer.length() - 1).strip();
  }

  /** Finds Erlang's small client, which packages keep beside {@code erl} but off the path. */
  private static Path erlCall() {
    try {
      return Path.of(onPath("erl")).toRealPath().resolveSibling("erl_call");
    } catch (IOException noErlangOnThePath) {
      return Path.of(onPath("erl_call"));
    }
  }

  private String run(List<String> command, String input) {
    try {
      Path output = Files.createTempFile(base, "ctl", ".out");
      Process process =
          environment(new ProcessBuilder(command))
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      try (Writer in = process.outputWriter()) {
        in.write(input);
      }
      boolean ended = process.waitFor(CTL_SECONDS, TimeUnit.SECONDS);
      String text = Files.readString(output);
      if (!ended || process.exitValue() != 0) {
        process.destroyForcibly();
        throw new IllegalStateException(String.join(" ", command) + ": " + text);
      }
      return text;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(String.join(" ", command), e);
    }
  }

  @Override
  public void stop() {
    Signals.send(Signals.TERM, serverPid());
    awaitEnd();
  }

  @Override
  public void kill9() {
    Signals.send(Signals.KILL, serverPid());
    awaitEnd();
  }

  @Override
  public void freeze() {
    Signals.send(Signals.STOP, serverPid());
  }

  @Override
  public void thaw() {
    Signals.send(Signals.CONT, serverPid());
  }

  /** The Erlang machine's; the launcher that this JVM started only waits for it. */
  private long serverPid() {
    try {
      return Long.parseLong(Files.readString(base.resolve("rabbit.pid")).strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void awaitEnd() {
    LoggedProcess ending = node;
    if (ending != null) {
      Deadline.await("broker ends", Deadline.APP_STOP, () -> !ending.isAlive());
    }
  }

  @Override
  public void close() {
    if (node != null) {
      node.destroyTree();
    }
    if (distribution.ofOneNode) {
      distribution.close();
    }
    try {
      FileSystemUtils.deleteRecursively(base);
    } catch (IOException e) {
      System.err.println("[kit] " + base + " could not be removed: " + e);
    }
  }
}
