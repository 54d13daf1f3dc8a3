package dev.warren;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Carries something from the thread of a caller to that of its task, in headers. In Spring, each
 * bean of this type does so: the same class serves the client and the worker. Thread-safe.
 */
public interface ContextCarrier extends CallInterceptor {

  /**
   * Puts what the headers of a task have on this thread. Anyone who may publish tasks can send any
   * header.
   *
   * @return removes it again, on the same thread
   */
  AutoCloseable restore(Map<String, @Nullable Object> headers);
}
