package dev.warren.worker;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/**
 * The forms of {@link Steps#step} that Kotlin takes, because it cannot infer the type of an
 * exception. Java takes those of {@link Steps}, whose code has the more specific type.
 */
public interface KotlinSteps extends Steps {
  /** As {@link #step(String, Class, StepBody)}. */
  default <T extends @Nullable Object> T step(String name, Class<T> type, Callable<T> body)
      throws Exception {
    return step(name, type, (StepBody<T, Exception>) body::call);
  }

  /** As {@link #step(String, TypeReference, StepBody)}. */
  default <T extends @Nullable Object> T step(String name, TypeReference<T> type, Callable<T> body)
      throws Exception {
    return step(name, type, (StepBody<T, Exception>) body::call);
  }

  /** As {@link #step(String, StepAction)}. */
  default void step(String name, Action action) throws Exception {
    step(name, (StepAction<Exception>) action::run);
  }

  /** As {@link #step(String, Retry, Class, StepBody)}. */
  default <T extends @Nullable Object> T step(
      String name, Retry retry, Class<T> type, Callable<T> body) throws Exception {
    return step(name, retry, type, (StepBody<T, Exception>) body::call);
  }

  /** As {@link #step(String, Retry, TypeReference, StepBody)}. */
  default <T extends @Nullable Object> T step(
      String name, Retry retry, TypeReference<T> type, Callable<T> body) throws Exception {
    return step(name, retry, type, (StepBody<T, Exception>) body::call);
  }

  /** As {@link #step(String, Retry, StepAction)}. */
  default void step(String name, Retry retry, Action action) throws Exception {
    step(name, retry, (StepAction<Exception>) action::run);
  }

  /** As {@link #stepOnce(String, Class, StepBody)}. */
  default <T extends @Nullable Object> T stepOnce(String name, Class<T> type, Callable<T> body)
      throws Exception {
    return stepOnce(name, type, (StepBody<T, Exception>) body::call);
  }

  /** As {@link #stepOnce(String, Retry, Class, StepBody)}. */
  default <T extends @Nullable Object> T stepOnce(
      String name, Retry retry, Class<T> type, Callable<T> body) throws Exception {
    return stepOnce(name, retry, type, (StepBody<T, Exception>) body::call);
  }
}
