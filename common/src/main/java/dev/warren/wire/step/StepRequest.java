package dev.warren.wire.step;

import dev.warren.Progress;
import java.time.Instant;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a run asks of the store. Sending a request twice is harmless.
 *
 * @param run chosen at random by the run that claims
 * @param names for PAGE, the last name of the page before; for RECORD, the steps to remove first;
 *     for COMMIT, the step, or none if the run ends with the commit
 * @param steps for RECORD, the new steps; for a wait, its step, unless only children are awaited
 * @param remarks of a RECORD or a wait; an engine that does not know them loses nothing
 * @param writing for WRITE
 */
public record StepRequest(
    Verb verb,
    UUID task,
    UUID run,
    @Nullable RunClaim claim,
    List<String> names,
    List<StepRecord> steps,
    @Nullable Condition condition,
    @Nullable Remarks remarks,
    @Nullable Writing writing) {

  public StepRequest(
      Verb verb,
      UUID task,
      UUID run,
      @Nullable RunClaim claim,
      List<String> names,
      List<StepRecord> steps,
      @Nullable Condition condition) {
    this(verb, task, run, claim, names, steps, condition, null, null);
  }

  /** Whether the task has a new step after this request. A failure and a repeated undo are none. */
  public boolean advances() {
    return steps.stream()
        .anyMatch(step ->
            step.error() == null
                && !(step.kind() == StepRecord.Kind.UNDO && names.contains(step.name())));
  }

  /**
   * What a run has noticed.
   *
   * @param loose steps that later runs need not ask for, or not in their order
   * @param warnings for the task's page
   * @param progress the latest, if it is new; a run that waits has no time to report it otherwise
   * @param tries that have failed since the last request, or null
   * @param later null unless a person must choose before the task runs again
   */
  public record Remarks(
      List<String> loose,
      List<String> warnings,
      @Nullable Progress progress,
      @Nullable List<FailedTries> tries,
      @Nullable LaterSteps later) {
    public static final Remarks NONE = new Remarks(List.of(), List.of(), null, List.of(), null);
  }

  /** What is asked. An engine refuses a verb that it does not know, and the run asks again. */
  public enum Verb {
    /** Become the task's owner, and get the first page of its steps. */
    CLAIM,
    /** Get more steps, in the order of their names. */
    PAGE,
    /** Store steps, and start those that are children. */
    RECORD,
    /** Ask whether the run still counts, just before it commits. The worker sends it as a PAGE. */
    COMMIT,
    /** Give the task up until a condition holds. */
    SUSPEND,
    /** As SUSPEND, until the first of several signals and children. */
    RACE,
    /**
     * Set the signal aside that has ended a wait, and wait on. The name is the hash of the step's
     * value.
     */
    DECLINE,
    /** Get a part of a large value. The names are that of the step, and the offset. */
    SLICE,
    /** Drop all steps, and begin anew with the call that is the value of the request's step. */
    CONTINUE,
    /** Store values, and chunks of streams. */
    WRITE
  }

  /**
   * Who claims.
   *
   * @param losses the part of the ticket's turn that counts lost workers
   * @param name the task's name in the message
   * @param life the {@link Life} in the message
   * @param attempt the attempt of a task without steps; null for a durable one, whose store counts
   * @param code null if the worker has no durable task
   * @param lineage the text in {@link Ticket#CLAIM}, or null
   * @param maxLosses the worker gives the task up without a run at so many losses; or null
   */
  public record RunClaim(
      Ticket ticket,
      int losses,
      String name,
      String worker,
      Instant at,
      @Nullable Long life,
      @Nullable Integer attempt,
      @Nullable CodeVersion code,
      @Nullable String lineage,
      @Nullable Integer maxLosses) {}

  /**
   * What a task waits for. Without a signal and children, it sleeps.
   *
   * @param millis the longest wait, or null
   * @param until the end of the wait, or null
   * @param children the numbers of the steps of the awaited children, as {@link #text}; or null
   * @param needed how many of these children must have ended
   * @param signals the JSON Schema of each awaited signal, by its name. With these and without
   *     {@code signal}, the wait is a race
   */
  public record Condition(
      @Nullable Long millis,
      @Nullable Instant until,
      @Nullable String signal,
      @Nullable String children,
      int needed,
      @Nullable Map<String, String> signals) {
    public Condition(
        @Nullable Long millis,
        @Nullable Instant until,
        @Nullable String signal,
        @Nullable String children,
        int needed) {
      this(millis, until, signal, children, needed, null);
    }

    public boolean racesSeveral() {
      return signal == null && signals != null;
    }

    public static Condition ofChildren(BitSet numbers, int needed) {
      return new Condition(null, null, null, text(numbers), needed);
    }

    public static String text(BitSet numbers) {
      return Base64.getEncoder().encodeToString(numbers.toByteArray());
    }

    public static BitSet numbers(String text) {
      return BitSet.valueOf(Base64.getDecoder().decode(text));
    }
  }
}
