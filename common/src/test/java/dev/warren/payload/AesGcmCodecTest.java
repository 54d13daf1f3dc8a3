package dev.warren.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.warren.PayloadCodec.Owner;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AesGcmCodecTest {
  private static final byte[] KEY = new byte[32];

  private final AesGcmCodec codec =
      new AesGcmCodec("k", Map.of("k", Base64.getEncoder().encodeToString(KEY)));

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 513, 7_681, 1_048_575, 1_048_576, 1_048_577, 2_100_003})
  void aValueOfAnySizeHasTheStoredFormatAndShowsAChange(int size) throws Exception {
    byte[] value = new byte[size];
    new Random(size).nextBytes(value);
    Map<String, String> headers = new HashMap<>();

    byte[] encoded = codec.encode(value, headers, new Owner("t", false, null));

    assertThat(decryptAsDocumented(encoded)).isEqualTo(value);
    assertThat(codec.decode(encoded, headers)).isEqualTo(value);
    encoded[encoded.length / 2]++;
    assertThatIOException()
        .isThrownBy(() -> codec.decode(encoded, headers))
        .withMessageContaining("the value was changed");
  }

  private static byte[] decryptAsDocumented(byte[] encoded) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(KEY, "HmacSHA256"));
    mac.update((byte) 1);
    mac.update(encoded, 0, 16);
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(mac.doFinal(), "AES"),
        new GCMParameterSpec(128, encoded, 16, 12));
    return cipher.doFinal(encoded, 28, encoded.length - 28);
  }
}
