package dev.warren.rabbit.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.impl.AMQImpl;
import com.rabbitmq.client.impl.Frame;
import dev.warren.wire.WireFormat;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Messages of clients that write headers in another way than the Java client reads them. */
class ForeignHeadersTest {

  /** py-amqp names integers as AMQP 0-9-1 does: "L" has 64 bits. */
  @Test
  void anIntegerOf64BitsWithItsNameInTheSpecificationIsRead() throws Exception {
    Map<String, Object> headers =
        Map.of("first", new BigDecimal("1.25"), "x", Map.of("x", List.of(-(1L << 40))));
    byte[] payload = payload(new BasicProperties.Builder().headers(headers).build());
    for (int i = 1; i < payload.length; i++) {
      if (payload[i] == 'l' && payload[i - 1] == 1 + Long.BYTES) { // behind its list's length
        payload[i] = 'L';
      }
    }
    assertThat(payload).contains('L');

    assertThat(guarded(payload).getHeaders()).isEqualTo(headers);
  }

  @Test
  void anIntegerOf16BitsWithItsNameInTheSpecificationIsRead() throws Exception {
    byte[] payload = payload(new BasicProperties.Builder().headers(Map.of("x", true)).build());
    payload = Arrays.copyOf(payload, payload.length + 1); // a boolean is one byte shorter
    payload[payload.length - 6]++; // the length of the table
    payload[payload.length - 3] = 'U';
    payload[payload.length - 2] = -1;
    payload[payload.length - 1] = -7;

    assertThat(guarded(payload).getHeaders()).containsEntry("x", (short) -7);
  }

  @Test
  void allOtherPropertiesOfAMessageWithUnreadableHeadersAreKept() throws Exception {
    Map<String, Object> headers = Map.of("end", 1);
    for (int i = 0; i < 40; i++) {
      headers = Map.of("deeper", headers);
    }
    byte[] payload =
        payload(
            new BasicProperties.Builder()
                .contentType("application/json")
                .headers(headers)
                .priority(3)
                .correlationId("id")
                .replyTo("replies")
                .build());

    BasicProperties read = guarded(payload);

    assertThat(read.getReplyTo()).isEqualTo("replies");
    assertThat(read.getCorrelationId()).isEqualTo("id");
    assertThat(read.getContentType()).isEqualTo("application/json");
    assertThat(read.getPriority()).isEqualTo(3);
    assertThat(read.getHeaders()).containsOnlyKeys(WireFormat.UNREADABLE);
  }

  @Test
  void ofPropertiesThatCannotBeReadAtAllTheBytesAreKept() throws Exception {
    byte[] payload = payload(new BasicProperties.Builder().replyTo("replies").build());
    payload[payload.length - "replies".length() - 1] = 100; // longer than what there is

    assertThat(guarded(payload).getHeaders()).containsOnlyKeys(WireFormat.UNREADABLE);
  }

  private static byte[] payload(BasicProperties properties) throws Exception {
    return properties.toFrame(1, 0).getPayload();
  }

  private static BasicProperties guarded(byte[] payload) throws Exception {
    Frame frame = FrameGuard.readable(new Frame(AMQP.FRAME_HEADER, 1, payload));
    return (BasicProperties)
        AMQImpl.readContentHeaderFrom(
            new DataInputStream(new ByteArrayInputStream(frame.getPayload())));
  }
}
