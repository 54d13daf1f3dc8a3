package dev.warren.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Secret;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenSettings;
import dev.warren.engine.accept.RequestFixture;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.payload.AesGcmCodec;
import dev.warren.schedule.DurationText;
import dev.warren.schedule.RateText;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.RefusalException;
import dev.warren.wire.StrictJson;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.WireMessage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Each input gives a value or a clear refusal. {@code CronTicksFuzzTest} does the same for cron
 * expressions, and {@code StepStoreContract} for the requests of steps.
 */
@Tag("slow")
class ParserFuzzTest {

  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  private static boolean isTaken(Class<? extends RuntimeException> refusal, Runnable reading) {
    try {
      reading.run();
      return true;
    } catch (RuntimeException e) {
      if (!refusal.isInstance(e)) {
        throw e;
      }
      assertThat(e.getMessage()).isNotBlank();
      return false;
    }
  }

  @Test
  void entriesOfTheIntake() {
    TaskReader reader =
        RequestFixture.tasks(WarrenSettings.defaults(), Clock.fixed(NOW, ZoneOffset.UTC));
    String entry =
        "{'id':'019b0000-0000-7000-8000-000000000001','task':'t','args':[1,{'a':'b'}],'kwargs':{'k':2.5},'options':{%s}}";
    List<String> valid =
        Stream.of(
                "'eta':'2030-01-02T00:00:00Z','expires':'2030-01-03T00:00:00Z','priority':3,'softTimeLimit':1.5,'timeLimit':20",
                "'countdown':5,'expires':60,'maxRetries':2,'labels':{'a':'b'},'headers':{'h':'v'}",
                "'key':'k','weight':2,'inOrder':'strict','limits':['a','b'],'unique':{'key':'u','within':'1h'}",
                "'debounce':{'key':'d','quiet':'PT2S','longest':60}",
                "'unique':{'until':'started'},'onFailure':{'task':'f','args':[1],'options':{'priority':1,'key':7}}")
            .map(options -> entry.formatted(options).replace('\'', '"'))
            .toList();

    Mutator.fuzz(
        5_000,
        valid,
        text -> {
          byte[] bytes = text.getBytes(UTF_8);
          return IntakeFormat.id(bytes) != null
              && isTaken(
                  RefusalException.class,
                  () -> reader.readEntry((ObjectNode) StrictJson.read(bytes), NOW));
        });
  }

  @Test
  void envelopesAndMarksOfSecrets() {
    WireFormat wire = new WireFormat(1 << 20);
    wire.payloads().add(new AesGcmCodec("k1", Map.of("k1", "A".repeat(43) + "=")));
    // The cipher text is fixed, so that a seed gives the same inputs in each run.
    String encrypted =
        """
        {"__warren_codecs__":[{"name":"aes-gcm","headers":{"key":"k1","fingerprint":"k1:Qqgipgqk7CUp8aIR1gDPOQ"}}],
         "data":"3zrOhWVyX0zmDZwYz4hVreZHZOopJZtnwIDKZt2SAQqqihmzXbx7cgHN5R3tMR80WcVQ"}\
        """;
    List<String> valid =
        List.of(
            encrypted,
            "[1,{\"a\":%s}]"
                .formatted(wire.mapper().writeValueAsString(new Secret.Value(List.of(1, "b")))),
            Envelope.of(List.of(), "{\"a\":1e3}".getBytes(UTF_8), true).json().toString());

    Mutator.fuzz(
        5_000,
        valid,
        text -> {
          Secrets.hide(text);
          JsonNode value =
              wire.intake()
                  .body(
                      new WireMessage(
                          Json.CONTENT_TYPE, "utf-8", null, null, Map.of(), text.getBytes(UTF_8)))
                  .value();
          if (value == null) {
            return false;
          }
          Secrets.hide(value);
          Envelope.mayBeEqual(value, wire.mapper().readTree(encrypted));
          return isTaken(EncodingException.class, () -> wire.payloads().decode(value));
        });
  }

  @Test
  void searches() {
    TaskFilterReader reader = new TaskFilterReader("q", NOW);

    Mutator.fuzz(
        10_000,
        List.of(
            "mail task:mail.* -queue:slow,\"a b\" state:failed",
            "attempts:>1 attempts:2..5 label:env -label.customer:\"a, b\",c",
            "submitted:<2h submitted:1d..7d submitted:2029-12-01..2029-12-02T10:00:00Z",
            "run:>500ms wait:1s..1.5m id:019b0000-0000-7000-8000-000000000001"),
        text -> isTaken(RefusalException.class, () -> reader.read(text)));
  }

  @Test
  void durations() {
    Mutator.fuzz(
        10_000,
        List.of("500ms", "10", "1.5h", "1h 30m", "7 days", "P1DT2H3.5S"),
        text -> {
          Duration time = DurationText.parse(text, ChronoUnit.SECONDS);
          if (time != null && !time.isNegative() && time.toDays() < 1_000_000_000) {
            assertThat(DurationText.parse(DurationText.of(time))).isEqualTo(time);
          }
          return time != null;
        });
  }

  @Test
  void rates() {
    Mutator.fuzz(
        3_000,
        List.of("100/s", "0.5", "10 per hour", "500/3600s", "1000000/d", "7/1.5 min"),
        text -> {
          RateText rate = RateText.parse(text);
          if (rate != null) {
            assertThat(rate.perSecond()).isFinite().isNotNegative();
          }
          return rate != null;
        });
  }
}
