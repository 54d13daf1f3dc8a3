package dev.warren.engine.store.jdbc;

import dev.warren.wire.codec.ShortText;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/**
 * Reads the beginning of the arguments of tasks, for lists. Thread-safe; blocks for the database,
 * and throws {@link dev.warren.engine.store.StoreUnavailableException} if that fails.
 */
public final class BriefArguments {

  private static final int LONGEST = 100;

  /** One character more shows that the text is cut. */
  private static final String BRIEF =
      "concat_ws(' ', substr(args, 1, 101), nullif(substr(kwargs, 1, 101), '{}')) as brief";

  private static final String BEGINNINGS =
      """
      select task_id as id, %1$s from task_content where task_id = any(:ids)
      union all select id, %1$s from observed_task where id = any(:ids)
      """
          .formatted(BRIEF);

  private final Database database;

  /** Uses a database that has its tables. */
  public BriefArguments(DataSource source) {
    this.database = new Database(source);
  }

  /** Up to 100 characters for each task that has its arguments, also for observed tasks. */
  public Map<UUID, String> of(Collection<UUID> tasks) {
    return database
        .read(
            () ->
                database
                    .sql(BEGINNINGS)
                    .param("ids", SqlValues.ids(tasks))
                    .query(
                        (row, index) ->
                            Map.entry(TaskRows.uuid(row, "id"), TaskRows.text(row, "brief")))
                    .list())
        .stream()
        .collect(
            Collectors.toMap(
                Map.Entry::getKey,
                one -> ShortText.of(one.getValue(), LONGEST),
                (rest, observed) -> rest));
  }
}
