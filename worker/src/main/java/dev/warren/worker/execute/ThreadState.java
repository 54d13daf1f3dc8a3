package dev.warren.worker.execute;

import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.stream.Stream;

/**
 * The state of a thread before a task, so that changes by the task can be undone. Used by that
 * thread only. Spring's contexts of security, locale and request are cleared. A task's own {@link
 * ThreadLocal} values stay, because Java cannot list them.
 *
 * <p>The interrupt is not included: the code that runs the task knows whether an interrupt was
 * meant for the task.
 */
final class ThreadState {

  /** Each clears a context that frameworks keep by thread, if the application has them. */
  private static final List<Runnable> CLEAR =
      Stream.of(
              "org.springframework.security.core.context.SecurityContextHolder#clearContext",
              "org.springframework.context.i18n.LocaleContextHolder#resetLocaleContext",
              "org.springframework.web.context.request.RequestContextHolder#resetRequestAttributes")
          .flatMap(ThreadState::staticMethod)
          .toList();

  private final Thread thread = Thread.currentThread();
  private final String name = thread.getName();
  private final int priority = thread.getPriority();
  private final ClassLoader loader = thread.getContextClassLoader();
  private final Thread.UncaughtExceptionHandler handler = thread.getUncaughtExceptionHandler();
  private final MdcState mdc = new MdcState();

  private ThreadState() {}

  /** Records the state of the calling thread. */
  static ThreadState now() {
    return new ThreadState();
  }

  /** Restores the recorded state. */
  void restore() {
    if (!thread.getName().equals(name)) {
      thread.setName(name);
    }
    if (thread.getPriority() != priority) {
      thread.setPriority(priority);
    }
    if (thread.getContextClassLoader() != loader) {
      thread.setContextClassLoader(loader);
    }
    if (thread.getUncaughtExceptionHandler() != handler) {
      thread.setUncaughtExceptionHandler(handler);
    }
    mdc.restore();
    CLEAR.forEach(Runnable::run);
  }

  /** As a lambda, because a chunk calls it after each item. */
  private static Stream<Runnable> staticMethod(String name) {
    try {
      MethodHandles.Lookup lookup = MethodHandles.lookup();
      MethodType none = MethodType.methodType(void.class);
      int end = name.indexOf('#');
      MethodHandle method =
          lookup.findStatic(Class.forName(name.substring(0, end)), name.substring(end + 1), none);
      return Stream.of(
          (Runnable)
              LambdaMetafactory.metafactory(
                      lookup, "run", MethodType.methodType(Runnable.class), none, method, none)
                  .getTarget()
                  .invoke());
    } catch (ClassNotFoundException | LinkageError e) {
      return Stream.empty();
    } catch (Throwable e) {
      throw new IllegalStateException("failed to prepare " + name, e);
    }
  }
}
