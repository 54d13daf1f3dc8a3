package dev.warren.cli.up;

import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** Finds or installs RabbitMQ, and prints whether there is one. The tests start their own. */
@Command(name = "prepare-broker", hidden = true)
public final class PrepareBrokerCommand implements Callable<Integer> {

  @Override
  public Integer call() throws IOException, InterruptedException {
    Log log = new Log(System.err, Terminal.ofErrors());
    boolean isHere = new Brokers(Checkout.current(), new Ports(), log).own(0).isPresent();
    System.out.println(isHere ? "rabbitmq" : "none");
    return ExitCode.DONE;
  }
}
