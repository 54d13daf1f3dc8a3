package dev.warren.cli.up;

import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.installation.Installation;
import dev.warren.cli.output.Terminal;
import dev.warren.cli.up.StackProcess.Launch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code warren producer}: runs the producer alone, as a service does. */
@Command(
    name = "producer",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Runs the producer alone, on a broker and a database of yours; Ctrl-C stops it.",
    footer = {
      "",
      "The database's account is in SPRING_DATASOURCE_USERNAME and SPRING_DATASOURCE_PASSWORD.",
      "Other settings come from the environment, from application.properties here, or follow --:",
      "  warren producer --broker amqp://rabbit -- --warren.producer.observe=tasks",
      "",
      "Exit codes: 0 stopped as asked, 2 wrong usage; else that of the producer."
    })
public final class ProducerCommand implements Callable<Integer> {

  private static final String BROKER = "SPRING_RABBITMQ_ADDRESSES";
  private static final String DATABASE = "SPRING_DATASOURCE_URL";
  private static final String FILE_DATABASE = "WARREN_PRODUCER_DATA";

  @Option(
      names = "--broker",
      paramLabel = "URI",
      description =
          "amqp://user:password@host:port/vhost. Default: WARREN_BROKER, or SPRING_RABBITMQ_ADDRESSES")
  private @Nullable String broker;

  @Option(
      names = "--database",
      paramLabel = "URL",
      description =
          "jdbc:postgresql://host:5432/name, or jdbc:mysql or jdbc:mariadb. Default: SPRING_DATASOURCE_URL, else a file in WARREN_DATA_DIR")
  private @Nullable String database;

  @Option(
      names = "--address",
      paramLabel = "ADDRESS",
      description =
          "Where the REST API listens; another one than the default needs API keys. Default: 127.0.0.1")
  private @Nullable String address;

  @Option(
      names = "--http-port",
      paramLabel = "PORT",
      description = "Port of the REST API. Default: 8080")
  private @Nullable Integer httpPort;

  @Option(
      names = "--management-port",
      paramLabel = "PORT",
      description = "Port of health checks and metrics. Default: 8081")
  private @Nullable Integer managementPort;

  @Option(
      names = "--jvm-options",
      paramLabel = "OPTIONS",
      description = "For the producer, as -Xmx1g")
  private String jvmOptions = "";

  @Parameters(paramLabel = "SETTING", description = "--NAME=VALUE, after --")
  private List<String> settings = List.of();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Installation code = Checkout.installation();
    Launch launch = new Launch(command(code), environment(), false);
    new Build(code, new Log(System.err, Terminal.ofErrors())).ifStale();
    Interrupts interrupts = new Interrupts();
    StackProcess producer = StackProcess.start("producer", launch, System.out::println);
    while (true) {
      try {
        if (producer.await(1)) {
          return interrupts.first() != 0 && producer.exitStatus() == 143
              ? ExitCode.DONE
              : producer.exitStatus();
        }
      } catch (InterruptedException signal) {
        if (interrupts.isUrgent()) {
          producer.kill();
        } else {
          producer.stop();
        }
      }
    }
  }

  private List<String> command(Installation code) {
    List<String> command = new ArrayList<>(List.of(Machine.java(), "-XX:+ExitOnOutOfMemoryError"));
    if (!jvmOptions.isBlank()) {
      command.addAll(List.of(jvmOptions.strip().split("\\s+", -1)));
    }
    command.addAll(List.of("-jar", code.producer().toString()));
    command.addAll(Applications.requireSettings(settings));
    return command;
  }

  /** Options become variables, because other users can read a command line. */
  private Map<String, String> environment() {
    Map<String, String> variables = Applications.inheritedEnvironment();
    String uri =
        Stream.of(broker, System.getenv("WARREN_BROKER"), variables.get(BROKER))
            .filter(given -> given != null && !given.isBlank())
            .findFirst()
            .orElseThrow(() ->
                CliException.usage(
                    "name the broker: --broker amqp://user:password@host:5672, or WARREN_BROKER"));
    variables.put(BROKER, GivenBroker.normalized(uri.strip()));
    if (database != null && !database.startsWith("jdbc:")) {
      throw CliException.usage("--database must be a URL such as jdbc:postgresql://host:5432/name");
    }
    put(variables, DATABASE, database);
    put(variables, "SERVER_ADDRESS", address);
    put(variables, "SERVER_PORT", httpPort);
    put(variables, "MANAGEMENT_SERVER_PORT", managementPort);
    if (!variables.containsKey(DATABASE) && !variables.containsKey(FILE_DATABASE)) {
      // Not the file of up, whose tasks are on another broker.
      variables.put(FILE_DATABASE, Checkout.current().file("single-producer").toString());
    }
    return variables;
  }

  private static void put(Map<String, String> variables, String name, @Nullable Object value) {
    if (value != null) {
      variables.put(name, value.toString());
    }
  }
}
