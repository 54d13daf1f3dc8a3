package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.output.Column;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code warren dead-letter}: inspects, requeues and deletes dead letters. */
@Command(
    name = "dead-letter",
    description = "Inspects, requeues and deletes dead letters.",
    mixinStandardHelpOptions = true,
    subcommands = {
      DeadLetterCommands.ListLetters.class,
      DeadLetterCommands.Show.class,
      DeadLetterCommands.Requeue.class,
      DeadLetterCommands.Drop.class
    })
public final class DeadLetterCommands {

  private static final List<Column> COLUMNS =
      Column.of("key", "task", "reason", "detail", "size", "time");

  private DeadLetterCommands() {}

  private static String path(String queue, @Nullable String key) {
    return "dead-letters/" + Api.encoded(queue) + (key == null ? "" : "/" + Api.encoded(key));
  }

  /** Selects messages. */
  static final class Filter {
    @Option(
        names = "--reason",
        paramLabel = "CODE",
        description = "Only messages with this reason, such as worker-lost")
    private @Nullable String reason;

    @Option(names = "--task", paramLabel = "NAME", description = "Only messages of this task")
    private @Nullable String task;

    boolean isEmpty() {
      return reason == null && task == null;
    }

    /** Parameters of a call, which follow others. */
    String parameters() {
      return (reason == null ? "" : "&reason=" + Api.encoded(reason))
          + (task == null ? "" : "&task=" + Api.encoded(task));
    }

    @Override
    public String toString() {
      return (reason == null ? "" : " with reason " + reason)
          + (task == null ? "" : " of task " + task);
    }
  }

  @Command(name = "list", description = "Lists the dead letters of a queue, oldest first.")
  static final class ListLetters extends ApiCommand {
    @Parameters(paramLabel = "QUEUE")
    private String queue;

    @Option(
        names = {"-n", "--limit"},
        paramLabel = "N",
        defaultValue = "50",
        description = "The most messages to show. Default: 50")
    private int limit;

    @Mixin private Filter filter;

    @Override
    public Integer call() {
      String call =
          filter.isEmpty()
              ? path(queue, null) + "?limit=" + limit
              : "dead-letters?queue=%s&limit=%d".formatted(Api.encoded(queue), limit)
                  + filter.parameters();
      Answer answer = api().get(call);
      if (!answer.json().path("busy").isEmpty()) {
        throw CliException.failure(
            "another program reads the dead letters of " + queue + "; try again");
      }
      return showList(answer, "messages", COLUMNS);
    }
  }

  @Command(name = "show", description = "Shows a dead letter with its headers and its body.")
  static final class Show extends ApiCommand {
    @Parameters(index = "0", paramLabel = "QUEUE")
    private String queue;

    @Parameters(index = "1", paramLabel = "KEY")
    private String key;

    @Override
    public Integer call() {
      return show(api().get(path(queue, key)), "key");
    }
  }

  /** One message by its key, or the oldest ones. */
  abstract static class Change extends ApiCommand {
    @Parameters(index = "0", paramLabel = "QUEUE")
    String queue;

    @Parameters(index = "1", paramLabel = "KEY", arity = "0..1")
    @Nullable String key;

    @Option(
        names = "--oldest",
        paramLabel = "N",
        description = "The N oldest messages, up to 1000, in place of a key")
    @Nullable Integer oldest;

    @Mixin Filter filter;

    /** Calls the API for the message or the messages. */
    Integer change(String method, String action) {
      CliException.refuseIf(
          (key == null) == (oldest == null), "give the key of a message, or --oldest N");
      CliException.refuseIf(
          key != null && !filter.isEmpty(), "--reason and --task go with --oldest N");
      String limit = oldest == null ? "" : "?limit=" + oldest + filter.parameters();
      return show(api().send(method, path(queue, key) + action + limit), "key");
    }
  }

  @Command(name = "requeue", description = "Requeues dead letters ahead of new tasks.")
  static final class Requeue extends Change {
    @Override
    public Integer call() {
      return change("POST", "/requeue");
    }
  }

  @Command(name = "drop", description = "Deletes dead letters.")
  static final class Drop extends Change {
    @Mixin private Confirmation confirmation;

    @Override
    public Integer call() {
      String what =
          key == null
              ? "the %s oldest dead letters%s".formatted(oldest, filter)
              : "dead letter " + key;
      confirmation.require(this, "Delete " + what + " of queue " + queue + " for good?");
      return change("DELETE", "");
    }
  }
}
