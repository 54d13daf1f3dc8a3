package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Output;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Parameters;

/** The ids that a command is given. Each gets its own outcome. */
final class GivenIds {

  @Parameters(paramLabel = "ID", arity = "1..*")
  private List<String> ids;

  /** Returns the ids without what {@code $(cat ids.txt)} keeps of a file from Windows. */
  List<String> all() {
    return ids.stream()
        .map(id -> id.replace("\uFEFF", "").strip())
        .filter(id -> !id.isEmpty())
        .toList();
  }

  /**
   * Sends a request for each id, and writes its answer or failure. Returns the highest exit code.
   */
  int each(ApiCommand command, Function<String, Answer> request) {
    int exitCode = ExitCode.DONE;
    var _ = command.api(); // wrong settings are no outcome of an id
    try (Output.Series answers = command.output().series()) {
      for (String id : all()) {
        if (exitCode == ExitCode.UNAVAILABLE) { // each further request would wait for its timeout
          command.note(id + ": not tried, because the producer is unavailable");
          continue;
        }
        try {
          Answer answer = request.apply(ShortId.path(command.api(), id));
          answers.add(answer.json(), answer.text());
        } catch (CliException e) {
          exitCode = Math.max(exitCode, command.noteFailure(id, e));
        }
      }
    }
    return exitCode;
  }
}
