package dev.warren.client.result;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The handles that threads other than slots have created, by the code that did it. A task may wait
 * for one of them, as after {@code supplyAsync}. The JVM does not say which thread works for which,
 * but a lambda's name has the method in which it was written. Thread-safe.
 */
@NullMarked
final class CallSites {
  /** How javac and Kotlin name the body of a lambda. */
  private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.+)\\$\\d+|(.+?)\\$lambda.*");

  private static final Pattern COMPUTES_FUTURE =
      Pattern.compile(
          "java\\.util\\.concurrent\\.(CompletableFuture\\$(Async|Completion)|FutureTask|ForkJoinTask).*");

  /** A walk of the stack costs as much as a call, so a burst of calls shares one. */
  private static final Duration REUSE = Duration.ofMillis(5);

  /**
   * Where a handle was created.
   *
   * @param senders the methods whose lambdas ran there, without the method itself
   * @param computesFuture whether another thread may wait for that code through a future
   * @param stackHash tells the callers of a task from its helpers
   */
  record Site(Set<String> senders, boolean computesFuture, int stackHash) {}

  private record Walk(Site site, long at) {}

  private static final ThreadLocal<@Nullable Walk> LAST = new ThreadLocal<>();
  private static final Map<Site, HandleList> OPEN = new ConcurrentHashMap<>();

  private CallSites() {}

  static void add(CompletableFuture<?> end, Supplier<@Nullable String> queue) {
    if (Thread.currentThread().getName().equals("main")) {
      return; // it works for no task
    }
    Walk walk = LAST.get();
    if (walk == null || System.nanoTime() - walk.at > REUSE.toNanos()) {
      walk = new Walk(siteOf(new Throwable().getStackTrace()), System.nanoTime());
      LAST.set(walk);
      OPEN.keySet()
          .forEach(
              site ->
                  OPEN.computeIfPresent(
                      site, (same, handles) -> handles.hasOpen() ? handles : null));
    }
    if (walk.site.computesFuture || !walk.site.senders.isEmpty()) {
      OPEN.compute(
          walk.site,
          (site, known) -> {
            HandleList handles = known == null ? new HandleList() : known;
            handles.add(end, queue);
            return handles;
          });
    }
  }

  private static Site siteOf(StackTraceElement[] stack) {
    Set<String> senders = new HashSet<>();
    boolean computesFuture = false;
    for (StackTraceElement frame : stack) { // a method comes after the lambdas that it calls
      String method = methodOf(frame);
      if (frame.getMethodName().contains("lambda")) {
        senders.add(method);
      } else {
        senders.remove(method);
      }
      computesFuture |= COMPUTES_FUTURE.matcher(frame.getClassName()).matches();
    }
    senders.removeIf(
        method -> method.startsWith("java.") || method.startsWith("org.springframework."));
    return new Site(senders, computesFuture, methodsOf(stack).hashCode());
  }

  private static String methodOf(StackTraceElement frame) {
    String name = frame.getMethodName();
    return frame.getClassName()
        + "."
        + (name.contains("lambda") ? LAMBDA.matcher(name).replaceFirst("$1$2") : name);
  }

  /** The methods that a thread is in, as {@link Site#senders} names them. */
  static Set<String> methodsOf(StackTraceElement[] stack) {
    return Stream.of(stack)
        .map(frame -> frame.getClassName() + "." + frame.getMethodName())
        .collect(Collectors.toSet());
  }

  /** The handles of the sites that have open ones, and match. */
  static Stream<HandleList> matching(Predicate<Site> wanted) {
    return OPEN.entrySet().stream()
        .filter(site -> site.getValue().hasOpen() && wanted.test(site.getKey()))
        .map(Map.Entry::getValue);
  }
}
