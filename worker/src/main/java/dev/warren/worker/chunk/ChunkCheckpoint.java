package dev.warren.worker.chunk;

import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ItemPlace;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.step.CheckpointFormat;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.RecordSteps;
import dev.warren.wire.step.StepRequest.Remarks;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.step.StepLine;
import dev.warren.worker.step.Unwinding;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The outcomes of a stored chunk's items that have run, but are not in the reply. A reply ends at a
 * failed item or when it is full, and the store sends the other items again. So their outcomes wait
 * in steps of the chunk, in the {@link CheckpointFormat}. Not thread-safe; blocks for the store.
 */
@NullMarked
public final class ChunkCheckpoint {

  /** Only a step with an error can be replaced. */
  private static final TaskError WHY =
      new TaskError("ItemsAhead", "results wait for an earlier item", null);

  private final @Nullable StepLine line; // null unless a store sends the items again
  private final int first;
  private final TreeMap<Integer, JsonNode> entries = new TreeMap<>(); // by place in the part

  /** Reads what the earlier runs of a message's items have saved. */
  public ChunkCheckpoint(TaskMessage message) {
    ItemPlace place = ItemPlace.of(message.headers());
    StepLine store = place == null ? null : StepLine.current();
    this.line = store;
    this.first = place == null ? 0 : place.first();
    if (store != null && mayExist(message)) {
      store
          .wire()
          .mapper()
          .readTree(read(store, CheckpointFormat.INDEX))
          .forEachEntry((at, entry) -> entries.put(Integer.parseInt(at), entry));
      entries.headMap(first).clear();
      if (message.retries() > 0 && has(0) && load(0).has("error")) {
        entries.remove(first); // that failure has counted, and this is the retry
      }
    }
  }

  /** Returns whether a message has items of a chunk that has run before. */
  public static boolean mayExist(TaskMessage message) {
    ItemPlace place = ItemPlace.of(message.headers());
    return place != null
        && (place.first() > 0 || (message.retries() > 0 && ChunkMessage.is(message.task())));
  }

  /** Returns whether the item at an index of the message has a saved outcome. */
  public boolean has(int index) {
    return entries.containsKey(first + index) && retries(index) == 0;
  }

  /** Returns the retries that an item has used together with an earlier one. */
  public int retries(int index) {
    JsonNode entry = entries.get(first + index);
    return entry == null ? 0 : entry.asInt(0);
  }

  /**
   * Returns the saved result of an item.
   *
   * @throws ChunkResults.EarlyEnd with its saved failure
   */
  public JsonNode replay(int index) {
    JsonNode entry = load(index);
    if (!entry.has("error")) {
      return entry.path("value");
    }
    long now = Objects.requireNonNull(line).wire().clock().now().toEpochMilli();
    throw new ChunkResults.EarlyEnd(
        new TaskError(
            entry.path("error").asString(),
            entry.path("message").asString(),
            entry.path("trace").stringValue(null)),
        entry.has("due") ? Duration.ofMillis(Math.max(0, entry.path("due").asLong() - now)) : null);
  }

  private JsonNode load(int index) {
    StepLine store = Objects.requireNonNull(line);
    JsonNode entry = Objects.requireNonNull(entries.get(first + index));
    return CheckpointFormat.load(
        first + index, entry, step -> read(store, step), store.wire().mapper()::readTree);
  }

  /**
   * Saves more outcomes, by their indexes in the message.
   *
   * @param retried the items that use a retry, and run again with the first failed one
   */
  public void save(Map<Integer, Outcome> more, List<Integer> retried) {
    if (line == null || (more.isEmpty() && retried.isEmpty())) {
      return;
    }
    retried.forEach(index -> entries.put(first + index, IntNode.valueOf(retries(index) + 1)));
    Map<Integer, String> all = new TreeMap<>();
    WireFormat wire = line.wire();
    entries.forEach((place, entry) -> all.put(place, wire.mapper().writeValueAsString(entry)));
    // The request has the index as a string, which may be twice as long.
    int maxBytes = Math.min(StepRecord.MOST_BYTES / 2, wire.maxMessageBytes() / 4);
    int room = maxBytes - all.values().stream().mapToInt(StepRecord::bytes).sum();
    for (Map.Entry<Integer, Outcome> item : more.entrySet()) {
      int place = first + item.getKey();
      String entry = entry(wire, item.getValue());
      if (StepRecord.bytes(entry) > room) {
        entry = writePieces(line, place, entry, maxBytes);
      }
      room -= StepRecord.bytes(entry);
      all.put(place, entry);
    }
    StringJoiner index = new StringJoiner(",", "{", "}");
    all.forEach((place, entry) -> index.add("\"" + place + "\":" + entry));
    write(line, CheckpointFormat.INDEX, index.toString());
  }

  private static String entry(WireFormat wire, Outcome outcome) {
    if (outcome instanceof Outcome.Succeeded(Object result, var _)) {
      try {
        return "{\"value\":"
            + new String(ChunkResults.encode(wire, result), StandardCharsets.UTF_8)
            + "}";
      } catch (ChunkResults.EarlyEnd unfit) {
        return entry(wire, unfit.outcome());
      }
    }
    TaskError error = Objects.requireNonNull(outcome.error());
    ObjectNode failure =
        wire.mapper()
            .createObjectNode()
            .put("error", error.type())
            .put("message", error.message())
            .put("trace", error.trace());
    if (outcome instanceof Outcome.Retry(var _, Duration wait)) {
      failure.put("due", wire.clock().now().plus(wait).toEpochMilli());
    }
    return failure.toString();
  }

  /**
   * Returns the entry for the index. A cut may split a secret's mark, so each piece is a secret.
   */
  private static String writePieces(StepLine line, int place, String entry, int maxBytes) {
    byte[] json = entry.getBytes(StandardCharsets.UTF_8);
    int count = 0;
    for (int from = 0; from < json.length; from += maxBytes) {
      byte[] piece = Arrays.copyOfRange(json, from, Math.min(json.length, from + maxBytes));
      write(
          line,
          CheckpointFormat.pieceName(place, entry.hashCode(), count++),
          Secrets.mark(StringNode.valueOf(Base64.getEncoder().encodeToString(piece))).toString());
    }
    return "[" + entry.hashCode() + "," + count + "]";
  }

  private static String read(StepLine line, String step) {
    return StepLine.sliced(step, slice -> ask(line, slice));
  }

  private static void write(StepLine line, String step, String json) {
    Instant now = line.wire().clock().now();
    var piece = new StepRecord(step, 1, StepRecord.Kind.ATTEMPT, json, WHY, null, now, now);
    ask(line, new RecordSteps(List.of(step), List.of(piece), Remarks.NONE));
  }

  private static StepAnswer ask(StepLine line, StepRequest request) {
    StepAnswer answer = line.ask(request);
    if (answer instanceof StepAnswer.Ended) {
      throw new Unwinding(); // StepRun decides the outcome
    }
    return answer;
  }
}
