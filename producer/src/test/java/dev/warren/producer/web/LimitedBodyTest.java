package dev.warren.producer.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LimitedBodyTest {

  private final AtomicLong now = new AtomicLong();

  @Test
  void aBodyOfTheLargestSizeIsReadWhole() throws Exception {
    byte[] text = "abcdef".getBytes(StandardCharsets.UTF_8);
    try (LimitedBody body = body(new ByteArrayInputStream(text), 6)) {
      assertThat(body.read()).isEqualTo('a');
      assertThat(body.readAllBytes()).hasSize(5);
      assertThat(body.read()).isEqualTo(-1);
    }
  }

  @Test
  void aBodyThatIsLongerThanAllowedIsRefused() {
    LimitedBody body = body(new ByteArrayInputStream(new byte[7]), 6);

    assertThatThrownBy(body::readAllBytes)
        .isInstanceOf(ProblemException.class)
        .hasMessageContaining("more than 6 bytes (a setting); send less");
  }

  @Test
  void aBodyThatDripsIsRefusedWhenItsPatienceIsUsedUp() throws Exception {
    try (LimitedBody body = body(slow(Duration.ofSeconds(10), 1), 1000)) {
      body.read();
      body.read();
      body.read();

      assertThatThrownBy(body::read)
          .isInstanceOf(ProblemException.class)
          .hasMessageContaining("32768 bytes a second");
    }
  }

  @Test
  void whoSendsMoreHasMoreTime() throws Exception {
    try (LimitedBody body =
        body(slow(Duration.ofSeconds(1), LimitedBody.BYTES_A_SECOND), Long.MAX_VALUE)) {
      byte[] chunk = new byte[LimitedBody.BYTES_A_SECOND];
      for (int second = 0; second < 1000; second++) {
        assertThat(body.read(chunk, 0, chunk.length)).isEqualTo(chunk.length);
      }
    }
  }

  @Test
  void whatHappensBetweenTheReadsIsNotTheCallersFault() throws Exception {
    try (LimitedBody body = body(slow(Duration.ZERO, 1), 1000)) {
      for (int i = 0; i < 100; i++) {
        body.read();
        now.addAndGet(Duration.ofMinutes(1).toNanos());
      }
    }
  }

  @Test
  void aBodyThatStopsIsLate() {
    LimitedBody body =
        body(
            new InputStream() {
              @Override
              public int read() throws IOException {
                throw new SocketTimeoutException();
              }
            },
            10);

    assertThatThrownBy(body::read)
        .isInstanceOf(ProblemException.class)
        .hasMessageContaining("stopped");
  }

  private LimitedBody body(InputStream in, long maxBytes) {
    return new LimitedBody(in, new LimitedBody.Limit(maxBytes, "(a setting); send less"), now::get);
  }

  private InputStream slow(Duration each, int bytes) {
    return new InputStream() {
      @Override
      public int read() {
        now.addAndGet(each.toNanos());
        return 'x';
      }

      @Override
      public int read(byte[] to, int from, int length) {
        now.addAndGet(each.toNanos());
        return Math.min(bytes, length);
      }
    };
  }
}
