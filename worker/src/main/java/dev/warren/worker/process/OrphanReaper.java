package dev.warren.worker.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills the processes that a task has started and left behind, which would otherwise continue
 * beside later tasks. Checks for them at most twice a second, and only after a task has ended.
 * Looking costs more than a small task. Thread-safe.
 *
 * <p>While the next task runs, only processes that are certainly older than that task are killed.
 * Linux gives the start of each process in kernel ticks since the boot; the times of day are
 * inaccurate by a second. On other systems, leftover processes are killed once no task runs.
 */
final class OrphanReaper {

  private static final Duration LOOK = Duration.ofMillis(500);
  private static final double TICKS_PER_SECOND = 100; // in all of Linux's interfaces
  private static final double INEXACT_SECONDS = 0.02;
  private static final int START_TICKS = 19; // index after the name, which proc(5) counts from 3

  private static final Logger log = LoggerFactory.getLogger(OrphanReaper.class);

  private Set<Long> own = Set.of(); // not started by tasks
  private boolean running; // guarded by this, like the next field
  private long began; // when the last task began
  private volatile boolean look;

  /** Starts the checks. Processes that this process has started so far belong to no task. */
  void watch(ScheduledExecutorService timer) {
    own = descendants().map(ProcessHandle::pid).collect(Collectors.toUnmodifiableSet());
    timer.scheduleWithFixedDelay(
        this::killLeftOnes, LOOK.toMillis(), LOOK.toMillis(), TimeUnit.MILLISECONDS);
  }

  synchronized void taskBegins() {
    running = true;
    began = System.nanoTime();
  }

  synchronized void taskEnded() {
    running = false;
    look = true;
  }

  private void killLeftOnes() {
    if (!look) {
      return;
    }
    look = false;
    try {
      descendants()
          .filter(process -> !own.contains(process.pid()))
          .filter(this::isLeft)
          .forEach(this::kill);
    } catch (RuntimeException e) {
      log.debug("Failed to list orphaned processes", e);
    }
  }

  /** The JDK reads every process of the machine for this. Linux lists those of each thread. */
  private static Stream<ProcessHandle> descendants() {
    long self = ProcessHandle.current().pid();
    return Files.exists(Path.of("/proc/self/task", String.valueOf(self), "children"))
        ? descendants(self).toList().stream().flatMap(pid -> ProcessHandle.of(pid).stream())
        : ProcessHandle.current().descendants();
  }

  private static Stream<Long> descendants(long pid) {
    File[] threads = new File("/proc/" + pid + "/task").listFiles();
    return Stream.of(threads == null ? new File[0] : threads)
        .flatMap(OrphanReaper::children)
        .flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
  }

  private static Stream<Long> children(File thread) {
    try {
      return Stream.of(Files.readString(thread.toPath().resolve("children")).split(" "))
          .filter(pid -> !pid.isBlank())
          .map(Long::valueOf);
    } catch (IOException ended) {
      return Stream.empty();
    }
  }

  /** Whether the running task certainly did not start a process. */
  private synchronized boolean isLeft(ProcessHandle process) {
    return !running || isOlderThanTask(process.pid());
  }

  private boolean isOlderThanTask(long pid) {
    try {
      double now = Double.parseDouble(Files.readString(Path.of("/proc/uptime")).split(" ")[0]);
      double taskAge = (System.nanoTime() - began) / (double) TimeUnit.SECONDS.toNanos(1);
      String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
      double start = Long.parseLong(fields[START_TICKS]) / TICKS_PER_SECOND;
      return start < now - taskAge - INEXACT_SECONDS;
    } catch (IOException | RuntimeException e) {
      return false;
    }
  }

  private void kill(ProcessHandle process) {
    log.info("process {} was left behind by a task, and is killed", process.pid());
    process.destroyForcibly();
  }
}
