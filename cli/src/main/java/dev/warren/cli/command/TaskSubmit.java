package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Body;
import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code warren task submit}: submits a task, or one task per line of standard input. */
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
      "  warren task submit - < tasks.ndjson     (lines such as {\"task\": \"a.name\", \"args\": [1]})"
    })
final class TaskSubmit extends ApiCommand {

  private static final int CONCURRENT = 8;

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
  private Map<String, String> keywords = new LinkedHashMap<>();

  @Mixin private SubmitOptions options;

  @Mixin private WaitOption wait;

  @Option(
      names = "--cancel-on-interrupt",
      description = "Cancel the task if this command is interrupted while it waits")
  private boolean cancelOnInterrupt;

  @Option(
      names = "--retry-full",
      paramLabel = "DURATION",
      defaultValue = "0",
      description = "Repeat the request this long while the queue is full")
  private Duration retryFull;

  @Override
  public Integer call() {
    if (name.equals("-")) {
      return submitLines();
    }
    Map<String, String> request = new LinkedHashMap<>();
    request.put("task", JsonText.quoted(name));
    request.put("args", JsonText.array(arguments.stream().map(this::value).toList()));
    if (!keywords.isEmpty()) {
      Map<String, String> values = new LinkedHashMap<>();
      keywords.forEach((keyword, value) -> values.put(keyword, value(value)));
      request.put("kwargs", JsonText.object(values));
    }
    options.addTo(request);
    Answer task = api().submit("tasks", Body.json(JsonText.object(request)), retryFull);
    return wait.finish(this, task, cancelOnInterrupt);
  }

  private String value(String text) {
    return strings ? JsonText.quoted(text) : JsonText.valueOf(text);
  }

  /** Submits one request per line, up to eight at a time, and prints the answers in order. */
  private int submitLines() {
    ExecutorService senders = Executors.newFixedThreadPool(CONCURRENT);
    Queue<Future<Answer>> pending = new ArrayDeque<>();
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.isBlank()) {
          continue;
        }
        String request = line;
        pending.add(senders.submit(() -> api().submit("tasks", Body.json(request), retryFull)));
        if (pending.size() == CONCURRENT) {
          print(pending.remove());
        }
      }
      while (!pending.isEmpty()) {
        print(pending.remove());
      }
      return ExitCode.DONE;
    } catch (CliException e) {
      pending.forEach(this::printOrNote); // they were sent as well
      throw e;
    } catch (IOException e) {
      throw new CliException(ExitCode.USAGE, "cannot read standard input: " + e.getMessage());
    } finally {
      senders.shutdownNow();
    }
  }

  private void printOrNote(Future<Answer> answer) {
    try {
      print(answer);
    } catch (CliException e) {
      note(String.valueOf(e.getMessage()));
    }
  }

  private void print(Future<Answer> answer) {
    try {
      Answer task = answer.get();
      write(task, "id");
    } catch (ExecutionException e) {
      throw causeOf(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CliException(ExitCode.UNAVAILABLE, "interrupted");
    }
  }
}
