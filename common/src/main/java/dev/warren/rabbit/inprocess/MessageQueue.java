package dev.warren.rabbit.inprocess;

import dev.warren.logging.OncePerMinute;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Date;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A classic queue, a quorum queue or a stream, with its consumers. Callers hold the broker's lock.
 *
 * <ol>
 *   <li><b>I1</b> After each operation no message waits that a consumer has room for, unless the
 *       {@link Turnstile} holds the queue.
 *   <li><b>I2</b> A bound counts only the messages that wait. Only the first of them can expire.
 *   <li><b>I3</b> A message that returns keeps its place. In a quorum queue it goes ahead of all
 *       that were never delivered.
 * </ol>
 */
final class MessageQueue {
  private static final Logger log = LoggerFactory.getLogger(MessageQueue.class);

  /**
   * A message in this queue.
   *
   * @param returns how often it was delivered and has returned
   */
  record Entry(Message message, int rank, long place, long arrivedAt, int returns) {}

  private final VirtualHost host;
  private final String name;
  final QueueRules rules;

  /** The connection of an exclusive queue. */
  final @Nullable InProcessConnection owner;

  private final NavigableSet<Entry> ready =
      new TreeSet<>(
          Comparator.comparingInt((Entry entry) -> -entry.rank).thenComparingLong(Entry::place));

  /** The one whose turn it is comes first. */
  private final Deque<Subscription> consumers = new ArrayDeque<>();

  private final OncePerMinute logLimit = new OncePerMinute();
  private long nextPlace;
  private long readyBodyBytes;
  private long memory;
  private int unacknowledged;
  private long usedAt;
  private boolean isDeleted;

  MessageQueue(
      VirtualHost host, String name, QueueRules rules, @Nullable InProcessConnection owner) {
    this.host = host;
    this.name = name;
    this.rules = rules;
    this.owner = owner;
    use();
  }

  String name() {
    return name;
  }

  InProcessBroker.QueueView view() {
    dispatch();
    int bound = rules.maxLength > Integer.MAX_VALUE ? 1 : (int) rules.maxLength;
    int waiting = host.turnstile.isFilled(name) ? Math.max(bound, ready.size()) : ready.size();
    return new InProcessBroker.QueueView(name, waiting, unacknowledged, consumers.size());
  }

  /** Postpones the expiry of the queue. */
  void use() {
    usedAt = host.now();
  }

  boolean hasExpired() {
    return consumers.isEmpty() && host.now() - usedAt >= rules.expires;
  }

  // --- messages ---------------------------------------------------------------------------------

  /** Returns false if the queue is full and rejects the message. */
  boolean offer(Message message) {
    dispatch();
    if (host.turnstile.isFilled(name)
        || (rules.rejectsPublishes && exceeds(1, message.body.length) && !isTakenAtOnce())) {
      return false;
    }
    Entry entry = new Entry(message, rules.priorityOf(message), nextPlace++, host.now(), 0);
    memory += message.size();
    Subscription taker = ready.isEmpty() && !rules.isStream && !isHeld() ? nextConsumer() : null;
    if (taker != null) { // even a message that expires at once
      deliver(taker, entry);
      return true;
    }
    add(entry);
    dropOverflow();
    while (memory > rules.mostKept && ready.size() > 1) {
      drop(takeFirst());
    }
    dispatch();
    return true;
  }

  private void dropOverflow() {
    while (!rules.rejectsPublishes && !rules.isStream && exceeds(0, 0)) {
      die(takeFirst(), "maxlen");
    }
  }

  private boolean exceeds(int moreMessages, long moreBytes) {
    return (long) ready.size() + moreMessages > rules.maxLength
        || readyBodyBytes + moreBytes > rules.maxLengthBytes;
  }

  private boolean isTakenAtOnce() {
    return ready.isEmpty() && !isHeld() && hasTaker();
  }

  private boolean isHeld() {
    return host.turnstile.holds(name);
  }

  boolean hasTaker() {
    return consumers.stream().anyMatch(Subscription::hasRoom);
  }

  /** The messages that wait, in the order of their delivery. */
  Stream<Entry> waiting() {
    dispatch();
    return ready.stream();
  }

  /** Delivers a message in the place of an entry, if a consumer has room. */
  void pass(Entry entry, Message message, boolean ignoresPrefetch) {
    Subscription taker = ignoresPrefetch ? consumers.peekLast() : nextConsumer();
    if (taker != null) {
      remove(entry);
      memory += message.size();
      deliver(taker, new Entry(message, entry.rank, entry.place, entry.arrivedAt, entry.returns));
    }
  }

  /** Removes an entry, if it waits. */
  void remove(Entry entry) {
    if (ready.remove(entry)) {
      readyBodyBytes -= entry.message.body.length;
      memory -= entry.message.size();
    }
  }

  private void drop(Entry entry) {
    memory -= entry.message.size();
    if (!rules.isStream && logLimit.tryAcquire(name)) {
      log.warn(
          "Queue '{}' has {} bytes, the most that it keeps in memory; dropping its oldest dead letters",
          name,
          rules.mostKept);
    }
  }

  /** Takes the first message for {@code basic.get}; null if none waits. */
  @Nullable Entry get() {
    if (rules.isStream) {
      throw Refusal.unsupported("basic.get from a stream");
    }
    use();
    dispatch();
    if (ready.isEmpty()) {
      return null;
    }
    unacknowledged++;
    return takeFirst();
  }

  /** Forgets a message that was delivered. */
  void acknowledged(Entry entry) {
    unacknowledged--;
    memory -= rules.isStream ? 0 : entry.message.size();
  }

  /** Makes a dead letter of a message that was delivered. */
  void rejected(Entry entry) {
    unacknowledged--;
    if (!isDeleted && !rules.isStream) {
      die(entry, "rejected");
    }
  }

  /** Takes a message back that was delivered. Call {@link #dispatch} after the last one. */
  void returned(Entry entry) {
    unacknowledged--;
    if (isDeleted || rules.isStream) {
      return;
    }
    if (entry.returns >= rules.deliveryLimit) {
      die(entry, "delivery_limit");
      return;
    }
    add(
        new Entry(
            entry.message,
            rules.isQuorum ? Integer.MAX_VALUE : entry.rank,
            rules.isQuorum ? nextPlace++ : entry.place,
            entry.arrivedAt,
            entry.returns + 1));
  }

  /** Removes the messages that wait, and returns their number. */
  int purge() {
    int count = ready.size();
    while (!ready.isEmpty()) {
      memory -= takeFirst().message.size();
    }
    return count;
  }

  /** Removes what has expired, and delivers as much as the consumers have room for. */
  void dispatch() {
    if (rules.isStream) {
      consumers.forEach(this::read);
      return;
    }
    dropOverflow(); // messages may have returned

    while (!ready.isEmpty()) {
      if (hasExpired(ready.first())) {
        die(takeFirst(), "expired");
        continue;
      }
      Subscription taker = isHeld() ? null : nextConsumer();
      if (taker == null) {
        return;
      }
      deliver(taker, takeFirst());
    }
  }

  private boolean hasExpired(Entry entry) {
    String own = entry.message.expiration;
    long ttl = Math.min(rules.messageTtl, own == null ? Long.MAX_VALUE : Long.parseLong(own));
    return ttl < Long.MAX_VALUE && host.now() - entry.arrivedAt >= ttl;
  }

  private void read(Subscription reader) {
    if (ready.isEmpty()) {
      return;
    }
    Entry from = new Entry(ready.first().message, 0, reader.offset, 0, 0);
    Iterator<Entry> entries = ready.tailSet(from, true).iterator();
    while (reader.hasRoom() && entries.hasNext()) {
      Entry entry = entries.next();
      reader.offset = entry.place + 1;
      deliver(reader, entry);
    }
  }

  private void deliver(Subscription taker, Entry entry) {
    unacknowledged++;
    taker.channel.deliver(taker, entry);
  }

  /** The headers that the broker adds to a delivery. */
  Map<String, Object> headersOf(Entry entry) {
    if (rules.isStream) {
      return Map.of("x-stream-offset", entry.place);
    }
    return rules.isQuorum && entry.returns > 0
        ? Map.of("x-delivery-count", (long) entry.returns)
        : Map.of();
  }

  private void add(Entry entry) {
    ready.add(entry);
    readyBodyBytes += entry.message.body.length;
  }

  private Entry takeFirst() {
    Entry entry = ready.first();
    ready.remove(entry);
    readyBodyBytes -= entry.message.body.length;
    return entry;
  }

  private void die(Entry entry, String reason) {
    memory -= entry.message.size();
    host.deadLetter(this, entry.message, reason);
  }

  // --- consumers --------------------------------------------------------------------------------

  private @Nullable Subscription nextConsumer() {
    if (rules.hasSingleActiveConsumer) {
      Subscription active = consumers.peek();
      return active != null && active.hasRoom() ? active : null;
    }
    for (Iterator<Subscription> each = consumers.iterator(); each.hasNext(); ) {
      Subscription one = each.next();
      if (one.hasRoom()) {
        each.remove();
        consumers.add(one);
        return one;
      }
    }
    return null;
  }

  /** Adds a consumer. Call {@link #dispatch} once it has been told. */
  void subscribe(Subscription added) throws Refusal {
    if (consumers.stream().anyMatch(other -> other.isExclusive || added.isExclusive)) {
      throw Refusal.access("queue '%s' in vhost '/' in exclusive use".formatted(name));
    }
    consumers.add(added);
  }

  /** The place in a stream that a value of {@code x-stream-offset} means. */
  @SuppressWarnings("JavaUtilDate") // AMQP's timestamp
  long offsetOf(Object wanted) {
    if (wanted instanceof Date time) {
      return ready.stream()
          .filter(entry -> entry.arrivedAt >= time.getTime())
          .mapToLong(Entry::place)
          .findFirst()
          .orElse(nextPlace);
    }
    return switch (wanted.toString()) {
      case "first" -> 0;
      case "next" -> nextPlace;
      default -> throw Refusal.unsupported("x-stream-offset = " + wanted);
    };
  }

  /** Removes a consumer. Call {@link #dispatch} afterwards. */
  void unsubscribe(Subscription gone) {
    consumers.remove(gone);
    use();
    if (consumers.isEmpty() && rules.isAutoDelete) {
      host.delete(this);
    }
  }

  /** Drops its messages, and tells its consumers. */
  void deleted() {
    isDeleted = true;
    purge();
    List.copyOf(consumers).forEach(one -> one.channel.cancelled(one));
    consumers.clear();
  }
}
