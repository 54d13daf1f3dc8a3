package dev.warren.engine.schema;

import dev.warren.engine.db.DatabaseSettings;
import dev.warren.engine.db.MySqlErrors;
import dev.warren.engine.db.TableNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationVersion;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * Migrates a store on MySQL: its baseline, and then the shared migrations that are later. A file in
 * {@code migration-mysql} replaces the shared one of its version.
 *
 * <p>MySQL commits each change of a table by itself, so Flyway would leave a migration that is cut
 * off for a person to repair. Here the table {@code migration_step} notes the begin and the end of
 * each statement, and the next start goes on from there.
 */
final class MySqlMigrations {
  private static final MigrationVersion BASELINE = MigrationVersion.fromVersion("49");

  private static final String HISTORY =
      "create table if not exists migration_step (name varchar(100) primary key, is_done boolean not null)";

  /** A lock's name holds for the whole server, and has at most 64 characters. */
  private static final String LOCK = "select get_lock(concat('warren ', crc32(database())), 10)";

  /** An engine that freezes for so long loses its session, and with it the lock. */
  private static final int STANDSTILL_SECONDS = 8;

  private static final int NO_SUCH_TABLE = 1146;
  private static final int TABLE_EXISTS = 1050;

  /** The table, column, index or constraint exists already, or is dropped already. */
  private static final Set<Integer> HAS_RUN = Set.of(TABLE_EXISTS, 1051, 1060, 1061, 1091, 1826);

  /** Escapes may double a text, and an erasure sends the old text with the new one. */
  private static final int PACKET_FACTOR = 4;

  private static final long MIN_PACKET_BYTES = 4L << 20;

  private record Step(String name, String sql) {}

  private final Connection connection;
  private final String prefix;

  private MySqlMigrations(Connection connection, String prefix) {
    this.connection = connection;
    this.prefix = prefix;
  }

  /**
   * Returns how many statements are left to run. Refuses a server that would not take a value of
   * the given size.
   *
   * @param source is no pool
   * @param prefix of the tables' names
   */
  static int pending(DataSource source, String prefix, long valueBytes) {
    try (Connection connection = source.getConnection()) {
      MySqlMigrations migrations = new MySqlMigrations(connection, prefix);
      migrations.requireRoomFor(valueBytes);
      Map<String, Boolean> history = migrations.history();
      return (int) steps().stream().filter(step -> !history.getOrDefault(step.name, false)).count();
    } catch (SQLException e) {
      throw new FlywayException(MySqlErrors.withStandardState(e));
    }
  }

  /** Runs the statements that are left, after any other engine. Its lock ends with its session. */
  static void migrate(DataSource source, String prefix) {
    try (Connection connection = source.getConnection()) {
      new MySqlMigrations(connection, prefix).migrate();
    } catch (SQLException e) {
      throw new FlywayException(MySqlErrors.withStandardState(e));
    }
  }

  private void requireRoomFor(long valueBytes) throws SQLException {
    long needed = Math.max(MIN_PACKET_BYTES, PACKET_FACTOR * valueBytes);
    long allowed = number("select @@max_allowed_packet");
    if (allowed < needed) {
      throw new SQLException(
          "The server's max_allowed_packet is %d, but values of %d bytes (warren.max-message-bytes) need %d. Raise it on the server."
              .formatted(allowed, valueBytes, needed),
          DatabaseSettings.UNFIT);
    }
  }

  private void migrate() throws SQLException {
    connection.setAutoCommit(false);
    execute("set wait_timeout = " + STANDSTILL_SECONDS);
    while (number(LOCK) != 1) {
      // Another engine is migrating.
    }
    String collation = text("select @@collation_connection");
    execute(MySqlColumnTypes.in(HISTORY, collation));
    Map<String, Boolean> history = history();
    for (Step step : steps()) {
      if (!history.getOrDefault(step.name, false)) {
        run(
            new Step(step.name, MySqlColumnTypes.in(step.sql, collation)),
            history.containsKey(step.name));
      }
    }
  }

  private void run(Step step, boolean hasBegun) throws SQLException {
    if (!hasBegun) {
      note("insert into migration_step (name, is_done) values (?, false)", step);
    }
    try {
      execute(step.sql); // a change of rows commits together with the note of its end
    } catch (SQLException e) {
      if (!HAS_RUN.contains(e.getErrorCode())) {
        throw e;
      }
      if (!hasBegun) {
        note("delete from migration_step where name = ?", step);
        throw e.getErrorCode() != TABLE_EXISTS
            ? e
            : new SQLException(
                "A table that is not the store's has the name of one of its tables (%s). Set warren.engine.schema to another prefix; in a producer, add currentSchema=PREFIX to the URL."
                    .formatted(e.getMessage()),
                DatabaseSettings.UNFIT);
      }
    }
    note("update migration_step set is_done = true where name = ?", step);
  }

  private void note(String sql, Step step) throws SQLException {
    try (var statement = connection.prepareStatement(TableNames.withPrefix(sql, prefix))) {
      statement.setString(1, step.name);
      statement.executeUpdate();
    }
    connection.commit();
  }

  private void execute(String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(TableNames.withPrefix(sql, prefix));
    }
  }

  private long number(String sql) throws SQLException {
    return Long.parseLong(Objects.requireNonNullElse(text(sql), "0"));
  }

  private String text(String sql) throws SQLException {
    try (var statement = connection.createStatement();
        var row = statement.executeQuery(sql)) {
      row.next();
      return row.getString(1);
    }
  }

  /** Returns the steps that have begun, and whether each is done. */
  private Map<String, Boolean> history() throws SQLException {
    Map<String, Boolean> history = new HashMap<>();
    try (var statement = connection.createStatement();
        var rows =
            statement.executeQuery(
                TableNames.withPrefix("select name, is_done from migration_step", prefix))) {
      while (rows.next()) {
        history.put(rows.getString(1), rows.getBoolean(2));
      }
    } catch (SQLException e) {
      if (e.getErrorCode() != NO_SUCH_TABLE) {
        throw e;
      }
    }
    return history;
  }

  private static List<Step> steps() {
    try {
      SortedMap<MigrationVersion, Resource> files = files("migration").tailMap(BASELINE);
      files.putAll(files("migration-mysql"));
      List<Step> steps = new ArrayList<>();
      for (Map.Entry<MigrationVersion, Resource> file : files.entrySet()) {
        String script = file.getValue().getContentAsString(StandardCharsets.UTF_8);
        List<String> statements =
            Stream.of(script.replaceAll("(?m)^\\s*--.*", "").split("(?m);\\s*$"))
                .filter(sql -> !sql.isBlank())
                .toList();
        for (int i = 0; i < statements.size(); i++) {
          steps.add(new Step(file.getKey() + "/" + (i + 1), statements.get(i)));
        }
      }
      return steps;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static SortedMap<MigrationVersion, Resource> files(String folder) throws IOException {
    SortedMap<MigrationVersion, Resource> files = new TreeMap<>();
    for (Resource file :
        new PathMatchingResourcePatternResolver(MySqlMigrations.class.getClassLoader())
            .getResources("classpath*:dev/warren/engine/" + folder + "/V*.sql")) {
      String name = Objects.requireNonNull(file.getFilename());
      files.put(MigrationVersion.fromVersion(name.substring(1, name.indexOf("__"))), file);
    }
    return files;
  }
}
