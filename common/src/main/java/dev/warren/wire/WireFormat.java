package dev.warren.wire;

import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.celery.CanvasFormat;
import dev.warren.wire.celery.ControlFormat;
import dev.warren.wire.celery.ControlReply;
import dev.warren.wire.celery.ControlRequest;
import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.codec.ComparedValue;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.MalformedException;
import dev.warren.wire.codec.PackedValues;
import dev.warren.wire.codec.PlainValues;
import dev.warren.wire.codec.ValueCheck;
import dev.warren.wire.codec.WireMessage;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.util.RawValue;

/**
 * Writes and reads tasks, replies and remote control commands. Tasks use Celery's message protocol
 * v2 with a JSON body {@code [args, kwargs, embed]}. Replies use the body of Celery's rpc results.
 *
 * <p>The read methods never throw: they return a value or the reason why there is none. The write
 * methods throw {@link EncodingException} for content that cannot be written as JSON or is too
 * large. Thread-safe, and immutable but for its {@link #payloads()}.
 *
 * @see <a href="https://docs.celeryq.dev/en/stable/internals/protocol.html">Celery's protocol</a>
 */
public final class WireFormat {

  /** How the name of the queue begins that takes the replies to stored tasks. */
  public static final String STORE_REPLIES = "warren.results.";

  /** The header with the raw bytes of unreadable properties. */
  public static final String UNREADABLE = "x-warren-unreadable-properties";

  /** The header with the number of attempts that lost their worker. */
  public static final String LOST_ATTEMPTS = "warren_lost_attempts";

  /** Header with the time at which a worker wrote {@link #LOST_ATTEMPTS}, in epoch milliseconds. */
  public static final String COUNTED_AT = "warren_counted_at";

  /** Header that counts how often the start of a last attempt could not be recorded. */
  public static final String RECORD_FAILURES = "warren_record_failures";

  /** Header with the count of losses at which a claim found a durable task on its last attempt. */
  public static final String LAST_ATTEMPT = "warren_last_attempt";

  /** Header with the running queue whose record counted the latest loss; empty if none did. */
  public static final String RECORDED_IN = "warren_recorded_in";

  /** The header with the time since when no worker knows the task, as ISO-8601. */
  public static final String UNKNOWN_SINCE = "warren_unknown_since";

  /** The header of an unknown task whose wait a worker has logged. */
  public static final String UNKNOWN_REPORTED = "warren_unknown_reported";

  /** The header with the queue to which a worker forwards the message. */
  public static final String FORWARD_TO = "warren_forward_to";

  /** The header with the time at which a delayed task was due, in milliseconds since 1970. */
  public static final String DUE = "warren_due";

  /** The header with the id of the schedule that submitted the task. */
  public static final String SCHEDULE = CustomHeaders.SCHEDULE;

  /** The header with the tick that the task belongs to, as ISO-8601. */
  public static final String SCHEDULED_FOR = CustomHeaders.SCHEDULED_FOR;

  /** The header of a task whose caller wants the log of its attempts in the replies. */
  public static final String WANTS_LOG = CustomHeaders.WANTS_LOG;

  private static final int FIELDS_BYTES = 64;

  private final Json json;
  private final TaskFormat tasks;
  private final ReplyFormat replies;
  private final ControlFormat control;
  private final ZoneId zone;
  private final ItemFormat items;
  private final PlainValues plainValues;
  private final Payloads payloads;
  private final CallClock clock;

  /**
   * @param maxBytes the largest body to write or read
   */
  public WireFormat(int maxBytes) {
    this(maxBytes, List.of());
  }

  /**
   * @param maxBytes the largest body to write or read
   * @param modules additional modules of Jackson, for the types of arguments and results
   */
  public WireFormat(int maxBytes, List<? extends JacksonModule> modules) {
    this(new Json(maxBytes, modules));
  }

  private WireFormat(Json json) {
    this(json, new ControlFormat(), ZoneOffset.UTC, new Payloads(json), new CallClock());
  }

  private WireFormat(
      Json json, ControlFormat control, ZoneId zone, Payloads payloads, CallClock clock) {
    this.clock = clock;
    this.payloads = payloads;
    this.json = json;
    this.control = control;
    this.zone = zone;
    this.tasks = new TaskFormat(json, zone);
    this.replies = new ReplyFormat(json);
    this.items = new ItemFormat(json);
    this.plainValues = new PlainValues(json.mapper());
  }

  /**
   * Returns the same format without a size limit, for content that has already been read within a
   * limit.
   */
  public WireFormat ofAnySize() {
    return new WireFormat(json.ofAnySize(), control, zone, payloads, clock);
  }

  /**
   * Returns the same format with another time zone for the timestamps of tasks that have no offset.
   */
  public WireFormat inZone(ZoneId newZone) {
    return new WireFormat(json, control, newZone, payloads, clock);
  }

  /** Returns the largest body that this format writes or reads. */
  public int maxMessageBytes() {
    return json.maxBytes();
  }

  /** Returns the mapper that binds arguments and results to Java types. */
  public JsonMapper mapper() {
    return json.mapper();
  }

  /** Returns the codecs for arguments and results. No other method here applies them. */
  public Payloads payloads() {
    return payloads;
  }

  /** The time at which calls are made. */
  public CallClock clock() {
    return clock;
  }

  /** Returns the format of the messages between a client and an engine. */
  public IntakeFormat intake() {
    return new IntakeFormat(json);
  }

  /** Returns the reader for values that do not need the {@link #mapper()}. */
  public PlainValues plainValues() {
    return plainValues;
  }

  /**
   * Writes a task as a message.
   *
   * @throws EncodingException if an argument cannot be written as JSON, or the body is too large
   */
  public WireMessage writeTask(TaskMessage task) {
    return tasks.write(task);
  }

  /**
   * As {@link #writeTask(TaskMessage)}, with arguments that are JSON already, in place of the
   * task's own. They are copied unparsed.
   *
   * @param args a valid array
   * @param kwargs a valid object
   */
  public WireMessage writeTask(TaskMessage task, String args, String kwargs) {
    return tasks.write(task, args, kwargs);
  }

  /** As {@link #writeTask}, also for a task that has lost attempts, or whose items are packed. */
  public WireMessage writeAttempt(TaskMessage task) {
    ChunkItems packed = ChunkItems.in(task);
    WireMessage message = writeTask(packed == null ? task : packed.unpackedIn(task));
    if (task.lostAttempts() == 0) {
      return message;
    }
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(message.headers());
    headers.put(LOST_ATTEMPTS, task.lostAttempts());
    return message.withHeaders(headers);
  }

  /** Returns the task in a message, or the reason why there is none. */
  public Decoded<TaskMessage> readTask(WireMessage message) {
    return tasks.read(message);
  }

  /**
   * Returns the task id of a message, even if the rest of the message is unreadable. Protocol 1 has
   * the id in the body, but its clients also send it as the correlation id.
   */
  public static @Nullable String taskId(WireMessage message) {
    Object id =
        message.headers().get("task") == null && message.headers().get("id") == null
            ? message.correlationId()
            : message.headers().get("id");
    return id instanceof String text && Json.isName(text) ? text : null;
  }

  /** Returns the task's name in the headers of a message; null if it is not there. */
  public static @Nullable String taskName(WireMessage message) {
    return message.headers().get("task") instanceof String name ? name : null;
  }

  /**
   * Returns the tasks that will never be sent if this message is refused, although callers wait for
   * them: the steps of its chain. Empty if the body is not JSON.
   */
  public List<UnsentTask> awaited(WireMessage refused) {
    boolean isAsItIs = refused.headers().get("compression") == null; // only expansion needs a limit
    JsonNode body = (isAsItIs ? json.ofAnySize() : json).read(refused).value();
    return body == null ? List.of() : UnsentTask.in(body.path(2).path("chain"));
  }

  /**
   * Reads the signature in a task's argument.
   *
   * @return the signature, or the reason why there is none
   */
  public static Decoded<Signature> readSignature(@Nullable JsonNode argument) {
    try {
      return Decoded.of(
          CanvasFormat.signature(argument == null ? MissingNode.getInstance() : argument));
    } catch (MalformedException e) {
      return e.decoded();
    }
  }

  /**
   * Writes a reply as a message.
   *
   * @param correlationId the correlation id of the task
   * @throws EncodingException if the result cannot be written as JSON, or the body is too large
   */
  public WireMessage writeReply(ReplyMessage reply, String correlationId) {
    return replies.write(reply, correlationId);
  }

  /**
   * Like {@link #writeReply}, but converts a result that cannot be written to a failure with the
   * reason. A failure that cannot be written loses its partial values. A log that does not fit is
   * left out first.
   */
  public WireMessage writeReplyOrFailure(ReplyMessage reply, String correlationId) {
    try {
      return writeReply(reply, correlationId);
    } catch (EncodingException e) {
      if (!reply.extras().log().isEmpty()) {
        return writeReplyOrFailure(reply.withoutLog(), correlationId);
      }
      return writeReply(reply.failed(String.valueOf(e.getMessage())), correlationId);
    }
  }

  /**
   * Returns the reply in a message from a Warren or Celery worker, or the reason why there is none.
   */
  public Decoded<ReplyMessage> readReply(WireMessage message) {
    return replies.read(message);
  }

  /**
   * Writes a remote control command as a message.
   *
   * @throws EncodingException if an argument cannot be written as JSON, or the body is too large
   */
  public WireMessage writeControl(ControlRequest request) {
    return control.write(request);
  }

  /** Returns the remote control command in a message, or the reason why there is none. */
  public Decoded<ControlRequest> readControl(WireMessage message) {
    return control.read(message);
  }

  /**
   * Writes a worker's answer to a command as a message.
   *
   * @throws EncodingException if the answer cannot be written as JSON, or is too large
   */
  public WireMessage writeControlReply(ControlReply reply) {
    return control.write(reply);
  }

  /** Returns whether a message is an answer to a command, and not the reply of a task. */
  public static boolean isControlReply(WireMessage message) {
    return message.correlationId() == null
        && message.headers().get(ControlFormat.TICKET) instanceof String;
  }

  /** Returns a worker's answer to a command, or the reason why there is none. */
  public Decoded<ControlReply> readControlReply(WireMessage message) {
    return control.readReply(message);
  }

  /**
   * Returns the strings in an argument of a command: a single string, or the strings in a list.
   * Skips all other values.
   */
  public static List<String> strings(@Nullable Object argument) {
    return ControlFormat.names(argument instanceof JsonNode node ? node : null);
  }

  /**
   * Writes an item of a queue as a message with bare JSON.
   *
   * @throws EncodingException if the item cannot be written as JSON, or is too large
   */
  public WireMessage writeItem(@Nullable Object item) {
    return items.write(item);
  }

  /** As {@link #writeItem}, for a queue on a broker: the hints of its types go into a header. */
  public WireMessage writeItemForBroker(@Nullable Object item) {
    return items.writeForBroker(item);
  }

  /**
   * Returns the item in a message, or the reason why there is none. JSON's null gives an empty
   * {@code Optional}.
   */
  public <T> Decoded<Optional<T>> readItem(WireMessage message, JavaType type) {
    return items.read(message, type);
  }

  /** Returns the check that a user's value passes before it is written. */
  public ValueCheck values() {
    return json.check();
  }

  /** As {@link ComparedValue#of}. */
  public @Nullable Object compared(@Nullable Object argument) {
    return ComparedValue.of(argument, json, payloads.hasCodecs());
  }

  /** Binds an item that was read to its type, as {@link #readItem} does. */
  public <T> Decoded<Optional<T>> bindItem(JsonNode item, JavaType type) {
    @SuppressWarnings("unchecked") // it is read as the type
    T plain = (T) plainValues.read(item, type);
    return plain == null ? items.bind(item, type) : Decoded.of(Optional.of(plain));
  }

  /** Returns the same format without its payload codecs. */
  public WireFormat withoutCodecs() {
    return new WireFormat(json, control, zone, new Payloads(json), clock);
  }

  /** Returns the same format with another size limit. */
  public WireFormat limitedTo(int maxBytes) {
    return maxBytes == json.maxBytes()
        ? this
        : new WireFormat(json.limitedTo(maxBytes), control, zone, payloads, clock);
  }

  /** Returns an empty row of values. */
  public PackedValues pack() {
    return unpack(new byte[2 * PackedValues.OVERHEAD], 0, 0, 0);
  }

  /** Returns so many packed values in a range of an array, without a copy. */
  public PackedValues unpack(byte[] data, int start, int end, int count) {
    return new PackedValues(json, plainValues.isUsable(), data, start, end, count);
  }

  /** Returns a row for the fields of a frame, which no limit and no module concerns. */
  public PackedValues fields() {
    return fields(new byte[FIELDS_BYTES], 0, 0, 0);
  }

  /** As {@link #unpack}, for fields. */
  public PackedValues fields(byte[] frame, int start, int end, int count) {
    return new PackedValues(json.ofAnySize(), true, frame, start, end, count);
  }

  /**
   * Returns a reply whose result is JSON text, for a store in this process. A result that cannot be
   * written gives a failure, as in {@link #writeReplyOrFailure}.
   */
  public ReplyMessage encodeResult(ReplyMessage reply) {
    if (reply.result() == null) {
      return reply;
    }
    try {
      byte[] text =
          json.write("the result of task " + reply.taskId(), out -> out.writePOJO(reply.result()));
      return reply.withResult(new RawValue(new String(text, StandardCharsets.UTF_8)));
    } catch (EncodingException e) {
      return reply.failed(String.valueOf(e.getMessage()));
    }
  }
}
