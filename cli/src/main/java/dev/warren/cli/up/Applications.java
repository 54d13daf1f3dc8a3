package dev.warren.cli.up;

import dev.warren.cli.exit.CliException;
import dev.warren.cli.up.StackProcess.Launch;
import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The producer and the workers of a stack. */
final class Applications {

  private static final String PRODUCER_MAIN = "dev.warren.producer.ProducerApplication";
  private static final String REFUSAL = "Warren does not start: ";

  /** Spring reports a failed start before the application's own, clearer line. */
  private static final Pattern QUIET =
      Pattern.compile(
          " WARN .* Exception encountered during context initialization - cancelling refresh attempt"
              + "|ConditionEvaluationReportLogger *: *$|^Error starting ApplicationContext\\. To display ");

  private final UpOptions options;
  private final Checkout checkout;
  private final Log log;
  private final Map<String, String> environment = inheritedEnvironment();
  private final Map<String, ApplicationLog> logs = new HashMap<>();
  private final ExtractedJar producer;
  private final ExtractedJar worker;
  private final Thread archiver = new Thread(this::archive, "archiver");
  private final Path run;
  private final int managementPort;
  private final boolean isEmbedded;
  private volatile @Nullable String refusal;

  Applications(UpOptions options, StackBroker broker, Checkout checkout, Ports ports, Log log)
      throws IOException, InterruptedException {
    this.options = options;
    this.checkout = checkout;
    this.log = log;
    this.run = checkout.emptyFolder("run");
    this.managementPort = options.managementPort == 0 ? ports.next() : options.managementPort;
    this.isEmbedded = broker.isEmbedded();
    environment.remove("WARREN_EMBEDDED"); // each process would have a broker of its own
    if (isEmbedded) {
      environment.keySet().removeIf(name -> name.startsWith("SPRING_RABBITMQ_"));
    } else {
      environment.put("SPRING_RABBITMQ_ADDRESSES", broker.uri());
    }
    environment.remove("WARREN_QUEUES_TASKS_MAXLENGTH"); // --max-length as-is goes before it
    if (options.maxLength != null) { // both sides declare the queue, so both need its settings
      environment.put("WARREN_QUEUES_TASKS_MAXLENGTH", String.valueOf(options.maxLength));
    }
    if (options.defaultMaxLength != null) {
      environment.put(
          "WARREN_QUEUES_TASKS_DEFAULTMAXLENGTH", String.valueOf(options.defaultMaxLength));
    }
    if (options.queueType != null) {
      environment.put(
          "WARREN_QUEUES_TASKS_TYPE", options.queueType.name().toLowerCase(Locale.ROOT));
    }

    this.producer = ExtractedJar.of(checkout.code().producer(), checkout.file("code/producer"));
    this.worker = ExtractedJar.of(checkout.code().worker(), checkout.file("code/worker"));
  }

  /**
   * Returns this process's variables without the command line's own, which an application would
   * call unknown.
   */
  static Map<String, String> inheritedEnvironment() {
    Map<String, String> variables = new HashMap<>(System.getenv());
    variables
        .keySet()
        .removeIf(
            name -> name.matches("WARREN_(BROKER|BROKER_MANAGEMENT|URL|TOKEN|PROFILE|DATA_DIR)"));
    return variables;
  }

  /** Begins to make the archives of classes that are missing, so that later starts are faster. */
  void beginArchiving() {
    archiver.start();
  }

  /** Ends a trial start that is under way. The next stack tries again. */
  void endArchiving() {
    archiver.interrupt();
    try {
      archiver.join();
    } catch (InterruptedException e) {
      // another signal; the trial start ends with this process
    }
  }

  private void archive() {
    try {
      for (ExtractedJar code : isEmbedded ? List.of(producer) : List.of(worker, producer)) {
        if (code.archiveClasses()) {
          log.say(
              "%s starts faster from now on: its classes are archived", code.jar().getFileName());
        }
      }
    } catch (IOException e) {
      log.say("starts stay as slow as this one, because classes cannot be archived: %s", e);
    } catch (InterruptedException e) {
      // the stack stops
    }
  }

  int managementPort() {
    return managementPort;
  }

  /** Returns the reason that an application gave for not starting; null if none gave one. */
  @Nullable String refusal() {
    return refusal;
  }

  /** Shows the last lines of an application that has ended. */
  void showLastLines(String name) {
    ApplicationLog its = logs.get(name);
    if (its != null) {
      its.showLast();
    }
  }

  private ApplicationLog logOf(String name) throws IOException {
    ApplicationLog its =
        new ApplicationLog(name, checkout.file("log/" + name + ".log"), log, options.showsLogs);
    logs.put(name, its);
    return its;
  }

  Service producer() throws IOException {
    ApplicationLog its = logOf("producer");
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--server.port=" + options.httpPort,
                "--management.server.port=" + managementPort,
                "--warren.producer.data=" + checkout.file("producer"),
                "--warren.producer.observe=tasks"));
    if (isEmbedded) {
      arguments.addAll(embeddedSettings());
    }
    return new Service(
        "producer",
        () -> start("producer", producer, arguments, its),
        this::producerIsReady,
        "Accepted tasks are in its database. ",
        log);
  }

  private List<String> embeddedSettings() {
    return List.of(
        "--warren.embedded=true",
        "--spring.main.sources=dev.warren.demo.AllDemoTasks",
        options.workers == 0
            ? "--warren.worker.enabled=false"
            : "--warren.worker.concurrency=" + options.embeddedSlots(),
        "--warren.worker.unknown-task-ttl=0s"); // no other worker can come
  }

  Service worker(int number) throws IOException {
    String name = "worker-" + number;
    ApplicationLog its = logOf(name);
    Path ready = run.resolve(name + ".ready");
    // A task that this worker does not know waits a minute for a worker of the user's that does.
    List<String> arguments =
        new ArrayList<>(
            List.of("--warren.worker.ready-file=" + ready, "--warren.worker.unknown-task-ttl=60s"));
    if (options.concurrency != null) {
      arguments.add("--warren.worker.concurrency=" + options.concurrency);
    }
    return new Service(
        name,
        () -> {
          ready.toFile().delete();
          return start(name, worker, arguments, its);
        },
        () -> Files.exists(ready),
        "Its unfinished tasks return to the queue. ",
        log);
  }

  private StackProcess start(
      String name, ExtractedJar code, List<String> arguments, ApplicationLog its) {
    List<String> command = new ArrayList<>(List.of(Machine.java(), "-XX:+ExitOnOutOfMemoryError"));
    List<String> archiveOptions = code.jvmOptions();
    if (!archiveOptions.isEmpty()) {
      command.addAll(archiveOptions);
      command.add(ArchiveWarning.JVM_OPTION);
    }
    command.addAll(options.jvmOptions());
    // The producer's jar comes first, so that its archive of classes still fits.
    command.addAll(
        isEmbedded
            ? List.of("-cp", code.jar() + File.pathSeparator + worker.jar(), PRODUCER_MAIN)
            : List.of("-jar", code.jar().toString()));
    command.addAll(List.of("--spring.main.banner-mode=off", "--spring.output.ansi.enabled=never"));
    command.addAll(arguments);
    ArchiveWarning warning = new ArchiveWarning(name, code.archive(), text -> log.say("%s", text));
    return StackProcess.start(
        name, new Launch(command, environment, false), warning.andThen(line -> output(its, line)));
  }

  private void output(ApplicationLog its, String line) {
    if (line.startsWith(REFUSAL)) {
      refusal = line;
    }
    its.add(line, QUIET.matcher(line).find());
  }

  private boolean producerIsReady() {
    try {
      HttpURLConnection connection =
          (HttpURLConnection)
              URI.create("http://127.0.0.1:" + managementPort + "/actuator/health/readiness")
                  .toURL()
                  .openConnection();
      connection.setConnectTimeout(1000);
      connection.setReadTimeout(5000);
      return connection.getResponseCode() == 200;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the words that follow {@code --}, and refuses one that is no setting. */
  static List<String> requireSettings(List<String> words) {
    for (String word : words) {
      CliException.refuseIf(
          !word.matches("--[^=]+=.*"), "'" + word + "' is no setting such as --NAME=VALUE");
    }
    return words;
  }
}
