package dev.warren.benchmark;

import dev.warren.AsyncResult;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A client of one kind, which calls a task that does nothing. */
interface Caller extends AutoCloseable {

  /**
   * Calls once.
   *
   * @param queue whose workers are called
   * @param done is run, on whatever thread, when the answer is there and the broker has confirmed
   *     what was sent, as far as this kind of client waits for that; takes the failure, or null
   */
  void call(String queue, Done done) throws Exception;

  @Override
  default void close() throws IOException {}

  /** Receives the end of each call. */
  interface Done {
    /** The end. */
    void end(@Nullable Throwable failure);

    /** Ends the call when its handle ends. */
    default void after(AsyncResult<?> handle) {
      var unused = handle.toCompletableFuture().whenComplete((value, failure) -> end(failure));
    }
  }
}
