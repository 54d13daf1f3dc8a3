package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.it.journal.Journal;
import dev.warren.it.journal.JournalWorker;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.FreePort;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker that is asked to end while the broker is away. */
@Tag(Ci.SLOW)
class StopWithoutBrokerTest {

  private static final TaskRef<String> WORK = TaskRef.of(Journal.TASK, String.class);
  private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(3);

  @TempDir private Path folder;

  @Test
  void itWaitsForTheConfirmsOfTasksThatHaveEndedNoLongerThanThePublishTimeout() throws Exception {
    Journal journal = Journal.in(folder);
    String queue = TestBroker.uniqueName("stop");
    int port = FreePort.next();
    Rest checks = new Rest("http://127.0.0.1:" + port);
    try (TestBroker broker = TestBroker.own();
        WorkerProcess worker =
            WorkerProcess.on(broker.uri())
                .queue(queue)
                .running(JournalWorker.class)
                .set("warren.worker.drain-timeout", DRAIN_TIMEOUT.toSeconds() + "s")
                .set("warren.publish-timeout", "3s")
                .set("warren.worker.management.port", port)
                .startReady();
        Warren warren = Warren.connect(broker.uri())) {
      warren.pool(queue).applyAsync(WORK, journal.file(), "k", 2_000L);
      Deadline.await("it runs", Deadline.TASK, () -> journal.begunBy(worker.pid()).contains("k"));
      broker.kill9();
      Deadline.await("it has ended", Deadline.TASK, () -> journal.ended().contains("k"));

      Deadline.await("it is not ready", Deadline.TASK, () -> checks.get("/readyz").status() == 503);
      assertThat(checks.get("/readyz").body()).contains("the broker is not connected");
      assertThat(checks.get("/livez").status()).as("a restart would not help").isEqualTo(200);

      worker.sigterm();

      worker.awaitExit(DRAIN_TIMEOUT.dividedBy(3));
      assertThat(worker.log())
          .contains(
              "1 tasks have ended, but the broker has not confirmed their replies within PT3S")
          .doesNotContain("interrupting");
    }
  }
}
