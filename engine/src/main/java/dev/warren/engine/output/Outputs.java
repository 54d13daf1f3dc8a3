package dev.warren.engine.output;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.step.OutputPage;
import dev.warren.wire.step.Writing;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Reads the values and streams of tasks. Thread-safe; blocks, and throws {@link
 * dev.warren.engine.db.StoreUnavailableException} if the database does not answer.
 */
public record Outputs(Database database) {
  /** Why a reader gets nothing of a task that has had output. */
  public static final String REMOVED =
      "the store has removed the task's values and streams (warren.producer.max-finished-bytes)";

  private static final int PAGE = 1000;

  /**
   * How far the output of a task is.
   *
   * @param changes rises with each value and chunk
   */
  public record State(UUID task, long changes, boolean isFinished) {}

  /**
   * All values of a task, and its streams.
   *
   * @param values JSON texts
   * @param streams the last offset of each
   * @param isRemoved whether the store has removed all that to save space
   */
  public record Outline(
      SortedMap<String, String> values, SortedMap<String, Long> streams, boolean isRemoved) {}

  /** The store has removed what a reader asks for. */
  public static final class RemovedException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    RemovedException() {
      super(REMOVED);
    }
  }

  private record Size(long offset, int bytes) {}

  /** The state of the task that an id leads to; empty if there is none. */
  public Optional<State> state(UUID id) {
    return states(List.of(id)).stream()
        .findFirst()
        .or(() ->
            database.read(() -> states(List.of(new Identity(database).own(id)))).stream()
                .findFirst());
  }

  /** The states of those of these tasks that exist. */
  public List<State> states(Collection<UUID> tasks) {
    return database.read(() ->
        database
            .sql(
                "select id, finished_at, (select coalesce(sum(last_offset), 0) from task_output where task_id = task.id) as changes from task where id {in :ids}",
                tasks)
            .query((row, index) ->
                new State(
                    TaskRows.uuid(row, "id"),
                    row.getLong("changes"),
                    row.getObject("finished_at") != null))
            .list());
  }

  public Outline outline(UUID task) {
    SortedMap<String, String> values = new TreeMap<>();
    SortedMap<String, Long> streams = new TreeMap<>();
    List<Boolean> removed =
        database
            .standalone(
                "select is_stream, name, output_value, last_offset, bytes from task_output where task_id = ?")
            .param(task)
            .query((row, index) -> {
              if (row.getLong("bytes") == 0) {
                return true;
              }
              if (row.getBoolean("is_stream")) {
                streams.put(TaskRows.text(row, "name"), row.getLong("last_offset"));
              } else {
                values.put(TaskRows.text(row, "name"), TaskRows.text(row, "output_value"));
              }
              return false;
            })
            .list();
    return new Outline(values, streams, removed.contains(true));
  }

  /**
   * Returns a value as a page.
   *
   * @param state was read before, so nothing follows if the task had finished
   * @throws RemovedException if the store has removed it
   */
  public OutputPage value(State state, String name) {
    List<OutputPage.Entry> found =
        database
            .standalone(
                "select last_offset, output_value from task_output where task_id = ? and is_stream = false and name = ?")
            .params(state.task, name)
            .query((row, index) -> new OutputPage.Entry(row.getLong(1), row.getString(2), 0, 0))
            .list();
    if (found.stream().anyMatch(entry -> entry.json() == null)) {
      throw new RemovedException();
    }
    return new OutputPage(found, 0, state.isFinished);
  }

  /**
   * Returns as much of a stream after an offset as one message holds. Otherwise as {@link #value}.
   */
  public OutputPage stream(State state, String name, long after) {
    return stream(state, name, after, Writing.MOST_BYTES);
  }

  /** As above, with so many bytes; or with one chunk, if that is larger. */
  public OutputPage stream(State state, String name, long after, int maxBytes) {
    return database.read(() -> page(state, name, after, maxBytes));
  }

  /** Reads only as many chunks as fit: the sizes come first. */
  private OutputPage page(State state, String name, long after, int maxBytes) {
    int rows = Math.min(PAGE, maxBytes / Writing.AROUND_A_CHUNK);
    String rest = " from task_chunk where task_id = ? and stream = ? and chunk_offset > ?";
    String inOrder = " order by task_id, stream, chunk_offset";
    List<Size> sizes =
        database
            .sql("select chunk_offset, bytes" + rest + inOrder + " limit " + rows)
            .params(state.task, name, after)
            .query((row, index) -> new Size(row.getLong(1), row.getInt(2)))
            .list();
    int fitting = SqlValues.fitting(sizes, Size::bytes, maxBytes).size();
    long next = fitting == 0 ? after : sizes.get(fitting - 1).offset;
    List<OutputPage.Entry> entries =
        fitting == 0
            ? List.of()
            : database
                .sql(
                    "select chunk_offset, chunk, retracts_from, retracts_to"
                        + rest
                        + " and chunk_offset <= ?"
                        + inOrder)
                .params(state.task, name, after, next)
                .query((row, index) ->
                    new OutputPage.Entry(
                        row.getLong(1), row.getString(2), row.getLong(3), row.getLong(4)))
                .list();
    if (state.isFinished && isRemoved(state.task, name)) {
      throw new RemovedException();
    }
    return new OutputPage(
        // A reader needs no retraction of chunks that it has not got.
        entries.stream().filter(entry -> entry.json() != null || entry.from() <= after).toList(),
        next,
        state.isFinished && fitting == sizes.size() && fitting < rows);
  }

  private boolean isRemoved(UUID task, String stream) {
    return database.exists(
        "select name from task_output where task_id = ? and is_stream = true and name = ? and bytes = 0",
        task,
        stream);
  }
}
