package dev.warren.wire.step;

import java.time.Instant;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a run asks of the store. Sending a request twice is harmless.
 *
 * @param run chosen at random by the run that claims
 * @param names for PAGE, the last name of the page before; for RECORD, the steps to remove first;
 *     for COMMIT, the step, or none if the run ends with the commit
 * @param steps for RECORD, the new steps; for SUSPEND, that of the sleep or of the wait for a
 *     signal
 */
public record StepRequest(
    Verb verb,
    UUID task,
    UUID run,
    @Nullable RunClaim claim,
    List<String> names,
    List<StepRecord> steps,
    @Nullable Condition condition) {

  /** What is asked. */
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
    SUSPEND
  }

  /**
   * Who claims.
   *
   * @param losses the part of the ticket's turn that counts lost workers
   * @param name the task's name in the message
   * @param life the {@link Life} in the message; null from a worker that knows no lives
   * @param attempt the attempt of a task without steps; null for a durable one, whose store counts
   */
  public record RunClaim(
      Ticket ticket,
      int losses,
      String name,
      String worker,
      Instant at,
      @Nullable Long life,
      @Nullable Integer attempt) {
    /** The claim of a durable task, without a life. */
    public RunClaim(Ticket ticket, int losses, String name, String worker, Instant at) {
      this(ticket, losses, name, worker, at, null, null);
    }
  }

  /**
   * What a task waits for. Without a signal and children, it sleeps.
   *
   * @param millis the longest wait, or null
   * @param until the end of the wait, or null
   * @param children the numbers of the steps of the awaited children, as {@link #text}; or null
   * @param needed how many of these children must have ended
   */
  public record Condition(
      @Nullable Long millis,
      @Nullable Instant until,
      @Nullable String signal,
      @Nullable String children,
      int needed) {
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
