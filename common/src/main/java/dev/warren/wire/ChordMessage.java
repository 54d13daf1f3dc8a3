package dev.warren.wire;

import dev.warren.wire.celery.CanvasFormat;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.Decoded.Reason;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.MalformedException;
import dev.warren.wire.codec.Timestamps;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The callback of a chord while it waits for the results of its tasks. It travels as a task that
 * only Warren's workers know, so that no other worker runs the callback without the results.
 *
 * @param callback receives the list of results as its first argument. If null, the results go to
 *     the next task in this task's chain, which any worker may run
 * @param queue the queue for the replies of the tasks
 * @param parts the ids of the tasks, in the order of the results
 * @param until the deadline for the results
 * @param listener another queue that receives the results of the tasks, or null
 * @param shape the ids in nested lists that give the shape of the results, for a chain that ends in
 *     a group; else null
 */
public record ChordMessage(
    @Nullable Signature callback,
    String queue,
    List<String> parts,
    Instant until,
    @Nullable String listener,
    @Nullable JsonNode shape) {

  /** The name of the task that represents the callback. */
  public static final String TASK = "warren.chord";

  /** The prefix of the queue names of chords. */
  public static final String QUEUE_PREFIX = "warren.chord.";

  /** How long a chord from a Celery client waits for its results. */
  public static final Duration CELERY_WAIT = Duration.ofDays(7);

  private static final int DEEPEST = 16;

  /**
   * Creates a callback that runs on the worker that collects the results. No other queue receives
   * them.
   */
  public ChordMessage(Signature callback, String queue, List<String> parts, Instant until) {
    this(callback, queue, parts, until, null, null);
  }

  /** Returns the message of a task with the callback's id. */
  public TaskMessage write(String id) {
    Map<String, Object> kwargs = new LinkedHashMap<>();
    if (callback != null) {
      kwargs.put("task", callback);
    }
    kwargs.put("queue", queue);
    kwargs.put("parts", shape == null ? parts : shape);
    kwargs.put("until", until.toString());
    if (listener != null) {
      kwargs.put("listener", listener);
    }
    return TaskMessage.of(id, TASK, List.of(), kwargs);
  }

  /**
   * Returns the queue for the results of a chord whose tasks and callback know only the id of their
   * group.
   */
  public static String queueOf(String group) {
    return QUEUE_PREFIX + UUID.nameUUIDFromBytes(group.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns whether a task represents a chord's callback. */
  public static boolean is(TaskMessage task) {
    return isOne(task.task());
  }

  /** Returns whether a task's name, as in a header, is that of a chord's callback. */
  public static boolean isOne(@Nullable Object name) {
    return TASK.equals(name) || ChordUnlock.TASK.equals(name);
  }

  /** Returns the callback that a task represents, or the reason why there is none. */
  public static Decoded<ChordMessage> read(TaskMessage task) {
    try {
      Map<String, ? extends @Nullable Object> kwargs = task.kwargs();
      Signature callback =
          kwargs.get("task") == null ? null : CanvasFormat.signature(node(kwargs, "task"));
      String queue = node(kwargs, "queue").asString("");
      JsonNode shape = node(kwargs, "parts");
      List<String> parts = new ArrayList<>();
      addParts(shape, parts, 0);
      if (!Json.isName(queue)) {
        throw bad("it names no queue");
      }
      Instant until = Timestamps.parse(node(kwargs, "until").asString(""));
      String listener =
          kwargs.get("listener") == null ? null : node(kwargs, "listener").asString("");
      return Decoded.of(new ChordMessage(callback, queue, parts, until, listener, shape));
    } catch (MalformedException e) {
      return e.decoded();
    } catch (DateTimeParseException e) {
      return bad("'until' is not a timestamp").decoded();
    }
  }

  private static void addParts(JsonNode shape, List<String> parts, int depth) {
    if (depth > DEEPEST) {
      throw bad("'parts' is too deep");
    }
    for (JsonNode part : shape) {
      if (part.isArray()) {
        addParts(part, parts, depth + 1);
      } else {
        parts.add(part.asString(""));
      }
    }
  }

  /** Returns the results, nested in lists as the chord requires. */
  public List<JsonNode> arranged(List<JsonNode> results) {
    return shape == null ? results : new ArrayList<>(arranged(shape, results.iterator()).values());
  }

  private static ArrayNode arranged(JsonNode shape, Iterator<JsonNode> results) {
    ArrayNode list = JsonNodeFactory.instance.arrayNode();
    shape.forEach(part -> list.add(part.isArray() ? arranged(part, results) : results.next()));
    return list;
  }

  private static JsonNode node(Map<String, ? extends @Nullable Object> kwargs, String name) {
    if (kwargs.get(name) instanceof JsonNode node) {
      return node;
    }
    throw bad("'" + name + "' is missing");
  }

  private static MalformedException bad(String why) {
    return new MalformedException(Reason.BAD_SHAPE, "not the callback of a chord: " + why);
  }

  /**
   * Returns the call of the callback on this worker.
   *
   * @param waiting the task that represented the callback
   * @param results the results as they were read
   */
  public TaskMessage call(TaskMessage waiting, List<JsonNode> results) {
    Signature called = Objects.requireNonNull(callback);
    List<@Nullable Object> args = new ArrayList<>();
    if (!called.immutable()) {
      args.add(JsonNodeFactory.instance.arrayNode().addAll(results));
    }
    args.addAll(called.args());
    return waiting.calling(called.task(), args, called.kwargs());
  }
}
