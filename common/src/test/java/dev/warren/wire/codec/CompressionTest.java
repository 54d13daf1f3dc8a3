package dev.warren.wire.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.List;
import java.util.zip.Deflater;
import org.junit.jupiter.api.Test;

class CompressionTest {

  private static final byte[] BODY = new byte[20_000];

  @Test
  void aBodyMayBeAsLargeAsTheLimit() {
    byte[] body = compressed(false);

    assertThat(Compression.expand(body, "zlib", BODY.length)).isEqualTo(BODY);
    assertThatThrownBy(() -> Compression.expand(body, "zlib", BODY.length - 1))
        .hasMessageContaining("more bytes when expanded");
  }

  @Test
  void aBodyThatIsEmptyOrCutOffOrNeedsADictionaryIsRefused() {
    byte[] whole = compressed(false);

    for (byte[] body :
        List.of(new byte[0], Arrays.copyOf(whole, whole.length - 1), compressed(true))) {
      assertThatThrownBy(() -> Compression.expand(body, "zlib", Integer.MAX_VALUE))
          .hasMessage("the body is not compressed as its header says");
    }
  }

  private static byte[] compressed(boolean needsDictionary) {
    try (Deflater deflater = new Deflater()) {
      if (needsDictionary) {
        deflater.setDictionary(new byte[] {1, 2, 3});
      }
      deflater.setInput(BODY);
      deflater.finish();
      byte[] buffer = new byte[BODY.length];
      return Arrays.copyOf(buffer, deflater.deflate(buffer));
    }
  }
}
