package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Column;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code warren bulk}: cancels, retries or deletes all tasks that match a search. */
@Command(
    name = "bulk",
    description = "Cancels, retries, deletes or erases all tasks that match a search.",
    mixinStandardHelpOptions = true,
    subcommands = {
      BulkCommands.Cancel.class,
      BulkCommands.Retry.class,
      BulkCommands.Delete.class,
      BulkCommands.Erase.class,
      BulkCommands.Resume.class,
      BulkCommands.Fail.class,
      BulkCommands.Abandon.class,
      BulkCommands.ListOperations.class,
      BulkCommands.Get.class,
      BulkCommands.Wait.class,
      BulkCommands.Stop.class
    })
public final class BulkCommands {

  private static final List<Column> COLUMNS =
      Column.of("id", "action", "state", "done", "matches.value", "startedAt", "filter");

  private BulkCommands() {}

  /** Counts the matches, asks, and starts the action that the command is named after. */
  abstract static class Start extends ApiCommand {
    @Option(
        names = "--search",
        paramLabel = "TERMS",
        description = "As in the console: 'state:failed task:mail.*'")
    private String search = "";

    @Option(names = "--all", description = "All tasks, in place of a search")
    private boolean all;

    @Option(
        names = "--rate",
        paramLabel = "N",
        description = "Tasks per second. Default: 100; cancel: 10000")
    private @Nullable Integer rate;

    @Option(names = "--dry-run", description = "Only count the tasks, and show some")
    private boolean dryRun;

    @Option(
        names = "--wait",
        arity = "0..1",
        fallbackValue = "1h",
        paramLabel = "DURATION",
        description = "Wait until the operation has ended. Default: 1h")
    private @Nullable Duration wait;

    @Mixin private Confirmation confirmation;

    @Override
    public Integer call() {
      CliException.refuseIf(all != search.isBlank(), "give either --search or --all");
      CliException.refuseIf(dryRun && wait != null, "give either --dry-run or --wait");
      search = ShortId.inSearch(api(), search);
      Answer trial = send("dryRun", "true");
      if (dryRun) {
        return show(trial, "token");
      }
      JsonNode matches = trial.json().path("matches");
      String forecast = trial.json().at("/forecast/text").asString("");
      confirmation.require(
          this,
          "%s %s%d %s?%s"
              .formatted(
                  spec.name(),
                  matches.path("exact").asBoolean(true) ? "" : "more than ",
                  matches.path("value").asLong(0),
                  matches.path("value").asLong(0) == 1 ? "task" : "tasks",
                  forecast.isEmpty() ? "" : " " + forecast));
      if (confirmation.isGiven() && !forecast.isEmpty()) {
        note(forecast);
      }
      Answer operation = send("token", trial.json().path("token").toString());
      if (wait != null) {
        return await(this, operation.json().path("id").asString(), wait);
      }
      return show(operation, "id");
    }

    /** Returns the members of the request that only this action has, as JSON texts. */
    Map<String, String> ownMembers() {
      return Map.of();
    }

    private Answer send(String field, String value) {
      Map<String, String> request = new LinkedHashMap<>(ownMembers());
      request.put("action", JsonText.quoted(spec.name()));
      request.put("filter", JsonText.quoted(search));
      request.put("all", String.valueOf(all));
      JsonText.put(request, "rate", rate);
      request.put(field, value);
      return api().send("POST", "bulk", request);
    }
  }

  @Command(name = "cancel", description = "Cancels the unfinished tasks that match.")
  static final class Cancel extends Start {}

  @Command(name = "retry", description = "Runs the finished tasks that match again, as new tasks.")
  static final class Retry extends Start {}

  @Command(name = "delete", description = "Deletes the finished tasks that match.")
  static final class Delete extends Start {}

  @Command(
      name = "erase",
      description =
          "Removes all data of the tasks that match, and of their relatives. With --wait, it fails if some is left.")
  static final class Erase extends Start {}

  @Command(name = "resume", description = "Lets the held tasks that match go on.")
  static final class Resume extends Start {
    @Mixin private ResumeChoice choice;

    @Override
    Map<String, String> ownMembers() {
      return choice.members();
    }
  }

  @Command(name = "fail", description = "Fails the held tasks that match, and undoes them.")
  static final class Fail extends Start {}

  @Command(name = "abandon", description = "Fails the held tasks that match, without their undo.")
  static final class Abandon extends Start {}

  @Command(name = "list", description = "Lists operations, newest first.")
  static final class ListOperations extends ApiCommand {
    @Mixin private Pages pages;

    @Override
    public Integer call() {
      return pages.show(this, "bulk", List.of(), "operations", COLUMNS);
    }
  }

  @Command(name = "get", description = "Shows an operation.")
  static final class Get extends IdCommand {
    @Override
    public Integer call() {
      return show(api().get("bulk/" + Api.encoded(id)), "id");
    }
  }

  @Command(name = "wait", description = "Waits for an operation, and shows it.")
  static final class Wait extends IdCommand {
    @Mixin private WaitLimit limit;

    @Override
    public Integer call() {
      return await(this, id, limit.duration);
    }
  }

  @Command(name = "stop", description = "Ends an operation after its current batch.")
  static final class Stop extends IdCommand {
    @Override
    public Integer call() {
      return show(api().send("POST", "bulk/" + Api.encoded(id) + "/stop"), "id");
    }
  }

  private static int await(ApiCommand command, String id, Duration limit) {
    Answer operation = new Awaiter(command, limit).forOperation(id);
    if (command.output().isForPeople() && operation.json() instanceof ObjectNode fields) {
      command.output().object(fields.deepCopy().without("report"), operation.text(), "id");
    } else {
      command.write(operation, "id");
    }
    JsonNode report = operation.json().path("report");
    report.forEach(line -> command.note(line.asString()));
    int exitCode = Awaiter.exitCode(operation.json());
    boolean hasLeftData = !report.isEmpty() && !operation.json().path("skipped").isEmpty();
    return exitCode == ExitCode.DONE && hasLeftData ? ExitCode.FAILED : exitCode;
  }
}
