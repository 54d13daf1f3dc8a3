package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.input.JsonInput;
import dev.warren.cli.output.Column;
import dev.warren.cli.output.Format;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code warren group}: calls one task with many items. */
@Command(
    name = "group",
    description = "Calls one task with many items, and shows the results.",
    mixinStandardHelpOptions = true,
    subcommands = {
      GroupCommands.Submit.class,
      GroupCommands.Get.class,
      GroupCommands.Wait.class,
      GroupCommands.ListGroups.class,
      GroupCommands.Results.class,
      GroupCommands.Cancel.class
    })
public final class GroupCommands {

  private static final List<Column> COLUMNS =
      Column.of("id", "task", "queue", "state", "items", "done", "failed", "submittedAt");

  private GroupCommands() {}

  @Command(
      name = "submit",
      description = "Submits a group from a file; - is standard input.",
      footer = {
        "",
        "The file has {\"task\": …, \"items\": […]}. Or it has a sequence of JSON values:",
        "first {\"task\": …}, then the items."
      })
  static final class Submit extends ApiCommand {
    @Parameters(paramLabel = "FILE")
    private Path file;

    @Mixin private FlowFlags flow;
    @Mixin private EncodingOption encoding;

    @Option(
        names = "--wait",
        arity = "0..1",
        fallbackValue = "1h",
        paramLabel = "DURATION",
        description = "Wait until all items are done. Default: 1h")
    private @Nullable Duration wait;

    @Override
    public Integer call() {
      Map<String, String> added = flow.fields();
      Answer group;
      try (JsonInput input = encoding.open(file);
          GroupFile copy = new GroupFile()) {
        group = api().submit("groups", copy.fill(input, added), Duration.ZERO);
      } catch (IOException e) {
        throw CliException.failure(
            "cannot keep a copy of the group in the temporary folder: " + e.getMessage());
      }
      TaskProgress.unknownNameWarning(api(), group.json().path("task").asString(""))
          .ifPresent(this::note);
      if (wait != null) {
        return await(this, group.json().path("id").asString(), wait);
      }
      return show(group, "id");
    }
  }

  private static int await(ApiCommand command, String id, Duration limit) {
    Answer group = new Awaiter(command, limit).forGroup(id);
    command.write(group, "id");
    return Awaiter.exitCode(group.json());
  }

  @Command(name = "get", description = "Shows a group.")
  static final class Get extends IdCommand {
    @Override
    public Integer call() {
      return show(api().get("groups/" + Api.encoded(id)), "id");
    }
  }

  @Command(name = "wait", description = "Waits for a group, and shows it.")
  static final class Wait extends IdCommand {
    @Mixin private WaitLimit limit;

    @Override
    public Integer call() {
      return await(this, id, limit.duration);
    }
  }

  @Command(name = "list", description = "Lists groups, newest first.")
  static final class ListGroups extends ApiCommand {
    @Mixin private Pages pages;

    @Override
    public Integer call() {
      return pages.show(this, "groups", List.of(), "groups", COLUMNS);
    }
  }

  @Command(
      name = "results",
      description = "Prints the results in order, one JSON object per line, as they arrive.")
  static final class Results extends IdCommand {
    @Option(
        names = "--from",
        paramLabel = "INDEX",
        defaultValue = "0",
        description = "The first item. Default: 0")
    private long from;

    @Override
    public Integer call() {
      if (!output().isChosen(Format.TABLE, Format.CSV, Format.ID)) {
        return read(output()::json);
      }
      List<JsonNode> rows = new ArrayList<>();
      try {
        return read(line -> rows.add(JsonText.parse(line)));
      } finally {
        output().list(rows, null, Column.of("index", "state", "result", "error.message"), "index");
      }
    }

    private int read(Consumer<String> results) {
      String group = "groups/" + Api.encoded(id);
      long next = from;
      try (BufferedReader lines =
          api().stream(group + "/results?from=" + from, "application/x-ndjson")) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          if (!line.isBlank()) {
            results.accept(line);
            next++;
          }
          if (output().isClosed()) {
            return ExitCode.DONE;
          }
        }
      } catch (IOException e) {
        throw endedEarly(next, e.getMessage());
      }
      if (next < api().get(group).json().path("items").asLong(0)) {
        throw endedEarly(next, "the producer has ended the stream");
      }
      return ExitCode.DONE;
    }

    private static CliException endedEarly(long next, @Nullable String cause) {
      return new CliException(
          ExitCode.UNAVAILABLE,
          "results are missing: %s. Continue with --from %d".formatted(cause, next));
    }
  }

  @Command(name = "cancel", description = "Cancels a group.")
  static final class Cancel extends IdCommand {
    @Override
    public Integer call() {
      return show(api().send("POST", "groups/" + Api.encoded(id) + "/cancel"), "id");
    }
  }
}
