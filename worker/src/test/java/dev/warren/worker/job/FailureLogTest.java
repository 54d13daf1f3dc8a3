package dev.warren.worker.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.logging.OncePerMinute;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.step.EndNote;
import dev.warren.worker.outcome.Failure;
import dev.warren.worker.outcome.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** An operator sees why a task fails, and a task that always fails does not fill the log. */
@ExtendWith(OutputCaptureExtension.class)
class FailureLogTest {

  private long now;
  private final FailureLog failures = new FailureLog(new OncePerMinute(() -> now));

  @Test
  void theFirstFailureOfAKindHasItsTrace(CapturedOutput output) {
    failures.failed(task(), error("IllegalStateException"));

    assertThat(output).contains("demo t1 failed: IllegalStateException: no", "at Some.place(1)");
  }

  @Test
  void theSameFailureHasNoTraceAgainWithinAMinute(CapturedOutput output) {
    failures.failed(task(), error("Error"));
    failures.failed(task(), error("Error"));
    assertThat(traces(output)).isEqualTo(1);

    failures.failed(task(), error("OtherError"));
    assertThat(traces(output)).isEqualTo(2);

    now += Duration.ofMinutes(1).toNanos();
    failures.failed(task(), error("Error"));
    assertThat(traces(output)).isEqualTo(3);
  }

  @Test
  void aNameLogsOneSnoozeAMinute(CapturedOutput output) {
    Outcome.Retry snooze = new Outcome.Retry(new Failure(error(TaskError.SNOOZE), null, EndNote.SNOOZED, null, List.of()), Duration.ZERO);

    failures.retriedByStore(task(), snooze, Instant.EPOCH);
    failures.retriedByStore(task(), snooze, Instant.EPOCH);

    assertThat(output).containsOnlyOnce("snoozes");
  }

  private static long traces(CapturedOutput output) {
    return output.toString().lines().filter(line -> line.contains("at Some.place(1)")).count();
  }

  private static TaskMessage task() {
    return TaskMessage.of("t1", "demo", List.of(), Map.of());
  }

  private static TaskError error(String type) {
    return new TaskError(type, "no", type + ": no\n\tat Some.place(1)\n");
  }
}
