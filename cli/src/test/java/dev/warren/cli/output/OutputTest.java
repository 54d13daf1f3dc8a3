package dev.warren.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.cli.api.JsonText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** People get tables, programs get data that they can parse. */
class OutputTest {

  private static final String ROW =
      "{\"id\":\"a\",\"task\":\"say \\\"hi\\\", twice\",\"size\":12345678901234567890,\"worker\":null}";

  private final StringWriter text = new StringWriter();

  @Test
  void aTerminalGetsATableWithinItsWidth() {
    write(null, new Terminal(true, 20, false));

    assertThat(text.toString().lines())
        .containsExactly("ID  TASK           …", "a   say \"hi\", twice…");
  }

  @Test
  void aProgramGetsOneJsonObjectPerLine() {
    write(null, new Terminal(false, Integer.MAX_VALUE, false));

    assertThat(text.toString()).isEqualToIgnoringNewLines(ROW);
  }

  @Test
  void csvQuotesWhatNeedsQuotes() {
    write(Format.CSV, new Terminal(true, 20, false));

    assertThat(text.toString().lines())
        .containsExactly("id,task,size", "a,\"say \"\"hi\"\", twice\",12345678901234567890");
  }

  @Test
  void idsAreReadyForXargs() {
    write(Format.ID, new Terminal(true, 20, false));

    assertThat(text.toString()).isEqualToIgnoringNewLines("a");
  }

  @Test
  void controlCharactersOfTasksCannotSteerTheTerminal() {
    assertThat(SafeText.line("a\u001b[2Jb\nc")).isEqualTo("a?[2Jb?c");
  }

  @Test
  void anErrorShowsItsFirstLineWithText() {
    JsonNode row = JsonText.parse("{\"error\": {\"type\": \"E\", \"message\": \"\\nno\\nluck\"}}");

    assertThat(new Column("error", false).forPeople(row)).isEqualTo("E: no");
  }

  @Test
  void headingsAreWords() {
    assertThat(Column.of("maxLength", "submittedAt", "slots.all", "slots.busy", "paused.since"))
        .map(Column::heading)
        .containsExactly("MAX LENGTH", "SUBMITTED", "SLOTS", "BUSY", "PAUSED SINCE");
  }

  @Test
  void peopleSeeWarrensOwnListsAsWordsAndUsersValuesAsJson() {
    JsonNode row =
        JsonText.parse(
            """
            {"matches": {"value": 18, "exact": false}, "skipped": {"undo": 2, "retried": 1},
             "limits": ["crm", "mail"], "result": ["a"]}
            """);

    assertThat(Column.of("matches", "skipped", "limits", "result"))
        .map(column -> column.forPeople(row))
        .containsExactly("more than 18", "undo 2, retried 1", "crm, mail", "[\"a\"]");
  }

  private void write(Format format, Terminal terminal) {
    JsonNode row = JsonText.parse(ROW);
    new Output(new PrintWriter(text, true), format, terminal)
        .list(List.of(row), null, Column.of("id", "task", "size"), "id");
  }
}
