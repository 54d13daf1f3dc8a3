package dev.warren.cli.up;

import dev.warren.cli.exit.CliException;
import dev.warren.cli.installation.ShellWord;
import dev.warren.cli.up.StackProcess.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A private node of an installed {@code rabbitmq-server}. It meets no other node: ports, cookie,
 * epmd, configuration and data are its own.
 */
final class PrivateNode extends OwnBroker {

  private static final String EPMD_PORT = "broker/epmd-port";

  /** Idle schedulers sleep instead of spinning: the processors belong to the workers. */
  private static final String ERLANG_ARGUMENTS =
      "-kernel inet_dist_use_interface {127,0,0,1} -start_epmd false"
          + " +sbwt none +sbwtdcpu none +sbwtdio none";

  private final Path server;
  private @Nullable NodeFolder folder;

  PrivateNode(Path server, int givenPort, Checkout checkout, Ports ports, Log log) {
    super(givenPort, checkout, ports, log);
    this.server = server;
  }

  /**
   * Returns the server's launcher. The packages' command is a wrapper that insists on root; behind
   * it is the launcher that any user may run.
   */
  static Optional<Path> installed() {
    Path behindWrapper = Path.of("/usr/lib/rabbitmq/bin/rabbitmq-server");
    return Machine.find("erl").isEmpty()
        ? Optional.empty()
        : Optional.of(behindWrapper)
            .filter(Files::isExecutable)
            .or(() -> Machine.find("rabbitmq-server"));
  }

  @Override
  public List<Service> prepare() throws IOException {
    choosePort();
    int epmdPort = ports.next();
    checkout.write(EPMD_PORT, String.valueOf(epmdPort));
    folder = NodeFolder.open(checkout.file("broker"), Path.of("/tmp"));
    Path node = folder.path();
    Files.createDirectories(node.resolve("home"));
    Files.createDirectories(node.resolve("conf.d"));
    Path cookie = node.resolve("home/.erlang.cookie");
    if (!Files.exists(cookie)) {
      Files.writeString(cookie, Checkout.random(16));
      Files.setPosixFilePermissions(cookie, PosixFilePermissions.fromString("r--------"));
    }
    Files.writeString(node.resolve("enabled_plugins"), "[].\n");
    Files.writeString(node.resolve("rabbitmq.conf"), configuration());
    Map<String, String> environment = environment(node, epmdPort);
    environment.put("RABBITMQ_DIST_PORT", String.valueOf(ports.next()));
    environment.put("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", ERLANG_ARGUMENTS);
    log.say("the broker is a private RabbitMQ node; its data is in %s", checkout.shown("broker"));
    return services(environment, epmdPort);
  }

  private List<Service> services(Map<String, String> environment, int epmdPort) throws IOException {
    BrokerLog brokerLog = new BrokerLog(checkout.file("log/broker.log"), log);
    Launch epmd =
        new Launch(
            List.of("epmd", "-address", "127.0.0.1", "-port", String.valueOf(epmdPort)),
            environment,
            false);
    Launch node = new Launch(List.of(server.toString()), environment, true);
    return List.of(
        new Service(
            "epmd",
            () -> StackProcess.start("epmd", epmd, brokerLog),
            () -> Ports.isTaken(epmdPort),
            "",
            log),
        service(node, brokerLog, () -> {}));
  }

  /**
   * Returns the broker's configuration. Its maximum message size is well above Warren's own limit
   * (warren.max-message-bytes). RabbitMQ 3 accepts 128 MiB, which a worker would have to hold once
   * per slot.
   */
  private String configuration() {
    return """
    listeners.tcp.1 = 127.0.0.1:%d
    default_user = %s
    default_pass = %s
    max_message_size = 16777216
    log.console = true
    log.console.level = info
    log.console.use_colors = off
    log.file = false
    """
        .formatted(port, user, password);
  }

  /** Nothing of another node's settings may reach this one, so the environment is made anew. */
  private Map<String, String> environment(Path node, int epmdPort) {
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("PATH", Machine.path());
    variables.put("HOME", node + "/home");
    variables.put("LANG", "C.UTF-8");
    variables.put("ERL_EPMD_ADDRESS", "127.0.0.1");
    variables.put("ERL_EPMD_PORT", String.valueOf(epmdPort));
    variables.put("RABBITMQ_NODENAME", "warren-" + stackId + "@localhost");
    variables.put("RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1");
    variables.put("RABBITMQ_NODE_PORT", String.valueOf(port));
    variables.put("RABBITMQ_BASE", node.toString());
    variables.put("RABBITMQ_MNESIA_BASE", node + "/data");
    variables.put("RABBITMQ_LOG_BASE", node + "/log");
    variables.put("RABBITMQ_PID_FILE", node + "/rabbit.pid");
    variables.put("RABBITMQ_CONF_ENV_FILE", "/dev/null");
    variables.put("RABBITMQ_CONFIG_FILE", node + "/rabbitmq.conf");
    variables.put("RABBITMQ_CONFIG_FILES", node + "/conf.d");
    variables.put("RABBITMQ_ADVANCED_CONFIG_FILE", node + "/advanced.config");
    variables.put("RABBITMQ_ENABLED_PLUGINS_FILE", node + "/enabled_plugins");
    variables.put("RABBITMQ_SCHEMA_DIR", node + "/schema");
    variables.put("RABBITMQ_GENERATED_CONFIG_DIR", node + "/config");
    return variables;
  }

  @Override
  public void clean() throws IOException {
    if (folder != null) {
      folder.close();
    }
  }

  @Override
  public String howToEmpty() {
    return "rm -r " + ShellWord.of(checkout.shown("broker"));
  }

  @Override
  public ProcessBuilder ctl(List<String> arguments) {
    int epmdPort = Integer.parseInt(checkout.read(EPMD_PORT, "0"));
    Path ctl = server.resolveSibling("rabbitmqctl");
    if (epmdPort == 0 || !Files.isExecutable(ctl)) {
      throw CliException.failure("up has started no broker yet");
    }
    List<String> command = new ArrayList<>(List.of(ctl.toString()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().clear();
    builder.environment().putAll(environment(checkout.file("broker"), epmdPort));
    return builder;
  }
}
