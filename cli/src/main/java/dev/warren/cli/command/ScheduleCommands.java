package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.api.Body;
import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.input.JsonInput;
import dev.warren.cli.output.Column;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code warren schedule}: runs tasks by the clock. */
@Command(
    name = "schedule",
    description = "Runs tasks by the clock.",
    mixinStandardHelpOptions = true,
    subcommands = {
      ScheduleCommands.ListSchedules.class,
      ScheduleCommands.Get.class,
      ScheduleCommands.Put.class,
      ScheduleCommands.Delete.class,
      ScheduleCommands.Pause.class,
      ScheduleCommands.Resume.class,
      ScheduleCommands.Run.class,
      ScheduleCommands.Runs.class,
      ScheduleCommands.Reset.class,
      ScheduleCommands.Backfill.class,
      ScheduleCommands.Preview.class
    })
public final class ScheduleCommands {

  private static final List<Column> SCHEDULES =
      List.of(
          new Column("id", false),
          new Column("status", false),
          new Column("health", false),
          new Column("nextTick", true),
          new Column("lastTick", true),
          new Column("task", false),
          new Column("words", false));

  private static final List<Column> RUNS =
      Column.of("tick", "outcome", "reason", "state", "task", "count", "until");

  private ScheduleCommands() {}

  /** A command for one schedule. */
  abstract static class OfOne extends ApiCommand {
    @Parameters(index = "0", paramLabel = "ID")
    private String id;

    final String id() {
      return id;
    }

    final String path(String action) {
      return "schedules/" + Api.encoded(id) + action;
    }

    /** Sends a change, and writes the schedule. */
    final Integer change(String action, Map<String, String> fields) {
      return show(api().send("POST", path(action), fields), "id");
    }
  }

  @Command(name = "list", description = "Lists schedules by id.")
  static final class ListSchedules extends ApiCommand {
    @Parameters(paramLabel = "TEXT", arity = "0..1", description = "A part of the id or the task")
    private @Nullable String text;

    @Option(names = "--status", paramLabel = "STATUS", description = "ACTIVE, PAUSED or DONE")
    private @Nullable String status;

    @Mixin private Pages pages;

    @Override
    public Integer call() {
      List<String> query = new ArrayList<>();
      Pages.add(query, "q", text);
      Pages.add(query, "status", status == null ? null : status.toUpperCase(Locale.ROOT));
      return pages.show(this, "schedules", query, "schedules", SCHEDULES);
    }
  }

  @Command(name = "get", description = "Shows a schedule.")
  static final class Get extends OfOne {
    @Override
    public Integer call() {
      return show(api().get(path("")), "id");
    }
  }

  @Command(
      name = "put",
      description = "Creates or replaces a schedule.",
      footer = {
        "",
        "The file has {\"when\": [{\"cron\": \"0 2 * * *\"}], \"task\": \"report.daily\"}. With - it is the standard input.",
        "It may be what schedule get has printed."
      })
  static final class Put extends OfOne {
    @Parameters(index = "1", paramLabel = "FILE")
    private Path file;

    @Mixin private FlowFlags flow;
    @Mixin private EncodingOption encoding;

    @Override
    public Integer call() {
      String text;
      try (JsonInput input = encoding.open(file)) {
        text = input.onlyValue();
      }
      JsonNode given = JsonText.parse(text);
      boolean isView = given.has("createdAt") && given.has("status");
      String definition = isView ? definitionIn(text) : text;
      Map<String, String> added = flow.fields();
      Answer schedule =
          api()
              .send(
                  "PUT",
                  path(""),
                  Body.json(
                      added.isEmpty() ? definition : LineSubmission.merged(definition, added)));
      String status = schedule.json().path("status").asString("");
      if (isView && !given.path("status").asString("").equals(status)) {
        note("the schedule is " + status + ": only pause and resume change its status");
      }
      schedule.json().path("warnings").forEach(warning -> note(warning.asString()));
      TaskProgress.unknownNameWarning(api(), schedule.json().path("task").asString(""))
          .ifPresent(this::note);
      return show(schedule, "id");
    }

    /** Returns the definition in what {@code schedule get} has printed. */
    private static String definitionIn(String view) {
      Map<String, String> fields = JsonText.fields(view);
      if (fields.containsKey("redacted")) {
        throw CliException.usage(
            "the file lacks the task's arguments: get the schedule with a key that has the scope read-args");
      }
      fields.remove("status"); // the producer ignores the rest of the state
      return JsonText.object(fields);
    }
  }

  @Command(name = "delete", description = "Deletes a schedule. Its tasks stay.")
  static final class Delete extends OfOne {
    @Mixin private Confirmation confirmation;

    @Override
    public Integer call() {
      confirmation.require(this, "Delete schedule " + id() + "?");
      api().send("DELETE", path(""));
      return ExitCode.DONE;
    }
  }

  @Command(name = "pause", description = "Pauses a schedule.")
  static final class Pause extends OfOne {
    @Option(names = "--note", paramLabel = "TEXT", description = "Why; others see it")
    private @Nullable String note;

    @Override
    public Integer call() {
      return change("/pause", note == null ? Map.of() : Map.of("note", JsonText.quoted(note)));
    }
  }

  @Command(name = "resume", description = "Resumes a paused schedule.")
  static final class Resume extends OfOne {
    @Option(names = "--catch-up", description = "Catch up on the ticks of the pause")
    private boolean catchUp;

    @Override
    public Integer call() {
      return change("/resume", Map.of("catchUp", String.valueOf(catchUp)));
    }
  }

  @Command(name = "reset", description = "Returns to the definition in the code of workers.")
  static final class Reset extends OfOne {
    @Override
    public Integer call() {
      return show(api().send("POST", path("/reset")), "id");
    }
  }

  @Command(name = "run", description = "Runs a schedule now, and shows the task.")
  static final class Run extends OfOne {
    @Mixin private WaitOption wait;

    @Override
    public Integer call() {
      Answer task = api().submit(path("/run"), Body.json("{}"), Duration.ZERO);
      return wait.finish(this, task);
    }
  }

  @Command(name = "runs", description = "Lists what became of the ticks, newest first.")
  static final class Runs extends OfOne {
    @Mixin private Pages pages;

    @Override
    public Integer call() {
      Pages.Items runs = pages.read(api(), path("/runs"), List.of(), "runs");
      output().list(runs.rows(), runs.json(), RUNS, "task");
      return ExitCode.DONE;
    }
  }

  @Command(name = "backfill", description = "Runs past ticks that have not run.")
  static final class Backfill extends OfOne {
    @Option(names = "--from", required = true, paramLabel = "TIMESTAMP")
    private String from;

    @Option(names = "--to", required = true, paramLabel = "TIMESTAMP")
    private String to;

    @Option(names = "--dry-run", description = "Only count the ticks that would run")
    private boolean dryRun;

    @Option(names = "--again", description = "Also ticks that have run")
    private boolean again;

    @Override
    public Integer call() {
      Map<String, String> range = new LinkedHashMap<>();
      range.put("from", JsonText.quoted(from));
      range.put("to", JsonText.quoted(to));
      range.put("dryRun", String.valueOf(dryRun));
      range.put("again", String.valueOf(again));
      return change("/backfill", range);
    }
  }

  @Command(name = "preview", description = "Shows the next ticks of a cron expression.")
  static final class Preview extends ApiCommand {
    @Parameters(paramLabel = "CRON")
    private String cron;

    @Option(names = "--zone", paramLabel = "ZONE", description = "As Europe/Berlin")
    private @Nullable String zone;

    @Option(names = "--dialect", paramLabel = "NAME", description = "spring, crontab or quartz")
    private @Nullable String dialect;

    @Option(names = "-n", paramLabel = "N", defaultValue = "10", description = "Default: 10")
    private int ticks;

    @Override
    public Integer call() {
      Map<String, String> fields = new LinkedHashMap<>();
      fields.put("when", JsonText.array(List.of(object("cron", cron))));
      fields.put("task", JsonText.quoted("preview"));
      fields.put("n", String.valueOf(ticks));
      JsonText.put(fields, "zone", zone);
      JsonText.put(fields, "dialect", dialect);
      Answer preview = api().send("POST", "schedules/preview", fields);
      preview.json().path("warnings").forEach(warning -> note(warning.asString()));
      return showList(preview, "ticks", Column.of("tick", "local"));
    }

    private static String object(String name, String text) {
      return JsonText.object(Map.of(name, JsonText.quoted(text)));
    }
  }
}
