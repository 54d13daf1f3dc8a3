package dev.warren.cli.up;

import dev.warren.cli.exit.ExitCode;
import dev.warren.cli.output.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** Finds or installs a broker and starts none: the tests start their own. */
@Command(name = "prepare-broker", hidden = true)
public final class PrepareBrokerCommand implements Callable<Integer> {

  @Override
  public Integer call() throws IOException, InterruptedException {
    new Brokers(Checkout.current(), new Ports(), new Log(System.err, Terminal.ofErrors())).own(0);
    return ExitCode.DONE;
  }
}
