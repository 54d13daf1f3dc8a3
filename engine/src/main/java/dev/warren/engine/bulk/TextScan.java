package dev.warren.engine.bulk;

import dev.warren.engine.db.Database;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Searches the texts of a table's rows in pages, so that a large table does not run into the time
 * limit of a statement.
 *
 * @param index the first columns of an index; the condition fixes all but the last
 */
@NullMarked
record TextScan(String table, String id, String condition, List<String> index) {
  static final int PAGE = 1000;

  static TextScan all(String table, String id) {
    return new TextScan(table, id, "true", List.of(id));
  }

  Set<Object> idsContaining(Database database, String column, Set<String> values) {
    String key = index.get(index.size() - 1);
    Set<Object> ids = new LinkedHashSet<>();
    List<Object> after = List.of(); // a bound is one key, or none
    boolean hasMore = !values.isEmpty();
    while (hasMore) {
      String rest = condition + (after.isEmpty() ? "" : " and " + key + " > ?");
      String end = " order by %s limit 1 offset %s".formatted(String.join(",", index), PAGE - 1);
      List<Object> upTo = select(database, key, rest + end, after);
      hasMore = !upTo.isEmpty();
      String page = rest + (hasMore ? " and " + key + " <= ?" : "");
      for (String value : values) {
        List<Object> parameters = new ArrayList<>(after);
        parameters.addAll(upTo);
        parameters.add(value);
        ids.addAll(
            select(database, id, page + " and position(? in " + column + ") > 0", parameters));
      }
      after = upTo;
    }
    return ids;
  }

  List<String> texts(Database database, String column, Object rowId) {
    return database
        .standalone(
            "select %s from %s where %s = ? and %1$s is not null".formatted(column, table, id))
        .param(rowId)
        .query((row, number) -> row.getString(1))
        .list();
  }

  private List<Object> select(
      Database database, String column, String where, List<Object> parameters) {
    return database
        .standalone("select %s from %s where %s".formatted(column, table, where))
        .params(parameters)
        .query((row, number) -> row.getObject(1))
        .list();
  }
}
