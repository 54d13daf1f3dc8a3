package dev.warren.rabbit.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.GetResponse;
import dev.warren.transport.DeadLetter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeadLetterMessagesTest {

  @Test
  void aMessageHasTheSameKeyEachTimeTheBrokerDeliversIt() {
    GetResponse first = message("body", Map.of("id", "a", "x-delivery-count", 1L));
    GetResponse again =
        message("body", Map.of("id", "a", "x-delivery-count", 7L, "x-acquired-count", 2L));

    assertThat(DeadLetterMessages.key(again)).isEqualTo(DeadLetterMessages.key(first));
  }

  @Test
  void messagesWithAnotherBodyOrOtherHeadersHaveOtherKeys() {
    String key = DeadLetterMessages.key(message("body", Map.of("id", "a")));

    assertThat(DeadLetterMessages.key(message("other", Map.of("id", "a")))).isNotEqualTo(key);
    assertThat(DeadLetterMessages.key(message("body", Map.of("id", "b")))).isNotEqualTo(key);
  }

  @Test
  void aReleasedMessageHasNoHeaderThatTellsOfItsDeath() {
    Map<String, Object> headers = new LinkedHashMap<>();
    headers.put("id", "a");
    headers.put("task", "t");
    List.of(
            "x-warren-reason",
            "warren_lost_attempts",
            "x-death",
            "x-first-death-queue",
            "x-last-death-reason",
            "x-delivery-count",
            "was-message-id",
            "was-x-death",
            "was-x-delivery-count")
        .forEach(name -> headers.put(name, "1"));
    BasicProperties dead =
        new BasicProperties.Builder().messageId("7").priority(3).headers(headers).build();

    BasicProperties released = DeadLetterMessages.released(dead);

    assertThat(released.getHeaders()).containsOnlyKeys("id", "task");
    assertThat(released.getMessageId()).isNull();
    assertThat(released.getPriority()).isEqualTo(3);
  }

  @Test
  void aReleasedTaskRunsEvenIfItHasExpiredOrWasUnknownForLong() {
    String past = "2020-01-01T00:00:00Z";
    BasicProperties dead =
        new BasicProperties.Builder()
            .headers(Map.of("id", "a", "expires", past, "warren_unknown_since", past))
            .build();

    assertThat(DeadLetterMessages.released(dead).getHeaders()).containsOnlyKeys("id");
  }

  @Test
  void aMessageWithoutHeadersCanBeReleased() {
    assertThat(DeadLetterMessages.released(new BasicProperties()).getHeaders()).isNull();
  }

  @Test
  void aLongBodyIsShownInPartWithItsWholeSize() {
    DeadLetter letter = DeadLetterMessages.letter(message("0123456789", Map.of()), 4);

    assertThat(new String(letter.message().body(), StandardCharsets.UTF_8)).isEqualTo("0123");
    assertThat(letter.size()).isEqualTo(10);
  }

  private static GetResponse message(String body, Map<String, Object> headers) {
    return new GetResponse(
        new Envelope(1, false, "", "queue.dead"),
        new BasicProperties.Builder().headers(headers).build(),
        body.getBytes(StandardCharsets.UTF_8),
        0);
  }
}
