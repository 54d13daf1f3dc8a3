package dev.warren.it.oneprocess;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.DatabaseProxy;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.ShopProcess;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.Turn;
import dev.warren.it.oneprocess.Ledger.Run;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.JsonNode;

/** Three processes without RabbitMQ run tasks while each fault comes once, in a random order. */
@NullMarked
@Tag(Ci.SLOW)
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ThreeInstancesCrashTest {
  private static final String TASKS = "/warren/api/v1/tasks";
  private static final int LIMIT = 2;

  /** Answers to a request that a kill or a freeze has met, or to its repeat. */
  private static final List<String> ASK_AGAIN = List.of("in-progress", "request-timeout");

  /** A run that has ended so shortly before a fault may not be recorded. */
  private static final long UNRECORDED_MILLIS = 2_000;

  private enum Fault {
    KILL,
    FREEZE,
    SHORT_OUTAGE,
    LONG_OUTAGE,
    FAILOVER,
    DEPLOYMENT
  }

  /** A fault of one process, or of the database. */
  private record Failure(Fault fault, long pid, long begin, long end) {}

  /** A database server that the test may kill. */
  record OwnServer(
      String url,
      Runnable kill,
      Runnable start,
      Consumer<Boolean> setReadOnly,
      AutoCloseable all) {}

  private enum Kind {
    PLAIN("plain", 300, Map.of()),
    LONG("plain", 3_000, Map.of()),
    ONCE("once", 200, Map.of()),
    STEPS("steps", 200, Map.of()),
    ORDERED("plain", 100, Map.of("key", "k", "inOrder", true)),
    LIMITED("plain", 400, Map.of("limits", List.of("pair")));

    private final String task;
    private final int millis;

    @SuppressWarnings("ImmutableEnumChecker") // Map.of
    private final Map<String, ?> options;

    Kind(String task, int millis, Map<String, ?> options) {
      this.task = "ledger." + task;
      this.millis = millis;
      this.options = options;
    }

    static Kind of(Run run) {
      return valueOf(run.tag().substring(0, run.tag().indexOf('-')));
    }
  }

  private final long seed = Turn.seed("warren.instances.seed");
  private final OwnServer database = startDatabase();
  private final DatabaseProxy proxy = new DatabaseProxy(database.url());
  private final ExecutorService caller = Executors.newSingleThreadExecutor();
  private final List<ShopProcess> started = new ArrayList<>();
  private final List<ShopProcess> serving = new CopyOnWriteArrayList<>();
  private final List<Failure> failures = new ArrayList<>();
  private final Map<String, String> idsByTag = new ConcurrentHashMap<>();
  private volatile Future<?> load = new CompletableFuture<>();
  private volatile boolean isOver;
  @TempDir private Path folder;

  @AfterEach
  void stopAll() throws Exception {
    caller.shutdownNow();
    started.forEach(ShopProcess::close);
    proxy.close();
    database.all.close();
  }

  @Test
  void eachTaskSucceedsAndEachSecondRunHasAFailureToExplainIt() throws Exception {
    Files.createFile(ledger());
    for (ShopProcess instance : List.of(launch(), launch(), launch())) {
      serve(instance);
    }
    load = caller.submit(this::load);
    List<Fault> faults =
        new ArrayList<>(Turn.faults("warren.instances.faults", List.of(Fault.values()), 1));
    Collections.shuffle(faults, new Random(seed));

    for (Fault fault : faults) {
      inject(fault, awaitAllWork());
    }
    awaitAllWork();
    isOver = true;
    load.get();

    judge();
  }

  OwnServer startDatabase() {
    TestPostgres server = TestPostgres.own();
    return new OwnServer(server.url(), server::kill9, server::start, server::setReadOnly, server);
  }

  Map<String, String> brokerSettings() {
    return Map.of();
  }

  private Path ledger() {
    return folder.resolve("ledger");
  }

  private ShopProcess launch() throws IOException {
    Map<String, String> settings = ChoresApplication.settings(proxy.url());
    settings.put("ledger", ledger().toString());
    settings.put("warren.limits.pair.concurrent", String.valueOf(LIMIT));
    settings.put("warren.worker.concurrency", "4");
    settings.put("warren.worker.drain-timeout", "1s");
    settings.putAll(brokerSettings());
    ShopProcess instance = ChoresApplication.launch(settings);
    started.add(instance);
    return instance;
  }

  private void serve(ShopProcess instance) {
    instance.awaitReady();
    serving.add(instance);
  }

  /** Repeats each call until an instance accepts it, so ordered tasks have a known order. */
  private boolean load() throws InterruptedException {
    Random random = new Random(seed);
    for (int number = 0; !isOver; number++) {
      Kind kind = Kind.values()[number % Kind.values().length];
      String tag = String.format(Locale.ROOT, "%s-%05d", kind, number);
      Map<String, ?> call =
          Map.of("task", kind.task, "args", List.of(tag, kind.millis), "options", kind.options);
      while (!idsByTag.containsKey(tag)) {
        Thread.sleep(80);
        List<ShopProcess> all = List.copyOf(serving);
        try {
          Rest rest = all.get(random.nextInt(all.size())).rest();
          Rest.Answer answer = rest.post(TASKS, Map.of("Idempotency-Key", tag), call);
          if (answer.status() < 500 && !ASK_AGAIN.contains(answer.problem())) {
            assertThat(answer.status()).as(answer.body()).isIn(200, 202);
            idsByTag.put(tag, answer.json().path("id").asString());
          }
        } catch (UncheckedIOException e) {
          // The instance has ended.
        }
      }
    }
    return true;
  }

  /** Waits until each instance has completed a new run. Returns one that has just begun another. */
  private ShopProcess awaitAllWork() {
    long since = System.currentTimeMillis();
    for (ShopProcess instance : serving) {
      awaitRun(run -> run.pid() == instance.pid() && run.begin() > since && run.isComplete());
    }
    long now = System.currentTimeMillis();
    long pid = awaitRun(run -> run.begin() > now && Kind.of(run) == Kind.LONG).pid();
    return serving.stream().filter(instance -> instance.pid() == pid).findFirst().orElseThrow();
  }

  private Run awaitRun(Predicate<Run> wanted) {
    return Deadline.awaitValue(
        "a run",
        Deadline.HEALED,
        () -> {
          if (load.state() == Future.State.FAILED) {
            throw new AssertionError("the calls have stopped", load.exceptionNow());
          }
          return Ledger.read(ledger()).stream().filter(wanted).findFirst().orElse(null);
        });
  }

  private void inject(Fault fault, ShopProcess victim) throws Exception {
    long begin = System.currentTimeMillis();
    switch (fault) {
      case KILL -> {
        serving.remove(victim);
        victim.kill9();
        note(fault, victim.pid(), begin);
        serve(launch());
      }
      case FREEZE -> {
        serving.remove(victim);
        victim.sigstop();
        List<String> tags =
            Ledger.read(ledger()).stream()
                .filter(run -> run.pid() == victim.pid() && run.end() == Ledger.NEVER)
                .map(Run::tag)
                .toList();
        for (String tag : tags) {
          awaitRun(run -> run.tag().equals(tag) && run.pid() != victim.pid() && run.end() > begin);
        }
        victim.sigcont();
        note(fault, victim.pid(), begin);
        serving.add(victim);
      }
      case SHORT_OUTAGE, LONG_OUTAGE -> {
        database.kill.run();
        Thread.sleep(Duration.ofSeconds(fault == Fault.SHORT_OUTAGE ? 4 : 14).toMillis());
        database.start.run();
        note(fault, 0, begin);
      }
      case FAILOVER -> {
        database.setReadOnly.accept(true);
        Thread.sleep(Duration.ofSeconds(3));
        database.setReadOnly.accept(false);
        // The pools have just connected again, and transactions have begun.
        awaitRun(run -> run.begin() > begin + 3_000 && Kind.of(run) == Kind.ONCE);
        proxy.silenceOpenConnections();
        awaitAllWork();
        note(fault, 0, begin);
      }
      case DEPLOYMENT -> {
        for (ShopProcess old : List.copyOf(serving)) {
          serve(launch());
          serving.remove(old);
          long stop = System.currentTimeMillis();
          old.sigterm();
          old.awaitExit();
          note(fault, old.pid(), stop);
        }
      }
    }
  }

  private void note(Fault fault, long pid, long begin) {
    failures.add(new Failure(fault, pid, begin, System.currentTimeMillis()));
  }

  private void judge() throws IOException {
    Map<String, String> results = new HashMap<>();
    idsByTag.forEach((tag, id) -> results.put(tag, awaitResult(id)));
    List<Run> runs = Ledger.read(ledger());
    Map<String, List<Run>> byTag = runs.stream().collect(groupingBy(Run::tag));
    System.out.printf("[instances] %d runs of %d tasks; %s%n", runs.size(), byTag.size(), failures);
    SoftAssertions softly = new SoftAssertions();

    softly.assertThat(byTag.keySet()).isEqualTo(results.keySet());
    byTag.forEach((tag, ofTask) -> {
      List<Run> recorded =
          ofTask.stream().filter(run -> run.id().equals(results.get(tag))).toList();
      softly.assertThat(recorded).as("result of %s", ofTask).hasSize(1).allMatch(Run::isComplete);
      softly
          .assertThat(ofTask)
          .as("runs that no failure explains, of %s in %s", ofTask, failures)
          .allMatch(run -> recorded.contains(run) || failuresOf(run).findAny().isPresent());
    });
    List<String> committed =
        only(Kind.ONCE, runs).stream().map(run -> results.get(run.tag())).distinct().toList();
    Deadline.await(
        "the outbox has sent the followers",
        Deadline.HEALED,
        () -> effects("follower").size() >= committed.size());
    for (String what : List.of("once", "follower")) {
      softly
          .assertThat(effects(what))
          .as("the committed effects: %s", what)
          .containsExactlyInAnyOrderElementsOf(committed);
    }

    List<Run> ordered = only(Kind.ORDERED, runs);
    softly.assertThat(ordered.stream().map(Run::tag).toList()).isSorted();
    assertAtMost(1, ordered, softly);
    assertAtMost(LIMIT, only(Kind.LIMITED, runs), softly);
    softly.assertAll();
  }

  private List<String> effects(String what) {
    return new JdbcTemplate(
            new DriverManagerDataSource(database.url(), TestPostgres.USER, TestPostgres.PASSWORD))
        .queryForList("select tag from effect where what = ?", String.class, what);
  }

  private String awaitResult(String id) {
    Rest rest = serving.get(0).rest();
    JsonNode task =
        Deadline.awaitValue(
            "the end of task " + id,
            Deadline.HEALED,
            () -> {
              JsonNode view = rest.get(TASKS + "/" + id).json();
              return view.hasNonNull("finishedAt") ? view : null;
            });
    assertThat(task.path("state").asString()).as("%s", task).isEqualTo("SUCCEEDED");
    return task.path("result").asString();
  }

  private static List<Run> only(Kind kind, List<Run> runs) {
    return runs.stream().filter(run -> Kind.of(run) == kind).toList();
  }

  /** Returns the failures that may have cost a run its result. */
  private Stream<Failure> failuresOf(Run run) {
    Kind kind = Kind.of(run);
    return failures.stream()
        .filter(one -> run.begin() <= one.end && run.end() >= one.begin - UNRECORDED_MILLIS)
        .filter(one ->
            switch (one.fault) {
              case KILL, FREEZE -> one.pid == run.pid();
              case DEPLOYMENT -> one.pid == run.pid() && !run.isComplete();
              case SHORT_OUTAGE, LONG_OUTAGE, FAILOVER ->
                  kind == Kind.ONCE; // its transaction fails
            });
  }

  /** The claim of a run is no longer valid once its process is killed or frozen. */
  private void assertAtMost(int limit, List<Run> runs, SoftAssertions softly) {
    for (Run run : runs) {
      softly
          .assertThat(runs)
          .filteredOn(other -> other.begin() <= run.begin() && run.begin() < other.end())
          .filteredOn(other ->
              failuresOf(other)
                  .noneMatch(one -> one.end <= run.begin() || one.fault == Fault.FREEZE))
          .as("runs at the begin of %s", run)
          .hasSizeLessThanOrEqualTo(limit);
    }
  }
}
