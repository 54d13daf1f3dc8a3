package dev.warren.jdbc;

import dev.warren.OutboxBacklog;
import dev.warren.client.stored.Intake;
import dev.warren.concurrent.Threads;
import dev.warren.jdbc.OutboxRows.RowKey;
import dev.warren.logging.ErrorText;
import dev.warren.logging.OncePerMinute;
import dev.warren.time.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes rows from the outbox to the intake, on one thread.
 *
 * <ol>
 *   <li>It sends only what it has read as committed. What callers announce is a hint: a rollback to
 *       a savepoint may have removed the row, and a sweep finds what nobody announces.
 *   <li>It deletes a row only after an engine has committed its task. Sending a row twice is
 *       harmless.
 *   <li>It holds no connection and no lock while a row is under way. A sweep keeps no cursor.
 *   <li>Hints, rows and bytes under way are bounded, whatever the backlog is.
 *   <li>While its own sends fail or hang, it leaves due rows to other instances first. After a
 *       failure it sends one row at a time, so that copies do not fill the intake.
 *   <li>Of the rows of a {@link Series} it sends only the earliest, and the next when that one is
 *       deleted. So neither a failure nor another instance changes their order. A row passes none
 *       of another series with which it shares a key. An ordered call that names no key may have
 *       any of its queue.
 *   <li>A frozen instance may hold the calls that {@linkplain Intake.Entry#hasOrder have an order}.
 *       They have a {@link SendWindow} of their own, so no other row waits for them.
 * </ol>
 */
final class OutboxSender implements AutoCloseable {
  private static final int MOST_HINTS = 50_000;
  private static final Duration SWEEPS = Duration.ofSeconds(1);
  private static final Duration IDLE_SWEEPS = Duration.ofSeconds(2);
  private static final Duration EAGER_SWEEPS = Duration.ofMillis(20);
  private static final Duration DELETES = Duration.ofMillis(100);
  private static final Duration HEAD_START = IDLE_SWEEPS.plus(SWEEPS);
  private static final Duration LAST_SENDS = Duration.ofSeconds(3);
  private static final Logger log = LoggerFactory.getLogger(OutboxSender.class);

  private record Answer(RowKey row, SendWindow window, @Nullable Throwable failure) {}

  private final DataSource source;
  private final SingleStatements statements;
  private final Series series;
  private final Function<Intake.Entry, CompletableFuture<Void>> intake;
  private final Duration lease;
  private final OutboxWatch watch;
  private final Thread thread = Threads.named(Threads.OUTBOX).newThread(this::run);
  private final OncePerMinute warnings = new OncePerMinute();
  private final BlockingQueue<RowKey> hints = new LinkedBlockingQueue<>(MOST_HINTS);
  private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
  private volatile Deadline eager = Deadline.in(Duration.ZERO); // written by callers
  private volatile Deadline end = Deadline.NEVER; // written by close
  private volatile boolean isHurried; // written by callers

  // Only the thread uses these.
  private final SendWindow plain;
  private final SendWindow ordered;

  /** Sorted, so that two instances which delete the same rows cannot deadlock. */
  private final Set<RowKey> confirmed =
      new TreeSet<>(Comparator.comparing(RowKey::task).thenComparingLong(RowKey::nonce));

  /** The ordered keys that may have rows, and the row of each that was sent last. */
  private final Map<UUID, @Nullable RowKey> orders = new LinkedHashMap<>();

  /** The series that wait for room among the ordered rows. A sweep finds any further ones. */
  private final SequencedSet<UUID> held = new LinkedHashSet<>();

  private boolean hasBacklog;
  private Deadline nextSweep = Deadline.in(Duration.ZERO);
  private Deadline nextEagerSweep = Deadline.in(Duration.ZERO);

  private Deadline nextDelete = Deadline.in(Duration.ZERO);

  /**
   * @param lease how long other instances leave a row alone that this one sends
   */
  OutboxSender(
      DataSource source,
      Series series,
      Function<Intake.Entry, CompletableFuture<Void>> intake,
      Duration lease) {
    this.source = source;
    this.statements = new SingleStatements(source);
    this.series = series;
    this.intake = intake;
    this.lease = lease;
    this.plain = new SendWindow(lease);
    this.ordered = new SendWindow(lease);
    this.watch = new OutboxWatch(source, lease);
  }

  OutboxBacklog backlog() {
    return watch.backlog();
  }

  void start() {
    thread.start();
  }

  /** Sends rows whose transaction has just committed. Never blocks. */
  void announce(List<RowKey> rows) {
    for (RowKey row : rows) {
      if (!hints.offer(row)) {
        break; // a sweep finds the others
      }
    }
    LockSupport.unpark(thread);
  }

  /** Sweeps often for a moment, because a commit is near that nobody will announce. */
  void expectRows() {
    boolean wasIdle = eager.hasPassed();
    eager = Deadline.in(SWEEPS);
    if (wasIdle) {
      LockSupport.unpark(thread);
    }
  }

  /** Sweeps often for a moment, and from now on deletes each row as soon as an engine has it. */
  void hurry() {
    isHurried = true;
    expectRows();
    LockSupport.unpark(thread);
  }

  private void run() {
    while (!end.hasPassed()) {
      try {
        boolean hasMore = step();
        if (isClosing() && !hasUnsent() && confirmed.isEmpty()) {
          break;
        }
        if (!hasMore) {
          LockSupport.parkNanos(pause().toNanos());
        }
      } catch (Throwable e) {
        watch.unreadable(e);
        warn("Failed to read or change the outbox ({}); trying again", e);
        Deadline pause = Deadline.in(SWEEPS);
        while (!pause.hasPassed() && !end.hasPassed()) {
          LockSupport.parkNanos(pause.leftNanos());
        }
      }
    }
    if (plain.isFailing() || ordered.isFailing() || hasBacklog || hasUnsent()) {
      reportWaiting();
    }
  }

  private boolean hasUnsent() {
    return !hints.isEmpty()
        || plain.size() + ordered.size() > 0
        || !orders.isEmpty()
        || !held.isEmpty();
  }

  /** Returns whether a row is under way, or only waits to be deleted. */
  private boolean isSent(RowKey row) {
    return plain.contains(row) || ordered.contains(row) || confirmed.contains(row);
  }

  private void reportWaiting() {
    try {
      long rows = SqlWork.apart(source, OutboxRows::count);
      if (rows > 0) {
        log.warn(
            "The application stops while {} tasks wait in the outbox. Another instance or the next start sends them. To finish them before an exit, wait for their results",
            rows);
      }
    } catch (SQLException | RuntimeException e) {
      log.debug("Failed to count the rows that wait at the stop", e);
    }
  }

  boolean isClosing() {
    return end.leftNanos() != Long.MAX_VALUE;
  }

  private Duration pause() {
    if (!eager.hasPassed()) {
      return EAGER_SWEEPS;
    }
    return confirmed.isEmpty() && plain.isIdle() && ordered.isIdle() ? nextSweep.left() : DELETES;
  }

  /** Returns whether there is more to do at once. */
  private boolean step() throws SQLException {
    takeAnswers();
    watch.look();
    if (confirmed.size() >= SendWindow.BATCH
        || (!confirmed.isEmpty() && (isHurried || nextDelete.hasPassed() || !orders.isEmpty()))) {
      statements.write(connection -> OutboxRows.delete(connection, confirmed));
      confirmed.clear();
      nextDelete = Deadline.in(DELETES);
    }
    if (hasRoom() && !hints.isEmpty()) {
      List<RowKey> rows = takeHints();
      rows.removeIf(this::isSent); // announced twice
      if (!rows.isEmpty()) {
        send(statements.run(connection -> OutboxRows.read(connection, rows)));
      }
    }
    if (hasRoom() && isSweepDue()) {
      sweep();
    }
    for (int i = 0; i < ordered.batch() && ordered.hasRoom() && !held.isEmpty(); i++) {
      orders.putIfAbsent(held.removeFirst(), null);
    }
    orders.keySet().removeIf(held::contains);
    boolean hasOrdered = plain.hasRoom() && sendOrdered();
    return hasOrdered || (hasRoom() && (!hints.isEmpty() || isSweepDue()));
  }

  /** Returns whether it has sent a row, or found a key without one. */
  private boolean sendOrdered() throws SQLException {
    List<UUID> free =
        orders.entrySet().stream()
            .filter(one -> one.getValue() == null || !isSent(one.getValue()))
            .limit(plain.batch())
            .map(Map.Entry::getKey)
            .toList();
    if (free.isEmpty()) {
      return false;
    }
    Map<UUID, RowKey> firsts = statements.run(connection -> OutboxRows.firsts(connection, free));
    List<RowKey> rows = new ArrayList<>();
    long room = plain.freeBytes();
    for (UUID order : free) {
      RowKey first = firsts.get(order);
      if (first == null
          || first.equals(orders.get(order))) { // it has failed, and waits for a sweep
        orders.remove(order);
      } else if (room > 0) {
        orders.put(order, first);
        rows.add(first);
        room -= first.size();
      }
    }
    Map<RowKey, byte[]> ready =
        statements.run(
            connection -> withoutOvertakers(connection, OutboxRows.read(connection, rows)));
    ready.forEach(this::send);
    return !ready.isEmpty() || rows.size() < free.size();
  }

  /** Puts off the rows that an earlier row of another series may share a key with. */
  private Map<RowKey, byte[]> withoutOvertakers(Connection connection, Map<RowKey, byte[]> rows)
      throws SQLException {
    Map<UUID, Boolean> hasRows = new HashMap<>();
    Map<RowKey, byte[]> ready = new LinkedHashMap<>();
    for (Map.Entry<RowKey, byte[]> one : rows.entrySet()) {
      RowKey row = one.getKey();
      Intake.Order order = row.entry(one.getValue()).order();
      UUID earlier =
          order.isKeyless()
              ? OutboxRows.earlierSeries(connection, row, Objects.requireNonNull(row.order()))
              : earlierSeries(connection, row, series.before(order), hasRows);
      if (earlier == null) {
        ready.put(row, one.getValue());
      } else {
        orders.remove(row.order());
        orders.putIfAbsent(earlier, null);
        orders.put(Objects.requireNonNull(row.order()), null); // behind those that can go on
      }
    }
    return ready;
  }

  /** Returns one of the other series that has an earlier row; else null. */
  private static @Nullable UUID earlierSeries(
      Connection connection, RowKey row, Set<UUID> candidates, Map<UUID, Boolean> hasRows)
      throws SQLException {
    for (UUID other : candidates) {
      if (other.equals(row.order())) {
        continue;
      }
      if (!hasRows.containsKey(other)) {
        hasRows.put(other, !OutboxRows.firsts(connection, List.of(other)).isEmpty());
      }
      if (hasRows.getOrDefault(other, false)
          && OutboxRows.earlierSeries(connection, row, other) != null) {
        return other;
      }
    }
    return null;
  }

  private boolean hasRoom() {
    return plain.hasRoom()
        && orders.size() - ordered.size() + SendWindow.BATCH <= SendWindow.MAX_ROWS;
  }

  private boolean isSweepDue() {
    boolean isEager = !eager.hasPassed() && nextEagerSweep.hasPassed();
    return !isClosing() && (nextSweep.hasPassed() || ((hasBacklog || isEager) && !plain.isStuck()));
  }

  private List<RowKey> takeHints() {
    List<RowKey> rows = new ArrayList<>();
    long room = plain.freeBytes();
    RowKey row;
    while (rows.size() < plain.batch() && room > 0 && (row = hints.poll()) != null) {
      rows.add(row);
      room -= row.size();
    }
    return rows;
  }

  private void sweep() throws SQLException {
    long now = System.currentTimeMillis();
    long late = now - HEAD_START.toMillis();
    OutboxRows.DueBy dueBy =
        new OutboxRows.DueBy(plain.isStuck() ? late : now, ordered.isStuck() ? late : now);
    nextSweep = Deadline.in(SWEEPS);
    nextEagerSweep = Deadline.in(EAGER_SWEEPS);
    if (!hasBacklog && plain.size() + ordered.size() == 0 && !OutboxRows.hasAny(source)) {
      nextSweep = Deadline.in(IDLE_SWEEPS);
      watch.foundEmpty();
      return;
    }
    Map<RowKey, byte[]> rows =
        SqlWork.locking(
            source,
            connection ->
                OutboxRows.read(
                    connection,
                    OutboxRows.claim(
                        connection,
                        dueBy,
                        now + lease.toMillis(),
                        plain.batch(),
                        plain.freeBytes())));
    send(rows);
    hasBacklog = rows.size() == plain.batch() || plain.freeBytes() <= 0;
  }

  private void send(Map<RowKey, byte[]> rows) {
    rows.forEach((row, message) -> {
      UUID order = row.order();
      if (order == null) {
        send(row, message);
      } else {
        orders.putIfAbsent(order, null);
      }
    });
  }

  private void send(RowKey row, byte[] message) {
    if (isSent(row)) {
      return;
    }
    Intake.Entry entry = row.entry(message);
    UUID order = row.order();
    SendWindow window = order != null && entry.hasOrder() ? ordered : plain;
    if (order != null && window == ordered && !ordered.hasRoom()) {
      orders.remove(order);
      if (held.size() < MOST_HINTS) {
        held.add(order);
      }
      return;
    }
    window.add(row);
    var _ =
        CompletableFuture.completedFuture(entry)
            .thenCompose(intake)
            .whenComplete((nothing, failure) -> {
              answers.add(new Answer(row, window, failure));
              LockSupport.unpark(thread);
            });
  }

  private void takeAnswers() {
    for (Answer answer = answers.poll(); answer != null; answer = answers.poll()) {
      Throwable failure = answer.failure();
      answer.window().answered(answer.row(), failure != null);
      watch.sent(answer.row(), failure == null ? null : ErrorText.of(failure));
      if (failure == null) {
        confirmed.add(answer.row());
      } else {
        warn("Failed to send tasks from the outbox ({}); they stay there, and go later", failure);
      }
    }
    for (SendWindow window : List.of(plain, ordered)) {
      for (RowKey row : window.expire()) {
        watch.sent(row, "no engine has confirmed it; see that one runs");
        if (warnings.tryAcquire("silence")) {
          log.warn("Tasks from the outbox are not confirmed after {}; they stay there", lease);
        }
      }
    }
  }

  private void warn(String line, Throwable failure) {
    if (warnings.tryAcquire(line)) {
      log.warn(line, ErrorText.of(failure));
      log.debug("because of", failure);
    }
  }

  /** Sends what is announced, for 3 s at most. Other rows wait for another instance or start. */
  @Override
  public void close() {
    if (!isClosing()) {
      end = Deadline.in(LAST_SENDS);
    }
    LockSupport.unpark(thread);
    Threads.join(thread, LAST_SENDS.plus(SWEEPS));
  }
}
