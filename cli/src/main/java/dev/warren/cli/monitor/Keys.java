package dev.warren.cli.monitor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Single keys from the terminal, without Enter. For one thread. */
public final class Keys implements AutoCloseable {

  private static final long LOOK_MILLIS = 50;

  private final String settings;
  private final Thread restoring = new Thread(this::restore, "warren-terminal");

  private Keys(String settings) {
    this.settings = settings;
  }

  /** Whether this system has a terminal that {@code stty} can set. Windows has none. */
  public static boolean areAvailable() {
    return Files.exists(Path.of("/dev/tty"));
  }

  /** Lets the terminal pass on each key at once, until this is closed or the process ends. */
  public static Keys open() throws IOException, InterruptedException {
    Keys keys = new Keys(stty("-g"));
    Runtime.getRuntime().addShutdownHook(keys.restoring);
    stty("-icanon -echo min 0");
    return keys;
  }

  private static String stty(String arguments) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("sh", "-c", "stty " + arguments + " </dev/tty")
            .redirectErrorStream(true)
            .start();
    String answer = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return answer.strip();
  }

  /** Waits for a key; returns a space if there is none in time. */
  public char next(Duration timeout) throws IOException, InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    while (System.nanoTime() - end < 0) {
      if (System.in.available() > 0) {
        return (char) System.in.read();
      }
      Thread.sleep(LOOK_MILLIS);
    }
    return ' ';
  }

  private void restore() {
    try {
      stty(settings);
    } catch (IOException e) {
      System.err.println("warren: the terminal keeps its settings; type: stty sane");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    restore();
    Runtime.getRuntime().removeShutdownHook(restoring);
  }
}
