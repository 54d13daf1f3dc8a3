package dev.warren.engine.search;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.celery.PythonText;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.Secrets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The places of secrets that workers have announced. The database keeps them for the time when no
 * worker runs. Each engine reads them at its start, and then hears the workers itself. Thread-safe.
 *
 * <p>Workers announce only tasks that have secrets. So a worker that knows none uncovers nothing.
 */
public final class KnownSecrets {

  private static final int MOST_TASKS = 10_000;

  private final Database database;
  private final Set<String> unsaved = new HashSet<>(); // guarded by this
  private volatile @Nullable SecretCalls calls; // written under this lock

  /** Reads a database that has its tables. */
  public KnownSecrets(Database database) {
    this.database = database;
    try {
      this.calls = database.read(() -> read(database));
    } catch (StoreUnavailableException e) {
      // An engine starts without its database, and reads later.
    }
  }

  static SecretCalls read(Database database) {
    Map<String, SecretPlaces> all = new HashMap<>();
    database
        .sql("select task, places from task_secret")
        .query(row -> {
          all.put(
              TaskRows.text(row, "task"),
              new SecretPlaces(JsonMapper.shared().readTree(TaskRows.text(row, "places"))));
        });
    return new SecretCalls(Map.copyOf(all));
  }

  /**
   * Blocks only if the database has not answered since the start.
   *
   * @throws StoreUnavailableException if it still does not, so that no view shows a secret
   */
  public SecretCalls calls() {
    SecretCalls known = calls;
    return known == null ? load() : known;
  }

  private synchronized SecretCalls load() {
    SecretCalls known = calls == null ? database.read(() -> read(database)) : calls;
    calls = known;
    return known;
  }

  /**
   * Takes the places from a worker's heartbeat. Blocks for the database only if they are news.
   *
   * @throws dev.warren.engine.db.StoreUnavailableException if they hold in this process only, until
   *     a later call has saved them
   */
  public synchronized void announce(JsonNode byTask) {
    byTask.forEachEntry((task, places) -> {
      Map<String, SecretPlaces> known = calls().byTask();
      if (Json.isName(task)
          && places.isObject()
          && !places.equals(calls().of(task).json())
          && (known.size() < MOST_TASKS || known.containsKey(task))) {
        Map<String, SecretPlaces> more = new HashMap<>(known);
        more.put(task, new SecretPlaces(places));
        calls = new SecretCalls(Map.copyOf(more));
        unsaved.add(task);
      }
    });
    if (!byTask.isEmpty() && !unsaved.isEmpty()) {
      database.write(() -> unsaved.stream().sorted().forEach(this::save));
      unsaved.clear();
    }
  }

  private void save(String task) {
    Map<String, String> row = Map.of("task", task, "places", calls().of(task).json().toString());
    try {
      if (database
              .sql("update task_secret {index primary} set places = :places where task = :task")
              .params(row)
              .update()
          == 0) {
        database
            .sql("insert into task_secret (task, places) values (:task, :places)")
            .params(row)
            .update();
      }
    } catch (DuplicateKeyException e) {
      throw Database.lostRace("another producer has heard the same worker");
    }
  }

  /** Returns the arguments of a task with marks around all their secrets. */
  public Content mark(StoredTask task, Content content) {
    return mark(calls(), task, content);
  }

  /** Returns the arguments of a task for a view. */
  public Content hide(StoredTask task, Content content) {
    return hide(calls(), task, content);
  }

  /**
   * Returns the arguments from an event for a view. They are text in Python's form. Warren's
   * workers have hidden the secrets there, but a client that reports its tasks may not know them.
   */
  public String hideObserved(String task, String text) {
    return hideObserved(calls(), task, text);
  }

  static String hideObserved(SecretCalls calls, String task, String text) {
    boolean isSafe =
        calls.of(task).isEmpty()
            || text.length() <= "() {}".length()
            || text.contains(Secrets.HIDDEN)
            || text.contains(PythonText.ENCODED);
    return isSafe ? text : Secrets.HIDDEN;
  }

  static Content hide(SecretCalls calls, StoredTask task, Content content) {
    return hide(mark(calls, task, content));
  }

  static Content hide(Content marked) {
    return new Content(Secrets.hide(marked.args()), Secrets.hide(marked.kwargs()));
  }

  private static Content mark(SecretCalls calls, StoredTask task, Content content) {
    GroupPart part = task.part();
    return mark(calls, task.task(), part == null ? null : part.star(), content);
  }

  /**
   * @param star for the part of a group, whether each item is a list of arguments; else null
   */
  static Content mark(SecretCalls calls, String task, @Nullable Boolean star, Content content) {
    if (!calls.mayHaveSecrets(task) || content.args().isEmpty()) { // empty if removed
      return content;
    }
    JsonMapper json = Json.forTrees();
    JsonNode args = json.readTree(content.args());
    if (star != null) {
      JsonNode items = SecretPlaces.mark(args, calls.of(task).ofItems(star));
      return new Content(json.writeValueAsString(items), content.kwargs());
    }
    JsonNode call = calls.mark(SecretCalls.call(task, args, json.readTree(content.kwargs())));
    return new Content(
        json.writeValueAsString(call.path(SecretPlaces.ARGS)),
        json.writeValueAsString(call.path(SecretPlaces.KWARGS)));
  }
}
