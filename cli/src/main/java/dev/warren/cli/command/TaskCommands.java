package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.api.Body;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Column;
import dev.warren.cli.output.Terminal;
import dev.warren.wire.step.UntakenSignal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code warren task}: submits, shows, waits for, cancels and retries tasks. */
@Command(
    name = "task",
    description = "Submits, shows, waits for, cancels and retries tasks.",
    mixinStandardHelpOptions = true,
    subcommands = {
      TaskSubmit.class,
      TaskInspection.Get.class,
      TaskWait.class,
      TaskTail.class,
      TaskCommands.ListTasks.class,
      TaskCommands.Names.class,
      TaskInspection.ShowError.class,
      TaskInspection.ShowLog.class,
      TaskInspection.Children.class,
      TaskVersions.class,
      TaskCommands.Attempts.class,
      TaskCommands.Why.class,
      TaskCommands.ListSteps.class,
      TaskCommands.SendSignal.class,
      TaskCommands.Cancel.class,
      TaskCommands.Retry.class,
      TaskCommands.Resume.class,
      TaskCommands.Fail.class,
      TaskCommands.Skip.class
    })
public final class TaskCommands {

  private static final List<Column> COLUMNS =
      Column.of("id", "task", "queue", "state", "attempts", "submittedAt", "finishedAt");

  private TaskCommands() {}

  @Command(name = "list", description = "Lists tasks, newest first.")
  static final class ListTasks extends ApiCommand {
    @Option(
        names = "--state",
        split = ",",
        paramLabel = "STATE",
        description = "SCHEDULED, QUEUED, STARTED, RETRYING, SUCCEEDED, FAILED, REVOKED, EXPIRED")
    private List<String> states = List.of();

    @Option(names = "--task", paramLabel = "NAME", description = "Only tasks of this name")
    private @Nullable String task;

    @Option(names = "--queue", paramLabel = "QUEUE", description = "Only tasks of this queue")
    private @Nullable String queue;

    @Option(names = "--group", paramLabel = "ID", description = "Only the parts of this group")
    private @Nullable String group;

    @Option(
        names = "--search",
        paramLabel = "TERMS",
        description = "As in the console: 'mail error:*Timeout* submitted:<2h'")
    private @Nullable String search;

    @Option(
        names = "--source",
        paramLabel = "SOURCE",
        description = "rest, observed (tasks of Java and Python programs) or all. Default: rest")
    private @Nullable String source;

    @Option(names = "--args", description = "Show how the arguments begin")
    private boolean arguments;

    @Mixin private Pages pages;

    @Override
    public Integer call() {
      List<String> query = new ArrayList<>();
      states.forEach(state -> query.add("state=" + Api.encoded(state.toUpperCase(Locale.ROOT))));
      Pages.add(query, "task", task);
      Pages.add(query, "queue", queue);
      Pages.add(query, "group", group);
      Pages.add(query, "source", source == null ? null : source.toLowerCase(Locale.ROOT));
      Pages.add(query, "args", arguments ? "true" : null);
      String terms = search == null ? null : ShortId.inSearch(api(), search);
      Pages.Items tasks = read(query, terms);
      List<Column> columns = new ArrayList<>(COLUMNS);
      if (output().isForPeople()) {
        addNotes(tasks.rows(), query, terms);
        if (tasks.rows().stream().anyMatch(row -> row.has("note"))) {
          columns.addAll(Column.of("note"));
        }
        if (query.contains("state=FAILED") || tasks.rows().stream().anyMatch(ListTasks::isHeld)) {
          columns.addAll(Column.of("error"));
        }
      }
      if (arguments) {
        columns.addAll(Column.of("argsBrief"));
      }
      output().list(tasks.rows(), tasks.json(), columns, "id");
      return ExitCode.DONE;
    }

    private Pages.Items read(List<String> filters, @Nullable String terms) {
      List<String> query = new ArrayList<>(filters);
      Pages.add(query, "q", terms);
      return pages.read(api(), "tasks", query, "tasks");
    }

    /** A state tells neither a held task from a waiting one, nor a repaired from a failed one. */
    private void addNotes(List<JsonNode> rows, List<String> filters, @Nullable String terms) {
      Set<JsonNode> retried = new HashSet<>();
      if (rows.stream().anyMatch(row -> row.path("state").asString("").equals("FAILED"))) {
        try {
          read(filters, Objects.requireNonNullElse(terms, "") + " is:retried")
              .rows()
              .forEach(row -> retried.add(row.path("id")));
        } catch (CliException e) {
          note("failed to see which of these tasks have run again: " + e.getMessage());
        }
      }
      for (JsonNode row : rows) {
        if (isHeld(row) || retried.contains(row.path("id"))) {
          ((ObjectNode) row).put("note", isHeld(row) ? "held" : "ran again");
        }
      }
    }

    private static boolean isHeld(JsonNode task) {
      return task.at("/waitingFor/reason").asString("").equals("repair");
    }
  }

  @Command(name = "names", description = "Lists the tasks that the connected workers know.")
  static final class Names extends ApiCommand {
    @Override
    public Integer call() {
      Answer answer = api().get("task-names");
      return showList(answer, "tasks", Column.of("name", "workers"));
    }
  }

  @Command(name = "attempts", description = "Lists the attempts of a task.")
  static final class Attempts extends IdCommand {
    @Override
    public Integer call() {
      Answer answer = api().get(ShortId.path(api(), id) + "/attempts");
      return showList(
          answer, "attempts", Column.of("number", "worker", "startedAt", "endedAt", "error"));
    }
  }

  @Command(name = "why", description = "Says why a task waits.")
  static final class Why extends IdCommand {
    /** A table has those that a reason gives. CSV keeps a fixed header. */
    private static final List<Column> FIGURES =
        List.of(
            new Column("ahead", false),
            new Column("expectedStart", true),
            new Column("dueAt", true),
            new Column("error", false));

    @Override
    public Integer call() {
      Answer answer = api().get(ShortId.path(api(), id) + "/why");
      List<Column> columns = new ArrayList<>(Column.of("code", "detail"));
      for (Column figure : FIGURES) {
        if (output().isForPeople()
            && answer
                .json()
                .path("reasons")
                .valueStream()
                .anyMatch(one -> one.has(figure.title()))) {
          columns.add(figure);
        }
      }
      return showList(answer, "reasons", columns);
    }
  }

  @Command(name = "steps", description = "Lists the steps of a durable task.")
  static final class ListSteps extends IdCommand {
    @Override
    public Integer call() {
      String path = ShortId.path(api(), id) + "/steps";
      Answer first = api().get(path);
      List<JsonNode> steps = new ArrayList<>(first.json().path("steps").values());
      List<JsonNode> kept = new ArrayList<>(first.json().path("retryKeeps").values());
      for (JsonNode page = first.json(); page.has("next"); ) {
        page = api().get(path + "?cursor=" + Api.encoded(page.path("next").asString(""))).json();
        steps.addAll(page.path("steps").values());
        kept.addAll(page.path("retryKeeps").values());
      }
      List<Column> columns =
          new ArrayList<>(Column.of("name", "kind", "state", "startedAt", "endedAt", "value"));
      if (output().isForPeople() && steps.stream().anyMatch(step -> step.hasNonNull("error"))) {
        columns.addAll(Column.of("error"));
      }
      output().list(steps, first.json().has("next") ? null : first.text(), columns, "name");
      first.json().path("warnings").forEach(warning -> note("warning: " + warning.asString("")));
      for (JsonNode signal : first.json().path("signals")) {
        note(
            "signal %s %s"
                .formatted(
                    signal.path("name").asString(""),
                    signal.has("setAside")
                        ? "is set aside: " + signal.path("setAside").asString("")
                        : "is not taken yet"));
      }
      if (first.json().has("retryKeeps")) {
        Set<JsonNode> names = Set.copyOf(kept);
        List<String> repeated =
            steps.stream()
                .map(step -> step.path("name"))
                .filter(name -> !names.contains(name))
                .map(JsonNode::asString)
                .toList();
        if (kept.isEmpty() || repeated.isEmpty()) {
          note(kept.isEmpty() ? "a retry repeats all steps" : "a retry keeps all steps");
        } else if (kept.size() <= repeated.size()) {
          note("a retry keeps these steps, and repeats all others: " + kept);
        } else {
          note("a retry keeps %d steps, and repeats these: %s".formatted(kept.size(), repeated));
        }
        if (steps.stream()
            .anyMatch(step -> step.has("error") && step.at("/child/hasSteps").asBoolean(false))) {
          note("a failed child keeps its own steps, unless it is undone or this task begins anew");
        }
      }
      return ExitCode.DONE;
    }
  }

  @Command(name = "signal", description = "Gives a signal to a durable task.")
  static final class SendSignal extends ApiCommand {
    @Parameters(index = "0", paramLabel = "ID")
    private String id;

    @Parameters(index = "1", paramLabel = "NAME", description = "The signal's name")
    private String name;

    @Parameters(
        index = "2",
        arity = "0..1",
        paramLabel = "JSON",
        description = "Its value. Default: true")
    private String value = "true";

    @Option(
        names = "--key-of",
        paramLabel = "TASK",
        description = "ID is the unique key of a task with this name")
    private @Nullable String holderOf;

    @Override
    public Integer call() {
      String target =
          holderOf == null
              ? "to=" + Api.encoded(ShortId.resolve(api(), id))
              : "task=%s&unique=%s".formatted(Api.encoded(holderOf), Api.encoded(id));
      String path = "signals?" + target + "&name=" + Api.encoded(name);
      Answer stored = api().submit(path, Body.json(value), Duration.ZERO);
      write(stored, "id");
      try {
        noteUnlessAwaited("tasks/" + stored.json().path("id").asString());
      } catch (CliException e) { // a key may lack the scope to read
        note(
            "the signal is stored; failed to see whether the task waits for it: " + e.getMessage());
      }
      return ExitCode.DONE;
    }

    private void noteUnlessAwaited(String task) {
      JsonNode untaken = api().get(task + "/steps?values=false").json().path("signals");
      if (untaken.valueStream().anyMatch(one -> name.equals(one.path("name").asString("")))) {
        JsonNode wait = api().get(task).json().path("waitingFor");
        Set<String> awaited = new TreeSet<>(wait.path("signals").propertyNames());
        wait.path("signal").stringValueOpt().ifPresent(awaited::add);
        if (!awaited.contains(name)) {
          note(new UntakenSignal(name, awaited).explanation());
        }
      }
    }
  }

  @Command(name = "cancel", description = "Cancels tasks. A running task is interrupted.")
  static final class Cancel extends ApiCommand {
    @Mixin private GivenIds ids;

    @Override
    public Integer call() {
      return ids.each(this, task -> api().send("POST", task + "/cancel"));
    }
  }

  @Command(name = "retry", description = "Runs finished tasks again, as new tasks.")
  static final class Retry extends ApiCommand {
    @Mixin private GivenIds ids;
    @Mixin private Confirmation confirmation;

    @Option(
        names = "--from",
        paramLabel = "STEP",
        description = "Of a durable task: run this step and all later ones again")
    private @Nullable String from;

    @Option(names = "--again", description = "Also if it has run again already")
    private boolean again;

    @Option(names = "--queue", paramLabel = "QUEUE", description = "Run it in another queue")
    private @Nullable String queue;

    @Override
    public Integer call() {
      CliException.refuseIf(from != null && queue != null, "give either --from or --queue");
      ObjectNode change = JsonNodeFactory.instance.objectNode();
      Optional.ofNullable(from).ifPresent(step -> change.put("from", step));
      Optional.ofNullable(queue).ifPresent(name -> change.put("queue", name));
      String body = change.isEmpty() ? "" : change.toString();
      return ids.each(
          this,
          task -> {
            EarlierRetry.warnings(api(), task)
                .filter(advice -> EarlierRetry.of(api(), task).isEmpty())
                .ifPresent(fact -> confirmation.askOrWarn(this, fact, "Run it all the same?"));
            return retry(task + "/retry", body);
          });
    }

    private Answer retry(String path, String body) {
      try {
        return api()
            .submit(
                path + (again || confirmation.isGiven() ? "" : "?unlessRetried=true"),
                Body.json(body),
                Duration.ZERO);
      } catch (CliException e) {
        if (!e.isProblem("already-retried")) {
          throw e;
        }
        if (!Terminal.canAsk()) {
          throw new CliException(
              e.exitCode(), e.getMessage() + ". To repeat it all the same, add --again");
        }
        confirmation.require(this, e.getMessage() + ". Run it once more?");
        return api().submit(path, Body.json(body), Duration.ZERO);
      }
    }
  }

  @Command(name = "resume", description = "Lets held tasks go on behind their last steps.")
  static final class Resume extends ApiCommand {
    @Mixin private GivenIds ids;
    @Mixin private ResumeChoice choice;

    @Option(names = "--now", description = "Also end the wait for a time or a retry")
    private boolean now;

    @Override
    public Integer call() {
      String chosen = choice.query();
      String query = now ? chosen + (chosen.isEmpty() ? "?" : "&") + "now=true" : chosen;
      return ids.each(this, task -> resume(task + "/resume" + query));
    }

    private Answer resume(String path) {
      try {
        return api().send("POST", path);
      } catch (CliException e) {
        throw e.isProblem("needs-choice")
            ? new CliException(e.exitCode(), e.getMessage() + ". Add --from STEP or --keep")
            : e;
      }
    }
  }

  @Command(name = "fail", description = "Ends held tasks as failed, and undoes them.")
  static final class Fail extends ApiCommand {
    @Mixin private GivenIds ids;

    @Option(names = "--no-undo", description = "Leave their undo calls out")
    private boolean skipsUndo;

    @Override
    public Integer call() {
      return ids.each(this, task -> api().send("POST", task + "/fail?undo=" + !skipsUndo));
    }
  }

  @Command(name = "skip", description = "Lets the keys go on that these failed tasks have stopped.")
  static final class Skip extends ApiCommand {
    @Mixin private GivenIds ids;

    @Override
    public Integer call() {
      return ids.each(
          this,
          task -> {
            Answer skipped = api().send("POST", task + "/skip");
            note("The task stays failed, and its key goes on.");
            return skipped;
          });
    }
  }
}
