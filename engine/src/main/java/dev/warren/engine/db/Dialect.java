package dev.warren.engine.db;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.SqlParameterValue;
import org.springframework.jdbc.support.SqlArrayValue;

/**
 * The kinds of database that can keep the store, with a method for each difference in their SQL.
 *
 * <p>A statement is written once. Where the databases differ, it calls one of these methods in
 * braces, as in {@code update task {index primary} set due_at = {now} where id {in :ids}}. {@link
 * SqlRenderer} makes those calls, and gives the tables their full names. All other text reaches the
 * server as it stands.
 *
 * <p>Three differences have no method, so a statement avoids them:
 *
 * <ul>
 *   <li>An update or delete reads its own table only in a derived table with a limit or aggregate.
 *   <li>An assignment reads no column that the same update has assigned before, because MySQL would
 *       take the new value.
 *   <li>{@code /} does not round down on MySQL, and {@code concat} is null if one argument is.
 * </ul>
 */
public enum Dialect {
  /** The store has a database of its own. */
  H2,
  /** The store has a schema; see {@link PostgresConnections}. */
  POSTGRESQL,
  /**
   * MySQL and MariaDB. The store's tables have a prefix. A UUID is kept as its text. A timestamp is
   * kept as microseconds since 1970, which no time zone of a server, session or driver can shift.
   */
  MYSQL;

  /** A wrapping driver puts its name in front, as in {@code jdbc:aws-wrapper:postgresql://}. */
  private static final Pattern SERVER =
      Pattern.compile("jdbc[\\w+-]*:(?:[\\w-]+:)*?(postgresql|mysql|mariadb)[:+]");

  private static final Pattern PLANNED_ROWS = Pattern.compile("rows=([0-9]{1,18})");

  /** Returns the dialect of a JDBC URL, or null if the store cannot use that database. */
  public static @Nullable Dialect of(String url) {
    if (url.startsWith("jdbc:h2:")) {
      return H2;
    }
    Matcher server = SERVER.matcher(url);
    if (!server.lookingAt()) {
      return null;
    }
    return server.group(1).equals("postgresql") ? POSTGRESQL : MYSQL;
  }

  /** Returns false if {@code like} tries every way to spread a text over several wildcards. */
  public boolean hasFastLike() {
    return this != H2;
  }

  // --- time ------------------------------------------------------------------------------------

  /** Returns the server's current time. */
  String now() {
    return this == MYSQL
        ? "timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))"
        : "current_timestamp";
  }

  /** Returns the timestamp at which 1970 began. */
  String epoch() {
    return this == MYSQL ? "0" : "timestamp with time zone '1970-01-01 00:00:00+00'";
  }

  /** Returns an interval of whole seconds, to add to a timestamp. */
  String seconds(String count) {
    return (this == MYSQL ? "(%s * 1000000)" : "interval '%s' second").formatted(count);
  }

  /** Returns the seconds from one timestamp to another, with their fraction. */
  String secondsBetween(String from, String to) {
    return (this == MYSQL ? "(0.000001 * (%s - %s))" : "extract(epoch from (%s - %s))")
        .formatted(to, from);
  }

  // --- types -----------------------------------------------------------------------------------

  /** Gives a parameter a type, where no column tells it. MySQL takes the type from the value. */
  String typed(String parameter, String type) {
    return this == MYSQL ? parameter : "cast(%s as %s)".formatted(parameter, type);
  }

  String asText(String value) {
    return "cast(%s as %s)".formatted(value, this == MYSQL ? "char" : "varchar");
  }

  /** Turns a text into a value that an index of ids can look up. */
  String asUuid(String text) {
    return this == MYSQL
        ? "cast(%s as char character set ascii) collate ascii_bin".formatted(text)
        : "cast(%s as uuid)".formatted(text);
  }

  /** Returns the aggregate that joins texts with spaces. */
  String joined(String text) {
    return (this == MYSQL ? "group_concat(%s separator ' ')" : "string_agg(%s, ' ')")
        .formatted(text);
  }

  /** Returns the name of a column that is a reserved word of MySQL. */
  String quoted(String column) {
    return this == MYSQL ? '`' + column + '`' : column;
  }

  /** Returns the condition that a value is in a {@link SqlList}. */
  String in(String list) {
    return (this == MYSQL ? "in (%s)" : "= any(%s)").formatted(list);
  }

  /** Returns a value of a parameter as Spring's JDBC classes have to bind it. */
  @Nullable Object parameter(@Nullable Object value) {
    if (this != MYSQL) {
      return value instanceof SqlList list
          ? new SqlArrayValue(list.type(), list.values().toArray())
          : value;
    }
    return switch (value) {
      case null -> new SqlParameterValue(Types.NULL, null); // or Spring asks the server for a type
      case UUID id -> id.toString();
      case OffsetDateTime time -> DatabaseTime.epochMicros(time);
      // MySQL has no empty list, and a null would stay null under "not". No stored text has a NUL.
      case SqlList list when list.values().isEmpty() ->
          List.of(list.type().equals("bigint") ? Long.MIN_VALUE : "\0");
      case SqlList list -> list.values().stream().map(this::parameter).toList();
      default -> value;
    };
  }

  /** Returns what sets the parameters of a batch. */
  ParameterBinder.Target parametersOf(PreparedStatement statement) {
    return this == MYSQL
        ? (index, _, value) -> statement.setObject(index, value == null ? null : parameter(value))
        : (index, type, value) -> statement.setObject(index, value, type.jdbc);
  }

  // --- writes and locks ------------------------------------------------------------------------

  /**
   * Names the index by which a statement finds the rows that it locks. It follows the table. InnoDB
   * locks each row that it reads, and prefers to read all of a small table. The statement would
   * then wait for unrelated rows, and deadlock. The other databases lock only the rows that match.
   *
   * @param name as MySQL's migrations name it, or {@code primary}
   */
  String index(String name) {
    return this == MYSQL ? "force index (" + name + ")" : "";
  }

  /** As {@link #index}, where H2 would also choose another one. */
  String onlyIndex(String name) {
    return this == H2 ? "use index (" + name + ")" : index(name);
  }

  /**
   * Orders a locking read as its {@link #onlyIndex} is. H2 would read and lock all rows to sort
   * them. Without an order, it returns them in that of the index.
   *
   * @param column the first column of the index that no condition fixes
   */
  String indexOrder(String column) {
    return this == H2 ? "" : "order by " + column;
  }

  /**
   * Keeps the planner from answering a condition by an index or a join, so that it only checks the
   * rows that another condition has found. Only MySQL's updates take a hint, and the others expect
   * few rows for any one time in an index, even for null.
   */
  String filter(String condition) {
    return "case when %s then true end".formatted(condition);
  }

  /** Begins a delete that finds its rows by an {@link #index}. It can have no limit. */
  String deleteFrom(String table, String index) {
    return this == MYSQL
        ? "delete %1$s.* from %1$s %2$s".formatted(table, index(index))
        : "delete from " + table;
  }

  /**
   * Returns a statement that deletes at most {@code :limit} rows. MySQL takes no hint here, so the
   * order names the index.
   *
   * @param column the first column of the index that finds the rows
   */
  public String deleteSome(String table, String condition, String column) {
    String rows = "from %s where %s".formatted(table, condition);
    return switch (this) {
      case H2 -> "delete %s fetch first :limit rows only".formatted(rows);
      case MYSQL -> "delete %s order by %s limit :limit".formatted(rows, column);
      case POSTGRESQL ->
          "delete from %s where ctid = any(array(select ctid %s order by %s limit :limit))"
              .formatted(table, rows, column);
    };
  }

  /**
   * Ends an insert that skips the rows whose key exists. MySQL's {@code insert ignore} would also
   * cut values that are too long, and take only a shared lock.
   *
   * @param column any column of the table
   */
  String ifAbsent(String column) {
    return this == MYSQL
        ? "on duplicate key update %1$s = %1$s".formatted(column)
        : "on conflict do nothing";
  }

  // --- plans -----------------------------------------------------------------------------------

  /** Begins a statement that returns the plan of a query. */
  String explain() {
    return this == MYSQL ? "explain format=traditional" : "explain";
  }

  /** Reads the rows that the first line of a plan expects. The plans of H2 have none. */
  long plannedRows(ResultSet plan) throws SQLException {
    if (this == MYSQL) {
      return plan.getLong("rows");
    }
    Matcher rows = PLANNED_ROWS.matcher(plan.getString(1));
    return rows.find() ? Long.parseLong(rows.group(1)) : 0;
  }
}
