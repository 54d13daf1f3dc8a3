package dev.warren.engine.db;

import dev.warren.concurrent.BackgroundLoop;
import dev.warren.concurrent.Gathering;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Group commit: all requests that arrive while a transaction runs share the next one. Thread-safe;
 * one thread of its own does the work, and {@link #add} never blocks.
 *
 * @param <T> the requests
 * @param <R> their outcomes
 */
public final class GroupCommit<T, R> implements AutoCloseable {

  /** As many as a client may have on their way by default (warren.max-pending). */
  private static final int MOST_WAITING = 100_000;

  /** A driver copies the values of a transaction several times. A single request may be larger. */
  static final long MAX_BYTES = 4 * 1024 * 1024;

  /** Callers that have given up leave their requests behind, so they cannot bound what waits. */
  static final long MAX_WAITING_BYTES =
      Math.max(8 * MAX_BYTES, Runtime.getRuntime().maxMemory() / 8);

  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

  private final String name;
  private final int most;
  private final ToLongFunction<T> bytes;
  private final Function<List<T>, List<R>> work;
  private final BlockingQueue<Entry<T, R>> waiting = new LinkedBlockingQueue<>(MOST_WAITING);
  private final AtomicLong waitingBytes = new AtomicLong();
  private final BackgroundLoop loop;
  private final Gathering gathering; // guarded by turn
  private final Lock turn = new ReentrantLock(); // held by the thread that works
  private volatile boolean wasAlone = true; // the last request; written under turn
  private volatile boolean ended; // written by the thread, at its end

  private record Entry<T, R>(T item, long bytes, CompletableFuture<R> outcome) {}

  /**
   * @param most how many requests one transaction may have
   * @param work performs requests, and returns the outcome of each in the same order
   */
  public GroupCommit(String name, int most, Function<List<T>, List<R>> work) {
    this(name, most, request -> 0, new Gathering(Gathering.FOR_CALLERS), work);
  }

  /**
   * As above, for requests that carry values.
   *
   * @param bytes the size of a request
   * @param gathering decides how long a request waits for others
   */
  public GroupCommit(
      String name,
      int most,
      ToLongFunction<T> bytes,
      Gathering gathering,
      Function<List<T>, List<R>> work) {
    this.bytes = bytes;
    this.gathering = gathering;
    this.name = name;
    this.most = most;
    this.work = work;
    this.loop = new BackgroundLoop(name, this::performNext, this::performRest);
    loop.start();
  }

  /** Adapts work that has no result for a single request. */
  public static <T> Function<List<T>, List<Boolean>> forAll(Consumer<List<T>> work) {
    return all -> {
      work.accept(all);
      return Collections.nCopies(all.size(), true);
    };
  }

  /** Adds a request. The future completes on this class's thread, which must not be blocked. */
  public CompletableFuture<R> add(T item) {
    Entry<T, R> entry = entry(item);
    if (loop.isStopping()
        || waitingBytes.get() - entry.bytes > MAX_WAITING_BYTES
        || !waiting.offer(entry)) {
      refuse(entry);
    }
    loop.wake();
    if (ended) { // meanwhile, so that the thread will not take the entry
      refuseWaiting();
    }
    return entry.outcome;
  }

  /**
   * As {@link #add}, but while requests come one at a time, the caller does the work and blocks.
   */
  public CompletableFuture<R> addOrRun(T item) {
    if (!wasAlone || !waiting.isEmpty() || loop.isStopping() || !turn.tryLock()) {
      return add(item);
    }
    Entry<T, R> entry = entry(item);
    try {
      perform(List.of(entry));
    } finally {
      turn.unlock();
    }
    return entry.outcome;
  }

  /** Counts a request's bytes until it is refused or performed. */
  private Entry<T, R> entry(T item) {
    Entry<T, R> entry = new Entry<>(item, bytes.applyAsLong(item), new CompletableFuture<>());
    waitingBytes.addAndGet(entry.bytes);
    return entry;
  }

  private void refuse(Entry<T, R> entry) {
    waitingBytes.addAndGet(-entry.bytes);
    entry.outcome.completeExceptionally(
        new StoreUnavailableException(
            loop.isStopping() || ended
                ? name + " has ended"
                : "%d requests with %d bytes wait for the database"
                    .formatted(waiting.size(), waitingBytes.get()),
            null,
            true));
  }

  private void refuseWaiting() {
    for (Entry<T, R> entry = waiting.poll(); entry != null; entry = waiting.poll()) {
      refuse(entry);
    }
  }

  private void performNext() throws InterruptedException {
    Entry<T, R> first = loop.poll(waiting);
    if (first != null) {
      performFrom(first);
    }
  }

  private void performRest() {
    turn.lock(); // waits for a caller that does its own work
    try {
      while (!waiting.isEmpty()) {
        performFrom(waiting.remove());
      }
    } finally {
      turn.unlock();
      ended = true; // first: a later add sees it, an earlier one is refused here
      refuseWaiting();
    }
  }

  private void performFrom(Entry<T, R> first) {
    List<Entry<T, R>> batch = new ArrayList<>(List.of(first));
    turn.lock();
    try {
      gathering.fill(batch, waiting);
      waiting.drainTo(batch, most - batch.size());
      while (!batch.isEmpty()) {
        int fitting = SqlValues.fitting(batch, Entry::bytes, MAX_BYTES).size();
        perform(batch.subList(0, fitting));
        batch.subList(0, fitting).clear();
      }
    } finally {
      turn.unlock();
    }
  }

  private void perform(List<Entry<T, R>> batch) {
    List<R> outcomes;
    try {
      outcomes = work.apply(batch.stream().map(Entry::item).toList());
    } catch (Throwable e) { // also an Error: no caller may wait forever
      batch.forEach(entry -> entry.outcome.completeExceptionally(e));
      return;
    } finally {
      waitingBytes.addAndGet(-batch.stream().mapToLong(Entry::bytes).sum());
    }
    gathering.ended(Math.min(most, batch.size() + waiting.size()), 0);
    wasAlone = batch.size() == 1 && waiting.isEmpty();
    for (int i = 0; i < batch.size(); i++) {
      batch.get(i).outcome.complete(outcomes.get(i));
    }
  }

  /** Performs the waiting requests and stops. Waits for that for a few seconds. */
  @Override
  public void close() {
    loop.finish(CLOSE_LIMIT);
  }
}
