package dev.warren.engine.task;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.wire.step.Ticket;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the row of a claimed task, or of a child, has beyond that of any other task.
 *
 * @param dispatch null until a run has claimed the task, or the store sends it anew
 * @param parent the task that waits for this one, or null
 * @param isStepless whether runs claim the task although it is not durable
 */
public record StepState(
    @Nullable Integer dispatch,
    Run run,
    @Nullable ParentStep parent,
    boolean isStepless,
    DurableState durable) {
  public static final StepState NONE =
      new StepState(null, Run.NONE, null, false, DurableState.NONE);

  /** The step of a parent that a child belongs to. */
  public record ParentStep(UUID task, String step) {}

  /**
   * The state of the current dispatch. The store keeps this record as JSON, so its components are
   * only ever added to.
   *
   * @param turn of the highest ticket that has claimed; -1 before the first
   * @param losses the lost workers that this ticket counts
   * @param forgiven how many of them came before the last new step
   * @param lineage that of the owner's message, see {@link Ticket#CLAIM}; or null
   */
  public record Run(
      int turn,
      @Nullable UUID owner,
      int losses,
      int forgiven,
      @Nullable Wait waits,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String lineage) {
    public static final Run NONE = new Run(-1, null, 0, 0, null, null);

    public static Run read(@Nullable String text) {
      return text == null ? NONE : JsonMapper.shared().readValue(text, Run.class);
    }

    /** Returns the state for a new dispatch, after the broker of this one is gone. */
    public Run abandoned(boolean isLost) {
      return new Run(-1, null, losses + (isLost ? 1 : 0), forgiven, waits, null);
    }

    /**
     * Whether a message is known not to descend from the owner's. The turns of two lineages rise
     * apart, so a higher one does not prove that the owner is gone.
     */
    public boolean isDuplicate(@Nullable String other) {
      return lineage != null && other != null && !other.startsWith(lineage);
    }

    public @Nullable String text() {
      return equals(NONE) ? null : JsonMapper.shared().writeValueAsString(this);
    }
  }

  /**
   * What a task waits for. Its deadline is the task's {@link StoredTask#dueAt}.
   *
   * @param step the step of a sleep, of a wait for a signal or of a race; else null
   * @param children the numbers of the awaited steps, see {@link StepRequest.Condition}
   * @param open how many more of those children must end
   * @param signals see {@link StepRequest.Condition}
   */
  public record Wait(
      @Nullable String step,
      @Nullable String signal,
      @Nullable String children,
      int open,
      @Nullable Map<String, String> signals) {
    /**
     * The wait of a held task. To an engine that knows no repairs, it is one for children that
     * never end.
     */
    public static final Wait REPAIR = new Wait(null, null, null, -1);

    public Wait(
        @Nullable String step, @Nullable String signal, @Nullable String children, int open) {
      this(step, signal, children, open, null);
    }

    /** Returns {@code repair}, {@code children}, {@code signal} or {@code sleep}. */
    public String reason() {
      if (equals(REPAIR)) {
        return "repair";
      }
      return !awaitedSignals().isEmpty()
          ? "signal"
          : step == null || children != null ? "children" : "sleep";
    }

    /** The names of the signals that end this wait. */
    public Set<String> awaitedSignals() {
      return signal != null ? Set.of(signal) : signals == null ? Set.of() : signals.keySet();
    }
  }

  public boolean isClaimed() {
    return dispatch != null;
  }

  public boolean isDurable() {
    return isClaimed() && !isStepless;
  }

  /** The dispatch that the task's next message has. */
  public int current() {
    return dispatch == null ? 0 : dispatch;
  }

  public StepState with(Run other) {
    return new StepState(current(), other, parent, isStepless, durable);
  }

  public StepState with(DurableState other) {
    return new StepState(dispatch, run, parent, isStepless, other);
  }

  /** Returns the next dispatch, which has no owner. */
  public StepState next(@Nullable Wait waits) {
    return new StepState(
        current() + 1, new Run(-1, null, 0, 0, waits, null), parent, isStepless, durable);
  }

  /** Returns the dispatch of a retry. Its runs must claim, also if none has so far. */
  public StepState retried() {
    return new StepState(current() + 1, Run.NONE, parent, !isDurable(), durable);
  }

  /**
   * Whether a worker's reply counts. One without a ticket is of a Celery worker, or of a task that
   * replaces a stepless one.
   */
  public boolean accepts(@Nullable Long number, @Nullable String lineage) {
    if (dispatch == null) {
      return true;
    }
    if (number == null) {
      return dispatch == 0 || isStepless;
    }
    Ticket ticket = Ticket.of(number);
    return ticket.dispatch() == dispatch
        && ticket.turn() >= run.turn()
        && !run.isDuplicate(lineage);
  }
}
