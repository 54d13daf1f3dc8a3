package dev.warren.engine.db;

import dev.warren.engine.db.ParameterBinder.SqlType;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A statement about one row, made into one of PostgreSQL about many: each parameter becomes an
 * array. The server then opens the table and its indexes once, not for each row. Thread-safe.
 *
 * <p>An array costs more than a value, so a column that is null in all rows has no parameter, and
 * one that is equal in all has a plain one.
 *
 * <p>It takes {@code insert … values (…)}, which may end in {@code on conflict do nothing}, and
 * {@code update … where id = ?}, which may have further conditions.
 */
final class ArrayStatement {
  private static final Pattern INSERT = Pattern.compile("(?s)(insert .*)values \\((.*)\\)(.*)");
  private static final Pattern UPDATE = Pattern.compile("(?s)(update .*)(where id = \\?.*)");

  /** In fewer rows a column is often equal by chance, and each shape needs a plan of its own. */
  private static final int MANY_ROWS = 16;

  private static final int MAX_SHAPES = 256;

  // The forms of a column.
  private static final char NULL = 'n';
  private static final char VALUE = 'v';
  private static final char ARRAY = 'a';

  /**
   * The text for some forms of the columns.
   *
   * @param head ends with a condition
   */
  record Shape(String table, String head, String tail) {

    String sql() {
      return head + tail;
    }

    /** Returns the statement with one more condition, which has no parameter. */
    String onlyIf(String condition) {
      return head + " and " + condition + tail;
    }
  }

  /** A statement with the values of its rows, by column. */
  final class Bound {
    private final @Nullable Object[][] columns;
    private final String forms;

    private Bound(@Nullable Object[][] columns) {
      this.columns = columns;
      StringBuilder all = new StringBuilder(columns.length);
      for (int i = 0; i < columns.length; i++) {
        all.append(form(columns[i]));
      }
      this.forms = all.toString();
    }

    Shape shape() {
      if (shapes.size() > MAX_SHAPES) {
        shapes.clear();
      }
      return shapes.computeIfAbsent(forms, ArrayStatement.this::shape);
    }

    /** Sets the parameters that follow {@code offset} others, and returns how many they are. */
    int bind(PreparedStatement statement, int offset) throws SQLException {
      int index = offset;
      for (char form : new char[] {ARRAY, VALUE}) {
        for (int i = 0; i < columns.length; i++) {
          if (forms.charAt(i) == form) {
            bind(statement, ++index, i);
          }
        }
      }
      if (ids >= 0 && forms.charAt(ids) == ARRAY) {
        bind(statement, ++index, ids);
      }
      return index - offset;
    }

    private void bind(PreparedStatement statement, int index, int column) throws SQLException {
      @Nullable Object[] values = columns[column];
      if (forms.charAt(column) == VALUE) {
        statement.setObject(index, values[0], types.get(column).jdbc);
        return;
      }
      @Nullable String[] texts = new String[values.length];
      for (int row = 0; row < values.length; row++) {
        texts[row] = text(values[row]);
      }
      statement.setArray(index, statement.getConnection().createArrayOf("varchar", texts));
    }
  }

  private final String table;
  private final MatchResult parts;
  private final List<SqlType> types;
  private final int ids; // the column by which an update finds its rows; else -1
  private final Map<String, Shape> shapes = new ConcurrentHashMap<>();

  /** The types are those that a binding gives its first item. */
  <T> ArrayStatement(String ofOneRow, Database.ItemBinding<T> binding, T first) {
    List<SqlType> found = new ArrayList<>();
    ParameterBinder.bind(binding, first, (index, type, value) -> found.add(type));
    types = List.copyOf(found);
    table = ofOneRow.replaceFirst("(?s)(?:insert into|update) (\\w+).*", "$1");
    boolean isInsert = ofOneRow.startsWith("insert");
    Matcher matcher = (isInsert ? INSERT : UPDATE).matcher(ofOneRow);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("neither an insert nor an update by id: " + ofOneRow);
    }
    parts = matcher.toMatchResult();
    ids = isInsert ? -1 : (int) parts.group(1).chars().filter(letter -> letter == '?').count();
  }

  <T> Bound with(List<T> items, Database.ItemBinding<T> binding) {
    @Nullable Object[][] columns = new Object[types.size()][items.size()];
    for (int i = 0; i < items.size(); i++) {
      int row = i;
      ParameterBinder.bind(
          binding, items.get(i), (index, type, value) -> columns[index - 1][row] = value);
    }
    return new Bound(columns);
  }

  private static char form(@Nullable Object[] column) {
    for (Object value : column) {
      if (!Objects.equals(value, column[0])) {
        return ARRAY;
      }
    }
    if (column[0] == null) {
      return NULL;
    }
    return column.length == 1 || column.length >= MANY_ROWS ? VALUE : ARRAY;
  }

  private Shape shape(String forms) {
    Map<Character, List<Integer>> columns =
        IntStream.range(0, types.size()).boxed().collect(Collectors.groupingBy(forms::charAt));
    List<String> sources = new ArrayList<>();
    List<Integer> arrays = columns.get(ARRAY);
    if (arrays != null) {
      sources.add(
          "unnest(%s) as a (%s)"
              .formatted(join(arrays, i -> array(types.get(i))), join(arrays, i -> "c" + i)));
    }
    List<Integer> values = columns.get(VALUE);
    if (values != null) {
      sources.add(
          "(select %s) as v".formatted(join(values, i -> "?::" + types.get(i) + " as c" + i)));
    }
    String from = " from " + String.join(", ", sources) + " ";
    String head =
        ids < 0
            ? parts.group(1) + "select " + parts.group(2) + "{from}where true"
            : parts.group(1) + "{from}" + parts.group(2);
    Object[] names =
        IntStream.range(0, types.size())
            .mapToObj(
                i -> forms.charAt(i) == NULL ? "null::" + types.get(i) : forms.charAt(i) + ".c" + i)
            .toArray();
    head = head.replace("?", "%s").formatted(names).replace("{from}", from);
    if (ids >= 0 && forms.charAt(ids) == ARRAY) {
      // Without this condition, a plan that was made for an empty table would read all of it.
      head += " and id = any(" + array(SqlType.UUID) + ")";
    }
    return new Shape(table, head, ids < 0 ? parts.group(3) : "");
  }

  private static String join(List<Integer> columns, Function<Integer, String> text) {
    return columns.stream().map(text).collect(Collectors.joining(", "));
  }

  /** The planner cannot see into a subquery, so one plan serves arrays of any length. */
  private static String array(SqlType type) {
    return "(select ?::%1$s[])::%1$s[]".formatted(type);
  }

  /** PostgreSQL reads years of five digits without their sign. */
  private static @Nullable String text(@Nullable Object value) {
    if (value instanceof OffsetDateTime time) {
      String text = time.toString();
      return text.startsWith("+") ? text.substring(1) : text;
    }
    return value == null ? null : value.toString();
  }
}
