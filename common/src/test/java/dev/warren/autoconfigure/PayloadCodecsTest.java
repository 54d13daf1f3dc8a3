package dev.warren.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.PayloadCodec;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.Payloads;
import dev.warren.wire.WireFormat;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import tools.jackson.databind.node.IntNode;

class PayloadCodecsTest {

  private static final String KEY = "A".repeat(43) + "=";

  private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
  private final Payloads payloads = new WireFormat(1024).payloads();

  private PayloadSettings start(String... settings) {
    Map<String, String> all = new HashMap<>();
    for (String setting : settings) {
      String[] parts = setting.replace("KEY", KEY).split("=", 2);
      all.put("warren.payloads." + parts[0], parts[1]);
    }
    PayloadSettings bound =
        new Binder(new MapConfigurationPropertySource(all))
            .bindOrCreate("warren.payloads", PayloadSettings.class);
    PayloadCodecs.addTo(payloads, bound, beans);
    return bound;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          keys.a=c2hvcnQ=                     | warren.payloads.keys: key 'a' has 5 bytes
          keys.a=${UNSET}                     | warren.payloads.keys: key 'a' is a placeholder that has no value
          keys.a=no-key!                      | warren.payloads.keys: key 'a' is not Base64
          keys.a=KEY keys.b=KEY               | set warren.payloads.active-key
          keys.a=KEY active-key=KEY           | the active key must be the id of a key, one of [a]
          active-key=a                        | the active key must be the id of a key, one of []
          blobs.folder=/no/such               | /no/such does not exist
          blobs.folder=. blobs.bucket=b       | warren.payloads.blobs: choose one
          blobs.folder=. blobs.keep=0s        | keep must be at least 1s
          blobs.folder=. blobs.threshold=-1   | threshold must not be negative
          blobs.bucket=b                      | a bucket needs exactly one bean of S3Client
          """)
  void aWrongSettingStopsTheStartAndIsNamedWithoutItsKey(String settings, String message) {
    assertThatThrownBy(() -> start(settings.split(" ", -1)))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining(KEY);
  }

  @Test
  void beansEncodeFirstThenTheKeyThenTheBlobStore(@TempDir Path folder) {
    beans.registerSingleton(
        "copy",
        new PayloadCodec() {
          @Override
          public String name() {
            return "copy";
          }

          @Override
          public byte[] encode(byte[] body, Map<String, String> headers, Owner owner) {
            return body.clone();
          }

          @Override
          public byte[] decode(byte[] body, Map<String, String> headers) {
            return body;
          }
        });

    PayloadSettings settings = start("keys.a=KEY", "blobs.folder=" + folder, "blobs.threshold=0");

    assertThat(payloads.encode(1, new PayloadCodec.Owner("id", false, null)))
        .asString()
        .containsSubsequence("\"copy\"", "\"aes-gcm\"", "\"blob\"");
    assertThat(settings.toString()).doesNotContain(KEY);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anEngineEncryptsWhatArrivesUnlessThatIsSwitchedOff(boolean isOn) {
    start("keys.a=KEY", "encrypt-arrivals=" + isOn);

    assertThat(payloads.cipher("id").value(IntNode.valueOf(7)).isObject()).isEqualTo(isOn);
  }
}
