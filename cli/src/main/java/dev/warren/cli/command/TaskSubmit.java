package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.api.Body;
import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.input.JsonInput;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code warren task submit}: submits a task, or each request on standard input. */
@Command(
    name = "submit",
    description =
        "Submits a task. The same call is never accepted twice, even if the connection breaks.",
    footer = {
      "",
      "Each ARG is JSON if it can be read as JSON, else a string: 7 is a number, abc a string.",
      "With -s, each ARG is a string: -s 007.",
      "",
      "  warren task submit text.word_count 'the quick brown fox' --wait",
      "  warren task submit math.prime_count 1000 --in 5m --queue reports",
      "  warren task submit - < tasks.ndjson     (lines such as {\"task\": \"a.name\", \"args\": [1]})",
      "",
      "With -, requests follow each other, or are in an array. The options apply to each, and --wait prints the results in their order."
    })
final class TaskSubmit extends ApiCommand {

  @Parameters(
      index = "0",
      paramLabel = "NAME",
      description = "The task's name; - reads requests from standard input")
  private String name;

  @Parameters(index = "1..*", paramLabel = "ARG", description = "The positional arguments")
  private List<String> arguments = List.of();

  @Option(
      names = {"-s", "--strings"},
      description = "Take each ARG and the values of -k as strings")
  private boolean strings;

  @Option(
      names = {"-k", "--kwarg"},
      paramLabel = "NAME=VALUE",
      description = "A keyword argument")
  private List<String> keywords = List.of();

  @Mixin private SubmitOptions options;

  @Mixin private WaitOption wait;
  @Mixin private EncodingOption encoding;

  @Option(
      names = "--cancel-on-interrupt",
      description = "Cancel what was submitted if this command is interrupted")
  private boolean cancelOnInterrupt;

  @Option(
      names = "--retry-full",
      paramLabel = "DURATION",
      defaultValue = "0",
      description = "Repeat the request this long while the queue is full")
  private Duration retryFull;

  @Override
  public Integer call() {
    boolean readsLines = name.equals("-");
    CliException.refuseIf(
        readsLines && !arguments.isEmpty(), "with -, each request has its own args: give no ARG");
    CliException.refuseIf(
        !readsLines && encoding.isGiven(), "--encoding is for lines that - reads");

    Map<String, String> request = new LinkedHashMap<>();
    if (!readsLines) {
      request.put("task", JsonText.quoted(name));
      request.put("args", JsonText.array(arguments.stream().map(this::value).toList()));
    }
    if (!keywords.isEmpty()) {
      request.put("kwargs", JsonText.object(NamedValues.of("--kwarg", keywords, this::value)));
    }
    options.addTo(request);
    Api api = api();
    try (InterruptCancellation cancellation = new InterruptCancellation(this, cancelOnInterrupt)) {
      Function<String, Answer> submit =
          body -> cancellation.add(api.submit("tasks", Body.json(body), retryFull));
      if (!readsLines) {
        return wait.finish(this, submit.apply(JsonText.object(request)));
      }
      try (JsonInput requests = encoding.open(Path.of("-"))) {
        return new LineSubmission(this, request, submit).submit(requests, wait.limit);
      }
    }
  }

  private String value(String text) {
    return strings ? JsonText.quoted(text) : JsonText.valueOf(text);
  }
}
