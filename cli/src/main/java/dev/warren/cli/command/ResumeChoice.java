package dev.warren.cli.command;

import dev.warren.cli.api.Api;
import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.CliException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a resume, for tasks that have begun steps after their failure. */
final class ResumeChoice {
  @Option(
      names = "--from",
      paramLabel = "STEP",
      description = "Drop this step and all later ones, and run them again")
  private @Nullable String from;

  @Option(names = "--keep", description = "Repeat only the failure, and keep the later steps")
  private boolean keeps;

  /** Returns the query of a request for one task, which may be empty. */
  String query() {
    requireOne();
    return from != null ? "?from=" + Api.encoded(from) : keeps ? "?keep=true" : "";
  }

  /** Returns the members of a bulk request, as JSON texts. */
  Map<String, String> members() {
    requireOne();
    return from != null
        ? Map.of("from", JsonText.quoted(from))
        : keeps ? Map.of("keep", "true") : Map.of();
  }

  private void requireOne() {
    CliException.refuseIf(from != null && keeps, "give either --from or --keep");
  }
}
