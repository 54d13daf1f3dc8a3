package dev.warren.it.crash;

import dev.warren.it.kit.Ci;
import dev.warren.it.kit.TestPostgres;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** As {@link CrashMatrixTest}: two producers on one PostgreSQL, and callers who take turns. */
@Tag(Ci.CAMPAIGN)
class CrashMatrixPostgresTest {

  /** Places at which two producers may meet, and the database; the others are as with H2. */
  private static final String IN_SHORT =
      "S0_BEFORE_COMMIT|S0_COMMITTED|S2_COMMITTED|S7 runs|database killed|queue deleted";

  @Test
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  void nothingThatWasAcceptedIsLostAndNothingThatWasRejectedRunsWhateverIsKilled()
      throws Exception {
    try (TestPostgres database = TestPostgres.own()) {
      new Campaign("postgres", 2, database, IN_SHORT).run();
    }
  }
}
