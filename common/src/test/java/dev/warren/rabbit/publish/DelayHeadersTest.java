package dev.warren.rabbit.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DelayHeadersTest {

  private static final long NOW = 1_700_000_000_000L;

  @Test
  void aDelayedMessageKeepsItsHeadersAndNamesItsQueueAndTimestamps() {
    assertThat(DelayHeaders.delayed(with(Map.of("id", "a")), "jobs", 3, NOW, 15_000).getHeaders())
        .containsEntry("id", "a")
        .containsEntry(DelayHeaders.QUEUE, "jobs")
        .containsEntry(DelayHeaders.DUE, NOW + 15_000)
        .containsEntry(DelayHeaders.LEAVES, NOW + 8_000)
        .containsEntry(DelayHeaders.AT_LEAST, 0L);
  }

  @ParameterizedTest(name = "{0} ms early, {1} times before: stays {2} ms")
  @CsvSource({"1000, 3, 0", "1001, 0, 1000", "1001, 1, 2000", "1001, 99, 32000", "1001, -7, 1000"})
  void aMessageThatComesEarlyStaysTwiceAsLongEachTime(long early, long before, long stay) {
    BasicProperties came = with(Map.of(DelayHeaders.DUE, NOW + early, DelayHeaders.EARLY, before));

    assertThat(DelayHeaders.delayed(came, "jobs", 5, NOW, 60_000).getHeaders())
        .containsEntry(DelayHeaders.AT_LEAST, stay);
  }

  @Test
  void aMessageThatMovesOnLosesItsMinimumStay() {
    BasicProperties held = with(Map.of(DelayHeaders.AT_LEAST, 4_000L));

    assertThat(DelayHeaders.moved(held, 2, NOW, NOW + 7_000).getHeaders())
        .containsEntry(DelayHeaders.LEAVES, NOW + 4_000)
        .containsEntry(DelayHeaders.AT_LEAST, 0L);
  }

  private static BasicProperties with(Map<String, Object> headers) {
    return new BasicProperties.Builder().headers(headers).build();
  }
}
