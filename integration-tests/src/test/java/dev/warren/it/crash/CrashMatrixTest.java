package dev.warren.it.crash;

import dev.warren.it.kit.Ci;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What callers were told is what happened, whatever is killed: one producer, H2 on a file. */
@Tag(Ci.CAMPAIGN)
@Tag(Ci.NIGHTLY)
class CrashMatrixTest {

  /** One place on each side of the commit, the broker's confirm and the result. */
  private static final String IN_SHORT =
      "S1_BEFORE_COMMIT|S3_PUBLISHED|S12_COMMITTED|worker killed|broker killed";

  @Test
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  void nothingThatWasAcceptedIsLostAndNothingThatWasRejectedRunsWhateverIsKilled()
      throws Exception {
    new Campaign("h2", 1, null, IN_SHORT).run();
  }
}
