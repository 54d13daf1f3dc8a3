package dev.warren.worker;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Code that runs around each {@link Task} method. Declare it as a Spring bean. Several interceptors
 * nest by their {@code @Order}, with the lowest one outermost.
 *
 * <pre>{@code
 * @Bean
 * TaskInterceptor tenants() {
 *   return (context, next) -> {
 *     try (var scope = Tenant.enter(context.headers().get("tenant"))) {
 *       return next.call();
 *     }
 *   };
 * }
 * }</pre>
 *
 * <p>An interceptor runs on the task's thread, in the child process if there is one. It runs once
 * for each attempt, and for each item of a map. It is outside the task's transaction. It must be
 * thread-safe.
 */
@FunctionalInterface
public interface TaskInterceptor {
  /**
   * Runs around one attempt.
   *
   * @param next runs the further interceptors and the method. A task fails if an interceptor
   *     returns without having called it
   * @return the task's result, usually that of {@code next}
   * @throws Exception counts as an exception of the task, also for its retries
   */
  @Nullable Object around(TaskContext context, Callable<@Nullable Object> next) throws Exception;
}
