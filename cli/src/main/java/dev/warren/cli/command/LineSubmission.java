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
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;

/**
 * Submits a task for each request of a sequence or an array, up to eight at a time, and prints the
 * answers in order. It first reads ahead, so that a file with a broken request submits nothing.
 * After a later failure it sends no more, and says what it has submitted.
 */
final class LineSubmission {

  private static final int CONCURRENT = 8;

  /** The fields that hold other fields, which line and options may both add to. */
  private static final Set<String> MERGED = Set.of("kwargs", "options", "options.labels");

  private static final int MAX_REQUESTS_AHEAD = 10_000;
  private static final int MAX_CHARS_AHEAD = 16_000_000;

  /** Counts from the first request, so that those of a slow pipe are submitted as they come. */
  private static final Duration MAX_TIME_AHEAD = Duration.ofSeconds(5);

  private record Request(int line, String json) {}

  private record Sent(int line, Future<Answer> answer) {}

  private final ApiCommand command;
  private final Map<String, String> shared;
  private final Function<String, Answer> submit;
  private int exitCode = ExitCode.DONE;
  private int submitted;
  private boolean isInArray; // used by the thread that reads, as is the next
  private boolean hasRead;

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
    ExecutorService threads = Executors.newFixedThreadPool(CONCURRENT + 1);
    Queue<Sent> pending = new ArrayDeque<>();
    int sent = 0;
    try {
      Queue<Future<Optional<Request>>> ahead = readAhead(input, threads);
      while (exitCode == ExitCode.DONE) {
        Request request =
            (ahead.isEmpty() ? read(input) : await(ahead.remove(), null)).orElse(null);
        if (request == null) {
          break;
        }
        pending.add(new Sent(request.line(), threads.submit(() -> submit.apply(request.json()))));
        sent++;
        if (pending.size() == CONCURRENT) {
          settle(pending.remove(), accepted);
        }
      }
    } catch (CliException e) {
      command.note(String.valueOf(e.getMessage()));
      exitCode = e.exitCode();
    } finally {
      pending.forEach(one -> settle(one, accepted));
      threads.shutdownNow();
    }
    if (exitCode != ExitCode.DONE) {
      command.note(summary(sent));
    } else if (sent == 0) {
      throw CliException.usage("the array is empty: no task was submitted");
    }
  }

  private String summary(int sent) {
    return sent == 0
        ? "no task was submitted"
        : "submitted %d of the first %d requests%s, and none after them"
            .formatted(submitted, sent, submitted < sent ? " (all but those named above)" : "");
  }

  /** Returns the reads so far. The last may still wait for a pipe. */
  private Queue<Future<Optional<Request>>> readAhead(JsonInput input, ExecutorService threads) {
    Queue<Future<Optional<Request>>> ahead = new ArrayDeque<>();
    long size = 0;
    long end = 0;
    while (ahead.size() < MAX_REQUESTS_AHEAD && size < MAX_CHARS_AHEAD) {
      Future<Optional<Request>> read = threads.submit(() -> read(input));
      Duration timeout = ahead.isEmpty() ? null : Duration.ofNanos(end - System.nanoTime());
      Request request = await(read, timeout).orElse(null);
      end = ahead.isEmpty() ? System.nanoTime() + MAX_TIME_AHEAD.toNanos() : end;
      ahead.add(read);
      if (request == null) {
        break;
      }
      size += request.json().length();
    }
    return ahead;
  }

  /** Returns nothing at the end of the input, or after the timeout. */
  private static Optional<Request> await(
      Future<Optional<Request>> read, @Nullable Duration timeout) {
    try {
      return timeout == null ? read.get() : read.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      throw ApiCommand.refusalOf(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CliException(ExitCode.UNAVAILABLE, "interrupted");
    }
  }

  private Optional<Request> read(JsonInput input) {
    JsonToken token = hasRead ? input.advance() : input.token();
    hasRead = true;
    while (token == (isInArray ? JsonToken.END_ARRAY : JsonToken.START_ARRAY)) {
      isInArray = !isInArray;
      token = input.advance();
    }
    if (token == null) {
      return Optional.empty();
    }
    int line = input.line();
    return Optional.of(new Request(line, request(input.value(), line)));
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
    added.forEach((name, value) -> {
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
      submitted++;
    } catch (ExecutionException e) {
      exitCode =
          Math.max(exitCode, command.noteFailure("line " + sent.line(), ApiCommand.refusalOf(e)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CliException(ExitCode.UNAVAILABLE, "interrupted");
    }
  }
}
