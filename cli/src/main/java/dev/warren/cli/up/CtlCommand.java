package dev.warren.cli.up;

import dev.warren.cli.exit.CliException;
import dev.warren.cli.installation.Installation;
import dev.warren.cli.output.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/**
 * {@code ./warren ctl}: {@code rabbitmqctl} for the broker that {@code ./warren up} has started.
 */
@Command(
    name = "ctl",
    description = "Runs rabbitmqctl for the broker of up: warren ctl list_queues")
public final class CtlCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  /** Only so that picocli accepts them; rabbitmqctl gets them in their original order. */
  @Unmatched private final List<String> arguments = new ArrayList<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Checkout checkout = Checkout.current();
    if (checkout.read(StackBroker.URI_FILE, "").equals(EmbeddedBroker.URI)) {
      throw CliException.failure(
          "the last stack was embedded, so there is no RabbitMQ to control: start up with RabbitMQ");
    }
    if (checkout.read(OwnBroker.PORT, "").isEmpty()) {
      throw CliException.failure(Installation.command() + " up has started no broker yet");
    }
    Log log = new Log(System.err, Terminal.ofErrors());
    List<String> words = spec.commandLine().getParseResult().originalArgs();
    int first = words.indexOf("ctl") + 1;
    return new Brokers(checkout, new Ports(), log)
        .own(0)
        .orElseThrow(() -> Brokers.missing("ctl needs one"))
        .ctl(words.subList(first, words.size()))
        .start()
        .waitFor();
  }
}
