package dev.warren.wire.step;

import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.Turn;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A stored task whose row this process owns. Its worker calls exactly one of {@link #end}, {@link
 * #giveBack}, {@link #replaced} and {@link #forget}. Thread-safe; never blocks.
 */
public interface ClaimedTask {

  /**
   * What the row says beside the call.
   *
   * @param run names this run in each of its writes, as does the ticket
   * @param forgiven how many of its lost attempts came before its last new step
   * @param dueAt when it could first have begun; null if it has run before
   * @param bytes the size of its arguments
   */
  record Facts(
      String queue,
      UUID run,
      Ticket ticket,
      int forgiven,
      Turn turn,
      boolean isCancelled,
      @Nullable Instant dueAt,
      int bytes) {}

  Facts facts();

  /** Returns since when it has found no worker that knows its name; null if it has not. */
  @Nullable Instant unknownSince();

  /** Returns the call. Each call of this method reads the arguments anew. */
  TaskMessage read();

  /** Returns the store's answer if the claim has begun the attempt; null if the run has to ask. */
  @Nullable StepAnswer started();

  /** Returns whether no other process can have the task. */
  boolean isOwned();

  /** Sets what interrupts the run, once another process has the task or may get it. */
  void onLost(Runnable interrupt);

  /** Records a report of progress, unless the store is unavailable. */
  void report(ReplyMessage progress);

  /** Records the end of the attempt. Completes after the commit, also after an outage. */
  CompletableFuture<?> end(ReplyMessage reply);

  /** Makes the task due again. Completes as {@link #end} does. */
  CompletableFuture<?> giveBack(GiveBack why);

  /**
   * Notes that direct tasks run in its place. This process keeps the row until they have ended it,
   * so that the task runs again if the process ends first.
   */
  void replaced();

  /** Notes that the row is no longer this run's: the task waits, or another run has it. */
  void forget();
}
