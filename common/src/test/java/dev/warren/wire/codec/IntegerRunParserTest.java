package dev.warren.wire.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

class IntegerRunParserTest {

  private static final String[] ODD_ELEMENTS =
      "0|-0|00|01|-01|-|--1|+1|| 1|  1|1 |1 2|1.5|1e3|1a|2147483648|-2147483648|\"1,2\"|[1,2]|]"
          .split("\\|");

  private final Json json = new Json(1_000, List.of());

  @Test
  void aRunEndsBeforeTheFirstElementThatIsNoSmallInteger() {
    byte[] body = "[1,0, -22,999999999,1000000000,4,5,6,7]".getBytes(UTF_8);
    List<Integer> run = new ArrayList<>();
    try (IntegerRunParser parser = (IntegerRunParser) json.mapper().createParser(body)) {
      parser.nextToken();
      parser.nextToken();

      parser.readRun(run::add);

      assertThat(run).containsExactly(0, -22, 999_999_999);
      assertThat(parser.nextIntValue(0)).isEqualTo(1_000_000_000);
    }
  }

  @Test
  void itAcceptsAndRefusesTheSameArraysAsJacksonsOwnParser() {
    Random random = new Random(1);
    for (int i = 0; i < 10_000; i++) {
      String whole = array(random);
      String text = i % 10 == 0 ? whole.substring(0, 1 + random.nextInt(whole.length())) : whole;

      assertThat(read(json.mapper().createParser(text.getBytes(UTF_8))))
          .as(text)
          .isEqualTo(read(json.mapper().createParser(text)));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
  void otherEncodingsAndByteOrderMarksAreStillRecognised(String encoding) {
    for (String text : List.of("[1,2]", "\uFEFF[1,2]")) {
      byte[] body = text.getBytes(Charset.forName(encoding));

      assertThat(read(json.mapper().createParser(body))).hasToString("[1,2]");
    }
  }

  private static String array(Random random) {
    List<String> elements = new ArrayList<>();
    for (int left = random.nextInt(16); left > 0; left--) {
      elements.add(
          random.nextInt(10) == 0
              ? ODD_ELEMENTS[random.nextInt(ODD_ELEMENTS.length)]
              : String.valueOf(random.nextInt() >> random.nextInt(32)));
    }
    return "[" + String.join(random.nextBoolean() ? "," : ", ", elements) + "]";
  }

  private Object read(JsonParser parser) {
    try (parser) {
      parser.nextToken();
      return json.value(parser);
    } catch (JacksonException e) {
      return "refused";
    }
  }
}
