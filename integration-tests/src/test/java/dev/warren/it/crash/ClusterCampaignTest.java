package dev.warren.it.crash;

import dev.warren.it.kit.Ci;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What callers were told is what happened, on three brokers, whatever is broken. */
@Tag(Ci.SLOW)
class ClusterCampaignTest {

  @Test
  @Timeout(value = 80, unit = TimeUnit.MINUTES)
  void everyHandleEndsAndNothingAcceptedIsLostOnThreeBrokersWhateverIsBroken() throws Exception {
    new ClusterCampaign().run();
  }
}
