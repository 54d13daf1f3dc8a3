package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Column;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code warren queue}: shows, pauses and resumes queues. */
@Command(
    name = "queue",
    description = "Shows, pauses and resumes queues.",
    mixinStandardHelpOptions = true,
    subcommands = {
      QueueCommands.ListQueues.class,
      QueueCommands.Get.class,
      QueueCommands.Load.class,
      QueueCommands.Pause.class,
      QueueCommands.Resume.class
    })
public final class QueueCommands {

  private static final List<Column> COLUMNS =
      Column.of("name", "size", "maxLength", "full", "consumers", "due", "dead", "paused.since");

  private QueueCommands() {}

  abstract static class OfOne extends ApiCommand {
    @Parameters(paramLabel = "QUEUE")
    String name;
  }

  @Command(name = "list", description = "Lists the producer's queues.")
  static final class ListQueues extends ApiCommand {
    @Override
    public Integer call() {
      Answer answer = api().get("queues");
      JsonNode json = answer.json();
      JsonNode queues = json.isArray() ? json : json.path("queues");
      output().list(List.copyOf(queues.values()), answer.text(), COLUMNS, "name");
      return ExitCode.DONE;
    }
  }

  @Command(name = "get", description = "Shows a queue.")
  static final class Get extends OfOne {
    @Override
    public Integer call() {
      return show(api().get("queues/" + Api.encoded(name)), "name");
    }
  }

  @Command(name = "load", description = "Shows what waits and runs, and how many slots it needs.")
  static final class Load extends OfOne {
    @Override
    public Integer call() {
      return show(api().get("queues/" + Api.encoded(name) + "/load"), "queue");
    }
  }

  @Command(name = "pause", description = "Begins no more tasks of a queue. Running tasks continue.")
  static final class Pause extends OfOne {
    @Option(names = "--reason", paramLabel = "TEXT", description = "Why, for other operators")
    private @Nullable String reason;

    @Option(
        names = "--for",
        paramLabel = "DURATION",
        description = "Resume the queue after this time, as 30m")
    private @Nullable Duration time;

    @Override
    public Integer call() {
      Map<String, String> fields = new LinkedHashMap<>();
      JsonText.put(fields, "reason", reason);
      if (time != null) {
        fields.put("until", JsonText.quoted(Instant.now().plus(time).toString()));
      }
      return change(this, name, "pause", fields);
    }
  }

  @Command(name = "resume", description = "Lets workers begin tasks of a paused queue again.")
  static final class Resume extends OfOne {
    @Override
    public Integer call() {
      return change(this, name, "resume", Map.of());
    }
  }

  private static int change(
      ApiCommand command, String queue, String what, Map<String, String> body) {
    Answer answer = command.api().send("POST", "queues/" + Api.encoded(queue) + "/" + what, body);
    if (answer.json().path("pending").asBoolean(false)) {
      command.note("the broker has not stored the change yet; some workers may learn of it later");
    }
    int refused = answer.json().path("workers").path("refused").asInt(0);
    if (refused > 0) {
      command.note(
          refused
              + " workers do not obey: add pause_queue and resume_queue to their setting"
              + " warren.worker.control.allow");
    }
    return command.show(answer, "queue");
  }
}
