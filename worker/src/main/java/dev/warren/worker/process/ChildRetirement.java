package dev.warren.worker.process;

import dev.warren.concurrent.Threads;
import dev.warren.time.Deadline;
import dev.warren.worker.WorkerProperties.ChildProperties;
import dev.warren.worker.event.HostFacts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a child has reached a limit of tasks, age or memory, and ends children. Thread-safe.
 *
 * @param timer kills the children that do not end in time
 */
record ChildRetirement(ChildProperties settings, ScheduledExecutorService timer) {

  private static final Logger log = LoggerFactory.getLogger(ChildRetirement.class);
  private static final Duration END_LIMIT = Duration.ofSeconds(5);

  /** Why a child must be replaced after its task; null if it may take another one. */
  @Nullable String reason(Child child) {
    if (settings.maxTasks() != null && child.tasks() >= settings.maxTasks()) {
      return "it has run " + child.tasks() + " tasks";
    }
    if (isTooOld(child)) {
      return "it is older than " + settings.maxAge();
    }
    if (settings.maxMemory() != null) {
      Long resident = HostFacts.residentBytes(child.pid());
      if (resident != null && resident > settings.maxMemory().bytes()) {
        return "it has %d MB of memory, more than %d"
            .formatted(resident >> 20, settings.maxMemory().bytes() >> 20);
      }
    }
    return null;
  }

  boolean isTooOld(Child child) {
    return settings.maxAge() != null && child.age().compareTo(settings.maxAge()) >= 0;
  }

  /** Ends an idle child gracefully, and kills it after a timeout. */
  void retire(Child child) {
    child.end();
    Threads.later(timer, END_LIMIT.toMillis(), () -> killLate(child));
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
        killLate(child);
      }
    }
    busy.forEach(child -> child.awaitOver(END_LIMIT));
  }

  private static void killLate(Child child) {
    if (!child.isOver()) {
      log.warn(
          "{} has not ended within {} s, and is killed. If it has sent tasks that the broker has not accepted, they may not run",
          child,
          END_LIMIT.toSeconds());
    }
    child.kill("it did not end in time");
  }
}
