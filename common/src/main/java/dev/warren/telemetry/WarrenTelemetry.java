package dev.warren.telemetry;

import dev.warren.wire.TaskMessage;
import dev.warren.wire.codec.WireMessage;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the spans of tasks, and passes their trace on. {@link ObservationTelemetry} does so with
 * Micrometer. Thread-safe; never blocks and never fails.
 *
 * <p>Applications pass an instance to {@link dev.warren.Warren#connect}. The methods are for
 * Warren.
 */
public interface WarrenTelemetry {

  /** Records nothing. The headers of a trace that others have begun are still passed on. */
  WarrenTelemetry NONE = new WarrenTelemetry() {};

  /** Something to end in the thread in which it began. */
  interface Scope extends AutoCloseable {
    @Override
    void close();
  }

  /** One attempt of a task. */
  interface Attempt extends Scope {

    /** An attempt that is not recorded. */
    Attempt UNRECORDED =
        new Attempt() {
          @Override
          public void close() {}
        };

    /** Returns the task with this attempt as the parent of all that follows. */
    default TaskMessage trace(TaskMessage task) {
      return task;
    }

    /**
     * Records how the attempt ended. May be called by another thread.
     *
     * @param outcome a word, such as {@code succeeded}
     * @param errorType why the attempt has no result; null if it has one
     */
    default void ended(String outcome, @Nullable String errorType, @Nullable String message) {}
  }

  /** Returns this telemetry with the address of the broker's node that the process is using. */
  default WarrenTelemetry on(Supplier<@Nullable InetSocketAddress> broker) {
    return this;
  }

  /**
   * Publishes a task, and records that until the broker has answered. The parent is the trace in
   * the task's headers, or else that of the calling thread.
   *
   * @param publish publishes the message, whose headers now have the trace
   * @return what {@code publish} returns
   */
  default <T extends @Nullable Object> CompletableFuture<T> send(
      String queue, WireMessage message, Function<WireMessage, CompletableFuture<T>> publish) {
    return publish.apply(message);
  }

  /** Begins an attempt in the calling thread, whose spans are its children until it is closed. */
  default Attempt begin(ProcessedTask task) {
    return Attempt.UNRECORDED;
  }

  /** Continues the trace in a task's headers in the calling thread, without a span of its own. */
  default Scope resume(TaskMessage task) {
    return Attempt.UNRECORDED;
  }

  /**
   * Begins a step of a durable task in the calling thread, below that thread's span.
   *
   * @param what its kind, such as {@code step} or {@code sleep}
   */
  default Attempt step(String task, String what, String name) {
    return Attempt.UNRECORDED;
  }

  /** Returns work that another thread will do as a part of the calling thread's trace. */
  default Runnable wrap(Runnable work) {
    return work;
  }

  /** Returns the calling thread's span, as {@code traceparent}; null if there is none. */
  default @Nullable String traceParent() {
    return null;
  }
}
