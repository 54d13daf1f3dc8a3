package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Column;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code warren limit}: shows and changes limits, and lists the keys whose tasks wait. */
@Command(
    name = "limit",
    description = "Shows and changes limits over all workers, and lists the keys whose tasks wait.",
    mixinStandardHelpOptions = true,
    subcommands = {
      LimitCommands.ListLimits.class,
      LimitCommands.Get.class,
      LimitCommands.Change.class,
      LimitCommands.Pause.class,
      LimitCommands.Resume.class,
      LimitCommands.Delete.class,
      LimitCommands.ListKeys.class,
      KeyLimitCommand.class
    })
public final class LimitCommands {

  private LimitCommands() {}

  /** A command for one limit. */
  abstract static class OfOne extends ApiCommand {
    @Parameters(paramLabel = "NAME")
    String name;

    final String path() {
      return "limits/" + Api.encoded(name);
    }

    /** Puts a limit again with another number of tasks at a time; null for any number. */
    final Integer allow(Answer limit, @Nullable String concurrent) {
      Map<String, String> fields = definition(limit);
      fields.compute("concurrent", (field, before) -> concurrent);
      return show(api().send("PUT", path(), fields), "name");
    }

    /** Returns a limit without its use. */
    static Map<String, String> definition(Answer limit) {
      Map<String, String> fields = JsonText.fields(limit.text());
      fields.keySet().retainAll(Set.of("concurrent", "rate", "burst", "perKey"));
      return fields;
    }
  }

  /** The options that change a limit, or a key's own one. */
  static final class Numbers {
    private static final String NONE = "none";

    @Option(names = "--concurrent", paramLabel = "N", description = "Tasks at a time; 0 pauses")
    private @Nullable String concurrent;

    @Option(names = "--rate", paramLabel = "RATE", description = "Starts in a time: 100/s, 5/m")
    private @Nullable String rate;

    @Option(
        names = "--burst",
        paramLabel = "N",
        description = "Starts at once, on top of the rate. Default: none")
    private @Nullable String burst;

    boolean areGiven() {
      return concurrent != null || rate != null || burst != null;
    }

    void change(Map<String, String> rule) {
      change(rule, concurrent, rate, burst);
    }

    private static void change(
        Map<String, String> rule,
        @Nullable String concurrent,
        @Nullable String rate,
        @Nullable String burst) {
      if (NONE.equals(rate)) {
        rule.remove("burst"); // it needs a rate
      }
      change(rule, "concurrent", concurrent);
      change(rule, "rate", rate);
      change(rule, "burst", burst);
    }

    private static void change(Map<String, String> rule, String field, @Nullable String value) {
      if (NONE.equals(value)) {
        rule.remove(field);
      } else if (value != null) {
        rule.put(field, JsonText.valueOf(value));
      }
    }
  }

  @Command(name = "list", description = "Lists the limits with their use, and what they allow now.")
  static final class ListLimits extends ApiCommand {
    @Override
    public Integer call() {
      Answer answer = api().get("limits");
      return showList(
          answer,
          "limits",
          Column.of(
              "name", "admitted", "waiting", "concurrent", "rate", "burst", "perKey", "present"));
    }
  }

  @Command(name = "get", description = "Shows a limit.")
  static final class Get extends OfOne {
    @Override
    public Integer call() {
      return show(api().get(path()), "name");
    }
  }

  @Command(
      name = "set",
      description = "Creates a limit, or changes the given values while its tasks flow.",
      footer = {
        "",
        "The value none removes a value.",
        "",
        "  warren limit set crm --concurrent 50 --rate 100/s --key-concurrent 2"
      })
  static final class Change extends OfOne {
    @Mixin private Numbers total;

    @Option(names = "--key-concurrent", paramLabel = "N", description = "--concurrent for each key")
    private @Nullable String keyConcurrent;

    @Option(names = "--key-rate", paramLabel = "RATE", description = "--rate for each key")
    private @Nullable String keyRate;

    @Option(names = "--key-burst", paramLabel = "N", description = "--burst for each key")
    private @Nullable String keyBurst;

    @Override
    public Integer call() {
      Map<String, String> present = present();
      Map<String, String> limit = present == null ? new LinkedHashMap<>() : present;
      Map<String, String> perKey = JsonText.fields(limit.getOrDefault("perKey", "{}"));
      total.change(limit);
      Numbers.change(perKey, keyConcurrent, keyRate, keyBurst);
      limit.put("perKey", JsonText.object(perKey));
      Answer answer = api().send("PUT", path(), limit);
      if (present == null) {
        noteCreation();
      }
      return show(answer, "name");
    }

    /** A mistyped name must not look like a change of the limit that was meant. */
    private void noteCreation() {
      List<String> others =
          api()
              .get("limits")
              .json()
              .path("limits")
              .valueStream()
              .map(limit -> limit.path("name").asString(""))
              .filter(other -> !other.equals(name))
              .toList();
      note(
          "There was no limit %s, so this one is new.".formatted(name)
              + NearestName.among(others, name)
                  .map(near ->
                      " If you meant %s, which is unchanged, run: warren limit delete %s"
                          .formatted(near, name))
                  .orElse(""));
    }

    /** Returns the definition without the limit's use; null if the limit is new. */
    private @Nullable Map<String, String> present() {
      try {
        return definition(api().get(path()));
      } catch (CliException e) {
        if (e.exitCode() != ExitCode.NOT_FOUND) {
          throw e;
        }
        return null;
      }
    }
  }

  @Command(name = "pause", description = "Admits no more tasks, until the limit is resumed.")
  static final class Pause extends OfOne {
    @Override
    public Integer call() {
      return allow(api().get(path()), "0");
    }
  }

  @Command(name = "resume", description = "Gives a paused limit its number back.")
  static final class Resume extends OfOne {
    @Override
    public Integer call() {
      Answer limit = api().get(path());
      JsonNode before = limit.json().path("beforePause");
      if (before.isMissingNode()) {
        throw new CliException(
            ExitCode.REFUSED,
            "limit %s is not paused, or had no number before; see: warren limit set --help"
                .formatted(name));
      }
      return allow(limit, before.path("concurrent").asString(null));
    }
  }

  @Command(name = "delete", description = "Deletes a limit. Its waiting tasks run without it.")
  static final class Delete extends OfOne {
    @Mixin private Confirmation confirmation;

    @Override
    public Integer call() {
      confirmation.require(this, "Delete limit " + name + ", and let its waiting tasks run?");
      api().send("DELETE", path());
      return ExitCode.DONE;
    }
  }

  @Command(name = "keys", description = "Lists the 50 keys with the most waiting tasks.")
  static final class ListKeys extends ApiCommand {
    @Parameters(paramLabel = "NAME", arity = "0..1", description = "Only keys under this limit")
    private @Nullable String limit;

    @Option(names = "--stopped", description = "Only keys that a failed task has stopped")
    private boolean stopped;

    @Override
    public Integer call() {
      Answer answer =
          api()
              .get(
                  "keys?stopped="
                      + stopped
                      + (limit == null ? "" : "&under=" + Api.encoded(limit)));
      return showList(
          answer,
          "keys",
          Column.of("key", "queue", "waiting", "limits", "inOrder", "stoppedBy", "stoppedAt"));
    }
  }
}
