package dev.warren.engine;

import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Points on the path of a task at which a test may kill this process as {@code kill -9} does,
 * without hooks and flushes. A point is a field access, unless the process was started with {@code
 * -Dwarren.fail-at=S2_COMMITTED:50}, which kills it when it passes the point for the 50th time.
 *
 * <p>The numbers are those of a task's path:
 *
 * <pre>{@code
 * S1 request → S2 row committed → S3 published → S4 confirmed, 202
 *  → S5 queue → S6 delivered → S7 runs
 *  → S8 reply published → S9 confirmed → S10 task acknowledged
 *  → S11 reply received → S12 result committed → S13 reply acknowledged → S14 caller notified
 * }</pre>
 *
 * <p>If the engine is killed at a point, the caller sees this:
 *
 * <ul>
 *   <li>S1, before the commit: a cut connection. The task: does not exist; the repeated request
 *       creates it.
 *   <li>S2, not published: a cut connection. The task: its lease ends after 4 s, and any engine's
 *       relay publishes it; the repeated request returns its id.
 *   <li>S3, S4: the broker has it, the row does not say so: a cut connection. The task: is
 *       published once more by a relay, unless its reply has come by then. So it may run twice,
 *       with one result.
 *   <li>From the intake, before or after the commit: {@code enqueue} returns after 2 s. The task:
 *       its message is redelivered, and the store has it once.
 *   <li>S5 – S10: nothing. The task: runs; the reply waits in {@code warren.results}.
 *   <li>S11, before the commit: nothing. The task: its reply was not acknowledged, and is
 *       redelivered.
 *   <li>S12, not acked: nothing. The task: its reply is redelivered and changes nothing, because
 *       the state is final.
 *   <li>S14: a cut connection. The task: is finished; the next request returns the result.
 * </ul>
 *
 * <p>A worker in the engine's own application skips S8 and S9, and acknowledges its task after S12.
 * If the application dies in between, the task is redelivered, and dropped once the store says that
 * it has succeeded.
 */
public enum FailPoint {
  /** Ticks of schedules are handled, and their tasks written, but not committed. */
  S0_BEFORE_COMMIT,
  /** Ticks of schedules are committed with their tasks; nothing is published. */
  S0_COMMITTED,
  /** A batch of a bulk operation is written but not committed. */
  BULK_BEFORE_COMMIT,
  /** A batch of a bulk operation is committed; its new tasks are not published. */
  BULK_COMMITTED,
  /** Tasks from the intake are written but not committed. */
  INTAKE_BEFORE_COMMIT,
  /** Tasks from the intake are committed; nothing is published, answered or acknowledged. */
  INTAKE_COMMITTED,
  /** Tasks from the intake are published and answered; their messages are not acknowledged. */
  INTAKE_ANSWERED,
  /** In one process, a task is committed as running; its code has not begun. */
  EAGER_COMMITTED,
  /** Due tasks are claimed from the store, and no slot has them yet. */
  CLAIM_COMMITTED,
  /** The ends of the application's own worker are committed; their tasks are not acknowledged. */
  OWN_REPLY_COMMITTED,

  /** Tasks have their permits and their places in the outbox; nothing is committed. */
  ADMISSION_BEFORE_COMMIT,

  /** Tasks are admitted, and not published. */
  ADMISSION_COMMITTED,
  /** Claims, steps, waits or signals of durable tasks are written but not committed. */
  STEP_BEFORE_COMMIT,
  /** They are committed; nothing is answered or published. */
  STEP_COMMITTED,
  /** A request was read; nothing is stored. */
  S1_RECEIVED,
  /** Rows are written but not committed. */
  S1_BEFORE_COMMIT,
  /** Rows are committed; nothing is published. */
  S2_COMMITTED,
  /** A message was handed to the broker. */
  S3_PUBLISHED,
  /** The broker confirmed; the caller has no answer. */
  S4_CONFIRMED,
  /** The store has committed that the broker has the messages. */
  S4_MARKED,
  /** Replies have arrived. */
  S11_RECEIVED,
  /** Results are written but not committed. */
  S12_BEFORE_COMMIT,
  /** Results are committed; the replies are not acknowledged. */
  S12_COMMITTED,
  /** A waiting caller is about to receive a result. */
  S14_ANSWERING;

  private static final String PROPERTY = "warren.fail-at";
  private static final @Nullable FailPoint CHOSEN;
  private static final AtomicInteger HITS_LEFT = new AtomicInteger();

  static {
    String[] chosen = System.getProperty(PROPERTY, "").split(":", -1);
    if (chosen.length == 2) {
      CHOSEN = valueOf(chosen[0].toUpperCase(Locale.ROOT));
      HITS_LEFT.set(Integer.parseInt(chosen[1]));
    } else {
      CHOSEN = null;
    }
  }

  /** Marks that this point is reached. */
  public void hit() {
    if (CHOSEN == this && HITS_LEFT.decrementAndGet() == 0) {
      killThisProcess();
    }
  }

  private static void killThisProcess() {
    try {
      new ProcessBuilder("kill", "-9", Long.toString(ProcessHandle.current().pid())).start();
      TimeUnit.MINUTES.sleep(1); // the process dies before this ends
    } catch (IOException | InterruptedException e) {
      Runtime.getRuntime().halt(137);
    }
  }
}
