package dev.warren.client.submit;

import dev.warren.Callbacks;
import dev.warren.TaskRef;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.WorkerLostException;
import dev.warren.client.result.FutureResult;
import dev.warren.client.result.PendingResult;
import dev.warren.client.result.ResultReader;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.codec.PackedValues;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;

/**
 * One chunk on its way, which turns the replies into the outcomes of its items. Thread-safe.
 *
 * <ul>
 *   <li>K1: The chunk answers for a range of its items, which only shrinks. So each item ends or is
 *       sent again once, also if the chunk runs twice.
 *   <li>K2: After an abnormal end, the unfinished items go on as chunks of one. The ordinary rules
 *       of tasks then find the one at fault.
 * </ul>
 */
final class SentChunk implements PendingResult.Reader<SentChunk.Bound> {
  /** A report with its values bound. A value that does not fit is its {@link Unfit}. */
  record Bound(ChunkReport report, List<@Nullable Object> values, boolean hasUnfit) {}

  private record Unfit(WarrenException why) {}

  private final ChunkSender sender;
  private final Piece piece;
  private final int bytes;
  private final @Nullable PackedValues buffer; // null unless the next chunk may use it
  private final JavaType type;
  private final ResultReader reader;
  private final PendingResult<Bound> handle;
  private final long sentAt = System.nanoTime();

  private int from; // guarded by this, as is the next
  private int to;

  SentChunk(
      ChunkSender sender, PoolTasks tasks, TaskRef<?> task, Piece piece, EncodedCall message) {
    this.sender = sender;
    this.piece = piece;
    this.bytes = message.bytes();
    // A child gets a copy, whereas a task in a thread may keep a view of its arguments.
    this.buffer = tasks.processes() == null ? null : message.packedValues();
    this.type = task.resultType();
    this.reader = tasks.client().results();
    this.handle = tasks.handle(message.task(), type, Callbacks.none());
    this.to = piece.size();
    handle.silentUntil(message.task().eta());
  }

  PendingResult<Bound> handle() {
    return handle;
  }

  int size() {
    return piece.size();
  }

  int bytes() {
    return bytes;
  }

  /** Begins to tell the sender what happens. Call it before the chunk is published. */
  void follow() {
    handle.isReadBy(this);
    var _ = handle.acceptedFuture().whenComplete((done, failure) -> sender.hasLeft());
    var ignored = handle.future().whenComplete(this::ended);
  }

  @Override
  public Bound read(@Nullable Object result) {
    ChunkReport report =
        piece.size() == 1
            ? new ChunkReport(0, List.of(single(result)), 1, ChunkReport.Rest.TOGETHER, null)
            : ChunkReport.of(result);
    if (report == null || (result instanceof ArrayNode all && size() > 1 && all.size() != size())) {
      throw new EncodingException("it is no list of %d values".formatted(size()), null);
    }
    sender.weigh(report.values());
    List<@Nullable Object> numbers = reader.bindNumbers(report.values(), type);
    if (numbers != null) {
      return new Bound(report, numbers, false);
    }
    List<@Nullable Object> values = new ArrayList<>(report.values().size());
    boolean hasUnfit = false;
    for (JsonNode json : report.values()) {
      Object value = bind(json);
      hasUnfit |= value instanceof Unfit;
      values.add(value);
    }
    return new Bound(report, values, hasUnfit);
  }

  private static JsonNode single(@Nullable Object result) {
    return result instanceof JsonNode json ? json : NullNode.getInstance();
  }

  private @Nullable Object bind(JsonNode value) {
    try {
      return reader.bind(value, type);
    } catch (RuntimeException | Error e) { // the result type's own code may throw anything
      return new Unfit(handle.unreadable(e));
    }
  }

  @Override
  public void progressed(@Nullable Object result, boolean mayBlock) {
    ChunkReport report =
        size() > 1 && !(result instanceof ArrayNode) ? ChunkReport.of(result) : null;
    if (report != null) {
      apply(mayBlock ? new Bound(report, List.of(), false) : read(result));
    }
  }

  private void ended(@Nullable Bound last, @Nullable Throwable thrown) {
    ReplyMessage reply = handle.latest();
    Instant startedAt = reply == null ? null : reply.startedAt();
    Instant doneAt = reply == null ? null : reply.doneAt();
    if (reply != null && reply.status() == TaskStatus.SUCCESS && doneAt == null) {
      sender.metCelery();
    }
    int ran = 0;
    if (last != null) {
      if (buffer != null) { // after a failure, as by a cancel, a slot may still read it
        sender.reuse(buffer);
      }
      apply(last);
      ran = Math.min(size(), last.report.kept());
      endItemAfter(last.report);
      sender.sendAgain(takeRest(0, last.report.rest() != ChunkReport.Rest.TOGETHER));
    } else {
      failed(FutureResult.failureOf(Objects.requireNonNull(thrown)));
    }
    long onItsWay = System.nanoTime() - sentAt;
    long running =
        startedAt == null || doneAt == null
            ? onItsWay
            : Duration.between(startedAt, doneAt).toNanos();
    sender.ended(this, piece.resumes() == null ? ran : 0, running, onItsWay - running);
  }

  private void failed(WarrenException failure) {
    boolean isAbnormal =
        failure instanceof WorkerLostException
            || (failure instanceof TaskFailedException failed
                && new TaskError(failed.remoteType(), "", null).exceedsTimeLimit());
    if (isAbnormal && size() > 1) {
      sender.sendAgain(takeRest(0, true)); // K2
    } else {
      sender.failAll(takeRest(0, false), failure);
    }
  }

  private void apply(Bound bound) {
    ChunkReport report = bound.report;
    if (report.rest() == ChunkReport.Rest.ALWAYS_APART) {
      sender.keepApart();
    }
    sender.sendAgain(takeRest(report.kept(), report.rest() != ChunkReport.Rest.TOGETHER));
    int first;
    int end;
    synchronized (this) {
      first = from;
      end = report.from() > from ? from : Math.min(to, report.from() + bound.values.size());
      from = Math.max(from, end);
    }
    if (!bound.hasUnfit) {
      pass(bound, first, end);
      return;
    }
    int begin = first;
    for (int place = first; place <= end; place++) {
      Object value = place < end ? bound.values.get(place - report.from()) : null;
      if (place == end || value instanceof Unfit) {
        pass(bound, begin, place);
        begin = place + 1;
      }
      if (value instanceof Unfit unfit) {
        sender.failAll(piece.part(place, place + 1, false), unfit.why);
      }
    }
  }

  private void pass(Bound bound, int begin, int end) {
    int offset = bound.report.from();
    if (begin < end) {
      boolean isAll = end - begin == bound.values.size();
      sender.succeeded(
          piece.first() + begin,
          isAll ? bound.values : bound.values.subList(begin - offset, end - offset));
    }
  }

  /** Fails the item behind the values of a report, or sends it for its next attempt. */
  private void endItemAfter(ChunkReport report) {
    ChunkReport.ItemEnd end = report.next();
    int place = report.from() + report.values().size();
    synchronized (this) {
      if (end == null || place != from || from >= to) {
        return;
      }
      from++;
    }
    if (end.fate() == ChunkReport.Fate.FAILED) {
      sender.failAll(
          piece.part(place, place + 1, false),
          PendingResult.failure(handle.id(), false, end.error()));
    } else {
      sender.sendAgain(piece.resumed(place, end));
    }
  }

  /** Gives up the unfinished items from a place on. */
  private synchronized Piece takeRest(int place, boolean goesApart) {
    int end = to;
    to = Math.max(from, Math.min(to, place));
    return piece.part(to, end, goesApart);
  }
}
