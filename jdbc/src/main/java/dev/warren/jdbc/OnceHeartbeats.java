package dev.warren.jdbc;

import dev.warren.concurrent.Threads;
import dev.warren.jdbc.OnceMarkers.Marker;
import dev.warren.logging.ErrorText;
import dev.warren.time.Deadline;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows that the process behind a long transaction of {@code once} is alive. A direct task has no
 * store that could say which of two copies counts. Without heartbeats, its copies would either wait
 * for a dead machine, or end each other's transactions in turn. Thread-safe.
 *
 * <p>A heartbeat is a row of {@code warren_once} without a task's name, which expires like a
 * marker. Short transactions have none. A missed heartbeat costs at most a repeated transaction.
 */
final class OnceHeartbeats implements AutoCloseable {
  /** How long a heartbeat counts. A transaction that has been idle for so long has needed one. */
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final String OF_KEY = " where task_id = ? and task_name = '' and item = 0";
  private static final Logger log = LoggerFactory.getLogger(OnceHeartbeats.class);

  private final Set<Heartbeat> open = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService timer = Threads.scheduler("warren-once-heartbeats");

  /** The heartbeats of one transaction, until it is closed. */
  final class Heartbeat implements AutoCloseable {
    private final DataSource source;
    private final Marker marker;
    private final Deadline first = Deadline.in(INTERVAL);

    private Heartbeat(DataSource source, Marker marker) {
      this.source = source;
      this.marker = marker;
    }

    @Override
    public void close() {
      open.remove(this);
    }
  }

  void start() {
    long millis = INTERVAL.toMillis();
    var _ = timer.scheduleWithFixedDelay(this::beat, millis, millis, TimeUnit.MILLISECONDS);
  }

  /** Begins the heartbeats of a transaction that holds a marker. Never blocks. */
  Heartbeat begin(DataSource source, Marker marker) {
    Heartbeat heartbeat = new Heartbeat(source, marker);
    open.add(heartbeat);
    return heartbeat;
  }

  /** Returns whether some process has a recent heartbeat for this marker. */
  static boolean isAlive(Connection connection, Marker marker) throws SQLException {
    String sql = "select 1 from warren_once" + OF_KEY + " and expires_at > ?";
    return Statements.query(
        connection, sql, ResultSet::next, id(marker), System.currentTimeMillis());
  }

  private void beat() {
    open.stream()
        .filter(heartbeat -> heartbeat.first.hasPassed())
        .collect(
            Collectors.groupingBy(
                heartbeat -> heartbeat.source,
                Collectors.mapping(heartbeat -> id(heartbeat.marker), Collectors.toSet())))
        .forEach(OnceHeartbeats::write);
  }

  private static void write(DataSource source, Set<String> ids) {
    long expiresAt = System.currentTimeMillis() + TIMEOUT.toMillis();
    String delete = "delete from warren_once" + OF_KEY;
    String insert =
        "insert into warren_once (task_id, task_name, item, expires_at) values (?, '', 0, ?)";
    try {
      SqlWork.locking(
          source,
          connection -> {
            Statements.batch(connection, delete, ids, id -> new Object[] {id});
            return Statements.batch(connection, insert, ids, id -> new Object[] {id, expiresAt});
          });
    } catch (SQLException | RuntimeException e) {
      log.debug("Failed to write the heartbeats of tasks with once: {}", ErrorText.of(e));
    }
  }

  private static String id(Marker marker) {
    return "heartbeat:" + Long.toHexString(marker.label());
  }

  @Override
  public void close() {
    Threads.finish(timer, Duration.ofSeconds(2));
  }
}
