package dev.warren.worker.process;

import dev.warren.time.Deadline;
import dev.warren.time.Pace;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The children of a worker. As in Python's {@code multiprocessing.Pool}, children are reused, and
 * replaced when they end. The pool starts them on demand. Thread-safe.
 *
 * <ol>
 *   <li><b>P1</b> There are never more children than {@link ChildSettings#most}, or than the last
 *       {@link #resize} allows. Children that are starting count, and those that only finish their
 *       maps do not. When the limit falls, a child with a task ends after that task. The exception
 *       is a spare child for each one that waits for another task. It takes only tasks of other
 *       names, which are less likely to wait too.
 *   <li><b>P2</b> A child that ends is replaced, whatever the reason, until the worker stops.
 *   <li><b>P3</b> A caller that waits for a child gets one, or an exception with the reason why
 *       none can be started.
 * </ol>
 *
 * <p>{@link ChildStarter} starts children, and {@link StartFailures} decides how soon (P4). {@link
 * ChildRetirement} ends them.
 */
final class ChildPool implements AutoCloseable {

  /**
   * A pool has at most as many spare children as regular ones, but a small one may have so many.
   */
  private static final int FEW_SPARE = 3;

  /** How long a spare child outlives its reason, because the next task may wait too. */
  private static final Duration LINGER = Duration.ofSeconds(10);

  private static final Duration CHECK = Duration.ofSeconds(1);
  private static final Logger log = LoggerFactory.getLogger(ChildPool.class);

  /** The children may wait for this very task, which another worker could run. */
  private final Duration longestBlocked = Pace.of(Duration.ofSeconds(30));

  private final ChildSettings settings;
  private final ChildStarter starter;
  private final ChildRetirement retirement;

  // guarded by this
  private final Deque<Child> idle = new ArrayDeque<>();
  private final Set<Child> all = new HashSet<>(); // ready ones
  private final Set<Child> leaving = new HashSet<>(); // because the limit has fallen
  private final Set<Child> mapping = new HashSet<>(); // retired, but for their open maps
  private final Map<Child, String> busy = new HashMap<>(); // with the name of the task
  private final StartFailures failures = new StartFailures();
  private int most;
  private int starting;
  private int takers; // the callers of take
  private Deadline patience = Deadline.NEVER; // from the last task that got a child
  private int keptSpare;
  private Deadline spareKept = Deadline.NEVER;
  private boolean isStopping;
  private boolean closed;

  /**
   * @param timer kills and starts children, which takes some milliseconds
   */
  ChildPool(ChildSettings settings, Callable<Child> launcher, ScheduledExecutorService timer) {
    this.settings = settings;
    this.most = settings.most();
    this.starter = new ChildStarter(launcher, settings.child().startTimeout(), timer);
    this.retirement = new ChildRetirement(settings.child(), timer);
    timer.scheduleWithFixedDelay(
        this::check, CHECK.toMillis(), CHECK.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Changes the maximum number of children. Running tasks continue to their end. */
  void resize(int count) {
    int few = ChildSettings.MAX_SLOTS_WITH_OWN_CHILD;
    boolean followsSlots = count <= few || settings.most() > few;
    int fitting = Math.max(settings.most(), ChildHeap.of(settings.child().jvmArgs()).maxChildren());
    synchronized (this) {
      most = followsSlots ? Math.min(count, fitting) : most;
    }
    retireExcess();
  }

  /** Replaces no more children that end. */
  synchronized void stopping() {
    isStopping = true;
  }

  private void retireExcess() {
    List<Child> unwanted = new ArrayList<>();
    synchronized (this) {
      while (isOneTooMany() && !idle.isEmpty()) {
        Child child = idle.pollFirst();
        leaving.add(child);
        unwanted.add(child);
      }
      notifyAll(); // a waiting caller may start a child
    }
    unwanted.forEach(this::retire);
  }

  /** Ends a child without a task. One with {@link OpenMaps} first gives up only its place. */
  private void retire(Child child) {
    if (!OpenMaps.has(child.pid())) {
      retirement.retire(child);
      return;
    }
    synchronized (this) {
      all.remove(child);
      leaving.remove(child);
      mapping.add(child);
      notifyAll();
    }
  }

  /** Returns whether a child has an unfinished map. */
  synchronized boolean hasOpenMaps() {
    return Stream.concat(all.stream(), mapping.stream()).map(Child::pid).anyMatch(OpenMaps::has);
  }

  private boolean isOneTooMany() {
    if (keptSpare == 0 && all.size() + starting - leaving.size() <= most) {
      return false; // each task's end asks
    }
    int waiting = waitingTasks().size();
    if (waiting >= keptSpare || spareKept.hasPassed()) {
      keptSpare = waiting;
      spareKept = Deadline.in(LINGER);
    }
    return all.size() + starting - leaving.size() > most + keptSpare;
  }

  private List<String> waitingTasks() {
    return busy.entrySet().stream()
        .filter(run -> !run.getKey().awaitedQueues().isEmpty())
        .map(Map.Entry::getValue)
        .toList();
  }

  private int limitFor(String task) {
    if (busy.size() < most) {
      return most;
    }
    List<String> waiting = waitingTasks();
    return waiting.contains(task)
        ? most
        : most + Math.min(waiting.size(), Math.max(most, FEW_SPARE));
  }

  /**
   * The queues of the tasks without which no child becomes free for this one; none while a child
   * works or starts.
   */
  synchronized Set<String> awaitedQueues(String task) {
    return starting > 0 || busy.size() < limitFor(task) || waitingTasks().size() < busy.size()
        ? Set.of()
        : busy.keySet().stream()
            .flatMap(child -> child.awaitedQueues().stream())
            .collect(Collectors.toSet());
  }

  /** The process ids of the children that run a task or can take one. */
  synchronized List<Long> pids() {
    return all.stream().map(Child::pid).toList();
  }

  /** Whether children can be started, judging by the last starts. */
  synchronized boolean isReady() {
    return failures.isReady();
  }

  /** The number of starts that have failed since a child started last. */
  synchronized int failedInARow() {
    return failures.inARow();
  }

  /**
   * Takes a child for a task. Blocks until a child is available. The caller must call {@link
   * #release}.
   *
   * @throws ChildStartException if a start fails while this waits, or all children go on waiting
   *     for other tasks
   */
  synchronized Child take(String task) throws InterruptedException, ChildStartException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    takers++;
    try {
      int failedBefore = failures.total();
      while (true) {
        int limit = limitFor(task);
        Child child = busy.size() < limit ? idle.pollLast() : null; // the last one is the warmest
        if (child != null && !child.isOver()) {
          busy.put(child, task);
          patience = Deadline.in(longestBlocked);
          return child;
        }
        if (child == null) {
          if (failures.total() != failedBefore) {
            throw new ChildStartException(failures.last());
          }
          if (closed) {
            throw new ChildStartException("the worker stops");
          }
          if (patience.hasPassed() && !awaitedQueues(task).isEmpty()) {
            throw new ChildStartException(
                "all children wait for other tasks; give those a worker of their own");
          }
          if (starting < takers) {
            startOneMore(limit);
          }
          wait();
        }
      }
    } finally {
      takers--;
    }
  }

  /** Returns a child after its task. The child may have ended, too. */
  void release(Child child) {
    synchronized (this) {
      busy.remove(child);
    }
    if (child.isOver()) {
      return; // the pool replaces the child once its end is noticed
    }
    String why = retirement.reason(child);
    if (why != null) {
      log.debug("{} is replaced: {}", child, why);
      retire(child);
      return;
    }
    boolean isUnwanted;
    synchronized (this) {
      isUnwanted = isOneTooMany() && leaving.add(child);
      if (!isUnwanted) {
        idle.addLast(child);
        notifyAll();
      }
    }
    if (isUnwanted) {
      retire(child);
    }
  }

  // --- starts ------------------------------------------------------------------------------------

  /**
   * Starts a child unless the limit is reached; starting children count. Call it with the lock
   * held.
   */
  private void startOneMore(int limit) {
    if (!closed && all.size() + starting < limit) {
      starting++;
      starter.startIn(failures.pauseMillis(), this::isReady, this::notReady);
    }
  }

  private void notReady(ChildStartException failure) {
    String why = String.valueOf(failure.getMessage());
    if (locked(() -> closed)) {
      log.debug("a child was still starting at the stop: {}", why);
    } else if (failure.isKilled() && isOneMoreKill()) {
      log.warn("a child was killed while it started, and is replaced: {}", why);
    } else {
      startFailed(why);
    }
  }

  /**
   * Counts a killed start and starts a replacement; returns false if there were so many that they
   * count as a failure.
   */
  private synchronized boolean isOneMoreKill() {
    if (!failures.tolerateKill()) {
      return false;
    }
    starting--;
    startOneMore(most);
    notifyAll();
    return true;
  }

  private void isReady(Child child) {
    boolean unwanted;
    synchronized (this) {
      starting--;
      failures.reset();
      unwanted = closed;
      if (!unwanted) {
        all.add(child);
        idle.addLast(child);
      }
      notifyAll();
    }
    log.debug("{} takes tasks, {} ms after its start", child, child.age().toMillis());
    if (unwanted) {
      child.kill("the worker stops");
    }
    child.over().thenAccept(how -> isOver(child, how));
  }

  private void startFailed(String why) {
    synchronized (this) {
      starting--;
      failures.add(why);
      notifyAll();
    }
    log.warn("a child did not start: {}", why);
  }

  private void isOver(Child child, ChildProcess.End how) {
    synchronized (this) {
      all.remove(child);
      idle.remove(child);
      leaving.remove(child);
      if (!isStopping) {
        startOneMore(most);
      }
      notifyAll();
    }
    log.debug("{}", how);
  }

  // --- housekeeping ------------------------------------------------------------------------------

  private void check() {
    List<Child> now = locked(() -> List.copyOf(all));
    now.forEach(child -> child.check(settings.child().silence()));
    retireExcess();
    for (Child child : locked(() -> List.copyOf(mapping))) {
      if (!OpenMaps.has(child.pid()) && locked(() -> mapping.remove(child))) {
        retirement.retire(child);
      }
    }
    for (Child child : now) {
      if (retirement.isTooOld(child) && locked(() -> idle.remove(child))) {
        log.debug("{} is replaced: it is older than {}", child, settings.child().maxAge());
        retire(child);
      }
    }
  }

  private synchronized <T> T locked(Supplier<T> look) {
    return look.get();
  }

  /**
   * Ends all children, and kills those with a task. Blocks until they are gone, for some seconds at
   * most.
   */
  @Override
  public void close() {
    List<Child> working;
    List<Child> free;
    synchronized (this) {
      closed = true;
      free = Stream.concat(idle.stream(), mapping.stream()).toList();
      working = all.stream().filter(child -> !idle.contains(child)).toList();
      idle.clear();
      notifyAll();
    }
    retirement.endAll(free, working);
  }
}
