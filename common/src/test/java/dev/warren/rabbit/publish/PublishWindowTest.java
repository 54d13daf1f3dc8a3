package dev.warren.rabbit.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Which answers give an unconfirmed message more time. */
class PublishWindowTest {

  private static final long TIMEOUT = Duration.ofDays(1).toNanos();

  private final PublishWindow window = new PublishWindow(message -> {});
  private final Outgoing elsewhere = add("other");
  private final Outgoing earlier = add("tasks");
  private final Outgoing message = add("tasks");
  private final Outgoing later = add("tasks");
  private final long entered = System.nanoTime();

  private Outgoing add(String queue) {
    Outgoing added = new Outgoing(queue, new BasicProperties(), new byte[0], TIMEOUT, true);
    window.add(added);
    return added;
  }

  private boolean timesOutAfterAnAnswerTo(Outgoing other) {
    while (System.nanoTime() == entered) {
      Thread.onSpinWait(); // a coarse clock
    }
    window.ended(other, true);
    window.extendTimeout(message);
    return message.isLate(entered + TIMEOUT);
  }

  @Test
  void anAnswerToAnEarlierMessageRestartsTheTimeout() {
    assertThat(timesOutAfterAnAnswerTo(earlier)).isFalse();
    assertThat(message.isLate(System.nanoTime() + TIMEOUT)).isTrue();
  }

  @Test
  void aMessageThatTheBrokerHasPassedOverTimesOut() {
    assertThat(timesOutAfterAnAnswerTo(later)).isTrue();
  }

  @Test
  void answersOfAnotherQueueGiveNoTime() {
    assertThat(timesOutAfterAnAnswerTo(elsewhere)).isTrue();
  }
}
