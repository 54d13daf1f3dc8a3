package dev.warren.worker.process;

import dev.warren.Progress;
import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.ChunkItems;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.LogLine;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.PackedValues;
import dev.warren.wire.codec.WireMessage;
import dev.warren.worker.execute.BatchMessage;
import dev.warren.worker.execute.Outcome;
import dev.warren.worker.execute.StepLine;
import dev.warren.worker.process.Frame.Type;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  private static final long NO_WAIT = -1;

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
    TaskError error = new TaskError("UnreadableTask", String.valueOf(task.detail()), null);
    byte[] body = wire.writeReply(failure("unread", null, error), "").body();
    return done(new Outcome(Outcome.Kind.FAILED, null, error), body);
  }

  /**
   * Encodes the outcome of a task. A value that is too large, or cannot be written as JSON, becomes
   * a failure with that reason.
   */
  Frame done(TaskMessage task, Outcome outcome) {
    if (outcome.kind() == Outcome.Kind.SUCCEEDED
        && ChunkMessage.isItemized(task)
        && outcome.log().isEmpty()) {
      return items.done((PackedValues) outcome.value());
    }
    List<TaskMessage> calls = BatchMessage.callsIn(task.args());
    if (calls != null && outcome.value() instanceof BatchMessage.Outcomes each) {
      byte[] all =
          joined(
              IntStream.range(0, calls.size())
                  .mapToObj(i -> done(calls.get(i), each.ofCalls().get(i)))
                  .toList());
      return all.length <= wire.maxMessageBytes()
          ? done(outcome, all)
          : done(task, Outcome.failedAs("ResultNotEncodable", "the results fit no frame"));
    }
    if (outcome.kind() == Outcome.Kind.SUCCEEDED) {
      try {
        // In a list, because a reply nests the value equally deep.
        return done(outcome, wire.writeItem(Arrays.asList(outcome.value())).body());
      } catch (EncodingException e) {
        TaskError error = new TaskError("ResultNotEncodable", String.valueOf(e.getMessage()), null);
        return done(
            task, new Outcome(Outcome.Kind.FAILED, outcome.value(), error).withLog(outcome.log()));
      }
    }
    ReplyMessage reply = failure(task.id(), outcome.value(), outcome.error());
    return done(outcome, wire.writeReplyOrFailure(reply, task.id()).body());
  }

  private static ReplyMessage failure(
      String id, @Nullable Object partial, @Nullable TaskError error) {
    return new ReplyMessage(id, TaskStatus.FAILURE, partial, error, null, 0, null, null);
  }

  private Frame done(Outcome outcome, byte[] body) {
    Duration wait = outcome.retryAfter();
    byte[] log = outcome.log().isEmpty() ? new byte[0] : lines(outcome.log()).content();
    ByteBuffer content = ByteBuffer.allocate(HEAD_BYTES + log.length + body.length);
    content.put((byte) outcome.kind().ordinal()).putLong(wait == null ? NO_WAIT : wait.toNanos());
    return new Frame(Type.DONE, content.putInt(log.length).put(log).put(body).array());
  }

  /** Decodes the outcome of a task. */
  Outcome outcome(TaskMessage task, Frame done) throws IOException {
    if (done.type() == Type.ITEMS_DONE) {
      return items.outcome(done);
    }
    ByteBuffer content = ByteBuffer.wrap(done.content());
    Outcome.Kind kind = Outcome.Kind.values()[content.get()];
    long wait = content.getLong();
    byte[] lines = new byte[content.getInt()];
    content.get(lines);
    List<LogLine> log = lines(new Frame(Type.LINES, lines));
    List<TaskMessage> calls = BatchMessage.callsIn(task.args());
    if (kind == Outcome.Kind.SUCCEEDED && calls != null) {
      List<Frame> parts = parts(Type.DONE, content);
      List<Outcome> each = new ArrayList<>();
      for (TaskMessage call : calls) {
        each.add(outcome(call, parts.get(each.size())));
      }
      return new Outcome(kind, new BatchMessage.Outcomes(each), null);
    }
    if (kind == Outcome.Kind.SUCCEEDED) {
      return new Outcome(kind, value(task, content), null).withLog(log);
    }
    byte[] body = new byte[content.remaining()];
    content.get(body);
    Decoded<ReplyMessage> reply =
        wire.readReply(new WireMessage("application/json", "utf-8", null, null, Map.of(), body));
    if (reply.value() == null) {
      throw new IOException("not an outcome: " + reply.detail());
    }
    ReplyMessage value = reply.value();
    return new Outcome(
        kind, value.result(), value.error(), wait == NO_WAIT ? null : Duration.ofNanos(wait), log);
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
