package dev.warren.cli.up;

import dev.warren.cli.installation.Installation;
import dev.warren.cli.output.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code ./warren key}: makes an API key. */
@Command(
    name = "key",
    mixinStandardHelpOptions = true,
    description = "Makes an API key, and prints it with the settings that the producer needs.")
public final class KeyCommand implements Callable<Integer> {

  @Override
  public Integer call() throws IOException, InterruptedException {
    Installation code = Checkout.installation();
    // Standard output gets only the key.
    new Build(code, new Log(System.err, Terminal.ofErrors())).ifStale();
    String producer = code.producer().toString();
    return new ProcessBuilder(Machine.java(), "-jar", producer, "--new-api-key")
        .inheritIO()
        .start()
        .waitFor();
  }
}
