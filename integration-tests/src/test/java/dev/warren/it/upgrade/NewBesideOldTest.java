package dev.warren.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.AppProcess;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.FreePort;
import dev.warren.it.kit.ProjectFiles;
import dev.warren.it.kit.Release;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts today's producer, worker and client beside those of the last release, under the {@link
 * SiteApplication#LOAD}, and then stops the old ones. {@code .ci/upgrade} runs this.
 */
@EnabledIfSystemProperty(named = Release.EARLIER, matches = ".+")
@Tag(Ci.SLOW)
class NewBesideOldTest {

  private static final Pattern RESULT = Pattern.compile("(?m)^result (\\S+) of (\\S+)$");
  private static final String TAKES_OVER = "This instance runs the stored tasks now; 0 ";
  private static final String LONG_STEP = "long-step";
  private static final Duration STEP = Duration.ofMinutes(5);

  /** The tasks that each worker runs while all run side by side. */
  private static final int SIDE_BY_SIDE = 100;

  private final List<AppProcess> processes = new ArrayList<>();
  private final List<Producer> posting = new ArrayList<>();
  private final Map<String, String> postedTags = new LinkedHashMap<>();
  private final String uri = TestBroker.shared().newVirtualHost();
  private final String database = TestPostgres.shared().newDatabase();

  private final Site site = new Site();

  private int rounds;

  @TempDir private Path folder;

  private record Producer(String side, AppProcess process, Rest rest, Rest management) {
    TaskApi api() {
      return new TaskApi(rest);
    }
  }

  @AfterEach
  void stopAll() {
    processes.forEach(AppProcess::close);
  }

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void nothingIsLostAndNothingRunsTwice() throws Exception {
    Release earlier = release("old", Path.of(System.getProperty(Release.EARLIER)));
    Release today = release("new", ProjectFiles.module("."));

    site.journal.createTables();
    AppProcess oldWorker = worker(earlier, "old");
    Producer oldProducer = producer(earlier, "old");
    whilePosting("the old producer is ready", () -> isReady(oldProducer));
    site.beginHalfDoneTasks(oldProducer.rest(), SiteApplication.SHORT_WAIT);
    String longStep = oldProducer.api().accepted("site.long-step", LONG_STEP);
    whilePosting("the old worker is in a step", () -> !effectsOfLongStep().isEmpty());
    AppProcess oldClient = client(earlier, "old");
    posting.add(oldProducer);
    whilePosting("the old release works", () -> runs("old").size() >= 50);

    worker(today, "new");
    Producer newProducer = producer(today, "new");
    AppProcess newClient = client(today, "new");
    whilePosting("the new producer is ready", () -> isReady(newProducer));
    posting.add(newProducer);
    whilePosting(
        "the new client works", () -> runs("new").stream().anyMatch(t -> t.startsWith("new-")));
    int oldGoal = runs("old").size() + SIDE_BY_SIDE;
    int newGoal = runs("new").size() + SIDE_BY_SIDE;
    whilePosting("both work", () -> runs("old").size() >= oldGoal && runs("new").size() >= newGoal);
    assertThat(newProducer.process().log())
        .contains("engines of another release")
        .doesNotContain(TAKES_OVER);
    Files.createFile(folder.resolve("stop-old"));
    whilePosting("the old client ends", () -> !oldClient.isAlive());

    posting.remove(oldProducer);
    oldProducer.process().sigterm();
    oldWorker.sigterm();
    whilePosting("the old producer ends", () -> !oldProducer.process().isAlive());
    site.journal.note(LONG_STEP, "may end");
    whilePosting("the old worker ends", () -> !oldWorker.isAlive());
    whilePosting(
        "the new engine takes over", () -> newProducer.process().log().contains(TAKES_OVER));
    int goal = runs("new").size() + 100;
    whilePosting("the new release works alone", () -> runs("new").size() >= goal);
    Files.createFile(folder.resolve("stop-new"));

    List<String> accepted = new ArrayList<>(postedTags.values());
    accepted.addAll(resultsOf(oldClient));
    accepted.addAll(resultsOf(newClient));
    postedTags.forEach((id, tag) ->
        assertThat(newProducer.api().awaitDone(id, Deadline.HEALED).path("result").asString(""))
            .isEqualTo(tag));
    List<String> ran = new ArrayList<>(runs("old"));
    ran.addAll(runs("new"));
    assertThat(ran).doesNotHaveDuplicates().hasSameSizeAs(accepted).containsAll(accepted);
    System.out.printf(
        "[upgrade] %d tasks, %d of them over REST, ran once each: %d on the old worker, %d on the new%n",
        ran.size(), postedTags.size(), runs("old").size(), runs("new").size());
    assertThat(newProducer.api().awaitDone(longStep, STEP).path("result").asString(""))
        .isEqualTo(LONG_STEP);
    assertThat(effectsOfLongStep())
        .as("a step that outlasts the old engine")
        .containsExactly("begin", "may end");
    site.finishStream(uri);
    site.assertAllSucceed(newProducer.rest(), STEP);
    System.out.printf(
        "[upgrade] %d durable, ordered, limited and once tasks had their effects once%n",
        site.journal.calls().size());
  }

  private List<String> effectsOfLongStep() {
    return site.journal.effectsByTag().getOrDefault(LONG_STEP, List.of()).stream()
        .map(SiteJournal.Effect::what)
        .toList();
  }

  /** Posts a task to each serving producer between two looks at the condition. */
  private void whilePosting(String what, Callable<Boolean> condition) {
    Deadline.await(
        what,
        STEP,
        () -> {
          for (Producer producer : posting) {
            String tag = "rest-" + postedTags.size();
            String task = postedTags.size() % 7 == 0 ? "user.flaky" : "user.mark";
            postedTags.put(producer.api().accepted(task, tag), tag);
            postToTheSite(producer);
          }
          rounds++;
          return condition.call();
        });
  }

  /** The ordered tasks of both producers share one key. */
  private void postToTheSite(Producer producer) {
    SiteCall kind = SiteApplication.LOAD.get(rounds % SiteApplication.LOAD.size());
    String caller = kind == SiteCall.ORDERED ? "rest" : producer.side() + "_rest";
    String tag = kind.tag(caller, postedTags.size());
    String id = site.post(producer.rest(), tag, SiteApplication.SHORT_WAIT);
    if (kind == SiteCall.SIGNALLED) {
      Site.signal(posting.get(0).rest(), id, tag);
    }
  }

  private static List<String> resultsOf(AppProcess client) {
    assertThat(client.awaitExit(STEP)).as(client.log()).isZero();
    List<String> tags = new ArrayList<>();
    RESULT
        .matcher(client.log())
        .results()
        .forEach(line -> {
          assertThat(line.group(1)).isEqualTo(line.group(2));
          tags.add(line.group(2));
        });
    assertThat(tags).isNotEmpty();
    return tags;
  }

  private List<String> runs(String side) throws IOException {
    Path journal = folder.resolve(side + ".runs");
    return Files.exists(journal) ? Files.readAllLines(journal) : List.of();
  }

  private static boolean isReady(Producer producer) {
    assertThat(producer.process().isAlive()).as("the producer runs").isTrue();
    try {
      return producer.management().get("/actuator/health/readiness").status() == 200;
    } catch (RuntimeException notListening) {
      return false;
    }
  }

  private Release release(String side, Path checkout) throws IOException {
    return new Release(checkout, Files.createDirectory(folder.resolve(side)));
  }

  private AppProcess worker(Release release, String side) throws IOException {
    Map<String, String> settings =
        Map.of(
            "spring.rabbitmq.addresses",
            uri,
            "warren.worker.concurrency",
            "8",
            "journal",
            folder.resolve(side + ".runs").toString());
    return start(release, side, "-worker", settings);
  }

  private AppProcess client(Release release, String side) throws IOException {
    Map<String, String> settings =
        Map.of(
            "broker",
            uri,
            "name",
            side,
            "until",
            folder.resolve("stop-" + side).toString(),
            "warren.worker.enabled",
            "false");
    return start(release, side, "-client", settings);
  }

  private AppProcess start(Release release, String side, String role, Map<String, String> settings)
      throws IOException {

    Map<String, String> all = site.settings(uri, side);
    all.putAll(settings);
    return kept(release.startWithDatabase(side + role, SiteApplication.class, all));
  }

  private Producer producer(Release release, String side) {
    int port = FreePort.next();
    int management = FreePort.next();
    Map<String, String> settings =
        Map.of(
            "spring.rabbitmq.addresses",
            uri,
            "server.port",
            String.valueOf(port),
            "management.server.port",
            String.valueOf(management),
            "warren.producer.trust-localhost",
            "true",
            "spring.datasource.url",
            database,
            "spring.datasource.username",
            TestPostgres.USER,
            "spring.datasource.password",
            TestPostgres.PASSWORD,
            Site.LIMIT_SETTING,
            "1");
    return new Producer(
        side,
        kept(release.startProducer(side + "-producer", settings)),
        new Rest("http://127.0.0.1:" + port),
        new Rest("http://127.0.0.1:" + management));
  }

  private AppProcess kept(AppProcess process) {
    processes.add(process);
    return process;
  }
}
