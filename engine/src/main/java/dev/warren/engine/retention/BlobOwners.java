package dev.warren.engine.retention;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.Identity;
import dev.warren.wire.codec.BlobName;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Tells workers whose blobs the store still needs. Thread-safe; blocks for the database, and throws
 * {@link dev.warren.engine.db.StoreUnavailableException} if that fails.
 */
public final class BlobOwners {

  /**
   * A retry has the values of the first task, however many retries lie between them. Steps,
   * children and follow-ups have values of other tasks, too.
   */
  private static final String IN_RETRIES =
      """
      select c.args, c.kwargs, t.on_failure from task t join task_content c on c.task_id = t.id
      where (t.retry_of is not null or t.group_id is not null or t.parent_id is not null or t.headers like '%"parent_id"%')
        and (c.args like :name or c.kwargs like :name or t.on_failure like :name)
      union all select step_value, '', '' from task_step where step_value like :name
      union all select output_value, '', '' from task_output where output_value like :name
      union all select signal_value, '', '' from task_signal where signal_value like :name
      """;

  private final Database database;

  /** Uses a database that has its tables. */
  public BlobOwners(Database database) {
    this.database = database;
  }

  /**
   * Returns those of some tasks that are stored or lead to a task, or whose values another task
   * has. If an owner is gone, this reads all retries, children and steps, within the time limit of
   * a statement.
   */
  public Set<UUID> needed(Collection<UUID> owners) {
    return database.read(
        () -> {
          Set<UUID> kept = stored(owners);
          kept.addAll(new Identity(database).aliases(owners).keySet());
          if (!kept.containsAll(owners)) {
            addMentioned(kept);
          }
          return owners.stream().filter(kept::contains).collect(Collectors.toSet());
        });
  }

  private Set<UUID> stored(Collection<UUID> ids) {
    return new HashSet<>(
        database
            .sql(
                "select id from task where id = any(:ids) union all select id from task_group where id = any(:ids)")
            .param("ids", SqlValues.ids(ids))
            .query(UUID.class)
            .list());
  }

  private void addMentioned(Set<UUID> owners) {
    database
        .sql(IN_RETRIES)
        .param("name", "%" + BlobName.PREFIX + "%")
        .query(
            row -> {
              String all =
                  row.getString("args") + row.getString("kwargs") + row.getString("on_failure");
              for (BlobName blob : BlobName.mentionedIn(all)) {
                if (blob.storedTask() != null) {
                  owners.add(blob.storedTask());
                }
              }
            });
  }
}
