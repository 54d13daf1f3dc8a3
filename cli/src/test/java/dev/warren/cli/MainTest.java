package dev.warren.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class MainTest {

  private static String errorOf(String... words) {
    StringWriter errors = new StringWriter();
    CommandLine line = Main.commandLine(words);
    line.setErr(new PrintWriter(errors, true));
    line.execute(words);
    return errors.toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "+2"})
  void slotsAreGivenWithTheirSign(String change) {
    assertThat(errorOf("worker", "pool", "name", change, "--url", "http://127.0.0.1:1"))
        .contains("no answer from the producer");
  }

  @Test
  void argumentsOfOtherProgramsArePassedOn() {
    assertThat(errorOf("ctl", "list_queues", "--online")).doesNotContain("Picocli");
  }

  @Test
  void aMistypedCommandOrOptionGetsASuggestion() {
    assertThat(errorOf("docter")).contains("Did you mean warren doctor?");
    assertThat(errorOf("task", "cancle", "1")).contains("Did you mean warren task cancel?");
    assertThat(errorOf("task", "list", "--serach", "x")).contains("warren task list --search?");
    assertThat(errorOf("task", "lsit")).contains("Did you mean warren task list?");
    assertThat(errorOf("frobnicate")).doesNotContain("Did you mean");
  }

  @Test
  void theProducerMayBeNamedBeforeTheCommand() {
    for (String words :
        List.of("--url URL task list", "--url=URL task get -- 1", "--profile p --url URL doctor")) {
      String[] args = words.split(" ", -1);
      assertThat(Main.commandLine(args).parseArgs(args).asCommandLineList())
          .last()
          .returns("URL", command -> command.getParseResult().matchedOptionValue("--url", ""));
    }
  }

  @Test
  void anotherOptionBeforeItsCommandIsToldItsPlace() {
    assertThat(errorOf("--state", "failed", "task", "list")).contains("follow the command");
    assertThat(errorOf("doctor", "--uri", "x")).doesNotContain("follow the command");
  }

  @Test
  void theHelpGroupsItsCommands() {
    assertThat(Main.commandLine().getUsageMessage())
        .containsSubsequence(
            "Run Warren:",
            "  up ",
            "Work with tasks:",
            "  bulk ",
            "Find a problem:",
            "  doctor ",
            "Set up:")
        .doesNotContain("warm-up", "%n");
  }

  @Test
  void slotsWithoutASignAreRefused() {
    assertThat(errorOf("worker", "pool", "name", "2")).contains("+2 or -1");
    assertThat(errorOf("worker", "pool", "name", "--frobnicate")).contains("+2 or -1");
  }
}
