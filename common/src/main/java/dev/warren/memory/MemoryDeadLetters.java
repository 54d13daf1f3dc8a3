package dev.warren.memory;

import dev.warren.WarrenException;
import dev.warren.logging.OncePerMinute;
import dev.warren.transport.DeadLetter;
import dev.warren.transport.DeadLetters;
import dev.warren.wire.codec.WireMessage;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The dead letters of direct tasks in memory. A queue keeps its newest ones, and the log counts
 * those that make room. Thread-safe.
 */
final class MemoryDeadLetters implements DeadLetters {

  private static final long MAX_BYTES = 8 << 20;
  private static final Logger log = LoggerFactory.getLogger(MemoryDeadLetters.class);

  /** The letters of one queue by their keys, the oldest first. */
  private static final class Letters {
    final SequencedMap<String, DeadLetter> byKey = new LinkedHashMap<>();
    long bytes;
    long evicted;
  }

  private final BiConsumer<String, WireMessage> requeue;
  private final OncePerMinute logLimit = new OncePerMinute();
  private final Map<String, Letters> byQueue = new HashMap<>(); // guarded by this

  MemoryDeadLetters(BiConsumer<String, WireMessage> requeue) {
    this.requeue = requeue;
  }

  private Letters of(String queue) {
    return byQueue.computeIfAbsent(queue, first -> new Letters());
  }

  synchronized void add(String queue, WireMessage message) {
    String key = UUID.randomUUID().toString().replace("-", "");
    Letters letters = of(queue);
    letters.byKey.put(key, new DeadLetter(key, message, message.body().length, null));
    letters.bytes += message.body().length;
    while (letters.byKey.size() > MOST || (letters.bytes > MAX_BYTES && letters.byKey.size() > 1)) {
      letters.bytes -= letters.byKey.pollFirstEntry().getValue().size();
      letters.evicted++;
      if (logLimit.tryAcquire(queue)) {
        log.warn(
            "Dropped the oldest dead letters of queue '{}', {} so far: memory keeps {} letters or {} MiB. To keep each failure, use stored tasks",
            queue,
            letters.evicted,
            MOST,
            MAX_BYTES >> 20);
      }
    }
  }

  synchronized void clear() {
    byQueue.clear();
  }

  synchronized int count(String queue) {
    return of(queue).byKey.size();
  }

  private synchronized Stream<DeadLetter> all(String queue) {
    return List.copyOf(of(queue).byKey.values()).stream();
  }

  @Override
  public List<DeadLetter> list(
      String queue, int limit, int bodyBytes, Predicate<DeadLetter> filter) {
    return all(queue).map(letter -> cut(letter, bodyBytes)).filter(filter).limit(limit).toList();
  }

  private static DeadLetter cut(DeadLetter letter, int bodyBytes) {
    WireMessage whole = letter.message();
    byte[] body = Arrays.copyOf(whole.body(), Math.min(bodyBytes, letter.size()));
    return new DeadLetter(
        letter.key(),
        new WireMessage(
            whole.contentType(),
            whole.contentEncoding(),
            whole.correlationId(),
            whole.replyTo(),
            whole.headers(),
            body),
        letter.size(),
        null);
  }

  @Override
  public @Nullable DeadLetter find(String queue, String key, int bodyBytes) {
    return all(queue).filter(withKey(key)).map(one -> cut(one, bodyBytes)).findAny().orElse(null);
  }

  private static Predicate<DeadLetter> withKey(String key) {
    return letter -> letter.key().equals(key);
  }

  @Override
  public boolean requeue(String queue, String key, @Nullable WireMessage changed) {
    Consumer<DeadLetter> again = one -> release(queue, changed == null ? one.message() : changed);
    Moved moved = remove(queue, 1, withKey(key), again);
    if (moved.failure() != null) {
      throw moved.failure();
    }
    return moved.messages() > 0;
  }

  @Override
  public Moved requeueAll(
      String queue, int limit, Predicate<DeadLetter> filter, Predicate<DeadLetter> needsCopy) {
    return remove(
        queue,
        limit,
        filter,
        letter -> {
          if (needsCopy.test(letter)) {
            release(queue, letter.message());
          }
        });
  }

  @Override
  public Moved dropAll(String queue, int limit, Predicate<DeadLetter> filter) {
    return remove(queue, limit, filter, letter -> {});
  }

  /** Removes letters one by one, and stops at the first whose action fails. That one stays. */
  private Moved remove(
      String queue, int limit, Predicate<DeadLetter> filter, Consumer<DeadLetter> action) {
    int removed = 0;
    for (Iterator<DeadLetter> all = all(queue).iterator(); removed < limit && all.hasNext(); ) {
      DeadLetter letter = all.next();
      // The filter and the action may block, so they run outside the lock.
      if (filter.test(letter) && take(queue, letter)) {
        try {
          action.accept(letter);
          removed++;
        } catch (RuntimeException e) {
          putBack(queue, letter);
          return new Moved(
              removed,
              count(queue),
              e instanceof WarrenException known
                  ? known
                  : new WarrenException("a dead letter cannot be requeued: " + e, e));
        }
      }
    }
    return new Moved(removed, count(queue), null);
  }

  private synchronized boolean take(String queue, DeadLetter letter) {
    boolean wasThere = of(queue).byKey.remove(letter.key()) != null;
    of(queue).bytes -= wasThere ? letter.size() : 0;
    return wasThere;
  }

  private synchronized void putBack(String queue, DeadLetter letter) {
    of(queue).byKey.putFirst(letter.key(), letter);
    of(queue).bytes += letter.size();
  }

  private void release(String queue, WireMessage message) {
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(message.headers());
    headers.keySet().removeIf(DeadLetter::isOver);
    requeue.accept(queue, message.withHeaders(headers));
  }
}
