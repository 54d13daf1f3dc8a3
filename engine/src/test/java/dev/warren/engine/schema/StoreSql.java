package dev.warren.engine.schema;

import dev.warren.engine.db.Database;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Runs a test's own statements on a store, in the dialect of its database. */
public final class StoreSql {
  private final Database database;

  public StoreSql(DataSource source) {
    database = new Database(source);
  }

  public void update(String sql, @Nullable Object... values) {
    database.sql(sql).params(values).update();
  }

  public <T> List<T> list(String sql, Class<T> type, Object... values) {
    return database.sql(sql).params(values).query(type).list();
  }

  public <T> T single(String sql, Class<T> type, Object... values) {
    return database.sql(sql).params(values).query(type).single();
  }
}
