package dev.warren.it.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.it.kit.Celery;
import dev.warren.it.kit.CeleryWorker;
import dev.warren.it.kit.CommandLine;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Flow control between Celery's own client and worker. A journal has +n for a begin, and -n for an
 * end.
 */
class CeleryFlowTest {

  @TempDir private static Path folder;
  private static List<String> results;

  @BeforeAll
  @SuppressWarnings("try") // engine and worker only have to run
  static void runTheClient() {
    String uri = TestBroker.shared().newVirtualHost();
    try (CeleryWorker worker = CeleryWorker.startReady(uri, "python", "tasks", "one@flow", 6);
        EmbeddedProducer engine =
            ProducerProcess.on(uri)
                .set("warren.queues.python.default-max-length", 100)
                .set("warren.limits.one.concurrent", 1)
                .set("warren.limits.two.concurrent", 2)
                .set("warren.limits.slow.rate", "100/s")
                .set("warren.limits.slow.burst", 1)
                .startEmbedded()) {
      results =
          CommandLine.output(
                  Celery.python("celery/flow_client.py", uri, folder.toString()), Map.of())
              .lines()
              .toList();
    }
  }

  private static List<String> journal(String name) throws IOException {
    return Files.readAllLines(folder.resolve(name));
  }

  private static int mostAtOnce(String name) throws IOException {
    int running = 0;
    int most = 0;
    for (String line : journal(name)) {
      running += line.startsWith("+") ? 1 : -1;
      most = Math.max(most, running);
    }
    return most;
  }

  @Test
  void tasksOfAKeyRunOneAfterTheOtherInTheOrderOfTheirCalls() throws IOException {
    assertThat(results).contains("order 0 1 2 3 4 5 6 7");
    assertThat(journal("order"))
        .isEqualTo(
            IntStream.range(0, 8).boxed().flatMap(i -> Stream.of("+" + i, "-" + i)).toList());
  }

  @Test
  void aLimitHoldsOverAllKeys() throws IOException {
    assertThat(results).contains("limit 0 1 2 3 4 5");
    assertThat(mostAtOnce("limit")).isEqualTo(2);
  }

  @Test
  void theCallerOfADuplicateGetsTheResultOfTheTaskThatExists() throws IOException {
    assertThat(results).contains("unique 0 0 2");
    assertThat(journal("unique")).containsExactlyInAnyOrder("+0", "-0", "+2", "-2");
  }

  @Test
  void aRevocationEndsATaskThatWaitsInTheStore() {
    assertThat(results).contains("revoked TaskRevokedError");
    assertThat(folder.resolve("revoked")).doesNotExist();
  }

  @Test
  void theCallerLearnsOfAnUnknownLimit() {
    assertThat(results)
        .anyMatch(line -> line.startsWith("unknown") && line.contains("no limit 'nowhere'"));
    assertThat(folder.resolve("unknown")).doesNotExist();
  }

  @Test
  void aBurstBoundsTheConcurrencyUnlessTasksReportTheirStart() throws IOException {
    assertThat(results).contains("burst 0 1 2", "untracked 0 1 2 3");
    assertThat(mostAtOnce("burst")).isEqualTo(3);
    assertThat(mostAtOnce("untracked")).isEqualTo(1);
  }

  @Test
  void theEngineLearnsTheSlotsOfTheWorker() throws IOException {
    assertThat(results).contains("slots 0 1 2 3 4 5");
    assertThat(mostAtOnce("slots")).isEqualTo(6);
  }

  @Test
  void aRetryOfCeleryKeepsThePermitAndOneOfTheEngineFreesIt() throws IOException {
    assertThat(results).contains("retry 0 1", "budget 0 1");
    assertThat(journal("retry")).containsExactly("+0", "-0", "+0", "-0", "+1", "-1");
    assertThat(journal("budget")).containsExactly("+0", "-0", "+1", "-1", "+0", "-0");
  }
}
