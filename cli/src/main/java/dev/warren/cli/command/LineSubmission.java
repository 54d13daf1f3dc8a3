package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.input.JsonInput;
import dev.warren.cli.output.Output;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;

/**
 * Submits a task for each request of a sequence or an array, up to eight at a time, and prints the
 * answers in order. It reads no further after a request has failed. Each one that it has read gets
 * an answer or a failure.
 */
final class LineSubmission {

  private static final int CONCURRENT = 8;

  /** The fields that hold other fields, which line and options may both add to. */
  private static final Set<String> MERGED = Set.of("kwargs", "options", "options.labels");

  private record Sent(int line, Future<Answer> answer) {}

  private final ApiCommand command;
  private final Map<String, String> shared;
  private final Function<String, Answer> submit;
  private int exitCode = ExitCode.DONE;

  /**
   * Creates the submission.
   *
   * @param shared the fields that the options add to each line, as JSON texts
   * @param submit sends a request; thread-safe
   */
  LineSubmission(ApiCommand command, Map<String, String> shared, Function<String, Answer> submit) {
    this.command = command;
    this.shared = shared;
    this.submit = submit;
  }

  /** Returns the highest exit code. With {@code wait}, prints results instead of tasks. */
  int submit(JsonInput input, @Nullable Duration wait) {
    if (wait == null) {
      try (Output.Series tasks = command.output().series()) {
        send(input, task -> tasks.add(task.json(), task.text()));
      }
      return exitCode;
    }
    List<String> ids = new ArrayList<>();
    send(input, task -> ids.add(task.json().path("id").asString()));
    return Math.max(exitCode, TaskResult.await(command, ids, wait));
  }

  private void send(JsonInput input, Consumer<Answer> accepted) {
    ExecutorService senders = Executors.newFixedThreadPool(CONCURRENT);
    Queue<Sent> pending = new ArrayDeque<>();
    boolean isAllRead = false;
    int sent = 0;
    try {
      boolean isInArray = false;
      for (JsonToken token = input.token();
          exitCode == ExitCode.DONE && token != null;
          token = input.advance()) {
        if (token == (isInArray ? JsonToken.END_ARRAY : JsonToken.START_ARRAY)) {
          isInArray = !isInArray;
          continue;
        }
        int line = input.line();
        String request = request(input.value(), line);
        pending.add(new Sent(line, senders.submit(() -> submit.apply(request))));
        sent++;
        if (pending.size() == CONCURRENT) {
          settle(pending.remove(), accepted);
        }
      }
      isAllRead = input.token() == null;
    } catch (CliException e) {
      command.note(String.valueOf(e.getMessage()));
      exitCode = e.exitCode();
    } finally {
      pending.forEach(one -> settle(one, accepted));
      senders.shutdownNow();
    }
    if (isAllRead && sent == 0) {
      throw CliException.usage("the array is empty: no task was submitted");
    }
    if (!isAllRead) {
      command.note(
          sent == 0 ? "no task was submitted" : "nothing after request " + sent + " was submitted");
    }
  }

  private String request(String line, int number) {
    try {
      return merged(line, shared);
    } catch (CliException e) {
      throw new CliException(e.exitCode(), "line " + number + ": " + e.getMessage());
    }
  }

  /**
   * Returns a request with the fields that options add.
   *
   * @throws CliException if it is no object, or gives one of them another value
   */
  static String merged(String request, Map<String, String> added) {
    return merged("", request, added);
  }

  private static String merged(String path, String object, Map<String, String> added) {
    Map<String, String> fields = JsonText.fields(object);
    added.forEach(
        (name, value) -> {
          String own = fields.getOrDefault(name, "null");
          if (own.equals("null")) {
            fields.put(name, value);
          } else if (MERGED.contains(path + name)) {
            fields.put(name, merged(path + name + ".", own, JsonText.fields(value)));
          } else if (!isSame(JsonText.parse(own), JsonText.parse(value))) {
            throw CliException.usage(
                "%s is %s, but an option makes it %s. Leave out one of the two"
                    .formatted(path + name, own, value));
          }
        });
    return JsonText.object(fields);
  }

  private static boolean isSame(JsonNode one, JsonNode other) {
    return (one.isNumber() && other.isNumber())
        ? one.decimalValue().compareTo(other.decimalValue()) == 0
        : one.equals(other);
  }

  private void settle(Sent sent, Consumer<Answer> accepted) {
    try {
      accepted.accept(sent.answer().get());
    } catch (ExecutionException e) {
      exitCode =
          Math.max(exitCode, command.noteFailure("line " + sent.line(), ApiCommand.refusalOf(e)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CliException(ExitCode.UNAVAILABLE, "interrupted");
    }
  }
}
