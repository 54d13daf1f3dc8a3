package dev.warren.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.warren.PayloadCodec;
import dev.warren.PayloadCodec.Owner;
import dev.warren.Secret;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.Payloads;
import dev.warren.wire.SharedValues;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.BlobName;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class PayloadsTest {

  private static final String ONE = key('1');
  private static final String TWO = key('2');
  private static final Owner DIRECT = new Owner("a", false, null);
  private static final Owner STORED = new Owner(UUID.randomUUID().toString(), true, null);
  private static final JsonMapper JSON = new WireFormat(1024).mapper();

  @TempDir private Path folder;

  private static String key(char fill) {
    byte[] key = new byte[32];
    Arrays.fill(key, (byte) fill);
    return Base64.getEncoder().encodeToString(key);
  }

  private static Payloads with(PayloadCodec... codecs) {
    Payloads payloads = new WireFormat(1024).payloads();
    List.of(codecs).forEach(payloads::add);
    return payloads;
  }

  private static AesGcmCodec aes(String id, String key) {
    return new AesGcmCodec(id, Map.of(id, key));
  }

  private BlobCodec blobs() {
    return new BlobCodec(new FolderBlobStore(folder), 100, Duration.ofDays(1));
  }

  private static JsonNode sent(Payloads sender, Object value, Owner owner) {
    return JSON.readTree(JSON.writeValueAsString(sender.encode(value, owner)));
  }

  @Test
  void withoutACodecAValueIsNeitherCopiedNorWritten() {
    Object unwritable = new Object();
    JsonNode tree = JSON.readTree("[1, {\"a\": [\"b\"]}]");

    assertThat(with().encode(unwritable, DIRECT)).isSameAs(unwritable);
    assertThat(with().decode(tree)).isSameAs(tree);
  }

  @Test
  void aNewKeyEncryptsWhileTheOldOneStillDecrypts() {
    JsonNode old = sent(with(aes("old", ONE)), "card 4111", DIRECT);
    Payloads rotated = with(new AesGcmCodec("new", Map.of("old", ONE, "new", TWO)));
    JsonNode fresh = sent(rotated, "card 4111", DIRECT);

    assertThat(rotated.decode(JSON.createArrayNode().add(old).add(fresh)))
        .hasToString("[\"card 4111\",\"card 4111\"]");
    assertThatThrownBy(() -> with(aes("old", ONE)).decode(fresh))
        .isInstanceOf(EncodingException.class)
        .hasMessageContaining("key 'new' is unknown; add it to this process, which has [old]");
  }

  /** Node's crypto module has made this value, by the description in the codec's Javadoc. */
  @Test
  void theFormatOfAnEncryptedValueStaysAsDocumented() {
    String value =
        "{\"__warren_codecs__\":[{\"name\":\"aes-gcm\",\"headers\":{\"key\":\"k1\"}}],\"data\":\"AAECAwQFBgcICQoLDA0ODwABAgMEBQYHCAkKCzIXdICtehPUlbOTgNbbVxh9/L6m2Hq6\"}";

    assertThat(with(aes("k1", ONE)).decode(JSON.readTree(value))).hasToString("{\"a\":1}");
  }

  @Test
  void aWrongKeyAChangedValueAndAMissingCodecAreNamed() {
    JsonNode value = sent(with(aes("k1", ONE)), "card 4111", DIRECT);
    byte[] body = Base64.getDecoder().decode(value.get("data").asString());
    body[30] ^= 1;
    JsonNode changed =
        ((ObjectNode) value.deepCopy()).put("data", Base64.getEncoder().encodeToString(body));

    assertThatThrownBy(() -> with(aes("k1", TWO)).decode(value))
        .hasMessageContaining("key 'k1' does not fit");
    assertThatThrownBy(() -> with(aes("k1", ONE)).decode(changed))
        .hasMessageContaining("or the value was changed");
    assertThatThrownBy(() -> with().decode(value))
        .hasMessage(
            "a value needs the codec 'aes-gcm'; add it to this process, which has none. Under Spring, warren.payloads.keys adds encryption, and warren.payloads.blobs adds blobs");
  }

  @Test
  void equalValuesLookDifferentButAStoreCanTellARepeatedCall() {
    Payloads sender = with(aes("k1", ONE));
    JsonNode first = sent(sender, "same", STORED);
    JsonNode ofAnotherTask = sent(sender, "same", new Owner("b", true, null));

    assertThat(first).isNotEqualTo(sent(sender, "same", STORED));
    assertThat(first.get(Envelope.MARK)).isNotEqualTo(ofAnotherTask.get(Envelope.MARK));
    assertThat(Envelope.mayBeEqual(first, sent(sender, "same", STORED))).isTrue();
    assertThat(Envelope.mayBeEqual(first, sent(sender, "other", STORED))).isFalse();
    assertThat(Envelope.mayBeEqual(first, sent(with(aes("k2", TWO)), "same", STORED))).isTrue();
  }

  @Test
  void onlyALargeValueBecomesABlobAndItIsEncryptedWhateverTheOrderOfTheCodecs() throws IOException {
    Payloads both = with(blobs(), aes("k1", ONE));
    String large = "clear é \" text".repeat(10_000);
    JsonNode value = sent(both, large, DIRECT);

    assertThat(with(blobs()).encode("small", DIRECT)).isEqualTo("small");
    assertThat(value.toString()).hasSizeLessThan(400);
    assertThat(Secrets.contains(Files.readAllBytes(blob(both, value)), "clear")).isFalse();
    assertThat(both.decode(value).asString()).isEqualTo(large);
    assertThat(both.decode(sent(both, "é".repeat(70_000), DIRECT)).asString())
        .isEqualTo("é".repeat(70_000));
  }

  private Path blob(Payloads payloads, JsonNode value) {
    return folder.resolve(payloads.blobsIn(value).get(0));
  }

  @Test
  void aBlobThatIsChangedOrMissingIsNamedAndOnlyAMissingFolderMayPass() throws IOException {
    Payloads payloads = with(blobs());
    JsonNode value = sent(payloads, "x".repeat(200), DIRECT);
    Path blob = blob(payloads, value);

    Files.writeString(blob, "\"y\"");
    assertThatThrownBy(() -> payloads.decode(value))
        .hasMessageContaining(blob.getFileName() + " in folder " + folder + " has been changed");
    Files.delete(blob);
    assertThatThrownBy(() -> payloads.decode(value))
        .hasMessageContaining(blob.getFileName() + " is not in folder " + folder)
        .matches(e -> !Payloads.mayPass((EncodingException) e));
    Files.delete(folder);
    assertThatThrownBy(() -> payloads.decode(value))
        .hasMessageContaining("folder " + folder + " is unavailable")
        .matches(e -> Payloads.mayPass((EncodingException) e));
  }

  @Test
  void tasksThatNeedASharedValueDoNotEachWaitForAStoreThatIsAway() throws IOException {
    Path store = Files.createDirectory(folder.resolve("store"));
    SharedValues values =
        new SharedValues(with(new BlobCodec(new FolderBlobStore(store))), JSON, secrets -> {});
    JsonNode reference = JSON.valueToTree(values.share("text", false));
    Files.move(store, folder.resolve("away"));
    ThrowingCallable read = () -> values.value(reference, JSON.constructType(String.class));

    Throwable first = catchThrowable(read);

    assertThat(first).hasMessageContaining("is unavailable").hasMessageNotContaining("close it");
    assertThatThrownBy(read).cause().as("the failure of the first read").isSameAs(first.getCause());
  }

  @Test
  void aNameInAMessageReachesNoOtherFile() throws IOException {
    Path other = Files.writeString(folder.resolve("other"), "1");
    Payloads payloads = with(blobs());
    JsonNode value =
        Envelope.of(
                List.of(new Envelope.Layer("blob", Map.of("blob", other.toString()))),
                new byte[0],
                false)
            .json();

    assertThatThrownBy(() -> payloads.decode(value))
        .hasMessageContaining("is not the name of a blob");
    assertThat(payloads.blobsIn(value)).isEmpty();
  }

  @Test
  void theAgeOfABlobBeginsWhenItsTaskIsDue() {
    Instant due = Instant.parse("2200-01-01T00:00:00Z");
    JsonNode value = sent(with(blobs()), "x".repeat(200), new Owner("a", false, due));

    assertThat(BlobName.mentionedIn(value.toString()))
        .extracting(BlobName::since)
        .containsOnly(due);
  }

  @Test
  void aUsersValueThatLooksLikeAnEnvelopeStaysAsItIs() {
    Payloads payloads = with(blobs());
    JsonNode lookalike =
        JSON.readTree("{\"" + Envelope.MARK + "\":[{\"name\":\"x\"}],\"data\":\"\"}");

    assertThat(payloads.decode(sent(payloads, lookalike, DIRECT))).isEqualTo(lookalike);
  }

  @Test
  void viewsHideASecretAlsoBehindACodecThatDoesNotEncrypt() {
    Payloads payloads = with(new Reversing());
    JsonNode value = sent(payloads, List.of(new Secret.Value("4111")), DIRECT);

    assertThat(Secrets.hide(value.toString())).endsWith("\"data\":\"[secret]\"}");
    assertThat(payloads.decode(value)).hasToString("[\"4111\"]");
  }

  @Test
  void twoCodecsWithOneNameAreRefused() {
    assertThatThrownBy(() -> with(new Reversing(), new Reversing()))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("is named 'reverse', beside [reverse]");
  }

  private static final class Reversing implements PayloadCodec {
    @Override
    public String name() {
      return "reverse";
    }

    @Override
    public byte[] encode(byte[] body, Map<String, String> headers, Owner owner) {
      return decode(body, headers);
    }

    @Override
    public byte[] decode(byte[] body, Map<String, String> headers) {
      byte[] reversed = new byte[body.length];
      for (int i = 0; i < body.length; i++) {
        reversed[i] = body[body.length - 1 - i];
      }
      return reversed;
    }
  }
}
