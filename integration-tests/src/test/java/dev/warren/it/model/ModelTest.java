package dev.warren.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestMysql;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.kit.Turn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the programs of many seeds side by side. For each rule that they break, it shrinks one
 * program and reports it. integration-tests/README.md names the properties.
 */
@Timeout(value = 6, unit = TimeUnit.HOURS)
class ModelTest {
  private static final long FIRST_SEED = Turn.seed("warren.model.seed");
  private static final int SEEDS = Integer.getInteger("warren.model.seeds", Ci.count(80, 1_000));
  private static final int OPERATORS =
      Integer.getInteger("warren.model.operators", Ci.count(4, 30));
  private static final Duration PATIENCE =
      Duration.ofSeconds(Long.getLong("warren.model.patience", Deadline.HEALED.toSeconds()));

  /** The test has failed by then, so haste can only make the reported program a worse example. */
  private static final Duration PATIENCE_TO_SHRINK = Duration.ofSeconds(6);

  private static final Duration TIME_TO_SHRINK =
      Duration.ofSeconds(Long.getLong("warren.model.shrink", Ci.count(20, 120)));

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newFixedThreadPool(Site.PROGRAMS_AT_ONCE);

  @Test
  void noProgramBreaksARuleOnH2(@TempDir Path blobs) throws IOException {
    String url = "jdbc:h2:mem:%s;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;LOCK_TIMEOUT=3000";
    check(() -> url.formatted(UUID.randomUUID()), blobs, true);
  }

  @Test
  void noProgramBreaksARuleOnPostgres(@TempDir Path blobs) throws IOException {
    check(TestPostgres.shared()::newDatabase, blobs, true);
  }

  @Test
  @Tag(Ci.SLOW)
  void noProgramBreaksARuleOnThreeInstancesWithoutRabbitMq(@TempDir Path blobs) throws IOException {
    check(TestPostgres.shared()::newDatabase, blobs, false);
  }

  @Test
  @Tag(Ci.SLOW)
  void noProgramBreaksARuleOnThreeInstancesOnMysql(@TempDir Path blobs) throws IOException {
    check(TestMysql.shared(TestMysql.Kind.MYSQL)::newDatabase, blobs, false);
  }

  @Test
  @Tag(Ci.SLOW)
  void noProgramBreaksARuleOnMariaDb(@TempDir Path blobs) throws IOException {
    check(TestMysql.shared(TestMysql.Kind.MARIADB)::newDatabase, blobs, true);
  }

  private void check(Supplier<String> newDatabase, Path blobs, boolean hasRabbitMq)
      throws IOException {
    try (Site site = new Site(newDatabase, blobs, hasRabbitMq)) {
      Instant start = Instant.now();
      List<Trial> trials =
          run(
              site,
              LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS).mapToObj(Program::of).toList(),
              PATIENCE);
      long judged = trials.stream().filter(trial -> trial.isConclusive).count();
      System.out.printf(
          "[model] %d of %d programs judged in %d s%n",
          judged, SEEDS, Duration.between(start, Instant.now()).toSeconds());

      Map<String, List<Trial>> byRule = new TreeMap<>();
      for (Trial trial : trials) {
        for (String rule : trial.broken.keySet()) {
          byRule.computeIfAbsent(rule, first -> new ArrayList<>()).add(trial);
        }
      }
      Duration timeForEach = TIME_TO_SHRINK.dividedBy(Math.max(1, byRule.size()));
      StringBuilder report = new StringBuilder();
      byRule.forEach(
          (rule, breaking) -> report.append(describe(site, rule, breaking, timeForEach)));
      assertThat(report).as("broken rules").isEmpty();
      assertThat(judged).as("programs whose outcomes are all known").isGreaterThan(SEEDS / 2);
      repair(site);
      if (judged == SEEDS) { // the others may have left a task whose id nobody knows
        Deadline.awaitAsserted(
            "nothing is left waiting, held or locked",
            PATIENCE,
            () -> assertThat(site.leftovers()).isEmpty());
        Customer.eraseAndJudge(site, PATIENCE);
      }
    }
  }

  /** Lets operators take turns until their payments are made. */
  private static void repair(Site site) {
    List<Operator> all =
        LongStream.range(FIRST_SEED, FIRST_SEED + OPERATORS)
            .mapToObj(seed -> new Operator(site, seed))
            .toList();
    List<Operator> busy = new ArrayList<>(all);
    Deadline.awaitAsserted(
        "all repairs",
        PATIENCE.multipliedBy(3),
        () -> {
          busy.removeIf(Operator::work);
          assertThat(busy).isEmpty();
        });
    all.forEach(Operator::judge);
  }

  private List<Trial> run(Site site, List<Program> programs, Duration patience) {
    List<CompletableFuture<Trial>> trials =
        programs.stream()
            .map(one -> CompletableFuture.supplyAsync(new Trial(site, one, patience)::run, threads))
            .toList();
    return trials.stream().map(CompletableFuture::join).toList();
  }

  private String describe(Site site, String rule, List<Trial> breaking, Duration time) {
    Trial shortest =
        Collections.min(
            breaking, Comparator.comparingInt(trial -> trial.program.toString().length()));
    Trial shrunk = shrink(site, shortest, rule, Instant.now().plus(time));
    return "%d programs break \"%s\"; seeds %s%n  seed %d: %s%n%s%s"
        .formatted(
            breaking.size(),
            rule,
            breaking.stream().limit(8).map(trial -> trial.program.seed()).toList(),
            shrunk.program.seed(),
            shrunk.broken.get(rule),
            shrunk.program,
            shrunk.history());
  }

  private Trial shrink(Site site, Trial trial, String rule, Instant end) {
    if (Instant.now().isAfter(end)) {
      return trial;
    }
    return run(site, trial.program.simpler(), PATIENCE_TO_SHRINK).stream()
        .filter(simpler -> simpler.broken.containsKey(rule))
        .findFirst()
        .map(simpler -> shrink(site, simpler, rule, end))
        .orElse(trial);
  }
}
