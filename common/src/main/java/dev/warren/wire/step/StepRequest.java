package dev.warren.wire.step;

import dev.warren.Progress;
import java.time.Instant;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a run asks of the store. Sending a request twice is harmless. See {@link StepFormat}. */
public sealed interface StepRequest {

  /** Gets the steps after a name, in the order of their names. */
  record ReadPage(String after) implements StepRequest {
    /** A run has the first page from its claim. */
    public static final ReadPage FIRST = new ReadPage("");
  }

  /** Gets a part of a step's large value. */
  record ReadSlice(String step, int offset) implements StepRequest {}

  /** Asks whether the run still counts, just before it commits. The worker sends it as a page. */
  record Commit() implements StepRequest {}

  /** Stores values, and chunks of streams. */
  record Write(Writing writing) implements StepRequest {}

  /** Changes the task's steps. */
  sealed interface Change extends StepRequest {
    List<StepRecord> steps();

    /** An engine that does not know them loses nothing. */
    Remarks remarks();

    /** The steps to remove first. */
    default List<String> replaced() {
      return List.of();
    }

    /** Whether the task has a new step afterwards. A failure and a repeated undo are none. */
    default boolean advances() {
      return steps().stream()
          .anyMatch(step ->
              step.error() == null
                  && !(step.kind() == StepRecord.Kind.UNDO && replaced().contains(step.name())));
    }
  }

  /** Stores steps, and starts those that are children. */
  record RecordSteps(List<String> replaced, List<StepRecord> steps, Remarks remarks)
      implements Change {}

  /** Gives the task up until a condition holds. Has one step, unless only children are awaited. */
  record Suspend(
      List<String> replaced, List<StepRecord> steps, Condition condition, Remarks remarks)
      implements Change {}

  /** Sets the signal with this hash aside, which has ended the wait of the step, and waits on. */
  record Decline(String hash, List<StepRecord> steps, Condition condition, Remarks remarks)
      implements Change {}

  /** Drops all steps, and begins anew with the call that is the value of its one step. */
  record Continue(List<StepRecord> steps, Remarks remarks) implements Change {}

  /**
   * What a run has noticed.
   *
   * @param loose steps that later runs need not ask for, or not in their order
   * @param warnings for the task's page
   * @param progress the latest, if it is new; a run that waits has no time to report it otherwise
   * @param tries that have failed since the last request, or null
   * @param later null unless a person must choose before the task runs again
   */
  record Remarks(
      List<String> loose,
      List<String> warnings,
      @Nullable Progress progress,
      @Nullable List<FailedTries> tries,
      @Nullable LaterSteps later) {
    public static final Remarks NONE = new Remarks(List.of(), List.of(), null, List.of(), null);
  }

  /**
   * Makes the run the task's owner, and gets the first page of its steps.
   *
   * @param losses the part of the ticket's turn that counts lost workers
   * @param name the task's name in the message
   * @param life the {@link Life} in the message
   * @param attempt the attempt of a task without steps; null for a durable one, whose store counts
   * @param code null if the worker has no durable task
   * @param lineage the text in {@link Ticket#CLAIM}, or null
   * @param maxLosses the worker gives the task up without a run at so many losses; or null
   */
  record RunClaim(
      Ticket ticket,
      int losses,
      String name,
      String worker,
      Instant at,
      @Nullable Long life,
      @Nullable Integer attempt,
      @Nullable CodeVersion code,
      @Nullable String lineage,
      @Nullable Integer maxLosses)
      implements StepRequest {}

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
  record Condition(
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
