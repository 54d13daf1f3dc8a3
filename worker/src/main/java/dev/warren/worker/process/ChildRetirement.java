package dev.warren.worker.process;

import dev.warren.rabbit.connection.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a child has reached a limit of tasks, age or memory, and ends children. Thread-safe.
 */
final class ChildRetirement {

  private static final Duration END_LIMIT = Duration.ofSeconds(5);
  private static final Logger log = LoggerFactory.getLogger(ChildRetirement.class);

  private final ChildSettings settings;
  private final ScheduledExecutorService timer;

  /**
   * @param timer kills the children that do not end in time
   */
  ChildRetirement(ChildSettings settings, ScheduledExecutorService timer) {
    this.settings = settings;
    this.timer = timer;
  }

  /** Why a child must be replaced after its task; null if it may take another one. */
  @Nullable String reason(Child child) {
    if (settings.maxTasks() != null && child.tasks() >= settings.maxTasks()) {
      return "it has run " + child.tasks() + " tasks";
    }
    if (isTooOld(child)) {
      return "it is older than " + settings.maxAge();
    }
    if (settings.maxMemory() != null) {
      long resident = residentBytes(child.pid());
      if (resident > settings.maxMemory()) {
        return "it has %d MB of memory, more than %d"
            .formatted(resident >> 20, settings.maxMemory() >> 20);
      }
    }
    return null;
  }

  boolean isTooOld(Child child) {
    return settings.maxAge() != null && child.age().compareTo(settings.maxAge()) >= 0;
  }

  /** The resident memory of a process; 0 if unknown. */
  private static long residentBytes(long pid) {
    try {
      for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
        if (line.startsWith("VmRSS:")) {
          return Long.parseLong(line.replaceAll("\\D", "")) << 10;
        }
      }
    } catch (IOException e) {
      log.debug("Failed to read the memory of process {}", pid, e);
    }
    return 0;
  }

  /** Ends an idle child gracefully, and kills it after a timeout. */
  void retire(Child child) {
    child.end();
    try {
      timer.schedule(
          () -> child.kill("it did not end in time"), END_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      log.debug("the worker has stopped");
    }
  }

  /**
   * Ends the free children gracefully, and kills the busy ones. Blocks until all are gone, for some
   * seconds at most.
   */
  void endAll(List<Child> free, List<Child> busy) {
    busy.forEach(child -> child.kill("the worker stops"));
    free.forEach(Child::end);
    Deadline deadline = Deadline.in(END_LIMIT);
    for (Child child : free) {
      if (!child.awaitOver(deadline.left())) {
        child.kill("it did not end in time");
      }
    }
    busy.forEach(child -> child.awaitOver(END_LIMIT));
  }
}
