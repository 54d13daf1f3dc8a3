package dev.warren.cli.command;

import dev.warren.cli.exit.CliException;
import dev.warren.cli.output.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import picocli.CommandLine.Option;

/**
 * The question before something is deleted or repeated. Without a terminal, {@code --yes} must
 * answer it.
 */
final class Confirmation {

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask")
  private boolean yes;

  boolean isGiven() {
    return yes;
  }

  /**
   * Asks the user.
   *
   * @throws CliException if the user does not agree
   */
  void require(ApiCommand command, String question) {
    if (yes) {
      return;
    }
    if (!Terminal.canAsk()) {
      throw CliException.usage(question + " Confirm with --yes");
    }
    command.note(question + " [y/N]");
    try {
      String answer =
          new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())).readLine();
      if (answer == null || !answer.strip().matches("(?i)y|yes")) {
        throw CliException.failure("nothing was changed");
      }
    } catch (IOException e) {
      throw CliException.failure("nothing was changed: " + e.getMessage());
    }
  }

  /** For a command that scripts run without {@code --yes}: they get a warning, and go on. */
  void askOrWarn(ApiCommand command, String fact, String question) {
    if (Terminal.canAsk()) {
      require(command, fact + " " + question);
    } else if (!yes) {
      command.note(fact);
    }
  }
}
