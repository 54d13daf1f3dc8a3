package dev.warren.memory;

import dev.warren.transport.DeadLetter;
import dev.warren.transport.DeadLetters;
import dev.warren.wire.codec.WireMessage;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The dead letters of direct tasks in memory. Of each queue, the newest stay. Thread-safe. */
final class MemoryDeadLetters implements DeadLetters {

  private static final long MAX_BYTES = 8 << 20;

  private final BiConsumer<String, WireMessage> requeue;
  private final Map<String, Deque<DeadLetter>> byQueue = new HashMap<>(); // guarded by this

  MemoryDeadLetters(BiConsumer<String, WireMessage> requeue) {
    this.requeue = requeue;
  }

  private Deque<DeadLetter> of(String queue) {
    return byQueue.computeIfAbsent(queue, first -> new ArrayDeque<>());
  }

  synchronized void add(String queue, WireMessage message) {
    String key = UUID.randomUUID().toString().replace("-", "");
    Deque<DeadLetter> letters = of(queue);
    letters.add(new DeadLetter(key, message, message.body().length, null));
    long bytes = letters.stream().mapToLong(DeadLetter::size).sum();
    while (letters.size() > MOST || (bytes > MAX_BYTES && letters.size() > 1)) {
      bytes -= letters.remove().size();
    }
  }

  synchronized void clear() {
    byQueue.clear();
  }

  synchronized int count(String queue) {
    return of(queue).size();
  }

  private synchronized Stream<DeadLetter> all(String queue) {
    return List.copyOf(of(queue)).stream();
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
    return remove(queue, 1, withKey(key), again).messages() > 0;
  }

  @Override
  public boolean drop(String queue, String key) {
    return dropAll(queue, 1, withKey(key)).messages() > 0;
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

  /** The filter may block, so it runs outside the lock. */
  private Moved remove(
      String queue, int limit, Predicate<DeadLetter> filter, Consumer<DeadLetter> then) {
    List<DeadLetter> taken =
        all(queue).filter(filter).limit(limit).filter(one -> take(queue, one)).toList();
    taken.forEach(then);
    return new Moved(taken.size(), count(queue), null);
  }

  private synchronized boolean take(String queue, DeadLetter letter) {
    return of(queue).removeIf(withKey(letter.key()));
  }

  private void release(String queue, WireMessage message) {
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(message.headers());
    headers.keySet().removeIf(DeadLetter::isOver);
    requeue.accept(queue, message.withHeaders(headers));
  }
}
