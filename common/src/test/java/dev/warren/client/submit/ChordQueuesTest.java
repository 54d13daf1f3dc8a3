package dev.warren.client.submit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Warren;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class ChordQueuesTest {

  @Test
  void aClosedWarrenSaysThatTheQueueOfAChordStays(CapturedOutput output) {
    Warren warren = Warren.local();
    warren.close();

    new ChordQueues((PoolContext) warren, "tasks").delete("replies");

    assertThat(output).contains("queue 'replies' stays until it expires: this Warren is closed");
  }
}
