package dev.warren.concurrent;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Behaves as a scheduler with one thread, but borrows that thread only while it has jobs to run.
 * All instances share one timer and one pool, whose threads end when idle. Thread-safe.
 *
 * <ol>
 *   <li>Its jobs run one at a time, in the order in which they became due.
 *   <li>The timer runs no job, and the pool has a thread for each busy instance. So a slow job
 *       delays no other instance.
 *   <li>A borrowed thread has this instance's name, and the context class loader of its creator.
 *   <li>An interrupt reaches only the job that it was meant for.
 *   <li>A periodic job that fails takes its next turn as usual.
 * </ol>
 */
public final class SerialScheduler extends AbstractExecutorService
    implements ScheduledExecutorService, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(SerialScheduler.class);
  private static final int KEEP_ALIVE_SECONDS = 2;
  private static final ScheduledThreadPoolExecutor TIMER =
      new ScheduledThreadPoolExecutor(1, SerialScheduler::newThread);
  private static final Executor POOL =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          KEEP_ALIVE_SECONDS,
          SECONDS,
          new SynchronousQueue<>(),
          SerialScheduler::newThread);

  static {
    TIMER.setRemoveOnCancelPolicy(true);
    TIMER.setKeepAliveTime(KEEP_ALIVE_SECONDS, SECONDS);
    TIMER.allowCoreThreadTimeOut(true);
  }

  private final String name;
  private final @Nullable Object owner = Threads.OWNER.get();
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

  // Guarded by this.
  private final Map<Job<?>, Future<?>> delayed = new HashMap<>();
  private final Set<Job<?>> ready = new LinkedHashSet<>();
  private @Nullable Thread thread;
  private boolean isDraining;
  private boolean isShutdown;

  public SerialScheduler(String name) {
    this.name = name;
  }

  /** Inherits nothing from the thread that happens to need it first. */
  private static Thread newThread(Runnable work) {
    Thread thread = new Thread(null, work, Threads.SHARED, 0, false);
    thread.setDaemon(true);
    thread.setContextClassLoader(SerialScheduler.class.getClassLoader());
    return thread;
  }

  /** Runs a job once, as soon as the thread is free, unless this is shut down. */
  public SerialScheduler now(Runnable job) {
    enqueue(new Job<>(guarded(() -> hasMore(once(job))), 0, null));
    return this;
  }

  /** Adds a periodic job, which first runs after one period. */
  public SerialScheduler every(Duration period, Runnable job) {
    return repeat(period, period, once(job));
  }

  /** Adds a periodic job, which first runs as soon as the thread is free. */
  public SerialScheduler nowAndEvery(Duration period, Runnable job) {
    return repeat(Duration.ZERO, period, once(job));
  }

  /** As {@link #every}, but without a pause while the job returns that it has more to do. */
  public SerialScheduler whileBusy(Duration period, BooleanSupplier job) {
    return repeat(period, period, job);
  }

  /** Adapts a job that never has more to do. */
  public static BooleanSupplier once(Runnable job) {
    return () -> {
      job.run();
      return false;
    };
  }

  private SerialScheduler repeat(Duration first, Duration period, BooleanSupplier job) {
    AtomicBoolean isBusy = new AtomicBoolean();
    enqueue(
        new Job<>(
            guarded(() -> isBusy.set(hasMore(job))),
            NANOSECONDS.convert(first),
            last -> Deadline.in(isBusy.getAndSet(false) ? Duration.ZERO : period)));
    return this;
  }

  private boolean hasMore(BooleanSupplier job) {
    try {
      return job.getAsBoolean();
    } catch (RuntimeException e) {
      if (!(e instanceof Outage)) {
        throw e;
      }
      log.debug("{} continues after an outage", name, e);
      return false;
    }
  }

  /** Neither waits nor interrupts: an interrupt in the middle of a write would close H2's file. */
  @Override
  public synchronized void close() {
    shutdown();
  }

  @Override
  public void execute(Runnable job) {
    var _ = schedule(job, 0, NANOSECONDS);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable job, long delay, TimeUnit unit) {
    return schedule(guarded(job), delay, unit);
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> job, long delay, TimeUnit unit) {
    return accept(new Job<>(job, unit.toNanos(delay), null));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable job, long first, long pause, TimeUnit unit) {
    Duration every = positive(pause, unit);
    return accept(new Job<>(guarded(job), unit.toNanos(first), last -> Deadline.in(every)));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable job, long first, long period, TimeUnit unit) {
    Duration every = positive(period, unit);
    return accept(new Job<>(guarded(job), unit.toNanos(first), last -> last.plus(every)));
  }

  private static Duration positive(long period, TimeUnit unit) {
    if (period <= 0) {
      throw new IllegalArgumentException("a period must be positive: " + period);
    }
    return Duration.ofNanos(unit.toNanos(period));
  }

  private Callable<Object> guarded(Runnable job) {
    return Executors.callable(Threads.guarded(name, job));
  }

  private synchronized <V> Job<V> accept(Job<V> job) {
    if (isShutdown) {
      throw new RejectedExecutionException(name + " is shut down");
    }
    enqueue(job);
    return job;
  }

  private synchronized void enqueue(Job<?> job) {
    long delay = job.due.leftNanos();
    if (isShutdown || job.isCancelled()) {
      job.cancel(false);
    } else if (delay > 0) {
      delayed.put(job, TIMER.schedule(() -> enqueue(job), delay, NANOSECONDS));
    } else {
      delayed.remove(job);
      ready.add(job);
      if (!isDraining) {
        isDraining = true;
        borrowThread();
      }
    }
  }

  private void borrowThread() {
    try {
      POOL.execute(this::drain);
    } catch (OutOfMemoryError e) {
      var _ = TIMER.schedule(this::borrowThread, 1, SECONDS);
      log.error("{}: failed to start a thread; trying again in a second", name, e);
    }
  }

  private void drain() {
    Thread current = Thread.currentThread();
    try {
      current.setName(name);
      current.setContextClassLoader(loader);
      Threads.OWNER.set(owner);
      for (Job<?> job = next(); job != null; job = next()) {
        job.run();
      }
    } catch (OutOfMemoryError e) { // between two jobs; the others must still run
      borrowThread();
      throw e;
    } finally {
      Threads.OWNER.remove();
      current.setName(Threads.SHARED);
      current.setContextClassLoader(SerialScheduler.class.getClassLoader());
    }
  }

  private synchronized @Nullable Job<?> next() {
    Thread.interrupted(); // it was meant for the last job
    if (ready.isEmpty()) {
      thread = null;
      isDraining = false;
      notifyAll();
      return null;
    }
    thread = Thread.currentThread();
    Job<?> job = ready.iterator().next();
    ready.remove(job);
    return job;
  }

  private synchronized void remove(Job<?> job) {
    ready.remove(job);
    Future<?> timeout = delayed.remove(job);
    if (timeout != null) {
      timeout.cancel(false);
    }
  }

  @Override
  public synchronized void shutdown() {
    isShutdown = true;
    List<Job<?>> dropped = new ArrayList<>(delayed.keySet());
    ready.stream().filter(job -> job.repeat != null).forEach(dropped::add);
    dropped.forEach(job -> job.cancel(false));
    notifyAll();
  }

  @Override
  public synchronized List<Runnable> shutdownNow() {
    List<Runnable> unrun = new ArrayList<>(ready);
    unrun.addAll(delayed.keySet());
    ready.clear();
    shutdown();
    if (thread != null) {
      DeferredInterrupts.send(thread);
    }
    return unrun;
  }

  @Override
  public synchronized boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public synchronized boolean isTerminated() {
    return isShutdown && !isDraining;
  }

  @Override
  public synchronized boolean awaitTermination(long timeout, TimeUnit unit)
      throws InterruptedException {
    Deadline end = Deadline.inNanos(unit.toNanos(timeout));
    while (!isTerminated() && !end.hasPassed()) {
      NANOSECONDS.timedWait(this, end.leftNanos());
    }
    return isTerminated();
  }

  private final class Job<V> extends FutureTask<V> implements ScheduledFuture<V> {

    /** Computes the next due time from the last; null for a job that runs once. */
    private final @Nullable UnaryOperator<Deadline> repeat;

    private volatile Deadline due; // written by the thread that has run the job

    Job(Callable<V> work, long delayNanos, @Nullable UnaryOperator<Deadline> repeat) {
      super(work);
      this.due = Deadline.inNanos(delayNanos);
      this.repeat = repeat;
    }

    @Override
    public void run() {
      if (repeat == null) {
        super.run();
      } else if (runAndReset()) {
        Deadline last = due;
        due = repeat.apply(last);
        enqueue(this);
      }
    }

    @Override
    protected void done() {
      if (isCancelled()) {
        remove(this);
      }
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(due.leftNanos(), NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(NANOSECONDS), other.getDelay(NANOSECONDS));
    }
  }
}
