package dev.warren.engine.queue;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.TaskRows;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/**
 * The queues that workers have consumed. Thread-safe. Each call throws {@link
 * dev.warren.engine.db.StoreUnavailableException} if the database fails.
 */
public record QueueNames(Database database) {

  /** Notes that workers consume queues now. */
  public void heard(Collection<String> queues, Instant now) {
    List<String> sorted = queues.stream().sorted().toList();
    database.write(() -> {
      database.batch(
          "insert into known_queue (heard_at, name) values (?, ?) {ifAbsent name}",
          sorted,
          (to, name) -> to.timestamp(now).text(name));
      database.batch(
          "update known_queue {index primary} set heard_at = ? where name = ?",
          sorted,
          (to, name) -> to.timestamp(now).text(name));
    });
  }

  public List<String> all() {
    return database.readCached(
        "queues",
        () ->
            database
                .sql("select name from known_queue")
                .query((row, index) -> TaskRows.text(row, "name"))
                .list());
  }

  /**
   * Forgets the queues that no worker has consumed since a timestamp, unless a task waits for them.
   */
  public void forget(Instant heardBefore) {
    database
        .standalone(
            "{deleteFrom known_queue, primary} where heard_at < :before and not exists (select 1 from task where queue = known_queue.name and state in %s)"
                .formatted(TaskRows.UNFINISHED))
        .param("before", SqlValues.time(heardBefore))
        .update();
  }
}
