package dev.warren.it.crash;

import dev.warren.it.kit.TestPostgres;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The part of the crash matrix that every run of CI has, whichever share's turn it is. */
class OneKillEachTest {

  /** "S7 runs" kills the engine while a task runs. */
  private static final List<String> KILLS =
      List.of("S7 runs", "worker killed", "broker killed", "database killed");

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES) // it also waits for the class archives
  void nothingAcceptedIsLostWhenEngineWorkerBrokerAndDatabaseAreKilled() throws Exception {
    try (TestPostgres database = TestPostgres.own()) {
      new Campaign("one-kill-each", 1, database, all -> KILLS).run();
    }
  }
}
