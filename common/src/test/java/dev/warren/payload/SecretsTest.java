package dev.warren.payload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.warren.Calls;
import dev.warren.Secret;
import dev.warren.TaskApi;
import dev.warren.TaskCall;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.PythonText;
import dev.warren.wire.codec.Secrets;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class SecretsTest {

  private static final WireFormat WIRE = new WireFormat(10_000);
  private static final JsonMapper JSON = WIRE.mapper();

  record Card(
      String holder,
      @Secret @JsonProperty("no") String number,
      @Secret @JsonFormat(pattern = "dd.MM.uuuu") LocalDate until,
      @Secret BigDecimal limit,
      @Secret @JsonInclude(JsonInclude.Include.NON_DEFAULT) int pin) {}

  record Wallet(@Secret List<Card> cards, String name) {}

  @TaskApi
  interface Payments {
    void charge(long order, @Secret byte[] token, @Secret String... codes);
  }

  private static final Card CARD =
      new Card("Ada", "4111", LocalDate.of(2030, 1, 2), new BigDecimal("1.10"), 7);

  @Test
  void aSecretComponentIsHiddenAndArrivesWithItsOwnFormat() {
    String json = JSON.writeValueAsString(CARD);

    assertThat(JSON.readTree(Secrets.hide(json)))
        .isEqualTo(
            JSON.readTree(
                """
                {"holder": "Ada", "no": "[secret]", "until": "[secret]", "limit": "[secret]", "pin": "[secret]"}
                """));
    assertThat(Secrets.reveal(JSON.readTree(json)).get("until").asString()).isEqualTo("02.01.2030");
    assertThat(JSON.treeToValue(Secrets.reveal(JSON.readTree(json)), Card.class)).isEqualTo(CARD);
    assertThat(JSON.writeValueAsString(new Card("Ada", "1", CARD.until, CARD.limit, 0)))
        .doesNotContain("pin");
  }

  @Test
  void anItemOfAQueueArrivesWithSecretsInsideSecrets() {
    Wallet wallet = new Wallet(List.of(CARD), "mine");

    assertThat(
            WIRE.<Wallet>readItem(WIRE.writeItem(wallet), JSON.constructType(Wallet.class)).value())
        .contains(wallet);
  }

  @Test
  void jsonThatIsCutOffAnywhereShowsNoPartOfASecret() {
    String json = JSON.writeValueAsString(List.of(1, new Secret.Value("4111 1111 1111 1111")));
    String content = JSON.readTree(json).at("/1/" + Secrets.MARK).asString();

    for (int length = json.indexOf(content); length <= json.length(); length++) {
      assertThat(Secrets.hide(json.substring(0, length)))
          .isIn("[1,\"[secret]\"", "[1,\"[secret]\"]");
    }
  }

  @Test
  void aUsersObjectThatOnlyResemblesAMarkStaysValidJson() {
    for (String rest : List.of("\"YQ==\",\"more\":1}", "\"a\\\"}\"}", "7}")) {
      String json = "{\"" + Secrets.MARK + "\":" + rest;

      assertThat(Secrets.hide(json)).isEqualTo(json);
      assertThat(Secrets.reveal(JSON.readTree(json))).hasToString(json);
    }
  }

  @Test
  void anEventShowsNoSecretOfAResult() {
    assertThat(PythonText.of(List.of(Optional.of(CARD), new Secret.Value("4111")), 1000))
        .contains("'holder': 'Ada'", "'no': '[secret]'")
        .doesNotContain("4111");
  }

  @Test
  void aTypedCallWrapsItsSecretParametersAndStaysAValue() {
    Calls<Payments> payments = Calls.of(Payments.class);
    TaskCall<Void> call = payments.run(api -> api.charge(7, new byte[] {1}, "a", "b"));

    assertThat(call.args()).hasToString("[7, [secret], [secret], [secret]]");
    assertThat(call)
        .isEqualTo(payments.run(api -> api.charge(7, new byte[] {1}, "a", "b")))
        .isNotEqualTo(payments.run(api -> api.charge(7, new byte[] {2}, "a", "b")));
  }

  @Test
  void anEditGetsItsSecretsBackUnlessTheirListHasChangedItsLength() {
    JsonNode earlier = JSON.valueToTree(List.of(new Secret.Value("a"), new Secret.Value("b"), 1));

    JsonNode edited = Secrets.restore(JSON.readTree("[\"[secret]\", \"new\", 2]"), earlier);

    assertThat(Secrets.reveal(edited)).hasToString("[\"a\",\"new\",2]");
    assertThat(Secrets.hide(edited)).hasToString("[\"[secret]\",\"[secret]\",2]");
    assertThat(Secrets.restore(JSON.readTree("[\"[secret]\", 1]"), earlier))
        .hasToString("[\"[secret]\",1]");
  }
}
