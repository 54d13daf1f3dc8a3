package dev.warren.cli.command;

import dev.warren.cli.api.LocalKey;
import dev.warren.cli.exit.CliException;
import dev.warren.cli.exit.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code warren token}: prints the key of the producers that have no configured keys. */
@Command(
    name = "token",
    mixinStandardHelpOptions = true,
    description = "Prints the API key that Warren has made for you on this machine, for curl.")
public final class TokenCommand implements Callable<Integer> {

  @Override
  public Integer call() {
    String key = LocalKey.read(System.getenv());
    if (key == null) {
      throw CliException.failure(
          "there is no key in %s. A producer without configured keys makes it when it starts"
              .formatted(LocalKey.file(System.getenv())));
    }
    System.out.println(key);
    return ExitCode.DONE;
  }
}
