package dev.warren.it.kit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.stream.Stream;

/** Signals that Java cannot send itself. */
final class Signals {

  static final String TERM = "TERM";
  static final String KILL = "KILL";
  static final String STOP = "STOP";
  static final String CONT = "CONT";

  private Signals() {}

  /** A STOP returns when all threads stand still. They may run on for a while after the kill. */
  static void send(String signal, long pid) {
    try {
      Process kill =
          new ProcessBuilder("sh", "-c", "kill -" + signal + " " + pid).inheritIO().start();
      if (kill.waitFor() != 0) {
        throw new IllegalStateException("kill -" + signal + " " + pid + " failed");
      }
      if (signal.equals(STOP)) {
        Deadline.await("process " + pid + " is frozen", Deadline.APP_STOP, () -> isFrozen(pid));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while sending " + signal, e);
    }
  }

  /** Also true if the process has ended, or the system has no {@code /proc}. */
  private static boolean isFrozen(long pid) {
    File[] threads = new File("/proc/" + pid + "/task").listFiles();
    return threads == null || Stream.of(threads).allMatch(Signals::isStoppedOrDead);
  }

  private static boolean isStoppedOrDead(File thread) {
    try {
      String stat = Files.readString(thread.toPath().resolve("stat"), StandardCharsets.ISO_8859_1);
      return "TtZX".indexOf(stat.charAt(stat.lastIndexOf(')') + 2)) >= 0;
    } catch (IOException e) {
      return !thread.exists();
    }
  }
}
