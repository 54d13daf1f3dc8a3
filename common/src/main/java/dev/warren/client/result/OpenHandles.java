package dev.warren.client.result;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The handles that one run of a task has created. They tell its worker what the run may be waiting
 * for. Thread-safe.
 */
@NullMarked
public final class OpenHandles {
  /** Among {@link #awaitedQueues}: the run waits for a task whose queue cannot be known. */
  public static final String ANY_QUEUE = "*";

  /** Packages whose waits may be for a task, beside the application's own. */
  private static final List<String> WAIT_FOR_TASKS = List.of("dev.warren.", "kotlin");

  /** After this time, a wait inside a library counts as a wait for a task, too. */
  public static final Duration LONG_WAIT = Duration.ofMinutes(1);

  private static final ThreadLocal<@Nullable OpenHandles> CURRENT = new ThreadLocal<>();

  private static final ThreadLocal<@Nullable CompletableFuture<?>> WRAPPER = new ThreadLocal<>();

  /** A JVM without a worker need not know where handles come from. */
  private static volatile boolean runsTasks;

  private final Thread thread = Thread.currentThread();
  private final HandleList handles = new HandleList();
  private final long began = System.nanoTime();
  private final boolean isAlone;
  private volatile @Nullable Future<?> stage; // written by the run, as are the next two
  private volatile @Nullable Method task;
  private volatile @Nullable Supplier<Set<String>> ofChild;
  private volatile boolean isSuspected; // written by the worker's upkeep, as is the next
  private volatile @Nullable Wait latestWait;

  /** Reading another thread's stack pauses the JVM, so it is read once for each wait. */
  private record Wait(@Nullable Object blocker, Set<String> methods, boolean isInLibrary) {}

  private OpenHandles(boolean isAlone) {
    this.isAlone = isAlone;
  }

  /** Collects the handles that the calling thread creates from now on. */
  public static OpenHandles begin() {
    return begin(false);
  }

  /** As {@link #begin}, for the only run of a child process: all other threads work for it. */
  public static OpenHandles beginAlone() {
    return begin(true);
  }

  private static OpenHandles begin(boolean isAlone) {
    OpenHandles fresh = new OpenHandles(isAlone);
    CURRENT.set(fresh);
    runsTasks = true;
    return fresh;
  }

  /** Lets the work of an executor add its handles to those of the calling thread. */
  public static Executor propagate(Executor executor) {
    OpenHandles callers = CURRENT.get();
    return callers == null ? executor : work -> executor.execute(() -> callers.collectDuring(work));
  }

  private void collectDuring(Runnable work) {
    OpenHandles before = CURRENT.get();
    CURRENT.set(this);
    try {
      work.run();
    } finally {
      CURRENT.set(before);
    }
  }

  /**
   * Notes that the calling thread waits for a dependent stage of a task's future. On an executor of
   * the application, such a stage may create handles that this class cannot see.
   */
  public static void awaitsStage(Future<?> stage) {
    OpenHandles current = CURRENT.get();
    if (current != null) {
      current.stage = stage;
    }
  }

  /**
   * Notes the method that the calling thread runs. It is not on the stack while its returned future
   * is awaited.
   */
  public static void runs(Method task) {
    OpenHandles current = CURRENT.get();
    if (current != null) {
      current.task = task;
    }
  }

  /**
   * Notes that the calling thread waits for child processes, which say what they wait for in turn.
   */
  public static void awaitsChild(Supplier<Set<String>> awaitedQueues) {
    OpenHandles current = CURRENT.get();
    if (current != null) {
      current.ofChild = awaitedQueues;
    }
  }

  /** Whether the calling thread is a slot of a worker. */
  public static boolean isInSlot() {
    return CURRENT.get() != null;
  }

  /**
   * Creates a handle that the application sees only through a future. Nobody waits for its task
   * while that future has no waiter and no stage.
   */
  public static <T> T wrappedBy(CompletableFuture<?> wrapper, Supplier<T> creation) {
    WRAPPER.set(wrapper);
    try {
      return creation.get();
    } finally {
      WRAPPER.remove();
    }
  }

  /**
   * Adds a handle that the calling thread has created.
   *
   * @param queue returns the queue of its task without blocking; null while that is unknown
   */
  public static void add(CompletableFuture<?> end, Supplier<@Nullable String> queue) {
    OpenHandles current = CURRENT.get();
    if (current != null) {
      current.handles.add(end, ifAwaited(queue));
    } else if (runsTasks) {
      CallSites.add(end, ifAwaited(queue));
    }
  }

  private static Supplier<@Nullable String> ifAwaited(Supplier<@Nullable String> queue) {
    CompletableFuture<?> wrapper = WRAPPER.get();
    return wrapper == null ? queue : () -> wrapper.getNumberOfDependents() > 0 ? queue.get() : null;
  }

  /**
   * The queues of the tasks that the run waits for. A thread that sleeps, reads a socket, or waits
   * in a library such as an HTTP client waits for none.
   */
  public Set<String> awaitedQueues() {
    Supplier<Set<String>> child = ofChild;
    if (child != null) {
      return child.get();
    }
    Set<String> queues = queuesIfParked();
    boolean countsAnyWait =
        isSuspected || (isAlone && System.nanoTime() - began > LONG_WAIT.toNanos());
    return queues.isEmpty() || countsAnyWait || !currentWait().isInLibrary ? queues : Set.of();
  }

  private Set<String> queuesIfParked() {
    if (LockSupport.getBlocker(thread) == null && thread.getState() != Thread.State.WAITING) {
      return Set.of();
    }
    Future<?> awaited = stage;
    if (awaited != null && !awaited.isDone() && handles.queues().findAny().isEmpty()) {
      return Set.of(ANY_QUEUE);
    }
    return Stream.concat(Stream.of(handles), CallSites.matching(this::mayWaitFor))
        .flatMap(HandleList::queues)
        .collect(Collectors.toSet());
  }

  private boolean mayWaitFor(CallSites.Site site) {
    return ((isSuspected || isAlone) && site.computesFuture())
        || site.senders().stream().anyMatch(method -> currentWait().methods.contains(method));
  }

  private Wait currentWait() {
    Object blocker = LockSupport.getBlocker(thread);
    Wait wait = latestWait;
    if (wait == null || !Objects.equals(wait.blocker, blocker)) {
      StackTraceElement[] stack = thread.getStackTrace();
      Set<String> methods = new HashSet<>(CallSites.methodsOf(stack));
      Method running = task;
      if (running != null) {
        methods.add(running.getDeclaringClass().getName() + "." + running.getName());
      }
      wait =
          new Wait(
              blocker, methods, running != null && isInLibrary(stack, running.getDeclaringClass()));
      latestWait = wait;
    }
    return wait;
  }

  /** The application is all that shares the first two parts of its package with the task. */
  private static boolean isInLibrary(StackTraceElement[] stack, Class<?> task) {
    String application = task.getPackageName().replaceFirst("^([^.]*\\.[^.]*).*", "$1");
    return Stream.of(stack)
        .map(StackTraceElement::getClassName)
        .filter(
            name ->
                !name.startsWith("java.")
                    && !name.startsWith("jdk.internal.misc.")
                    && !name.startsWith("jdk.internal.vm."))
        .limit(1)
        .anyMatch(
            name ->
                !name.startsWith(application)
                    && WAIT_FOR_TASKS.stream().noneMatch(name::startsWith));
  }

  /**
   * For a worker that stands still: assumes from now on that the run waits for a task of these
   * queues, if it may.
   *
   * @param since when the worker's oldest run began. Code that has an older handle is a caller of
   *     the runs, and not their helper
   * @param evenInLibrary whether a wait in a library counts, too
   * @return whether it was not assumed before
   */
  public boolean suspect(Collection<String> queues, long since, boolean evenInLibrary) {
    if (isSuspected) {
      return false;
    }
    boolean mayWait =
        !Collections.disjoint(queuesIfParked(), queues)
            || (LockSupport.getBlocker(thread) instanceof Future
                && CallSites.matching(CallSites.Site::computesFuture)
                    .filter(site -> site.areNewerThan(since))
                    .flatMap(HandleList::queues)
                    .anyMatch(queues::contains)
                && !currentWait().isInLibrary);
    isSuspected = mayWait && (evenInLibrary || !currentWait().isInLibrary);
    return isSuspected;
  }

  /** Lets go of the results that the run has waited for. */
  public void clear() {
    stage = null;
    latestWait = null;
  }
}
