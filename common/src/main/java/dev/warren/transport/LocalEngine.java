package dev.warren.transport;

import dev.warren.wire.ReplyMessage;
import dev.warren.wire.codec.WireMessage;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * An engine in the client's JVM, which takes calls in place of messages. Thread-safe. Futures and
 * listeners run on the engine's threads, which must not be blocked.
 */
public interface LocalEngine {

  /**
   * A new task.
   *
   * @param entry see {@link dev.warren.wire.IntakeFormat}
   * @param parsed the same as {@link dev.warren.wire.StrictJson} has read it; null if nobody has
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Call(UUID id, byte[] entry, @Nullable JsonNode parsed) {}

  /** Receives what becomes of a task. */
  interface Watcher {

    /** Passes the status of a task that has made progress or has finished. */
    void report(JsonNode status);

    /** Says that the store has no such task. The watch goes on. */
    void unknown();

    /** Says that the watch has ended before the task, because the engine stops. */
    void stopped();
  }

  /**
   * Stores tasks in the order of the calls. Without a broker to leave them with, it keeps trying
   * while the database is away or full.
   *
   * @param mayBlock whether the caller's thread may do the insert
   * @return completes after the commit, with the reason of each call that is refused. Fails with an
   *     {@code OutcomeUnknownException} if the tasks may be stored, and otherwise none is
   */
  CompletableFuture<List<Optional<String>>> accept(List<Call> calls, boolean mayBlock);

  /**
   * Stores a direct task that needs limits, as the intake does. Its reply goes to its caller.
   *
   * @return completes as {@link #accept} does
   */
  CompletableFuture<?> adopt(WireMessage task);

  /** Returns how many more tasks the store takes. Never blocks. */
  long room();

  /** Answers a request as if it had come over the broker, but trusts it. Never blocks. */
  void ask(JsonNode request, Consumer<ReplyMessage> answers);

  /**
   * Watches a task until it ends, on whichever instance. Never blocks.
   *
   * @return ends the watch early
   */
  Runnable watch(UUID task, Watcher watcher);
}
