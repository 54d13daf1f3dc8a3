package dev.warren.engine.result;

import dev.warren.WarrenException;
import dev.warren.concurrent.Threads;
import dev.warren.engine.db.StoreUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Notifies watchers of the changes of tasks, or of groups. A watcher holds no thread. Changes that
 * this producer records arrive at once ({@link #changed}). Another producer reports the ends that
 * it records ({@link #endedElsewhere}). The periodic {@link #poll} finds all else: one query serves
 * all watchers.
 *
 * <ol>
 *   <li><b>I1</b> At most {@code max} watchers are registered, beside the followers, the local ones
 *       and the overflow.
 *   <li><b>I2</b> A watcher receives one call at a time. No call follows a finished value, {@link
 *       Watcher#onEnd} or {@link Registration#cancel}.
 *   <li><b>I3</b> A watcher receives each state once. A poll that began before the latest change
 *       delivers nothing to the watchers that have seen the change.
 *   <li><b>I4</b> This class calls watchers without its own lock. Watchers must not block.
 *   <li><b>I5</b> A registration ends with its timeout, with the deletion of a value that it has
 *       seen, or with {@link #stop}. That method runs before the web server waits for open
 *       requests.
 * </ol>
 *
 * Fields are guarded by {@code this}, those of a {@link Registration} by the registration. A thread
 * that holds a registration's lock may take the lock of the watch, never the reverse.
 *
 * @param <V> the watched values: immutable, each with an id
 */
public abstract class Watch<V> implements SmartLifecycle {

  /** The limit of watchers ({@code warren.producer.max-waiters}) is reached. */
  public static final class TooManyWaitersException extends WarrenException {
    private static final long serialVersionUID = 1L;

    TooManyWaitersException(int waiting) {
      super(
          "%d calls wait for results, which is the limit (warren.producer.max-waiters)"
              .formatted(waiting));
    }
  }

  /**
   * Receives changes from a {@link Watch}. Its methods must not block.
   *
   * @param <T> the watched values
   */
  public interface Listener<T> {
    /**
     * The value has changed.
     *
     * @param isLast whether the value is finished, so that no call follows
     */
    void onChange(T value, boolean isLast);

    /** No change follows: the timeout elapsed, the value was deleted, or the producer stops. */
    void onEnd();
  }

  static final long POLL_MILLIS = 500;

  /** The pause after a poll is at least this many times as long as the poll took. */
  private static final int PAUSE_FACTOR = 4;

  private static final int MOST_FOLLOWERS = 5000;

  /** Holds 10,000 handles twice: a client renews its registrations while they still last. */
  private static final int MAX_OVERFLOW = 25_000;

  /** Which bound a watcher counts towards. */
  private enum Kind {
    WAITER,
    FOLLOWER,
    /** A handle in this JVM, whose client bounds their number. */
    LOCAL,
    /** A client's waiter beyond half of {@code max}. No poll reads it, as its client asks again. */
    OVERFLOW
  }

  private static final Logger log = LoggerFactory.getLogger(Watch.class);

  private final String name;
  private final int max;
  private final Map<UUID, List<Registration>> registrations = new HashMap<>();
  private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
  private final Set<UUID> ended = new HashSet<>(); // elsewhere, and not read yet
  private volatile Runnable awaited = () -> {}; // set once
  private @Nullable ScheduledExecutorService timeouts; // null while stopped; never blocks
  private @Nullable ScheduledExecutorService polls; // null while stopped; blocks for the database

  /**
   * @param name names the threads
   * @param max how many watchers may be registered
   */
  Watch(String name, int max) {
    this.name = name;
    this.max = max;
  }

  abstract UUID id(V value);

  /** Whether the value will never change again. */
  public abstract boolean isFinished(V value);

  /** The part of a value that watchers care about: two equal ones are one state (I3). */
  Object state(V value) {
    return value;
  }

  /** Reads the current values of these ids; those that no longer exist are left out. */
  abstract void read(Collection<UUID> ids, Consumer<V> found);

  /**
   * Registers a watcher. Call this first, then read the value and pass it to {@link
   * Registration#offer}, so that no change between the two is missed. The value need not exist yet.
   *
   * @param timeout ends the registration; null is never
   * @throws TooManyWaitersException if the limit is reached
   */
  public Registration register(UUID id, @Nullable Duration timeout, Listener<? super V> watcher) {
    Registration registration = new Registration(id, watcher, Kind.WAITER);
    if (!add(registration, timeout)) {
      registration.end();
    }
    return registration;
  }

  /** Delivers a value that this producer has just recorded. */
  public void changed(V value) {
    of(id(value)).forEach(registration -> registration.deliver(value));
  }

  /**
   * As {@link #register}, for a client that asks again. Those that wait for an end leave half of
   * the places to REST. Followers stay for long, so they have places of their own.
   *
   * @return null if no place is free
   */
  public synchronized @Nullable Registration registerIfFree(
      UUID id, Duration timeout, boolean isFollower, Listener<? super V> watcher) {
    Kind kind = isFollower ? Kind.FOLLOWER : count() < max / 2 ? Kind.WAITER : Kind.OVERFLOW;
    Registration registration = new Registration(id, watcher, kind);
    boolean isFree =
        kind == Kind.WAITER
            || counts.getOrDefault(kind, 0) < (isFollower ? MOST_FOLLOWERS : MAX_OVERFLOW);
    return isFree && add(registration, timeout) ? registration : null;
  }

  /**
   * As {@link #register}, without a timeout and a limit. Any poll that misses the value ends it.
   *
   * @return null if this watch has stopped
   */
  public @Nullable Registration registerLocal(UUID id, Listener<? super V> watcher) {
    Registration registration = new Registration(id, watcher, Kind.LOCAL);
    return add(registration, null) ? registration : null;
  }

  /** Returns false if this watch has stopped. */
  private synchronized boolean add(Registration registration, @Nullable Duration timeout) {
    if (timeouts == null) {
      return false;
    }
    if (registration.kind == Kind.WAITER && count() >= max) {
      throw new TooManyWaitersException(count());
    }
    if (timeout != null) {
      registration.timeout =
          timeouts.schedule(registration::end, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }
    registrations.computeIfAbsent(registration.id, key -> new ArrayList<>(1)).add(registration);
    counts.merge(registration.kind, 1, Integer::sum);
    awaited.run();
    return true;
  }

  /** Sets what runs again and again while there are watchers. It must not block. */
  void whileAwaited(Runnable action) {
    awaited = action;
  }

  /**
   * Reads soon those of some values that have watchers, and delivers them if they are finished.
   * Never blocks.
   *
   * @param ids none for all
   */
  synchronized void endedElsewhere(List<UUID> ids) {
    boolean isPlanned = !ended.isEmpty();
    (ids.isEmpty() ? registrations.keySet() : ids)
        .stream().filter(registrations::containsKey).forEach(ended::add);
    if (polls == null) {
      ended.clear();
    } else if (!isPlanned && !ended.isEmpty()) {
      polls.execute(this::readEnded);
    }
  }

  private void readEnded() {
    List<UUID> ids;
    synchronized (this) {
      ids = List.copyOf(ended);
      ended.clear();
    }
    try {
      read(
          ids,
          value -> {
            if (isFinished(value)) {
              changed(value);
            }
          });
    } catch (StoreUnavailableException e) {
      log.debug("Failed to read watched {}; the next poll does", name, e);
    }
  }

  /** How many watchers are registered. */
  public synchronized int count() {
    return counts.getOrDefault(Kind.WAITER, 0);
  }

  /** Reads all watched values and delivers what has changed. Blocks for the database. */
  void poll() {
    Map<Registration, Integer> changes =
        all().stream()
            .filter(registration -> registration.kind != Kind.OVERFLOW)
            .collect(Collectors.toMap(Function.identity(), Registration::changes));
    Map<UUID, List<Registration>> pending =
        changes.keySet().stream().collect(Collectors.groupingBy(registration -> registration.id));
    if (pending.isEmpty()) {
      return;
    }
    awaited.run();
    read(
        List.copyOf(pending.keySet()),
        value ->
            Objects.requireNonNull(pending.remove(id(value)))
                .forEach(registration ->
                    registration.deliver(value, changes.getOrDefault(registration, 0))));
    pending.values().stream()
        .flatMap(List::stream)
        // Without a change, it may not be stored yet.
        .filter(missing -> missing.kind == Kind.LOCAL || changes.getOrDefault(missing, 0) > 0)
        .forEach(Registration::end);
  }

  @Override
  public synchronized void start() {
    if (timeouts == null) {
      timeouts = Threads.scheduler("warren-" + name);
      ScheduledExecutorService polling = Threads.scheduler("warren-" + name + "-poll");
      polls = polling;
      Threads.later(polling, POLL_MILLIS, () -> pollAndRepeat(polling));
    }
  }

  @Override
  public void stop() {
    List<Registration> all;
    synchronized (this) {
      if (timeouts != null && polls != null) {
        timeouts.shutdownNow();
        polls.shutdown(); // an interrupt would close a file of H2
      }
      timeouts = null;
      polls = null;
      all = all();
    }
    all.forEach(Registration::end);
  }

  @Override
  public synchronized boolean isRunning() {
    return timeouts != null;
  }

  private void pollAndRepeat(ScheduledExecutorService polling) {
    long pause = POLL_MILLIS;
    try {
      long began = System.nanoTime();
      poll();
      long took = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
      pause = Math.max(pause, PAUSE_FACTOR * took);
    } catch (StoreUnavailableException e) {
      log.debug("Failed to read watched {}; retrying in {} ms", name, pause, e);
    } catch (Throwable e) {
      log.error("Failed to read watched {}; retrying in {} ms", name, pause, e);
    }
    Threads.later(polling, pause, () -> pollAndRepeat(polling));
  }

  private synchronized List<Registration> of(UUID id) {
    return List.copyOf(registrations.getOrDefault(id, List.of()));
  }

  private synchronized List<Registration> all() {
    return registrations.values().stream().flatMap(List::stream).toList();
  }

  private synchronized void remove(Registration registration) {
    List<Registration> all = registrations.get(registration.id);
    if (all != null && all.remove(registration)) {
      counts.merge(registration.kind, -1, Integer::sum);
      if (all.isEmpty()) {
        registrations.remove(registration.id);
      }
    }
  }

  /** One watcher of one value. Thread-safe. */
  public final class Registration {
    private final UUID id;
    private final Listener<? super V> watcher;
    private final Kind kind;
    private volatile @Nullable Future<?> timeout; // set once, before the registration is published
    private @Nullable Object latest;
    private int changes;
    private boolean over;

    private Registration(UUID id, Listener<? super V> watcher, Kind kind) {
      this.kind = kind;
      this.id = id;
      this.watcher = watcher;
    }

    /** Delivers the value that was read after registering, unless a newer one has arrived. */
    public void offer(V read) {
      deliver(read, 0);
    }

    /** Removes the watcher. Idempotent. */
    public void cancel() {
      synchronized (this) {
        over = true;
      }
      detach();
    }

    private synchronized int changes() {
      return changes;
    }

    /** Delivers a value that was read after {@code known} changes, unless another one followed. */
    private synchronized void deliver(V value, int known) {
      if (changes == known) {
        deliver(value);
      }
    }

    private synchronized void deliver(V value) {
      Object state = state(value);
      if (over || state.equals(latest)) {
        return;
      }
      latest = state;
      changes++;
      over = isFinished(value);
      if (over) {
        detach(); // first, so that the notified caller finds a free place for its next request
      }
      boolean isLast = over;
      call(() -> watcher.onChange(value, isLast));
    }

    private void end() {
      detach();
      synchronized (this) {
        if (!over) {
          over = true;
          call(watcher::onEnd);
        }
      }
    }

    private void detach() {
      Future<?> pending = timeout;
      if (pending != null) {
        pending.cancel(false);
      }
      remove(this);
    }

    private void call(Runnable notification) {
      try {
        notification.run();
      } catch (RuntimeException e) {
        log.error("Failed to notify a watcher of {}", id, e);
      }
    }
  }
}
