package dev.warren.engine.db;

import dev.warren.engine.db.ParameterBinder.SqlType;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A statement about one row, made into one of PostgreSQL about many: each parameter becomes an
 * array. The server then opens the table and its indexes once, not for each row.
 *
 * <p>It takes {@code insert … values (…)}, which may end in {@code on conflict do nothing}, and
 * {@code update … where id = ?}, which may have further conditions.
 */
final class ArrayStatement {

  private static final Pattern INSERT = Pattern.compile("(?s)(insert .*)values \\((.*)\\)(.*)");
  private static final Pattern UPDATE =
      Pattern.compile("(?s)(update .*)(where id = u\\.c(\\d+).*)");

  private final String table;
  private final String head; // ends with a condition
  private final String tail;
  private final String sql;
  private final List<SqlType> types;
  private final int ids; // the column that an update needs twice; else -1

  /** The types are those that a binding gives its first item. */
  <T> ArrayStatement(String ofOneRow, Database.ItemBinding<T> binding, T first) {
    List<SqlType> found = new ArrayList<>();
    try {
      binding.bind(new ParameterBinder((index, type, value) -> found.add(type)), first);
    } catch (SQLException e) {
      throw new IllegalStateException(e); // no statement is involved
    }
    types = List.copyOf(found);
    List<String> columns = IntStream.range(0, types.size()).mapToObj(i -> "c" + i).toList();
    String named = ofOneRow.replace("?", "u.%s").formatted(columns.toArray());
    String rows =
        types.stream()
            .map(ArrayStatement::array)
            .collect(
                Collectors.joining(
                    ", ", " from unnest(", ") as u (" + String.join(", ", columns) + ") "));
    Matcher insert = INSERT.matcher(named);
    Matcher update = UPDATE.matcher(named);
    if (insert.matches()) {
      ids = -1;
      head = insert.group(1) + "select " + insert.group(2) + rows + "where true";
      tail = insert.group(3);
    } else if (update.matches()) {
      ids = Integer.parseInt(update.group(3));
      // Without the last condition, a plan that was made for an empty table would read all of it.
      head =
          update.group(1) + rows + update.group(2) + " and id = any(" + array(SqlType.UUID) + ")";
      tail = "";
    } else {
      throw new IllegalArgumentException("neither an insert nor an update by id: " + ofOneRow);
    }
    sql = head + tail;
    table = ofOneRow.replaceFirst("(?s)(?:insert into|update) (\\w+).*", "$1");
  }

  /** The planner cannot see into a subquery, so one plan serves arrays of any length. */
  private static String array(SqlType type) {
    return "(select ?::%1$s[])::%1$s[]".formatted(type);
  }

  String sql() {
    return sql;
  }

  String table() {
    return table;
  }

  /** Returns the statement with one more condition, which has no parameter. */
  String onlyIf(String condition) {
    return head + " and " + condition + tail;
  }

  /** Sets the parameters that follow {@code offset} others, and returns how many they are. */
  <T> int bind(
      PreparedStatement statement, int offset, List<T> items, Database.ItemBinding<T> binding)
      throws SQLException {
    // A column that has only nulls stays empty, and unnest fills it up.
    @Nullable String[][] columns = new String[types.size()][0];
    for (int i = 0; i < items.size(); i++) {
      int row = i;
      binding.bind(
          new ParameterBinder(
              (index, type, value) -> {
                if (value != null) {
                  if (columns[index - 1].length == 0) {
                    columns[index - 1] = new String[items.size()];
                  }
                  columns[index - 1][row] = text(value);
                }
              }),
          items.get(i));
    }
    Connection connection = statement.getConnection();
    Array empty = connection.createArrayOf("varchar", new String[0]);
    for (int i = 0; i < columns.length; i++) {
      Array column =
          columns[i].length == 0 ? empty : connection.createArrayOf("varchar", columns[i]);
      statement.setArray(offset + i + 1, column);
      if (i == ids) {
        statement.setArray(offset + columns.length + 1, column);
      }
    }
    return columns.length + (ids < 0 ? 0 : 1);
  }

  /** PostgreSQL reads years of five digits without their sign. */
  private static String text(Object value) {
    if (value instanceof OffsetDateTime time) {
      String text = time.toString();
      return text.startsWith("+") ? text.substring(1) : text;
    }
    return value.toString();
  }
}
