package dev.warren.it.store;

import dev.warren.engine.db.PagedIndex;
import java.lang.reflect.Method;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A statement as a driver has got it.
 *
 * @param origin the class and method that has run it
 * @param parameters by their places, which begin with 1
 */
record RecordedStatement(String origin, String sql, Map<Integer, Parameter> parameters) {

  /**
   * A limit is the most that a statement may read, so a small one tells sooner if it reads more.
   */
  private static final int MAX_LIMIT = 20;

  private static final Pattern PLACEHOLDER = Pattern.compile("'[^']*'|\\?");
  private static final Pattern LIMIT = Pattern.compile("\\b(limit|offset|fetch first) \\d{3,}");
  private static final Pattern BEFORE_LIMIT = Pattern.compile("\\b(limit|offset) (\\(select )?$");

  /**
   * A value, or the elements of an array.
   *
   * @param type one of {@link java.sql.Types}, or null if the driver has chosen it
   */
  record Parameter(Object value, Integer type, String elementType) {
    static Parameter of(Method setter, Object[] arguments) throws SQLException {
      if (arguments[1] instanceof Array array) {
        return new Parameter(array.getArray(), null, array.getBaseTypeName());
      }
      return setter.getName().equals("setNull")
          ? new Parameter(null, (Integer) arguments[1], null)
          : new Parameter(arguments[1], arguments.length > 2 ? (Integer) arguments[2] : null, null);
    }

    void set(PreparedStatement statement, int place) throws SQLException {
      if (elementType != null) {
        statement.setArray(
            place, statement.getConnection().createArrayOf(elementType, (Object[]) value));
      } else if (type != null) {
        statement.setObject(place, value, type);
      } else {
        statement.setObject(place, value);
      }
    }
  }

  /** Returns what all runs of this statement share, whatever the length of their lists. */
  String shape() {
    return origin
        + ": "
        + sql.replaceAll("\\s+", " ")
            .replaceAll("'[0-9a-f-]{36}'|\\b\\d{3,}\\b", "?")
            .replaceAll("\\?(, ?\\?)++", "?")
            .replaceAll("case id (when \\S+ then \\S+ )++end", "?");
  }

  /**
   * Prepares it for the large store: with small limits, and for the queue that has the backlog.
   *
   * @param prefix goes before the text, as does {@code explain}
   */
  PreparedStatement prepare(Connection connection, String prefix) throws SQLException {
    String text =
        LIMIT.matcher(sql).replaceAll("$1 " + MAX_LIMIT).replaceAll("\"(public|store)\"\\.", "");
    PreparedStatement statement =
        connection.prepareStatement(prefix + text.replace("`store_", "`warren_"));
    List<MatchResult> places =
        PLACEHOLDER.matcher(text).results().filter(one -> one.group().equals("?")).toList();
    for (int place = 1; place <= places.size(); place++) {
      int start = places.get(place - 1).start();
      String before = text.substring(Math.max(0, start - 20), start);
      if (BEFORE_LIMIT.matcher(before).find()) {
        statement.setInt(place, MAX_LIMIT);
      } else if (text.startsWith("? " + PagedIndex.PAGE, start)) {
        parameters.get(place - 1).set(statement, place); // an empty page, unless no index finds it
      } else if (before.endsWith(" queue = ")) {
        statement.setString(place, LargeStore.QUEUE);
      } else {
        parameters.get(place).set(statement, place);
      }
    }
    return statement;
  }
}
