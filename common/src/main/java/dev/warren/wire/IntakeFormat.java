package dev.warren.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.Schedules;
import dev.warren.WarrenException;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.WireMessage;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The messages between a client and an engine. Thread-safe.
 *
 * <p>New tasks go to the intake, one <em>entry</em> a line. An entry is the body of {@code POST
 * /api/v1/tasks}, which begins with the task's {@code id}, and may have a {@code traceparent} and a
 * {@link #KEY_ID}. Outboxes keep entries, so every later version must read them.
 *
 * <p>A request is a JSON object with an {@link Operation}. Each answer is a reply whose task id is
 * the correlation id of its message.
 */
public record IntakeFormat(Json json) {

  /** The member of an entry that has the id of its idempotency key, or the id that it was given. */
  public static final String KEY_ID = "keyId";

  /** The content type of a message of entries. */
  public static final String ENTRIES = "application/x-ndjson";

  /** The header in which a Celery client names the queue of a task that it sends to the intake. */
  public static final String QUEUE = "warren_queue";

  /** The header in which a Celery client may send options of the REST API. */
  public static final String OPTIONS = "warren_options";

  /**
   * The header of a message without entries, by which an engine learns that all before it are
   * stored.
   */
  public static final String MARK = "warren_mark";

  /** The type of the error of a call that the engine has refused. */
  public static final String REFUSED = "TaskRefused";

  /** The type of the error of a request about a task that the store does not have. */
  public static final String NO_SUCH_TASK = "NoSuchTask";

  private static final String BEGINNING = "{\"id\":\"";
  private static final byte[] OF_SCHEDULE =
      ("\",\"task\":\"" + Schedules.TASK + "\"").getBytes(UTF_8);
  private static final int ID_LENGTH = 36;
  private static final int NANO_DIGITS = 9;

  /** What a client asks of an engine. */
  public enum Operation {
    /** How many more tasks the store takes: {@code room}. */
    ROOM,
    /**
     * The task {@code id}. With the {@code attempt} and any {@code ticket} of a message, only
     * whether that is {@code stale}.
     */
    FIND,
    /**
     * Each task of {@code ids} that has finished, now and for a while; and the {@code unknown} ids.
     * Of the ids in {@code seen}, each status whose {@code revision} differs from the one there.
     */
    WATCH,
    /** Cancels the task {@code id}: whether it was {@code unfinished}. */
    CANCEL,
    /** Stores the call of task {@code id} again, {@code as} another id. */
    RETRY,
    /** As RETRY, unless it has run again already: whether it was {@code retried} now. */
    RETRY_UNLESS_RETRIED,
    /**
     * Gives task {@code id} the signal {@code name} with a {@code value}, once for each {@code
     * key}.
     */
    SIGNAL,
    /** A {@code request} of a durable task's run. */
    STEP,

    /**
     * The unfinished tasks of {@code queues} behind a {@code cursor}, or a {@code request} that
     * only reads steps.
     */
    REHEARSE,
    /** Lets the held task {@code id} go on: whether it was {@code held}. */
    RESUME,
    /**
     * Fails the held task {@code id}, with or without its {@code undo}: whether it was {@code
     * held}.
     */
    FAIL,
    /** A search or a change, which its {@code action} names; see {@link ClientAction}. */
    MANAGE,
    /**
     * A request about the stored map {@code id}, which its {@code verb} names; see {@link MapVerb}.
     */
    MAP,
    /**
     * Keeps the ids of some {@code entries} for these calls, under a {@code token}. Refuses all if
     * one id is that of another call.
     */
    RESERVE_IDS,
    /** Frees the ids that only the token {@code id} keeps. */
    RELEASE_IDS,
    /**
     * Stores {@code entries} that have no order, beside their copies in the intake. Answers with
     * the {@code refusals}, by their places.
     */
    STORE,
    /** Takes an {@code entry} as the intake does, but only from the engine's own application. */
    TAKE,
    /** The tasks of {@code ids} whose blobs the store does not need: {@code unneeded}. */
    BLOBS,
    /**
     * A {@code value} of task {@code id}, or a {@code stream} {@code after} an offset. The engine
     * may {@code wait} some milliseconds for it.
     */
    OUTPUT
  }

  /** How long the engine reports changes after a WATCH, and so how often a client repeats it. */
  public static final Duration WATCH_FOR = Duration.ofSeconds(2);

  /**
   * Writes an entry.
   *
   * @param more options beside those that the message has
   * @throws WarrenException.EncodingException if an argument is not JSON, or the entry too large
   */
  public byte[] entry(UUID id, TaskMessage task, String queue, Map<String, ?> more) {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    members.put("id", id.toString());
    String trace = TraceHeaders.valid(task.headers().get(TraceHeaders.PARENT));
    if (trace != null && !task.task().equals(Schedules.TASK)) {
      members.put(TraceHeaders.PARENT, trace);
    }
    members.putAll(call(task, queue, more));
    byte[] entry =
        json.write(
            "the arguments of task " + task.task(),
            out -> {
              out.writeStartObject(); // in this order, whatever the application's modules do to
              // maps
              members.forEach(out::writePOJOProperty);
              out.writeEndObject();
            });

    for (int i = 0; i < entry.length; i++) {
      if (entry[i] == '\n') { // between the tokens of a raw value
        entry[i] = ' ';
      }
    }
    return entry;
  }

  /** Returns an entry that was written with the id of its key, with an id of its own. */
  public static byte[] withOwnId(byte[] entry, UUID id) {
    ByteArrayOutputStream keyed = new ByteArrayOutputStream();
    keyed.writeBytes("%s%s\",\"%s\":\"".formatted(BEGINNING, id, KEY_ID).getBytes(UTF_8));
    keyed.write(entry, BEGINNING.length(), entry.length - BEGINNING.length());
    return keyed.toByteArray();
  }

  /** Returns a call as the REST API takes it. */
  public Map<String, Object> call(TaskMessage task, String queue, Map<String, ?> more) {
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(task.headers());
    headers.remove(TraceHeaders.PARENT);
    Map<String, @Nullable Object> options = new LinkedHashMap<>();
    options.put("eta", Objects.toString(task.eta(), null));
    options.put("expires", Objects.toString(task.expires(), null));
    options.put("priority", task.priority());
    options.put("softTimeLimit", seconds(task.softTimeLimit()));
    options.put("timeLimit", seconds(task.timeLimit()));
    options.put("headers", headers.isEmpty() ? null : headers);
    options.values().removeIf(Objects::isNull);
    options.putAll(more);
    Map<String, Object> call = new LinkedHashMap<>();
    call.put("task", task.task());
    call.put("queue", queue);
    call.put("args", task.args());
    call.put("kwargs", task.kwargs());
    if (!options.isEmpty()) {
      call.put("options", options);
    }
    return call;
  }

  /** Returns a time as the REST API takes it. */
  public static @Nullable BigDecimal seconds(@Nullable Duration time) {
    return time == null
        ? null
        : BigDecimal.valueOf(time.toSeconds())
            .add(BigDecimal.valueOf(time.toNanosPart(), NANO_DIGITS));
  }

  /** Returns the id of an entry, even if the rest is unreadable; null if it has none. */
  public static @Nullable UUID id(byte[] entry) {
    String beginning =
        new String(entry, 0, Math.min(entry.length, BEGINNING.length() + ID_LENGTH), UTF_8);
    return beginning.startsWith(BEGINNING)
        ? TaskIds.parse(beginning.substring(BEGINNING.length()))
        : null;
  }

  /**
   * Whether an entry is the change of a schedule. Its keyword arguments are {@code schedule},
   * {@code change} ({@code put}, {@code delete}, {@code pause} or {@code resume}) and, for a put,
   * {@code times}. The call of a put is its one argument, as a stage of a plan.
   */
  public static boolean changesSchedule(byte[] entry) {
    int from = BEGINNING.length() + ID_LENGTH;
    int to = from + OF_SCHEDULE.length;
    return entry.length > to && Arrays.equals(entry, from, to, OF_SCHEDULE, 0, OF_SCHEDULE.length);
  }

  /** Returns the message of entries. */
  public static WireMessage message(List<byte[]> entries, String correlationId, String replyTo) {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (byte[] entry : entries) {
      body.writeBytes(entry);
      body.write('\n');
    }
    return new WireMessage(ENTRIES, "utf-8", correlationId, replyTo, Map.of(), body.toByteArray());
  }

  /** Returns the message of a {@link #MARK}. An engine that knows no marks drops it. */
  public static WireMessage mark(UUID id) {
    return new WireMessage(ENTRIES, "utf-8", null, null, Map.of(MARK, id.toString()), new byte[0]);
  }

  /** Returns the entries of a message. */
  public static List<byte[]> entries(WireMessage message) {
    byte[] body = message.body();
    List<byte[]> entries = new ArrayList<>();
    int begin = 0;
    for (int i = 0; i <= body.length; i++) {
      if (i == body.length || body[i] == '\n') {
        if (i > begin) {
          entries.add(Arrays.copyOfRange(body, begin, i));
        }
        begin = i + 1;
      }
    }
    return entries;
  }

  /** Writes a request. */
  public WireMessage request(
      Operation operation, Map<String, ?> members, String correlationId, String replyTo) {
    Map<String, Object> all = new LinkedHashMap<>(members);
    all.put("operation", operation.name());
    byte[] body = json.ofAnySize().write("a request", out -> out.writePOJO(all));
    return new WireMessage(Json.CONTENT_TYPE, "utf-8", correlationId, replyTo, Map.of(), body);
  }

  /** Returns a request for an engine in this JVM. */
  public JsonNode request(Operation operation, Map<String, ?> members) {
    return ((ObjectNode) json.tree(members, false)).put("operation", operation.name());
  }

  /** Returns an answer for a client in this JVM. */
  public JsonNode answer(@Nullable Object value) {
    return json.tree(value, true);
  }

  /** Returns the JSON of a message as it was written, with kombu's marks of types. */
  public Decoded<JsonNode> body(WireMessage message) {
    return json.read(message);
  }
}
