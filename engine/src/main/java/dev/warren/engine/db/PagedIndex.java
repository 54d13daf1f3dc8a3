package dev.warren.engine.db;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Splits the rows of an index into pages, so that work on any number of rows takes statements of a
 * bounded cost. Rows with the same key share a page. The pages are no snapshot: a row whose key
 * changes meanwhile may be in two of them, or in none. Immutable.
 *
 * @param <K> the type of the key
 */
public final class PagedIndex<K> {
  /**
   * Follows the last key of a page. It tells the reader of a server's log, and the test of costs,
   * that the statement before has bounded this range.
   */
  public static final String PAGE = "/* page */";

  private static final int PAGE_ROWS = 10_000;
  private static final OffsetDateTime BEFORE_ALL = SqlValues.time(Instant.EPOCH.minusSeconds(1));
  private static final OffsetDateTime AFTER_ALL =
      SqlValues.time(Instant.parse("+200000-01-01T00:00:00Z"));

  private final String table;
  private final String condition;
  private final String endOfPage;
  private final Class<K> type;
  private final K beforeAll;
  private final Function<Database, K> lastKey;

  private PagedIndex(
      String table,
      String condition,
      String columns,
      Class<K> type,
      K beforeAll,
      Function<Database, K> lastKey) {
    String key = columns.substring(columns.lastIndexOf(' ') + 1);
    this.table = table;
    this.condition = condition + " and " + range(key, ":after", ":until");
    this.endOfPage =
        "select %1$s from %2$s where %3$s and %1$s > :after and %1$s < :until order by %4$s limit 1 offset :rows"
            .formatted(key, table, condition, columns);
    this.type = type;
    this.beforeAll = beforeAll;
    this.lastKey = lastKey;
  }

  /**
   * Describes an index of timestamps.
   *
   * @param table with the name of the index
   * @param condition fixes all columns but the last
   * @param columns the first columns of the index, of which the last is the key
   */
  public static PagedIndex<OffsetDateTime> ofTimes(String table, String condition, String columns) {
    return new PagedIndex<>(
        table, condition, columns, OffsetDateTime.class, BEFORE_ALL, _ -> AFTER_ALL);
  }

  /** Describes a primary key that is a random id. */
  public static PagedIndex<UUID> ofIds(String table) {
    return new PagedIndex<>(
        table + " {index primary}",
        "true",
        "id",
        UUID.class,
        new UUID(0, 0),
        _ -> new UUID(-1, -1));
  }

  /** Describes a primary key that is a text, and never empty. */
  public static PagedIndex<String> ofNames(String table) {
    String last = "select id from " + table + " order by id desc limit 1";
    return new PagedIndex<>(
        table + " {index primary}",
        "true",
        "id",
        String.class,
        "",
        database -> database.standalone(last).query(String.class).optional().orElse(""));
  }

  /** Returns the condition for the keys of one page. */
  public static String range(String key, String after, String until) {
    return "%1$s > %2$s and %1$s <= %3$s %4$s".formatted(key, after, until, PAGE);
  }

  /** Returns what follows {@code from} in a query of one page. It ends with its conditions. */
  public String rows() {
    return table + " where " + condition;
  }

  /** Returns the conditions for one page, as an update or delete needs them. */
  public String condition() {
    return condition;
  }

  /**
   * Begins a statement for each page, and lets the caller run it. Fails as {@link Database#read}
   * does.
   */
  public void forEachPage(Database database, String sql, Consumer<SqlStatement> query) {
    forEachPage(database, beforeAll, sql, query);
  }

  /** As above, for the keys behind one. */
  public void forEachPage(Database database, K start, String sql, Consumer<SqlStatement> query) {
    K afterAll = lastKey.apply(database);
    for (K after = start; !after.equals(afterAll); ) {
      K until = endOfPage(database, after, afterAll, PAGE_ROWS);
      query.accept(database.standalone(sql).param("after", after).param("until", until));
      after = until;
    }
  }

  /** Returns the last key of the page that follows a key; {@code until} if that comes sooner. */
  public K endOfPage(Database database, K after, K until, int pageRows) {
    return database
        .standalone(endOfPage)
        .param("after", after)
        .param("until", until)
        .param("rows", pageRows)
        .query(type)
        .optional()
        .orElse(until);
  }
}
