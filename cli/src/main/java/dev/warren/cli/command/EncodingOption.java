package dev.warren.cli.command;

import dev.warren.cli.input.JsonInput;
import java.nio.charset.Charset;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The encoding of what a command reads. */
final class EncodingOption {

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "Of the input, as windows-1252. Default: UTF-8, UTF-16 or UTF-32")
  private @Nullable Charset encoding;

  boolean isGiven() {
    return encoding != null;
  }

  /** Opens a file; {@code -} is standard input. */
  JsonInput open(Path file) {
    return new JsonInput(file, encoding);
  }
}
