package dev.warren.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.PayloadCodec.Owner;
import dev.warren.Secret;
import dev.warren.payload.AesGcmCodec;
import dev.warren.wire.codec.CheckedValue;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.ValueIdentity;
import dev.warren.wire.codec.ValueReader;
import dev.warren.wire.codec.WireMessage;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Only Java sees the hints of a value. Everybody else, and stored keys, see its plain JSON. */
@NullMarked
class HintedJsonTest {
  private static final List<Object> VALUE =
      List.of(
          Map.of("id", new UUID(1, 2)),
          ZonedDateTime.parse("2030-01-15T09:00+01:00[Europe/Berlin]"),
          7L);
  private static final String PLAIN =
      "[{\"id\":\"00000000-0000-0001-0000-000000000002\"},\"2030-01-15T09:00:00+01:00\",7]";

  private final WireFormat wire = new WireFormat(100_000);

  enum Level {
    LOW("Can wait"),
    HIGH("Urgent");

    private final String label;

    Level(String label) {
      this.label = label;
    }

    @Override
    public String toString() {
      return label;
    }
  }

  enum Swapped {
    LEFT,
    RIGHT;

    @Override
    public String toString() {
      return this == LEFT ? "RIGHT" : "LEFT";
    }
  }

  sealed interface Pay {}

  record Card(String last4) implements Pay {}

  record Voucher(String last4) implements Pay {}

  enum Cash implements Pay {
    COINS
  }

  record Bill(List<Pay> pays, Card exact, @Secret Pay hidden) {}

  private String written(@Nullable Object value) {
    return wire.mapper().writeValueAsString(value);
  }

  private JsonNode tree(String json) {
    return wire.mapper().readTree(json);
  }

  private @Nullable Object read(JsonNode json, Class<?> type) {
    return ValueReader.readInFull(wire.mapper(), json, wire.mapper().constructType(type));
  }

  private static WireMessage fromPython(String body) {
    return new WireMessage(Json.CONTENT_TYPE, "utf-8", null, null, Map.of(), body.getBytes(UTF_8));
  }

  @Test
  void aTaskOnTheBrokerHasPlainArgumentsAndItsHintsBesideThem() {
    Object argument = requireNonNull(CheckedValue.of(VALUE, null));
    WireMessage message = wire.writeTask(TaskMessage.of("1", "t", List.of(argument), Map.of()));
    TaskMessage task = requireNonNull(wire.readTask(message).value());

    assertThat(new String(message.body(), UTF_8)).startsWith("[[" + PLAIN + "],{},{");
    assertThat(read((JsonNode) requireNonNull(task.args().getFirst()), Object.class))
        .isEqualTo(VALUE);
    assertThat(wire.writeTask(task).body()).isEqualTo(message.body());
  }

  @Test
  void aChunkOfBareNumbersIsTheSameMessageWithOrWithoutWritingTheirWrappers() {
    List<?> items = Stream.of(1L, 2L, 3, 0.5).map(one -> CheckedValue.of(one, null)).toList();
    WireMessage message = wire.writeTask(ChunkMessage.ofMany("1", "t", items, false));
    List<?> trees = items.stream().map(one -> tree(written(one))).toList();

    assertThat(message.body())
        .asString(UTF_8)
        .contains("\"it\":[1,2,3,0.5]")
        .isEqualTo(
            new String(wire.writeTask(ChunkMessage.ofMany("1", "t", trees, false)).body(), UTF_8));
  }

  @SuppressWarnings("NullableOptional") // it is what must arrive
  record Open(
      @Nullable Optional<String> unset,
      Optional<String> empty,
      Optional<Object> any,
      Collection<Long> set,
      Collection<Long> list,
      Iterable<String> iterable,
      Map<String, Object> facts) {}

  @Test
  void optionalsAndSetsArriveAsTheyLeftWhereTheDeclaredTypeLeavesThatOpen() {
    Open open =
        new Open(
            null,
            Optional.empty(),
            Optional.of(7L),
            Set.of(1L),
            List.of(1L, 1L),
            Set.of("a"),
            Map.of("some", Optional.of(7L), "none", Optional.empty()));

    assertThat(read(tree(written(CheckedValue.of(open, null))), Open.class)).isEqualTo(open);
    for (Object value : List.of(Optional.of(7L), Optional.of(Set.of("a")), Optional.empty())) {
      JsonNode byName = tree(written(CheckedValue.of(value, null)));
      assertThat(Arrays.asList(read(byName, Object.class), read(byName, Optional.class)))
          .containsExactly(value, value);
    }
    assertThat(read(tree("{\"unset\":null}"), Open.class))
        .hasFieldOrPropertyWithValue("unset", Optional.empty());
  }

  @Test
  void anItemOnTheBrokerIsPlainAndHasItsHintsInAHeader() {
    WireMessage message = wire.writeItemForBroker(CheckedValue.of(VALUE, null));

    assertThat(message.body()).asString(UTF_8).isEqualTo(PLAIN);
    assertThat(wire.readItem(message, wire.mapper().constructType(Object.class)).value())
        .isEqualTo(Optional.of(VALUE));
  }

  @Test
  void aViewHasNoHintsEvenIfItsTextIsCutOff() {
    String hinted = written(CheckedValue.of(VALUE, null));
    String both = "[%s,%s]".formatted(hinted, hinted);

    assertThat(Secrets.hide(both)).isEqualTo("[%s,%s]", PLAIN, PLAIN);
    assertThat(Secrets.hide(tree(both))).hasToString("[%s,%s]", PLAIN, PLAIN);
    assertThat(Secrets.hide(both.substring(0, both.length() - 20)))
        .isEqualTo("[%s,%s", PLAIN, PLAIN);
  }

  @Test
  void anEditKeepsTheHintsOfTheValuesThatItLeavesAlone() {
    JsonNode earlier = tree("[%1$s,%1$s]".formatted(written(CheckedValue.of(7L, null))));

    assertThat(read(Secrets.restore(tree("[7,8]"), earlier), Object.class))
        .isEqualTo(List.of(7L, 8));
  }

  @Test
  void theHintsOfAListOfOneClassDoNotGrowWithIt() {
    List<Long> ids = LongStream.range(0, 1000).boxed().toList();

    assertThat(written(CheckedValue.of(ids, null))).hasSizeLessThan(written(ids).length() + 60);
  }

  /** Writes and reads a value with hints. */
  static final class Program {
    static void main() {
      HintedJsonTest test = new HintedJsonTest();
      var _ = test.read(test.tree(test.written(CheckedValue.of(VALUE, null))), Object.class);
    }
  }

  @Test
  void aProgramWithoutTheModuleOfSqlHasHintsToo() throws Exception {
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--limit-modules=java.xml",
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(program.getInputStream().readAllBytes(), UTF_8);

    assertThat(program.waitFor()).as(output).isZero();
  }

  @Test
  void aHintCannotNameAClass() {
    JsonNode hinted = tree("{\"__warren_value__\":\"a\",\"types\":\"java.lang.StringBuilder\"}");

    assertThatThrownBy(() -> read(hinted, Object.class)).hasMessageContaining("would misread it");
  }

  @Test
  void javaMayReadAPartOfWhatPythonHasWrittenAndOfNothingElse() {
    String card = "{\"last4\":\"4242\",\"brand\":\"Visa\"}";
    String reply = "{\"task_id\":\"1\",\"status\":\"SUCCESS\",\"result\":%s}".formatted(card);
    Object result = requireNonNull(wire.readReply(fromPython(reply)).value()).result();

    assertThat(read((JsonNode) requireNonNull(result), Card.class)).isEqualTo(new Card("4242"));
    assertThat(wire.readItem(fromPython(card), wire.mapper().constructType(Card.class)).value())
        .isEqualTo(Optional.of(new Card("4242")));
    assertThatThrownBy(() -> read(tree(card), Card.class)).hasMessageContaining("'brand'");
  }

  @Test
  void restAndCeleryNameTheSubtypeOfASealedInterfaceInAMember() {
    assertThat(read(tree("{\"last4\":\"1\",\"@type\":\"Card\"}"), Pay.class))
        .isEqualTo(new Card("1"));
    assertThatThrownBy(() -> read(tree("{\"last4\":\"1\"}"), Pay.class))
        .hasMessageContaining("\"@type\", one of [Card, Voucher, Cash]");
  }

  @Test
  void anEnumTravelsByNameAndAStoredLabelKeepsItsMeaning() {
    assertThat(written(Map.of(Level.LOW, Level.HIGH))).isEqualTo("{\"LOW\":\"HIGH\"}");
    assertThat(wire.mapper().readerForMapOf(Level.class).<Object>readValue("{\"a\":\"Urgent\"}"))
        .isEqualTo(Map.of("a", Level.HIGH));
    assertThat(read(tree("\"RIGHT\""), Swapped.class)).isEqualTo(Swapped.LEFT);
    assertThat(read(tree(written(Swapped.LEFT)), Swapped.class)).isEqualTo(Swapped.LEFT);
  }

  /** Stored unique keys and fingerprints are digests of this very text. */
  @Test
  void theComparedCopyIsSortedAndHasLabelsAlsoWhenItIsEncrypted() {
    String stored = "[[\"a\",\"b\"],{\"Can wait\":\"Urgent\"},7]";
    Object value =
        CheckedValue.of(
            List.of(new LinkedHashSet<>(List.of("b", "a")), Map.of(Level.LOW, Level.HIGH), 7L),
            null);
    JsonNode clear = tree(written(wire.compared(value)));

    assertThat(HintedJson.compared(clear)).hasToString(stored);
    assertThat(HintedJson.plain(clear)).hasToString("[[\"b\",\"a\"],{\"LOW\":\"HIGH\"},7]");

    Payloads payloads = wire.payloads();
    payloads.add(
        new AesGcmCodec("k", Map.of("k", Base64.getEncoder().encodeToString(new byte[32]))));
    Owner owner = new Owner("1", true, null);
    JsonNode earlier = tree(written(payloads.encode(tree(stored), owner)));
    JsonNode other = tree(written(payloads.encode(List.of(), owner)));
    for (JsonNode encrypted :
        List.of(
            tree(written(payloads.encode(wire.compared(value), owner))),
            payloads.cipher("1").value(clear))) {
      assertThat(Envelope.mayBeEqual(HintedJson.compared(encrypted), earlier)).isTrue();
      assertThat(Envelope.mayBeEqual(HintedJson.compared(encrypted), other)).isFalse();
      assertThat(HintedJson.plain(payloads.decode(encrypted))).isEqualTo(HintedJson.plain(clear));
    }
  }

  @Test
  void aViewNamesEachSubtypeThatACallerWouldHaveToName() {
    Card card = new Card("1");
    String bill = written(CheckedValue.of(new Bill(List.of(card, Cash.COINS), card, card), null));
    String pays = "[{'@type':'Card','last4':'1'},{'@type':'Cash','@value':'COINS'}]";
    String shown =
        "{'pays':%s,'exact':{'last4':'1'},'hidden':'[secret]'}".formatted(pays).replace('\'', '"');

    assertThat(Secrets.hide(bill)).isEqualTo(shown);
    assertThat(Secrets.hide(tree(bill))).hasToString(shown);
    assertThat((Pay[]) read(tree(shown).path("pays"), Pay[].class))
        .containsExactly(card, Cash.COINS);
    assertThat(read(tree(shown).at("/pays/0"), Card.class)).isEqualTo(card);
    assertThat(Secrets.restore(tree(shown), tree(bill))).isEqualTo(tree(bill));
  }

  @Test
  void anEngineThatEncryptsACallKeepsItsIdentity() {
    WireFormat engine = new WireFormat(100_000);
    engine
        .payloads()
        .add(new AesGcmCodec("k", Map.of("k", Base64.getEncoder().encodeToString(new byte[32]))));
    List<JsonNode> sealed =
        Stream.of(new Card("1"), new Card("1"), new Voucher("1"))
            .map(pay -> tree(written(wire.compared(CheckedValue.of(pay, null)))))
            .map(engine.payloads().cipher("1")::value)
            .toList();
    JsonNode older = engine.payloads().cipher("1").value(tree("{\"last4\":\"1\"}"));

    assertThat(ValueIdentity.mayBeSame(sealed.get(0), sealed.get(1))).isTrue();
    assertThat(ValueIdentity.mayBeSame(sealed.get(0), sealed.get(2))).isFalse();
    assertThat(ValueIdentity.mayBeSame(sealed.get(0), older)).isTrue();
  }
}
