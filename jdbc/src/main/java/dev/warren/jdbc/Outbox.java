package dev.warren.jdbc;

import dev.warren.OutboxBacklog;
import dev.warren.StoredTasks;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.autoconfigure.MemoryDatabase;
import dev.warren.client.stored.Intake;
import dev.warren.jdbc.OutboxRows.RowKey;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.time.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Lets tasks commit with the transactions of plain JDBC. A task is a row of {@code warren_outbox}
 * until the engine has it. A thread sends these rows, also those that other instances have left. A
 * Spring application needs no instance of this class: its {@link StoredTasks} use one. Thread-safe.
 *
 * <pre>{@code
 * Outbox outbox = Outbox.start(warren.stored(), dataSource);
 * ...
 * TaskId<Receipt> id = outbox.on(connection).enqueue(CONFIRM.with(order));
 * connection.commit();
 * }</pre>
 */
public final class Outbox implements AutoCloseable {
  private static final Duration POLL = Duration.ofMillis(5);

  /** Those of this process that send their rows. */
  private static final Set<Outbox> STARTED = ConcurrentHashMap.newKeySet();

  private final Series series = new Series();
  private final RecentRows recent = new RecentRows(this);
  private final StoredTasks direct;
  private final DataSource source;
  private final SingleStatements statements;
  private final OutboxSender sender;
  private volatile String catalog = ""; // written by the first callers, all with the same

  private volatile String url = ""; // the same

  private volatile @Nullable MemoryDatabase memory; // written by Spring, before the first task

  private Outbox(StoredTasks direct, DataSource source, JdbcSettings settings) {
    this.direct = direct;
    this.source = source;
    this.statements = new SingleStatements(source);
    this.sender =
        new OutboxSender(source, series, Intake.of(direct)::commit, settings.takeOverAfter());
  }

  /** As below, with the default settings. */
  public static Outbox start(StoredTasks tasks, DataSource source) {
    return start(tasks, source, JdbcSettings.defaults());
  }

  /**
   * Checks or creates the tables, and begins to send. Blocks for the database.
   *
   * @param source a pool of connections to the database that has the outbox
   * @throws WarrenException.ConfigurationException if the tables are missing, or the database is
   *     not PostgreSQL, MySQL, MariaDB or H2
   */
  public static Outbox start(StoredTasks tasks, DataSource source, JdbcSettings settings) {
    Outbox outbox = forOthersToSend(tasks, source, settings);
    outbox.sender.start();
    STARTED.add(outbox);
    Intake.of(outbox.direct).fedBy(outbox::hurry);
    return outbox;
  }

  /** Returns an outbox for a process that cannot reach an engine. */
  static Outbox forOthersToSend(StoredTasks tasks, DataSource source, JdbcSettings settings) {
    Outbox outbox = new Outbox(tasks.atOnce(), source, settings);
    outbox.catalog = JdbcTables.prepare(source, settings.createTables());
    return outbox;
  }

  /** Returns an outbox that sends nothing. An enqueue in a transaction fails in the database. */
  static Outbox withoutTables(StoredTasks tasks, DataSource source, JdbcSettings settings) {
    return new Outbox(tasks.atOnce(), source, settings);
  }

  /** See {@link StoredTasks#on}. The connection must be to the database of this outbox. */
  public StoredTasks on(Connection connection) {
    return new OutboxTasks(this, new PlainTransaction(connection, this));
  }

  /**
   * Returns what waits in the outbox, as of the last reading. That is taken twice within {@link
   * JdbcSettings#takeOverAfter}, and less often if it takes long. Never blocks.
   */
  public OutboxBacklog backlog() {
    return sender.backlog();
  }

  Outbox guardedBy(MemoryDatabase guard) {
    memory = guard;
    return this;
  }

  /** Refuses a transaction whose database in memory would lose its tasks. */
  void requireKeepsTasks(Connection connection) throws SQLException {
    MemoryDatabase guard = memory;
    if (guard != null) {
      guard.requireKeepsTasks(String.valueOf(connection.getMetaData().getURL()));
    }
  }

  /** Returns whether committed rows wait. */
  private boolean hurry() {
    try {
      boolean hasRows = !sender.isClosing() && !SqlWork.apart(source, OutboxRows::isEmpty);
      if (hasRows) {
        sender.hurry();
      }
      return hasRows;
    } catch (SQLException e) {
      throw unreadable(e);
    }
  }

  StoredTasks direct() {
    return direct;
  }

  DataSource source() {
    return source;
  }

  SingleStatements statements() {
    return statements;
  }

  OutboxSender sender() {
    return sender;
  }

  RecentRows recent() {
    return recent;
  }

  Series series() {
    return series;
  }

  /** The messages of those rows that are committed, and not yet with the engine. */
  Map<RowKey, byte[]> committed(List<RowKey> rows) {
    try {
      return rows.isEmpty()
          ? Map.of()
          : statements.run(connection -> OutboxRows.read(connection, rows));
    } catch (SQLException e) {
      throw unreadable(e);
    }
  }

  /** Returns whether a task has a committed row. */
  boolean has(UUID task) {
    try {
      return !statements.run(connection -> OutboxRows.of(connection, task)).isEmpty();
    } catch (SQLException e) {
      throw unreadable(e);
    }
  }

  /** Blocks until the intake has the task of these rows. One of a series waits for its turn. */
  void deliver(List<RowKey> rows) {
    Map<RowKey, byte[]> waiting = committed(rows);
    if (waiting.keySet().stream().allMatch(row -> row.order() == null)) {
      try {
        waiting.forEach((row, message) -> Intake.of(direct).send(row.entry(message)).join());
        return;
      } catch (CompletionException e) {
        throw e.getCause() instanceof WarrenException cause ? cause : e;
      }
    }
    Set<RowKey> announced = new HashSet<>();
    for (Deadline end = Deadline.in(IntakeTopology.REQUEST_TIMEOUT);
        !waiting.isEmpty();
        waiting = committed(rows)) {
      sender.announce(waiting.keySet().stream().filter(announced::add).toList());
      LockSupport.parkNanos(POLL.toNanos());
      if (end.hasPassed() || Thread.currentThread().isInterrupted()) {
        throw new EngineUnavailableException(
            "task %s still waits in warren_outbox, and nothing was changed; see that an engine runs, and try again"
                .formatted(rows.get(0).task()));
      }
    }
  }

  static WarrenException unreadable(SQLException e) {
    return new WarrenException("warren_outbox cannot be read: " + ErrorText.of(e), e);
  }

  /** The name of the database. */
  String catalog() throws SQLException {
    if (catalog.isEmpty()) { // it was unavailable at the start
      catalog = SqlWork.apart(source, connection -> String.valueOf(connection.getCatalog()));
    }
    return catalog;
  }

  /** Returns whether an outbox of this process sends the rows of a database. */
  static boolean isStartedFor(String itsCatalog, String url) throws SQLException {
    for (Outbox other : STARTED) {
      if ((other.catalog.isEmpty() || other.catalog.equals(itsCatalog))
          && other.url().equals(url)) {
        return true;
      }
    }
    return false;
  }

  private String url() throws SQLException {
    if (url.isEmpty()) {
      url = SqlWork.apart(source, connection -> String.valueOf(connection.getMetaData().getURL()));
    }
    return url;
  }

  /** Stops sending, within 4 s. Rows that remain wait for another instance, or the next start. */
  @Override
  public void close() {
    STARTED.remove(this);
    sender.close();
  }
}
