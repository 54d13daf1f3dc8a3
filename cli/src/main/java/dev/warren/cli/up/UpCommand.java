package dev.warren.cli.up;

import dev.warren.cli.output.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ./warren up}: starts a stack and runs it until Ctrl-C. */
@Command(
    name = "up",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Starts a broker, a producer and workers; Ctrl-C stops them.",
    footer = {
      "",
      "Without --broker, the broker is a private node of an installed rabbitmq-server; else a container; else,",
      "as root on Debian or Ubuntu, the package rabbitmq-server is installed. Else the stack is --embedded,",
      "and its one worker has the slots of all --workers.",
      "",
      "Data and logs are in WARREN_DATA_DIR. Default: .warren in a checkout, else ~/.local/share/warren.",
      "The producer keeps its tasks there, or in the database of SPRING_DATASOURCE_URL,",
      "SPRING_DATASOURCE_USERNAME and SPRING_DATASOURCE_PASSWORD.",
      "",
      "Exit codes: 0 stopped as asked, 1 something failed, 2 wrong usage, 130 or 143 interrupted while starting."
    })
public final class UpCommand implements Callable<Integer> {

  @Mixin private UpOptions options;

  @Override
  public Integer call() throws IOException {
    options.check();
    Log log = new Log(System.out, Terminal.current());
    return new Stack(options, Checkout.current(), log).run();
  }
}
