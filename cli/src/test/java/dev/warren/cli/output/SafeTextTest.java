package dev.warren.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.warren.cli.api.JsonText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;

/** What users wrote stays text, in a spreadsheet and in a terminal. */
class SafeTextTest {

  static Stream<Arguments> cells() {
    return Stream.of(
        arguments("=1+1", "'=1+1"),
        arguments("+cmd", "'+cmd"),
        arguments("-2+3", "'-2+3"),
        arguments("@SUM(A1)", "'@SUM(A1)"),
        arguments("  =1", "'  =1"),
        arguments("\t=1", "\t'=1"),
        arguments("\r=1", "?=1"),
        arguments("a;=1", "a;'=1"),
        arguments("a\r\n=1", "\"a\n'=1\""),
        arguments("\"=1", "\"'\"\"=1\""),
        arguments("=A(1,2)", "\"'=A(1,2)\""),
        arguments("-1.5", "-1.5"),
        arguments("a=b-c", "a=b-c"),
        arguments("Müller 日本 😀", "Müller 日本 😀"));
  }

  @ParameterizedTest
  @MethodSource("cells")
  void noCellIsAFormula(String text, String cell) {
    assertThat(written(Format.CSV, text)).isEqualTo("note\n" + cell + "\n");
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        0x07, 0x08, 0x0d, 0x1b, 0x7f, 0x85, 0x9b, 0x9d, 0x61c, 0x200f, 0x2028, 0x202e, 0x2066,
        0xd800
      })
  void noFormatPassesACharacterThatSteersATerminal(int character) {
    String text = "a" + Character.toString(character) + "b";

    for (Format format : List.of(Format.TABLE, Format.CSV, Format.ID)) {
      assertThat(written(format, text)).as("%s", format).endsWith("a?b\n");
    }
    for (Format format : List.of(Format.JSON, Format.NDJSON)) {
      String json = written(format, text);
      assertThat(json).as("%s", format).matches("[ -~]*\n");
      assertThat(JsonText.parse(json).findValue("note").asString()).isEqualTo(text);
    }
  }

  private static String written(Format format, String note) {
    StringWriter text = new StringWriter();
    new Output(new PrintWriter(text), format, new Terminal(false, Integer.MAX_VALUE, false))
        .list(
            List.of(JsonNodeFactory.instance.objectNode().put("note", note)),
            null,
            Column.of("note"),
            "note");
    return text.toString();
  }
}
