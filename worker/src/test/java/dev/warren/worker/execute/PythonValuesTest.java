package dev.warren.worker.execute;

import static dev.warren.worker.outcome.Outcomes.result;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import dev.warren.worker.CeleryProperties.Results;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.reflect.TypeSchema;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Python sends comes back as it was. */
class PythonValuesTest {
  private static final WireFormat WIRE = new WireFormat(10_000);
  private static final ScheduledExecutorService TIMER = Executors.newScheduledThreadPool(1);
  private static final String DECIMAL =
      "{'__type__':'decimal','__value__':'1234567890.123456789012'}";

  @AfterAll
  static void stop() {
    TIMER.shutdownNow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          decimal | {'__type__':'decimal','__value__':'1234567890.123456789012'}
          decimal | {'__type__':'decimal','__value__':'19.90'}
          instant | {'__type__':'datetime','__value__':'2030-01-02T03:04:05.000006+00:00'}
          local   | {'__type__':'datetime','__value__':'2030-01-02T03:04:05.000000'}
          date    | {'__type__':'date','__value__':'2030-01-02'}
          time    | {'__type__':'time','__value__':'03:04:00.000000'}
          uuid    | {'__type__':'uuid','__value__':{'hex':'0123456789abcdef0123456789abcdef'}}
          pays    | [{'@type':'Card','fee':{'__type__':'decimal','__value__':'0.10'},'rate':0.1},{'@type':'Cash','@value':'COINS'}]
          bytes   | {'__type__':'base64','__value__':'/wA='}
          order   | {'prices':[{'__type__':'decimal','__value__':'0.10'}],'weight':0.1,'day':'02.01.2030'}
          """)
  void aTypedValueReturnsWithItsType(String task, String value) {
    assertThat(echo(Results.TYPED, "python", task, value)).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource({
    "TEXT,  python,         '''1234567890.123456789012'''",
    "TYPED, warren.reply.1, 1234567890.123456789012"
  })
  void noDigitIsLostInAnyForm(Results results, String caller, String expected) {
    assertThat(echo(results, caller, "decimal", DECIMAL)).isEqualTo(expected);
  }

  @Test
  void onlyADecimalThatAFloatWouldRoundIsTypedByDefault() {
    assertThat(echo(Results.JSON, "python", "decimal", "19.90")).isEqualTo("19.90");
    assertThat(echo(Results.JSON, "python", "decimal", DECIMAL))
        .isEqualTo(echo(Results.TYPED, "python", "decimal", DECIMAL));
  }

  @Test
  void theArgumentsOfALaterStepStayTyped() {
    String eta = "{'__type__':'datetime','__value__':'2030-01-02T03:04:05+00:00'}";
    TaskMessage first =
        read(
            "first",
            "[[],{},{'chain':[{'task':'py','args':[%s],'options':{'eta':%s}}]}]"
                .formatted(DECIMAL, eta));

    var step = first.canvas().chain().get(0);
    assertThat(text(step.args())).isEqualTo("[" + DECIMAL + "]");
    assertThat(text(step.options())).startsWith("{'eta':'2030-01-02T03:04:05");
  }

  private static String echo(Results results, String caller, String task, String value) {
    TaskRegistry registry = new TaskRegistry(WIRE, Map.of(), results);
    for (Method method : Echoes.class.getDeclaredMethods()) {
      registry.register(method.getName(), new Echoes(), method);
    }
    TaskMessage message = read(task, "[[" + value + "],{},null]").replyingTo(caller);
    Outcome outcome = new ThreadExecutor(registry, TIMER).run(message, () -> false, report -> {});
    assertThat(outcome.error()).isNull();
    return text(Objects.requireNonNull(result(outcome)));
  }

  private static String text(Object value) {
    return new String(WIRE.writeItem(value).body(), StandardCharsets.UTF_8).replace('"', '\'');
  }

  private static TaskMessage read(String task, String body) {
    byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    Map<String, Object> headers = Map.of("id", "1", "task", task);
    return Objects.requireNonNull(
        WIRE.readTask(new WireMessage("application/json", "utf-8", "1", null, headers, bytes))
            .value());
  }

  public record Order(
      List<BigDecimal> prices, double weight, @JsonFormat(pattern = "dd.MM.uuuu") LocalDate day) {}

  public sealed interface Pay {}

  public record Card(BigDecimal fee, double rate) implements Pay {}

  public enum Cash implements Pay {
    COINS
  }

  @Test
  void theSchemaOfASealedTypeHasTheNamesThatACallerMustSend() {
    assertThat(text(TypeSchema.of(WIRE.mapper().constructType(Pay.class), WIRE.mapper())))
        .contains("'@type':{'type':'string','enum':['Card','Cash']}");
  }

  static class Echoes {
    public List<Pay> pays(List<Pay> value) {
      return value;
    }

    public BigDecimal decimal(BigDecimal value) {
      return value;
    }

    public Instant instant(Instant value) {
      return value;
    }

    public LocalDateTime local(LocalDateTime value) {
      return value;
    }

    public LocalDate date(LocalDate value) {
      return value;
    }

    public LocalTime time(LocalTime value) {
      return value;
    }

    public UUID uuid(UUID value) {
      return value;
    }

    public byte[] bytes(byte[] value) {
      return value;
    }

    public Order order(Order value) {
      return value;
    }
  }
}
