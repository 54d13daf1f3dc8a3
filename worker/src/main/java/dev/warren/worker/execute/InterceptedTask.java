package dev.warren.worker.execute;

import dev.warren.worker.TaskInterceptor;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A task inside one interceptor. */
record InterceptedTask(TaskInterceptor interceptor, TaskHandler inner) implements TaskHandler {

  @Override
  public @Nullable Object call(
      List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context) throws Exception {
    AtomicBoolean wasCalled = new AtomicBoolean();
    Object result =
        interceptor.around(
            context,
            () -> {
              wasCalled.set(true);
              return call(inner, args, kwargs, context);
            });
    if (!wasCalled.get()) {
      throw new IllegalStateException(
          "the interceptor %s returned without running the task; it must call next, or throw"
              .formatted(interceptor.getClass().getName()));
    }
    return result;
  }

  /** Calls a handler where only exceptions may be thrown. */
  static @Nullable Object call(
      TaskHandler handler, List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context)
      throws Exception {
    try {
      return handler.call(args, kwargs, context);
    } catch (Exception | Error e) {
      throw e;
    } catch (Throwable other) {
      throw new UndeclaredThrowableException(other, other.toString());
    }
  }
}
