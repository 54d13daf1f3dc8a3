package dev.warren.worker.autoconfigure;

import dev.warren.WarrenException;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.autoconfigure.EarlyEngine;
import dev.warren.wire.step.RehearsalSource;
import dev.warren.worker.Rehearsal;
import dev.warren.worker.runtime.WorkerRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;

/** The rehearsal that {@code warren.worker.rehearse} asks for. */
record StartRehearsal(
    WorkerRuntime runtime, RehearsalProperties.Rehearse when, ObjectProvider<EarlyEngine> engines) {
  /**
   * The command {@code warren rehearse} finds the result among the application's output by this.
   */
  private static final String MARK = "[rehearsal] ";

  // The exit codes of that command.
  private static final int NOT_SAFE = 1;
  private static final int UNAVAILABLE = 7;

  private static final Logger log = LoggerFactory.getLogger(StartRehearsal.class);

  void run() {
    switch (when) {
      case OFF -> {}
      case BEFORE_START -> {
        Rehearsal result = rehearse();
        if (!result.isSafe()) {
          throw new ConfigurationException(
              "this build would harm unfinished tasks; mend it, or set warren.worker.rehearse=off\n"
                  + result,
              null);
        }
        log.info("Rehearsed: {}", result);
      }
      case ONLY -> {
        try {
          Rehearsal result = rehearse();
          exit(result.toString(), result.isSafe() ? 0 : NOT_SAFE);
        } catch (WarrenException e) {
          exit("Not rehearsed: " + e.getMessage(), UNAVAILABLE);
        }
      }
    }
  }

  private Rehearsal rehearse() {
    EarlyEngine engine = engines.getIfUnique();
    RehearsalSource own = engine == null ? null : engine.openForRehearsal();
    return own == null ? runtime.rehearse() : runtime.rehearse(runtime.registry(), own);
  }

  /** Halts, because the application is in the middle of its start, and its runners must not run. */
  private static void exit(String report, int code) {
    report.lines().forEach(line -> System.out.println(MARK + line));
    System.out.flush();
    Runtime.getRuntime().halt(code);
  }
}
