package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.api.ApiSettings;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.installation.Installation;
import dev.warren.cli.installation.ShellWord;
import dev.warren.cli.output.Column;
import dev.warren.cli.output.Format;
import dev.warren.cli.output.Output;
import dev.warren.cli.output.SafeText;
import dev.warren.cli.output.StatusLine;
import dev.warren.cli.output.Terminal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** A command that calls a producer: its common options. */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
abstract class ApiCommand implements Callable<Integer> {

  @Spec CommandSpec spec;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "table, json, ndjson, csv or id. Default: table on a terminal, else JSON")
  private @Nullable Format format;

  @Option(names = "--wide", description = "Do not cut the lines of tables")
  private boolean wide;

  @Option(
      names = "--url",
      paramLabel = "URL",
      description = "The producer's address. Default: WARREN_URL, or the stack that up has started")
  private @Nullable String url;

  @Option(
      names = "--profile",
      paramLabel = "NAME",
      description = "The profile in ~/.config/warren/config.properties")
  private @Nullable String profile;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      defaultValue = "30s",
      description = "The limit of a request. Default: 30s")
  Duration timeout;

  @Option(
      names = {"-v", "--verbose"},
      description = "Log the requests to standard error")
  private boolean verbose;

  private @Nullable Api api;

  /** Returns the producer's API. */
  final Api api() {
    if (api == null) {

      ApiSettings settings =
          ApiSettings.find(
              url,
              profile,
              Installation.find().map(found -> found.data(System.getenv())).orElse(null),
              System.getenv(),
              this::note);
      api = new Api(settings, timeout, verbose ? spec.commandLine().getErr() : null);
    }
    return api;
  }

  /** Returns the options that have chosen the producer, each after a space. */
  final String target() {
    return (url == null ? "" : " --url=" + ShellWord.of(url))
        + (profile == null ? "" : " --profile=" + ShellWord.of(profile));
  }

  /** Returns the standard output in the chosen format. */
  final Output output() {
    return new Output(spec.commandLine().getOut(), format, terminal());
  }

  /** Returns the terminal of standard output, as wide as tables may be. */
  final Terminal terminal() {
    Terminal terminal = Terminal.current();
    return wide
        ? new Terminal(terminal.interactive(), Integer.MAX_VALUE, terminal.colours())
        : terminal;
  }

  /** Returns a line on standard error that shows how a wait goes. */
  final StatusLine status() {
    return new StatusLine(spec.commandLine().getErr(), Terminal.ofErrors());
  }

  /** Writes the failure of one among several things, and returns its exit code. */
  final int noteFailure(String what, CliException failure) {
    note(what + ": " + failure.getMessage());
    return failure.exitCode();
  }

  /**
   * Writes an object of the API to the standard output.
   *
   * @param id the field that the format {@code id} shows
   */
  final void write(Answer object, String id) {
    output().object(object.json(), object.text(), id);
  }

  /** Writes an object as the command's whole outcome, and returns the exit code. */
  final int show(Answer object, String id) {
    write(object, id);
    return ExitCode.DONE;
  }

  /** As {@link #show}, for the list in a member of an answer. The first column is the id. */
  final int showList(Answer answer, String member, List<Column> columns) {
    List<JsonNode> rows = List.copyOf(answer.json().path(member).values());
    output().list(rows, answer.text(), columns, columns.get(0).title());
    return ExitCode.DONE;
  }

  /** Returns the failure of a request that another thread sent. */
  static CliException refusalOf(ExecutionException failure) {
    if (failure.getCause() instanceof CliException refused) {
      return refused;
    }
    throw new IllegalStateException(failure.getCause());
  }

  /** Writes a line for the user to standard error. */
  final void note(String message) {
    spec.commandLine().getErr().println("warren: " + SafeText.line(message));
    spec.commandLine().getErr().flush();
  }
}
