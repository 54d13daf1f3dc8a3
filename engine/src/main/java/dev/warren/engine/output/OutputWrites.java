package dev.warren.engine.output;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlStatement;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.Writing;
import dev.warren.wire.step.Writing.Piece;
import dev.warren.wire.step.Writing.Receipt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Stores one request of the run that owns a task, while the task's row is locked. Not thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> A stream only grows at its end, so an offset never gets another meaning.
 *   <li><b>I2</b> A chunk is known by its origin and its place there. One that comes again changes
 *       nothing.
 *   <li><b>I3</b> One that differs deletes the chunks of its origin from its place on, and a
 *       retraction names their offsets.
 *   <li><b>I4</b> A request that a later one of its run has overtaken changes nothing.
 * </ol>
 */
public final class OutputWrites {
  private static final int MOST_NAMES = 100;
  private static final long MOST_BYTES_OF_VALUES = 1024 * 1024;
  private static final long MOST_BYTES_OF_CHUNKS = 16L * 1024 * 1024;

  /** One statement deletes at most so many chunks. */
  private static final int SLICE = 2_000;

  private static final String OF_ORIGIN =
      " where task_id = :task and stream = :stream and origin = :origin and place >= :from";
  private static final String INSERT =
      "insert into task_chunk (task_id, stream, chunk_offset, origin, place, chunk, bytes, retracts_from, retracts_to) values (?, ?, ?, ?, ?, ?, ?, ?, ?)";

  private record Key(boolean isStream, String name) {}

  /** The row of a value or a stream. */
  private static final class Head {
    long lastOffset;
    long bytes;
    boolean isStored;
    boolean isAhead; // I4
    boolean isChanged;
    @Nullable String value;
  }

  private record Row(
      long offset,
      @Nullable UUID origin,
      @Nullable Integer place,
      @Nullable String chunk,
      @Nullable Long from,
      @Nullable Long to) {
    int bytes() {
      return StepRecord.bytes(chunk) + Writing.AROUND_A_CHUNK;
    }
  }

  private final Database database;
  private final AfterCommit after;
  private final UUID task;
  private final UUID run;
  private final Writing writing;
  private final Map<Key, Head> heads = new HashMap<>();

  public OutputWrites(Database database, AfterCommit after, UUID task, UUID run, Writing writing) {
    this.database = database;
    this.after = after;
    this.task = task;
    this.run = run;
    this.writing = writing;
  }

  /** Stores the request as far as that is possible. */
  public Receipt apply() {
    database
        .sql(
            "select is_stream, name, last_offset, bytes, run_id, run_request from task_output where task_id = ?")
        .param(task)
        .query(row -> {
          Head head = new Head();
          head.lastOffset = row.getLong("last_offset");
          head.bytes = row.getLong("bytes");
          head.isStored = true;
          head.isAhead =
              run.equals(SqlValues.id(row, "run_id"))
                  && row.getInt("run_request") > writing.number();
          heads.put(new Key(row.getBoolean("is_stream"), TaskRows.text(row, "name")), head);
        });
    long before = bytes(true) + bytes(false);
    Receipt receipt = applyAll();
    heads.forEach(this::store);
    long more = bytes(true) + bytes(false) - before;
    if (more != 0) {
      database
          .sql("update task {index primary} set content_bytes = content_bytes + ? where id = ?")
          .params(more, task)
          .update();
    }
    after.wrote(task, heads.values().stream().mapToLong(head -> head.lastOffset).sum());
    return receipt;
  }

  private Receipt applyAll() {
    Set<Key> all = new HashSet<>(heads.keySet());
    writing.values().keySet().forEach(name -> all.add(new Key(false, name)));
    writing.pieces().forEach(piece -> all.add(new Key(true, piece.stream())));
    if (all.size() > MOST_NAMES) {
      return refused(
          "a task has at most %d values and streams; put what belongs together under one name"
              .formatted(MOST_NAMES));
    }
    for (Map.Entry<String, String> value : writing.values().entrySet()) {
      if (!publish(head(false, value.getKey()), value.getValue())) {
        return refused(
            "with '%s', the values of this task have more than %d bytes; keep the data elsewhere, and publish its address"
                .formatted(value.getKey(), MOST_BYTES_OF_VALUES));
      }
    }
    for (int i = 0; i < writing.pieces().size(); i++) {
      Piece piece = writing.pieces().get(i);
      Head head = head(true, piece.stream());
      Receipt stop = head.isAhead ? null : append(head, piece, i);
      if (stop != null) {
        return stop;
      }
    }
    return new Receipt(writing.pieces().size(), List.of(), null);
  }

  private static Receipt refused(String why) {
    return new Receipt(0, List.of(), why);
  }

  private Head head(boolean isStream, String name) {
    return heads.computeIfAbsent(new Key(isStream, name), first -> new Head());
  }

  private long bytes(boolean ofStreams) {
    return heads.entrySet().stream()
        .filter(one -> one.getKey().isStream == ofStreams)
        .mapToLong(one -> one.getValue().bytes)
        .sum();
  }

  /** Returns whether the value fits. */
  private boolean publish(Head head, String value) {
    if (head.isAhead) {
      return true;
    }
    if (bytes(false) - head.bytes + StepRecord.bytes(value) > MOST_BYTES_OF_VALUES) {
      return false;
    }
    head.value = value;
    head.bytes = StepRecord.bytes(value);
    head.lastOffset++;
    head.isChanged = true;
    return true;
  }

  /** Returns null if the piece is stored. */
  private @Nullable Receipt append(Head head, Piece piece, int index) {
    List<String> chunks = piece.chunks();
    List<String> earlier =
        head.lastOffset == 0 || chunks.isEmpty()
            ? List.of()
            : ofOrigin(
                    "select chunk from task_chunk" + OF_ORIGIN + " and place < :to order by place",
                    piece,
                    0)
                .param("to", piece.from() + chunks.size())
                .query((row, number) -> TaskRows.text(row, "chunk"))
                .list();
    int same = 0;
    while (same < earlier.size() && earlier.get(same).equals(chunks.get(same))) {
      same++;
    }
    if (same < earlier.size() && !piece.replaces()) {
      return new Receipt(
          index, earlier.subList(0, Writing.fitting(earlier, Writing.MOST_BYTES)), null);
    }
    if (same < earlier.size() || (piece.isLast() && head.lastOffset > 0)) {
      int end =
          ofOrigin("select coalesce(max(place) + 1, 0) from task_chunk" + OF_ORIGIN, piece, same)
              .query((row, number) -> row.getInt(1))
              .single();
      int kept = Math.max(same, end - SLICE - piece.from());
      retract(head, piece, kept);
      if (kept > same) {
        return new Receipt(
            index, List.of(), null); // the run sends the piece again, for the next slice
      }
    }
    List<Row> rows = new ArrayList<>();
    for (int i = same; i < chunks.size(); i++) {
      rows.add(
          new Row(
              head.lastOffset + rows.size() + 1,
              piece.origin(),
              piece.from() + i,
              chunks.get(i),
              null,
              null));
    }
    if (bytes(true) + rows.stream().mapToLong(Row::bytes).sum() > MOST_BYTES_OF_CHUNKS) {
      return refused(
          "with more of '%s', the streams of this task have more than %d bytes, where a chunk counts %d beside its own; append less, or keep the data elsewhere"
              .formatted(piece.stream(), MOST_BYTES_OF_CHUNKS, Writing.AROUND_A_CHUNK));
    }
    add(head, piece.stream(), rows);
    return null;
  }

  /**
   * I3. Chunks of other origins may lie between, so each run of offsets gets its own retraction.
   */
  private void retract(Head head, Piece piece, int kept) {
    List<Row> retractions = new ArrayList<>();
    ofOrigin(
            "select chunk_offset, bytes from task_chunk" + OF_ORIGIN + " order by place",
            piece,
            kept)
        .query(row -> {
          long offset = row.getLong("chunk_offset");
          head.bytes -= row.getInt("bytes");
          Row last = retractions.isEmpty() ? null : retractions.get(retractions.size() - 1);
          if (last != null && Objects.equals(last.to, offset - 1)) {
            retractions.set(
                retractions.size() - 1, new Row(last.offset, null, null, null, last.from, offset));
          } else {
            retractions.add(
                new Row(
                    head.lastOffset + retractions.size() + 1, null, null, null, offset, offset));
          }
        });
    if (!retractions.isEmpty()) {
      ofOrigin("{deleteFrom task_chunk, task_chunk_place}" + OF_ORIGIN, piece, kept).update();
      add(head, piece.stream(), retractions);
    }
  }

  private SqlStatement ofOrigin(String sql, Piece piece, int kept) {
    return database
        .sql(sql)
        .param("task", task)
        .param("stream", piece.stream())
        .param("origin", piece.origin())
        .param("from", piece.from() + kept);
  }

  private void add(Head head, String stream, List<Row> rows) {
    database.batchAtOnce(
        INSERT,
        rows,
        (to, row) ->
            to.id(task)
                .text(stream)
                .number(row.offset)
                .id(row.origin)
                .count(row.place)
                .text(row.chunk)
                .count(row.bytes())
                .number(row.from)
                .number(row.to));
    head.lastOffset += rows.size();
    head.bytes += rows.stream().mapToLong(Row::bytes).sum();
    head.isChanged |= !rows.isEmpty();
  }

  private void store(Key key, Head head) {
    database.batch(
        head.isStored
            ? "update task_output {index primary} set output_value = ?, last_offset = ?, bytes = ?, run_id = ?, run_request = ? where task_id = ? and is_stream = ? and name = ?"
            : "insert into task_output (output_value, last_offset, bytes, run_id, run_request, task_id, is_stream, name) values (?, ?, ?, ?, ?, ?, ?, ?)",
        head.isChanged ? List.of(head) : List.<Head>of(),
        (to, one) ->
            to.text(one.value)
                .number(one.lastOffset)
                .number(one.bytes)
                .id(run)
                .count(writing.number())
                .id(task)
                .flag(key.isStream)
                .text(key.name));
  }

  /**
   * Gives a retry the values of the task whose steps it keeps, because it will not publish them
   * again.
   */
  public static void copyValues(Database database, UUID from, UUID to) {
    database
        .sql(
            "insert into task_output (task_id, is_stream, name, output_value, last_offset, bytes, run_request)"
                + " select {typed :to, uuid}, is_stream, name, output_value, last_offset, bytes, 0 from task_output where task_id = :from and output_value is not null")
        .param("to", to)
        .param("from", from)
        .update();
    countBytes(database, to);
  }

  /** Adds the output of a task to the size of its contents. */
  public static void countBytes(Database database, UUID task) {
    database
        .sql(
            "update task {index primary} set content_bytes = content_bytes + (select coalesce(sum(bytes), 0) from task_output where task_id = :task) where id = :task")
        .param("task", task)
        .update();
  }

  /**
   * Removes the values and chunks of tasks that stay. The names stay too, so that readers learn of
   * it.
   */
  public static void removeContents(Database database, List<UUID> tasks) {
    while (removeSomeContents(database, tasks)) {
      // the next slice
    }
  }

  /** As {@link #removeContents}, for a slice of the chunks. Returns whether more may be left. */
  public static boolean removeSomeContents(Database database, List<UUID> tasks) {
    database
        .sql(
            "update task_output {index primary} set output_value = null, bytes = 0 where task_id {in :ids} and bytes > 0",
            tasks)
        .update();
    return database.deleteSome("task_chunk", tasks, SLICE);
  }
}
