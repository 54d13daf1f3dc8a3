package dev.warren.worker.execute;

import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ItemPlace;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Verdict;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.Verb;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The results of a stored chunk's items that have succeeded in one batch with an earlier item that
 * has failed. A reply ends at the failed item, and the store sends the others again. So their
 * results wait in a step of the chunk. Not thread-safe; blocks for the store.
 */
@NullMarked
public final class BatchCheckpoint {
  private static final String STEP = "warren.batch";

  /** Only a step with an error can be replaced. */
  private static final TaskError WHY =
      new TaskError("ItemsAhead", "results wait for an earlier item", null);

  private final @Nullable StepLine line; // null unless a store sends the items again
  private final int first;
  private final TreeMap<Integer, @Nullable Object> results =
      new TreeMap<>(); // by place in the part

  /** Reads what the earlier runs of a message's items have saved. */
  BatchCheckpoint(TaskMessage message) {
    ItemPlace place = ItemPlace.of(message.headers());
    StepLine store = place == null ? null : StepLine.current();
    this.line = store;
    this.first = place == null ? 0 : place.first();
    if (store != null && mayExist(message)) {
      String saved = StepLine.sliced(STEP, names -> ask(store, Verb.SLICE, names, List.of()));
      store
          .wire()
          .mapper()
          .readTree(saved)
          .path("results")
          .forEachEntry((at, value) -> results.put(Integer.parseInt(at), value));
    }
  }

  /** Returns whether a message has items of a chunk that has run before. */
  public static boolean mayExist(TaskMessage message) {
    ItemPlace place = ItemPlace.of(message.headers());
    return place != null
        && (place.first() > 0 || (message.retries() > 0 && ChunkMessage.is(message.task())));
  }

  /** Returns the saved result at an index of the message, as a JSON tree; null if there is none. */
  @Nullable Object get(int index) {
    return results.get(first + index);
  }

  /**
   * Saves more results, by their indexes in the message. Those that do not fit a step are left out.
   */
  void save(Map<Integer, @Nullable Object> more) {
    if (line == null || more.isEmpty()) {
      return;
    }
    results.headMap(first).clear();
    more.forEach((index, value) -> results.put(first + index, value));
    StringJoiner json = new StringJoiner(",", "{\"results\":{", "}}");
    // The request has this JSON as a string, which may be twice as long.
    int room = Math.min(StepRecord.MOST_BYTES, line.wire().maxMessageBytes() / 4);
    for (Map.Entry<Integer, @Nullable Object> result : results.entrySet()) {
      String member;
      try {
        member =
            "\""
                + result.getKey()
                + "\":"
                + new String(
                    line.wire().writeItem(result.getValue()).body(), StandardCharsets.UTF_8);
      } catch (EncodingException e) {
        continue; // the item fails with this error in its own turn
      }
      if (StepRecord.bytes(member) < room) {
        room -= StepRecord.bytes(member) + 1;
        json.add(member);
      }
    }
    Instant now = line.wire().clock().now();
    ask(
        line,
        Verb.RECORD,
        List.of(STEP),
        List.of(
            new StepRecord(
                STEP, 1, StepRecord.Kind.ATTEMPT, json.toString(), WHY, null, now, now)));
  }

  private static StepAnswer ask(
      StepLine line, Verb verb, List<String> names, List<StepRecord> steps) {
    UUID any = new UUID(0, 0);
    StepAnswer answer = line.ask(new StepRequest(verb, any, any, null, names, steps, null));
    if (answer.verdict() != Verdict.GO_ON && answer.verdict() != Verdict.CANCELLED) {
      throw new StepJournal.Unwinding(); // StepRun decides the outcome
    }
    return answer;
  }
}
