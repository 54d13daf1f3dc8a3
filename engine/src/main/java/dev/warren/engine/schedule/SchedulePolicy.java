package dev.warren.engine.schedule;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.warren.engine.request.ErrorDetail;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Objects;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of the ticks of a schedule. This is also the request record of these members.
 *
 * @param limit how many ticks fire; null for no limit
 * @param catchUp which missed ticks fire
 * @param catchUpWindow how late a missed tick may fire
 * @param overlap what happens to a tick while a task of the schedule is unfinished
 * @param pauseAfterFailures how many failures in a row pause the schedule; null for never
 */
public record SchedulePolicy(
    @Min(1)
        @ErrorDetail("must be an integer from 1 to " + Integer.MAX_VALUE)
        @Schema(description = "how many ticks fire")
        @Nullable Integer limit,
    @ErrorDetail("must be one of none, last, all") CatchUp catchUp,
    @DurationMin(seconds = 10)
        @DurationMax(days = 366)
        @ErrorDetail("must be a duration from 10s to 366d" + TicksBody.EXAMPLES)
        @Schema(example = "15m")
        Duration catchUpWindow,
    @ErrorDetail("must be one of skip, queueOne, queueAll, cancelRunning, allow") Overlap overlap,
    @Min(1) @Max(1000) @ErrorDetail("must be an integer from 1 to 1000")
        @Nullable Integer pauseAfterFailures) {

  public SchedulePolicy {
    catchUp = Objects.requireNonNullElse(catchUp, CatchUp.LAST);
    catchUpWindow = Objects.requireNonNullElse(catchUpWindow, Duration.ofDays(366));
    overlap = Objects.requireNonNullElse(overlap, Overlap.SKIP);
  }

  /** Which of the ticks fire that passed while no producer could fire them. */
  public enum CatchUp {
    @JsonProperty("none")
    NONE,
    @JsonProperty("last")
    LAST,
    @JsonProperty("all")
    ALL
  }

  /** What happens to a tick while a task of the schedule is unfinished. */
  public enum Overlap {
    /** The tick is skipped. */
    @JsonProperty("skip")
    SKIP(0),
    /** The tick waits for the end of the task; one at most. */
    @JsonProperty("queueOne")
    QUEUE_ONE(1),
    /** The tick waits for the end of the task; 100 at most. */
    @JsonProperty("queueAll")
    QUEUE_ALL(100),
    /** The task is cancelled, and the tick waits for its end. A newer tick takes its place. */
    @JsonProperty("cancelRunning")
    CANCEL_RUNNING(1),
    /** The tick fires. */
    @JsonProperty("allow")
    ALLOW(0);

    private final int buffer;

    Overlap(int buffer) {
      this.buffer = buffer;
    }

    /** How many ticks may wait. */
    int buffer() {
      return buffer;
    }
  }
}
