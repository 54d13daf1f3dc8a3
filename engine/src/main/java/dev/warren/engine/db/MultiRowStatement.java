package dev.warren.engine.db;

import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A statement about one row, made into few of MySQL about many. It takes {@code insert … values
 * (…)}, and {@code update … where id = ?}, which may have further conditions. Immutable.
 */
final class MultiRowStatement {
  private static final Pattern PARAMETER = Pattern.compile("'[^']*'|\\?");
  private static final Pattern INSERT =
      Pattern.compile("(?s)(insert .*\\svalues\\s*)(\\(.*\\))(\\s+on duplicate key .*)?");
  private static final String BY_ID = "where id = ";

  /** Far below any {@code max_allowed_packet}. A single row may be larger. */
  private static final long MAX_CHARACTERS = 256 * 1024;

  /** The server walks through each {@code case} for each row. */
  private static final int MAX_UPDATED_ROWS = 50;

  private static final int CHARACTERS_OF_A_VALUE = 40;

  /** A text with the values that the driver has to bind. Those need its escaping. */
  static final class Bound {
    final StringBuilder sql = new StringBuilder();
    final List<Object> values = new ArrayList<>();

    private Bound text(String text) {
      sql.append(text);
      return this;
    }

    private Bound value(@Nullable Object value) {
      switch (value) {
        case null -> sql.append("null");
        case Boolean _, Integer _, Long _ -> sql.append(value);
        case OffsetDateTime time -> sql.append(DatabaseTime.epochMicros(time));
        case UUID id -> sql.append('\'').append(id).append('\'');
        case List<?> list -> {
          for (int i = 0; i < list.size(); i++) {
            text(i == 0 ? "" : ",").value(list.get(i));
          }
        }
        default -> {
          sql.append('?');
          values.add(value);
        }
      }
      return this;
    }

    private Bound fill(List<String> pieces, List<?> row) {
      for (int i = 0; i < pieces.size() - 1; i++) {
        text(pieces.get(i)).value(row.get(i));
      }
      return text(pieces.getLast());
    }
  }

  private record Insert(String head, List<String> row, String tail) {}

  private final List<String> pieces;
  private final @Nullable Insert insert;

  MultiRowStatement(String sql) {
    this.pieces = split(sql);
    Matcher parts = INSERT.matcher(sql);
    this.insert =
        parts.matches()
            ? new Insert(
                parts.group(1), split(parts.group(2)), Objects.toString(parts.group(3), ""))
            : null;
  }

  private static List<String> split(String sql) {
    List<String> pieces = new ArrayList<>();
    int start = 0;
    for (Matcher next = PARAMETER.matcher(sql); next.find(); ) {
      if (next.group().equals("?")) {
        pieces.add(sql.substring(start, next.start()));
        start = next.end();
      }
    }
    pieces.add(sql.substring(start));
    return List.copyOf(pieces);
  }

  boolean isInsert() {
    return insert != null;
  }

  /** Returns few statements that do the work of one for each row. Updated rows must differ. */
  List<Bound> merge(List<List<?>> rows) {
    List<Bound> merged = new ArrayList<>();
    for (int from = 0; from < rows.size(); ) {
      int to = insert == null ? Math.min(rows.size(), from + MAX_UPDATED_ROWS) : rows.size();
      List<List<?>> some =
          SqlValues.fitting(rows.subList(from, to), MultiRowStatement::characters, MAX_CHARACTERS);
      merged.add(insert == null ? updateAll(some) : insertAll(insert, some));
      from += some.size();
    }
    return merged;
  }

  private static long characters(List<?> row) {
    long sum = 0;
    for (Object value : row) {
      sum += CHARACTERS_OF_A_VALUE + (value instanceof String text ? text.length() : 0);
    }
    return sum;
  }

  private static Bound insertAll(Insert insert, List<List<?>> rows) {
    Bound all = new Bound();
    for (int i = 0; i < rows.size(); i++) {
      all.text(i == 0 ? insert.head : ",").fill(insert.row, rows.get(i));
    }
    return all.text(insert.tail);
  }

  /** A value that differs between the rows becomes {@code case id when … then … end}. */
  private Bound updateAll(List<List<?>> rows) {
    int id = 0;
    while (!pieces.get(id).endsWith(BY_ID)) {
      id++;
    }
    List<?> ids = column(rows, id);
    Bound all = new Bound();
    for (int i = 0; i < pieces.size() - 1; i++) {
      List<?> values = column(rows, i);
      Object first = values.getFirst();
      if (i == id) {
        all.text(pieces.get(i).replace(BY_ID, "where id in (")).value(ids).text(")");
      } else if (values.stream().allMatch(value -> Objects.equals(value, first))) {
        all.text(pieces.get(i)).value(first);
      } else {
        all.text(pieces.get(i)).text("case id");
        for (int row = 0; row < rows.size(); row++) {
          all.text(" when ").value(ids.get(row)).text(" then ").value(values.get(row));
        }
        all.text(" end");
      }
    }
    return all.text(pieces.getLast());
  }

  private static List<?> column(List<List<?>> rows, int index) {
    return rows.stream().map(row -> row.get(index)).toList();
  }
}
