package dev.warren.cli.command;

import dev.warren.cli.api.Answer;
import dev.warren.cli.api.Api;
import dev.warren.cli.api.JsonText;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Unmatched;

/** {@code warren worker}: shows workers, stops them, and changes their slots. */
@Command(
    name = "worker",
    description = "Shows workers, stops them, and changes their slots.",
    mixinStandardHelpOptions = true,
    subcommands = {
      WorkerCommands.ListWorkers.class,
      WorkerCommands.Get.class,
      WorkerCommands.Shutdown.class,
      WorkerCommands.Pool.class
    })
public final class WorkerCommands {

  /** The columns of a list of workers. */
  static final List<Column> COLUMNS =
      Column.of("name", "kind", "status", "slots.busy", "slots.all", "process.host", "version");

  private WorkerCommands() {}

  private static String path(String worker) {
    return "workers/" + Api.encoded(worker);
  }

  @Command(name = "list", description = "Lists the workers that the producer has heard of.")
  static final class ListWorkers extends ApiCommand {
    @Override
    public Integer call() {
      Answer answer = api().get("workers");
      output().list(List.copyOf(answer.json().values()), answer.text(), COLUMNS, "name");
      return ExitCode.DONE;
    }
  }

  @Command(name = "get", description = "Asks a worker what it does.")
  static final class Get extends ApiCommand {
    @Parameters(paramLabel = "NAME")
    private String name;

    @Override
    public Integer call() {
      return show(api().get(path(name)), "name");
    }
  }

  /** A command to a worker. */
  abstract static class Order extends ApiCommand {
    @Parameters(index = "0", paramLabel = "NAME")
    String name;

    /** Sends a command; its arguments are JSON texts. */
    Integer send(String command, Map<String, String> arguments) {
      Map<String, String> body =
          Map.of("command", JsonText.quoted(command), "arguments", JsonText.object(arguments));
      return show(api().send("POST", path(name) + "/commands", body), "worker");
    }
  }

  @Command(
      name = "shutdown",
      description = "Stops a worker. Its running tasks may finish until its drain timeout.")
  static final class Shutdown extends Order {
    @Mixin private Confirmation confirmation;

    @Override
    public Integer call() {
      confirmation.require(this, "Stop worker " + name + "?");
      return send("shutdown", Map.of());
    }
  }

  @Command(
      name = "pool",
      customSynopsis = "warren worker pool NAME +N|-N",
      description = "Gives a worker more slots or fewer.")
  static final class Pool extends Order {
    /** Not a parameter, because -1 looks like an option. */
    @Unmatched private final List<String> words = new ArrayList<>();

    @Override
    public Integer call() {
      String change = String.join(" ", words);
      CliException.refuseIf(
          !change.matches("[+-][1-9][0-9]{0,2}"), "give a number with its sign, as +2 or -1");
      return send(
          change.startsWith("+") ? "pool_grow" : "pool_shrink", Map.of("n", change.substring(1)));
    }
  }
}
