package dev.warren.cli.up;

import dev.warren.cli.api.LocalKey;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.installation.Installation;
import dev.warren.cli.installation.ShellWord;
import dev.warren.cli.output.StatusLine;
import dev.warren.cli.output.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A running stack: broker, producer and workers. They stop in the reverse of this order. */
final class Stack {

  private static final int BROKER_LIMIT = 120;
  private static final int APPLICATION_LIMIT = 300;
  private static final int POLL_MILLIS = 200;

  private final UpOptions options;
  private final Checkout checkout;
  private final Log log;
  private final Interrupts interrupts = new Interrupts();
  private final Ports ports = new Ports();
  private final Leftovers leftovers;

  private final long began = System.nanoTime();

  // The main thread writes these three; a phase of the log reads them.
  private final List<Service> brokerServices = new CopyOnWriteArrayList<>();
  private final List<Service> workers = new CopyOnWriteArrayList<>();
  private volatile @Nullable Service producer;
  private @Nullable StackBroker broker;
  private @Nullable Applications applications;

  Stack(UpOptions options, Checkout checkout, Log log) {
    this.options = options;
    this.checkout = checkout;
    this.log = log;
    this.leftovers = new Leftovers(checkout, log);
  }

  /** Runs the stack until a signal comes. Returns the exit code. */
  int run() throws IOException {
    boolean isUp = false;
    try {
      checkout.claim();
      leftovers.awaitEnd();
      start();
      isUp = true;
      printNextSteps();
      watch();
      return ExitCode.FAILED; // nobody reads the output
    } catch (InterruptedException e) {
      return isUp ? ExitCode.DONE : 128 + interrupts.first();
    } catch (CliException e) {
      if (interrupts.first() == 0) {
        throw e;
      }
      return 128 + interrupts.first(); // the interrupt made a part fail
    } finally {
      stop();
      checkout.close();
    }
  }

  private void start() throws IOException, InterruptedException {
    checkout.requireUsableName();
    requireFreePort(options.httpPort, "--http-port");
    // Before the slow build, so that a missing broker is reported at once.
    StackBroker chosen = new Brokers(checkout, ports, log).choose(options);
    broker = chosen;
    new Build(checkout.code(), log).ifStale();
    Runnable end = log.phase(this::progress);
    try {
      startServices(chosen);
    } finally {
      end.run();
    }
  }

  private String progress() {
    String starting =
        all().stream()
            .filter(service -> service.state() == Service.State.STARTING)
            .map(Service::name)
            .collect(Collectors.joining(", "));
    return starting.isEmpty() ? "preparing the applications" : "starting " + starting;
  }

  /** The applications start after the broker, so they refuse a queue with other settings. */
  private void startServices(StackBroker chosen) throws IOException, InterruptedException {
    List<Service> parts = chosen.prepare();
    Applications started = new Applications(options, chosen, checkout, ports, log);
    applications = started;
    for (Service service : parts) {
      brokerServices.add(service);
      service.start(seconds());
      leftovers.note(all());
      awaitReady(service, BROKER_LIMIT);
    }
    checkout.write(StackBroker.URI_FILE, chosen.uri());
    describeQueue();
    Service api = started.producer();
    producer = api;
    api.start(seconds());
    for (int i = 1; i <= (chosen.isEmbedded() ? 0 : options.workers); i++) {
      Service worker = started.worker(i);
      workers.add(worker);
      worker.start(seconds());
    }
    leftovers.note(all());
    awaitReady(api, APPLICATION_LIMIT);
    for (Service worker : workers) {
      awaitReady(worker, APPLICATION_LIMIT);
    }
    checkout.write("api.url", "http://127.0.0.1:" + options.httpPort);
    started.beginArchiving();
  }

  private static void requireFreePort(int port, String option) {
    if (Ports.isTaken(port)) {
      throw CliException.failure(
          String.format(
              Locale.ROOT,
              "port %d is taken by %s. Choose another one: %s up %s %d",
              port,
              Machine.listenerOn(port),
              Installation.command(),
              option,
              port % 65_535 + 1));
    }
  }

  private void describeQueue() {
    Integer bound = options.maxLength;
    if (options.defaultMaxLength != null) {
      log.say(
          "queue 'tasks' is bounded: at most %d tasks wait (--max-length), unless it existed with"
              + " another bound",
          options.defaultMaxLength);
    } else if (bound == null) {
      log.say("queue 'tasks' is taken as it is; a new one is unbounded");
    } else if (bound == 0) {
      log.say("queue 'tasks' is unbounded (--max-length 0)");
    } else {
      log.say("queue 'tasks' is bounded: at most %d tasks wait (--max-length)", bound);
    }
  }

  /**
   * While the stack starts, a process that ends stops the stack, because the others would fail for
   * the same reason.
   */
  private void awaitReady(Service service, int limitSeconds) throws InterruptedException {
    long deadline = seconds() + limitSeconds;
    while (service.state() != Service.State.READY) {
      Thread.sleep(POLL_MILLIS);
      for (Service each : all()) {
        StackProcess process = each.process();
        String end = process == null ? null : process.end();
        if (process != null && end != null) {
          process.await(1); // for its last lines
          throw CliException.failure(reason(each.name(), end));
        }
        if (each.state() == Service.State.STARTING) {
          each.watch(seconds());
        }
      }
      if (seconds() > deadline) {
        throw CliException.failure(service.name() + " was not ready after " + limitSeconds + " s");
      }
    }
  }

  private String reason(String name, String end) {
    String refusal = applications == null ? null : applications.refusal();
    if (refusal == null) {
      boolean isBroker = brokerServices.stream().anyMatch(service -> service.name().equals(name));
      if (applications != null) {
        applications.showLastLines(name);
      }
      return "%s ended before it was ready, %s. Its log: %s"
          .formatted(name, end, checkout.shown("log/" + (isBroker ? "broker" : name) + ".log"));
    }
    String howToEmpty = broker == null ? "" : broker.howToEmpty();
    if (!refusal.contains(" exists with ") || howToEmpty.isEmpty()) {
      return refusal;
    }
    return """
    %s
    The broker has kept the queue from an earlier run. Give the same --max-length and --queue-type as then
    (0 if it was unbounded), or take the queue as it is: --max-length as-is. To begin with an empty broker:
    %s  (THIS DELETES THE TASKS THAT WAIT THERE)\
    """
        .formatted(refusal, howToEmpty);
  }

  private void printNextSteps() {
    boolean hasChosenData = !System.getenv().getOrDefault(Installation.DATA, "").isBlank();
    boolean hasKeys =
        System.getenv().keySet().stream()
            .anyMatch(name -> name.toUpperCase(Locale.ROOT).startsWith("WARREN_PRODUCER_APIKEYS"));
    // Only a terminal gets the link that signs in: other output ends up in logs.
    String key =
        hasKeys || !Terminal.current().interactive() ? null : LocalKey.read(System.getenv());
    log.text(
        """

        Warren is up: http://localhost:%1$d (after %8$s)
        %9$s%3$s
          %6$s task submit text.word_count 'the quick brown fox' --wait
          %6$s queue list
          curl -H "Authorization: Bearer %4$s" http://localhost:%1$d/api/v1/queues/tasks

        Console:              http://localhost:%1$d/ui/%10$s
        All calls of the API: http://localhost:%1$d/docs
        Health and metrics:   http://127.0.0.1:%2$d/actuator
        Logs:                 %7$s
        %5$s

        Ctrl-C stops the stack. A process that is killed is started again, and no task is lost.
        """
            .formatted(
                options.httpPort,
                applications == null ? 0 : applications.managementPort(),
                hasKeys ? "\n  export WARREN_TOKEN=wrn_…      # one of your API keys" : "",
                hasKeys ? "$WARREN_TOKEN" : "$(" + Installation.command() + " token)",
                otherProcesses(),
                Installation.command(),
                ShellWord.of(checkout.shown("log")),
                StatusLine.since(began),
                hasChosenData // another terminal finds the stack's address there
                    ? "\n  export %s=%s"
                        .formatted(Installation.DATA, ShellWord.of(checkout.file("").toString()))
                    : "",
                key == null ? "" : "#key=" + key));
  }

  private boolean isEmbedded() {
    return broker != null && broker.isEmbedded();
  }

  private String otherProcesses() {
    if (isEmbedded()) {
      return """

      All runs in one JVM (slots for tasks: %d), which no other worker or client can join.
      For those, start without --embedded, and with RabbitMQ.
      %s\
      """
          .formatted(options.embeddedSlots(), EmbeddedBroker.howToGetRabbit());
    }
    Installation code = checkout.code();
    Path worker = code.isCheckout() ? code.root().relativize(code.worker()) : code.worker();
    return """
    Another worker:       SPRING_RABBITMQ_ADDRESSES=$(cat %1$s) java -jar %2$s

    Clients connect with the URI in %1$s, which holds the password.\
    """
        .formatted(
            ShellWord.of(checkout.shown(StackBroker.URI_FILE)), ShellWord.of(worker.toString()));
  }

  private void watch() throws InterruptedException {
    while (!log.isClosed()) {
      List<Service> services = all();
      List<StackProcess> before = processes(services);
      services.forEach(service -> service.watch(seconds()));
      if (!before.equals(processes(services))) {
        leftovers.note(services);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /**
   * Stops each part when the parts that need it have ended. The workers finish their tasks, the
   * producer takes the replies, and the broker ends last.
   */
  private void stop() throws IOException {
    Thread.interrupted(); // the signal is handled
    if (!all().isEmpty()) {
      log.say(isEmbedded() ? "stopping" : "stopping: workers, then producer, then broker");
    }
    if (applications != null) {
      applications.endArchiving();
    }
    Runnable end = log.phase(() -> "stopping; running tasks may finish. Ctrl-C again kills them");
    stop(workers);
    stop(producer == null ? List.of() : List.of(producer));
    for (int i = brokerServices.size() - 1; i >= 0; i--) {
      stop(List.of(brokerServices.get(i)));
    }
    end.run();
    if (broker != null) {
      broker.clean();
    }
  }

  private void stop(List<Service> services) {
    List<StackProcess> processes = processes(services);
    processes.forEach(StackProcess::stop);
    boolean killed = false;
    while (processes.stream().anyMatch(StackProcess::isAlive)) {
      if (interrupts.isUrgent() && !killed && !brokerServices.containsAll(services)) {
        killed = true;
        log.say("asked again: killing processes; unfinished tasks stay in the queue");
        processes.forEach(StackProcess::kill);
      }
      try {
        Thread.sleep(50);
      } catch (InterruptedException e) {
        // another signal, which the loop checks
      }
    }
  }

  private List<Service> all() {
    List<Service> all = new ArrayList<>(brokerServices);
    if (producer != null) {
      all.add(producer);
    }
    all.addAll(workers);
    return all;
  }

  private static List<StackProcess> processes(List<Service> services) {
    return services.stream().flatMap(service -> Stream.ofNullable(service.process())).toList();
  }

  private static long seconds() {
    return System.nanoTime() / 1_000_000_000L;
  }
}
