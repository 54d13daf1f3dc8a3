package dev.warren.worker.process;

import dev.warren.Progress;
import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.ChunkItems;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.LogLine;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.PackedValues;
import dev.warren.wire.codec.WireMessage;
import dev.warren.worker.batch.BatchMessage;
import dev.warren.worker.outcome.ChunkOutcome;
import dev.warren.worker.outcome.Failure;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.process.Frame.Type;
import dev.warren.worker.step.StepLine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.util.RawValue;

/**
 * Encodes tasks and their outcomes as frames, in the same JSON as in messages. So a task or result
 * that fits a message also fits a frame, and vice versa. The worker forwards the return value of a
 * task as the child has written it. Thread-safe.
 */
final class TaskFrames {

  /** The maximum size of a reply without its result, and of a task without its arguments. */
  private static final int ENVELOPE_BYTES = 128 * 1024;

  /** The maximum size of a log as JSON, which may need six bytes for a character. */
  private static final int LOG_BYTES = 256 * 1024;

  /** The outcomes that have nothing but a failure. */
  private static final Map<Class<?>, Function<Failure, Outcome>> FAILURES =
      Map.of(
          Outcome.Failed.class, Outcome.Failed::new,
          Outcome.GaveUp.class, Outcome.GaveUp::new,
          Outcome.UnknownTask.class, Outcome.UnknownTask::new,
          Outcome.Revoked.class, Outcome.Revoked::new,
          Outcome.Abandoned.class, Outcome.Abandoned::new,
          Outcome.NotStarted.class, Outcome.NotStarted::new);

  /** A frame names its outcome by the place in this list. */
  private static final List<Class<?>> CASES =
      List.of(
          Outcome.Succeeded.class,
          Outcome.Batch.class,
          Outcome.Replaced.class,
          Outcome.Retry.class,
          Outcome.Failed.class,
          Outcome.GaveUp.class,
          Outcome.UnknownTask.class,
          Outcome.Revoked.class,
          Outcome.Abandoned.class,
          Outcome.NotStarted.class);

  /** The largest answer to a batch. Each of its results may be as large as a message. */
  static final int MAX_BATCH_BYTES = 1 << 30;

  /** The head of an outcome: its kind, the wait before a retry, and the length of the log. */
  private static final int HEAD_BYTES = 1 + Long.BYTES + Integer.BYTES;

  private static final TypeReference<Map<String, @Nullable Object>> HEADERS =
      new TypeReference<>() {};

  /** Properties of a task's message, which are sent as headers here. */
  private static final String PRIORITY = "warren_priority";

  private static final String DELIVERY = "warren_delivery";
  private static final String REPLY_TO = "warren_reply_to";

  private final WireFormat wire;
  private final ItemFrames items;

  /**
   * Has no size limit: the worker has already checked the task, and numbers may get more digits
   * when written again.
   */
  private final WireFormat tasks;

  TaskFrames(WireFormat wire) {
    this.wire = wire;

    this.tasks = wire.ofAnySize();
    this.items = new ItemFrames(wire);
  }

  /** The maximum size of a child's frame. */
  static int mostBytes(int maxMessageBytes) {
    return maxMessageBytes + ENVELOPE_BYTES + LOG_BYTES;
  }

  /** Encodes a task that is to run now. */
  Frame run(TaskMessage task) {
    ChunkItems packed = ChunkItems.in(task);
    if (packed != null) {
      return items.run(task, packed);
    }
    List<TaskMessage> calls = BatchMessage.callsIn(task.args());
    if (calls != null) {
      // The limits of the batch include the defaults of the task and the worker.
      Stream<TaskMessage> limited =
          calls.stream()
              .map(call -> call.softlyLimitedTo(task.softTimeLimit()).limitedTo(task.timeLimit()));
      return new Frame(Type.BATCH, joined(limited.map(this::run).toList()));
    }
    WireMessage message =
        tasks.writeTask(task.expiringAt(null).notBefore(null).in(task.canvas().withoutFollowers()));
    Map<String, @Nullable Object> all = new LinkedHashMap<>(message.headers());
    all.put(WireFormat.LOST_ATTEMPTS, task.lostAttempts());
    all.put(PRIORITY, task.priority());
    all.put(REPLY_TO, task.replyTo());
    all.put(DELIVERY, task.delivery());
    byte[] headers = wire.mapper().writeValueAsBytes(all);
    ByteBuffer content =
        ByteBuffer.allocate(Integer.BYTES + headers.length + message.body().length);
    content.putInt(headers.length).put(headers).put(message.body());
    return new Frame(StepLine.current() == null ? Type.RUN : Type.RESUME, content.array());
  }

  /** Decodes the task in a frame, or returns the reason why that fails. */
  Decoded<TaskMessage> task(Frame run) {
    if (run.type() == Type.ITEMS) {
      return Decoded.of(items.chunk(run));
    }
    if (run.type() == Type.BATCH) {
      List<TaskMessage> calls = new ArrayList<>();
      for (Frame part : parts(Type.RUN, ByteBuffer.wrap(run.content()))) {
        Decoded<TaskMessage> call = task(part);
        if (call.value() == null) {
          return call;
        }
        calls.add(call.value());
      }
      return Decoded.of(BatchMessage.of(calls));
    }
    ByteBuffer content = ByteBuffer.wrap(run.content());
    byte[] headers = new byte[content.getInt()];
    content.get(headers);
    byte[] body = new byte[content.remaining()];
    content.get(body);
    Map<String, @Nullable Object> all = wire.mapper().readValue(headers, HEADERS);
    Decoded<TaskMessage> read =
        tasks.readTask(
            new WireMessage(
                "application/json",
                "utf-8",
                null,
                (String) all.get(REPLY_TO),
                all,
                body,
                (Integer) all.get(PRIORITY)));
    @SuppressWarnings("unchecked") // a JSON object
    Map<String, @Nullable Object> how = (Map<String, @Nullable Object>) all.get(DELIVERY);
    return read.value() == null || how == null ? read : Decoded.of(read.value().deliveredAs(how));
  }

  /** The answer to a task that cannot be decoded. */
  Frame unread(Decoded<TaskMessage> task) {
    return failed("unread", Outcome.failedAs("UnreadableTask", String.valueOf(task.detail())));
  }

  /**
   * Encodes the outcome of a task. A value that is too large, or cannot be written as JSON, becomes
   * a failure with that reason.
   */
  Frame done(TaskMessage task, Outcome outcome) {
    try {
      return switch (outcome) {
        case Outcome.Succeeded(Object result, List<LogLine> log) ->
            ChunkMessage.isItemized(task) && log.isEmpty()
                ? items.done((PackedValues) result)
                // In a list, because a reply nests the value equally deep.
                : done(outcome, wire.writeItem(Arrays.asList(result)).body());
        case Outcome.Batch(List<Outcome> each) -> batch(task, each);
        case Outcome.Replaced(List<Signature> steps) -> done(outcome, wire.writeItem(steps).body());
        case Outcome.Unsuccessful it -> failed(task.id(), it);
        case Outcome.Suspended _, ChunkOutcome _ ->
            throw new IllegalStateException("only a worker has this outcome: " + outcome);
      };
    } catch (EncodingException e) {
      String type =
          outcome instanceof Outcome.Replaced ? "ArgumentsNotEncodable" : "ResultNotEncodable";
      return done(
          task, Outcome.failedAs(type, String.valueOf(e.getMessage())).withLog(outcome.log()));
    }
  }

  private Frame batch(TaskMessage task, List<Outcome> each) {
    List<TaskMessage> calls = Objects.requireNonNull(BatchMessage.callsIn(task.args()));
    List<Frame> parts =
        IntStream.range(0, calls.size()).mapToObj(i -> done(calls.get(i), each.get(i))).toList();
    return parts.stream().mapToLong(part -> part.content().length).sum() <= MAX_BATCH_BYTES / 2
        ? done(new Outcome.Batch(each), joined(parts))
        : done(
            task,
            Outcome.failedAs(
                "ResultNotEncodable",
                "the results of one batch exceed 512 MiB; lower the size in its @Batch"));
  }

  private Frame failed(String id, Outcome.Unsuccessful outcome) {
    ReplyMessage reply =
        new ReplyMessage(
            id,
            TaskStatus.FAILURE,
            outcome.failure().details(),
            outcome.error(),
            null,
            0,
            null,
            null);
    return done(outcome, wire.writeReplyOrFailure(reply, id).body());
  }

  private Frame done(Outcome outcome, byte[] body) {
    long wait = outcome instanceof Outcome.Retry retry ? retry.after().toNanos() : 0;
    byte[] log = outcome.log().isEmpty() ? new byte[0] : lines(outcome.log()).content();
    ByteBuffer content = ByteBuffer.allocate(HEAD_BYTES + log.length + body.length);
    content.put((byte) CASES.indexOf(outcome.getClass())).putLong(wait);
    return new Frame(Type.DONE, content.putInt(log.length).put(log).put(body).array());
  }

  /** Decodes the outcome of a task. */
  Outcome outcome(TaskMessage task, Frame done) throws IOException {
    if (done.type() == Type.ITEMS_DONE) {
      return items.outcome(done);
    }
    ByteBuffer content = ByteBuffer.wrap(done.content());
    Class<?> type = CASES.get(content.get());
    Duration wait = Duration.ofNanos(content.getLong());
    byte[] lines = new byte[content.getInt()];
    content.get(lines);
    List<LogLine> log = lines(new Frame(Type.LINES, lines));
    if (type == Outcome.Succeeded.class) {
      return new Outcome.Succeeded(value(task, content), log);
    }
    if (type == Outcome.Batch.class) {
      List<Frame> parts = parts(Type.DONE, content);
      List<Outcome> each = new ArrayList<>();
      for (TaskMessage call : Objects.requireNonNull(BatchMessage.callsIn(task.args()))) {
        each.add(outcome(call, parts.get(each.size())));
      }
      return new Outcome.Batch(each);
    }
    byte[] body = new byte[content.remaining()];
    content.get(body);
    if (type == Outcome.Replaced.class) {
      return new Outcome.Replaced(
          wire.mapper()
              .readTree(body)
              .valueStream()
              .map(step -> Objects.requireNonNull(WireFormat.readSignature(step).value()))
              .toList());
    }
    Decoded<ReplyMessage> decoded =
        wire.readReply(new WireMessage("application/json", "utf-8", null, null, Map.of(), body));
    ReplyMessage reply = decoded.value();
    if (reply == null || reply.error() == null) {
      throw new IOException("not an outcome: " + decoded.detail());
    }
    Failure failure = Failure.read(reply.error(), reply.result());
    return (type == Outcome.Retry.class
            ? new Outcome.Retry(failure, wait)
            : Objects.requireNonNull(FAILURES.get(type)).apply(failure))
        .withLog(log);
  }

  /**
   * The element of the list in a frame, as raw JSON. The JSON is parsed only if follow-up tasks get
   * the value as an argument, where it is nested deeper.
   */
  private Object value(TaskMessage task, ByteBuffer list) {
    String json =
        new String(list.array(), list.position() + 1, list.remaining() - 2, StandardCharsets.UTF_8);
    return task.canvas().isFollowed() ? wire.mapper().readTree(json) : new RawValue(json);
  }

  private static byte[] joined(List<Frame> parts) {
    ByteBuffer all =
        ByteBuffer.allocate(
            parts.stream().mapToInt(part -> Integer.BYTES + part.content().length).sum());
    parts.forEach(part -> all.putInt(part.content().length).put(part.content()));
    return all.array();
  }

  private static List<Frame> parts(Type type, ByteBuffer joined) {
    List<Frame> parts = new ArrayList<>();
    while (joined.hasRemaining()) {
      byte[] content = new byte[Math.min(joined.getInt(), joined.remaining())];
      joined.get(content);
      parts.add(new Frame(type, content));
    }
    return parts;
  }

  /** Asks for the log of a task. */
  static Frame log(String id) {
    return new Frame(Type.LOG, id.getBytes(StandardCharsets.UTF_8));
  }

  /** The id of the task whose log is wanted. */
  static String id(Frame log) {
    return new String(log.content(), StandardCharsets.UTF_8);
  }

  /** Encodes what a task has logged. */
  Frame lines(List<LogLine> log) {
    return new Frame(Type.LINES, wire.mapper().writeValueAsBytes(log));
  }

  /** Decodes what a task has logged; no content is no lines. */
  List<LogLine> lines(Frame lines) {
    return lines.content().length == 0
        ? List.of()
        : LogLine.list(wire.mapper().readTree(lines.content()));
  }

  static Frame progress(Progress progress) {
    ByteBuffer content = ByteBuffer.allocate(2 * Long.BYTES);
    content.putLong(progress.current()).putLong(progress.total());
    return new Frame(Type.PROGRESS, content.array());
  }

  static Progress progress(Frame frame) {
    ByteBuffer content = ByteBuffer.wrap(frame.content());
    return new Progress(content.getLong(), content.getLong());
  }
}
