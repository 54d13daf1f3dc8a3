package dev.warren.cli.up;

import dev.warren.cli.exit.CliException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code ./warren up}. */
final class UpOptions {

  /** The types of queue. */
  enum QueueType {
    CLASSIC,
    QUORUM
  }

  private static final String AS_IS = "as-is";
  private static final int MOST_SLOTS = 100_000;
  private static final int LAST_PORT = 65_535;

  @Option(
      names = "--workers",
      paramLabel = "N",
      defaultValue = "2",
      description = "Worker processes, 0 to 1000. Default: 2")
  int workers;

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      description = "Tasks that each worker runs at once, 1 to 100000. Default: one per processor")
  @Nullable Integer concurrency;

  @Option(
      names = "--http-port",
      paramLabel = "PORT",
      defaultValue = "8080",
      description = "Port of the REST API. Default: 8080")
  int httpPort;

  @Option(
      names = "--management-port",
      paramLabel = "PORT",
      defaultValue = "0",
      description = "Port of health checks and metrics. Default: a free one")
  int managementPort;

  @Option(
      names = "--amqp-port",
      paramLabel = "PORT",
      defaultValue = "0",
      description = "Port of the broker. Default: that of the last run, or a free one")
  int amqpPort;

  @Option(
      names = "--max-length",
      paramLabel = "N",
      description =
          "Tasks that may wait in the queue; 0 is unbounded, as-is takes the queue as it is."
              + " Default: WARREN_QUEUES_TASKS_MAXLENGTH, else 10000 for a new queue")
  private @Nullable String givenLength;

  @Option(
      names = "--queue-type",
      paramLabel = "TYPE",
      description = "classic (exact bound) or quorum (replicated). Default: as the queue is")
  @Nullable QueueType queueType;

  @Option(
      names = "--broker",
      paramLabel = "URI",
      description =
          "Use this RabbitMQ and start none: amqp://user:password@host:port/vhost. Default: WARREN_BROKER,"
              + " which other users of this machine cannot read")
  @Nullable String broker;

  @Option(
      names = "--embedded",
      description =
          "Run broker, producer and worker in one JVM, without RabbitMQ. No other process can join")
  boolean isEmbedded;

  @Option(
      names = "--jvm-options",
      paramLabel = "OPTIONS",
      defaultValue = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms32m",
      description =
          "For producer and workers. The default starts fast; with '' the JVM optimises for long"
              + " runs instead. Default: ${DEFAULT-VALUE}")
  private String jvmOptions = "";

  @Option(
      names = "--logs",
      description = "Show all that producer and workers log. Default: only warnings and errors")
  boolean showsLogs;

  /** The bound of the queue; null takes the queue as it is. */
  @Nullable Integer maxLength;

  /** The bound of a new queue, if the user has chosen none. */
  @Nullable Integer defaultMaxLength;

  /**
   * Completes the options from the environment and checks them.
   *
   * @throws CliException if a value is impossible
   */
  void check() {
    require("--workers", workers, 0, 1000);
    if (concurrency != null) {
      require("--concurrency", concurrency, 1, MOST_SLOTS);
    }
    require("--http-port", httpPort, 1, LAST_PORT);
    require("--management-port", managementPort, 0, LAST_PORT);
    require("--amqp-port", amqpPort, 0, LAST_PORT);
    if (isEmbedded && optionOfRabbit() != null) {
      throw CliException.usage(
          optionOfRabbit() + " needs RabbitMQ, and --embedded has none: remove one of them");
    }
    if (!isEmbedded && (broker == null || broker.isBlank())) {
      broker = System.getenv("WARREN_BROKER");
    }
    broker = broker == null || broker.isBlank() ? null : broker.strip();
    if (broker != null && amqpPort != 0) {
      throw CliException.usage(
          "--amqp-port is for a broker that up starts, but --broker or WARREN_BROKER names one");
    }
    String length =
        givenLength == null ? System.getenv("WARREN_QUEUES_TASKS_MAXLENGTH") : givenLength;
    maxLength = length == null || AS_IS.equals(length) ? null : number(length);
    defaultMaxLength = length == null ? 10_000 : null;
  }

  /** Returns a given option that only RabbitMQ can honour; null if there is none. */
  @Nullable String optionOfRabbit() {
    if (broker != null && !broker.isBlank()) {
      return "--broker";
    }
    if (amqpPort != 0) {
      return "--amqp-port";
    }
    return queueType == QueueType.QUORUM ? "--queue-type quorum" : null;
  }

  /** The slots of an embedded stack's one worker: as many as all workers would have. */
  int embeddedSlots() {
    int each = concurrency == null ? Runtime.getRuntime().availableProcessors() : concurrency;
    return Math.min(workers * each, MOST_SLOTS);
  }

  /** The options of the applications' JVMs. */
  List<String> jvmOptions() {
    return jvmOptions.isBlank() ? List.of() : List.of(jvmOptions.strip().split("\\s+"));
  }

  private static int number(String text) {
    if (!text.matches("\\d{1,9}")) {
      throw CliException.usage(
          "--max-length must be a number of tasks, or " + AS_IS + ": '" + text + "'");
    }
    return Integer.parseInt(text);
  }

  private static void require(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw CliException.usage(
          "%s must be from %d to %d: %d".formatted(option, least, most, value));
    }
  }
}
