package dev.warren.cli.up;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * The processes of a stack whose launcher was killed. Their guards stop them, but a new broker must
 * not start before the old one has ended.
 */
record Leftovers(Checkout checkout, Log log) {

  private static final String FILE = "processes";

  /**
   * Notes the processes of this stack. The start time distinguishes a process from a later one with
   * the same id.
   */
  void note(List<Service> services) {
    checkout.write(
        FILE,
        services.stream()
            .map(Service::process)
            .filter(process -> process != null)
            .map(process -> process.pid() + "@" + started(ProcessHandle.of(process.pid())))
            .collect(Collectors.joining(" ")));
  }

  /** Waits until the processes of the last stack have ended, and kills those that do not. */
  void awaitEnd() throws InterruptedException {
    for (String entry : checkout.read(FILE, "").split(" ")) {
      if (entry.matches("\\d+@.+")) {
        long pid = Long.parseLong(entry.substring(0, entry.indexOf('@')));
        Optional<ProcessHandle> process = ProcessHandle.of(pid);
        if (process.isPresent() && entry.endsWith("@" + started(process))) {
          awaitEnd(process.get());
        }
      }
    }
  }

  private void awaitEnd(ProcessHandle process) throws InterruptedException {
    log.say("waiting for process %d of an earlier stack, whose launcher was killed", process.pid());
    try {
      process.onExit().get(StackProcess.STOP_LIMIT, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      process.destroyForcibly();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String started(Optional<ProcessHandle> process) {
    return process.flatMap(p -> p.info().startInstant()).map(Instant::toString).orElse("unknown");
  }
}
