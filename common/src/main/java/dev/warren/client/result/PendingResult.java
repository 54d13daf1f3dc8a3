package dev.warren.client.result;

import dev.warren.Callbacks;
import dev.warren.Progress;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.WarrenException.WorkerLostException;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.Payloads;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;

/**
 * The handle of one task, or of one chunk of a map. The first terminal reply or the first failure
 * ends the handle; later ones are ignored.
 */
public final class PendingResult<R> extends FutureResult<R> {

  /** A century, which is far from an overflow of {@link System#nanoTime()}. */
  private static final long LONGEST_QUIET = Duration.ofDays(36_525).toNanos();

  private final String task;
  private final JavaType resultType;
  private final ResultReader reader;
  private final Revoker revoker;
  private volatile @Nullable ReplyMessage latest; // written by the reply thread
  private volatile Progress progress = Progress.UNKNOWN; // written by the reply thread
  private volatile long lastSign; // written by the reply thread and by acceptedBy()
  private volatile @Nullable Long quietUntil; // written by the reply thread and at submission
  private volatile @Nullable String queue; // written once, after lastSign
  private volatile @Nullable String replyQueue; // written before the task is sent
  private volatile @Nullable PendingResult<?> whole; // written before the task is sent
  private volatile boolean keepsBlobs; // written before a task of the whole is sent
  private volatile boolean isDecoding; // written by the reply thread
  private volatile FutureResult<?> callersHandle = this; // written before the task is sent

  public PendingResult(
      String id,
      String task,
      JavaType resultType,
      ResultReader reader,
      Callbacks<? super R> callbacks,
      CallbackRunner runner,
      Revoker revoker) {
    super(id, callbacks, runner);
    this.task = task;
    this.resultType = resultType;
    this.reader = reader;
    this.revoker = revoker;
    OpenHandles.add(future(), () -> callersHandle.mayBeAwaited() ? queue : null);
  }

  /** Names the handle that the caller gets in place of this one. */
  void isAwaitedThrough(FutureResult<?> handle) {
    callersHandle = handle;
  }

  // --- blobs -----------------------------------------------------------------------------------

  /** Makes this a task of a chain or a chord, whose blobs stay until that has succeeded. */
  public void isPartOf(PendingResult<?> last) {
    whole = last;
    isAwaitedThrough(last);
  }

  /**
   * Records the task's message, so that its blobs go after the success. They stay if a task follows
   * a failure: a second delivery would miss them, fail, and start that task.
   */
  public void isSentAs(WireMessage message) {
    Payloads payloads = reader.payloads();
    if (payloads.blobs() != null) {
      if (Secrets.contains(message.body(), "\"errbacks\":[")
          || Secrets.contains(message.body(), "\"link_error\":[")) {
        Objects.requireNonNullElse(whole, this).keepsBlobs = true;
      }
      release(payloads.blobsIn(message.body()));
    }
  }

  private void release(List<String> blobs) {
    if (!blobs.isEmpty()) {
      PendingResult<?> last = Objects.requireNonNullElse(whole, this);
      var unused =
          last.future()
              .thenRun(
                  () -> {
                    if (!last.keepsBlobs) {
                      reader.discard(blobs);
                    }
                  });
    }
  }

  // --- replies ---------------------------------------------------------------------------------

  /** Sets the queue that receives the reply. */
  public void repliesTo(@Nullable String queueOfReplies) {
    replyQueue = queueOfReplies;
  }

  /** Returns the queue that receives the reply; null if unknown. */
  @Nullable String replyQueue() {
    return replyQueue;
  }

  /** Records that the broker has put the task into a queue. */
  public void acceptedBy(String taskQueue) {
    lastSign = System.nanoTime();
    queue = taskQueue;
    accepted();
  }

  /**
   * Records that no reply is expected before a timestamp. Until then, silence is no sign of a lost
   * task.
   */
  public void silentUntil(@Nullable Instant timestamp) {
    if (timestamp != null) {
      long nanos = TimeUnit.NANOSECONDS.convert(Duration.between(Instant.now(), timestamp));
      quietUntil = System.nanoTime() + Math.max(0, Math.min(nanos, LONGEST_QUIET));
    }
  }

  /**
   * Records that the previous step has ended. From now on, or from the earliest start, replies are
   * expected.
   */
  public void isNext(@Nullable Instant eta) {
    lastSign = System.nanoTime();
    quietUntil = null;
    silentUntil(eta);
    if (isDecoding) { // its reply has overtaken the result of the previous step
      silentUntil(Instant.MAX);
    }
  }

  /** Returns the queue that accepted the task, or null if none has yet. */
  @Nullable String queue() {
    return queue;
  }

  /**
   * Returns when the task was accepted or last heard of, or the end of an expected silence if that
   * is later. The value is on {@link System#nanoTime()}'s clock.
   */
  long lastSign() {
    long sign = lastSign;
    Long quiet = quietUntil;
    return quiet != null && quiet - sign > 0 ? quiet : sign;
  }

  /**
   * Returns whether the broker may hold the message back: the task has an earliest start, or is
   * being retried.
   */
  boolean mayBeDelayed() {
    ReplyMessage reply = latest;
    return quietUntil != null || (reply != null && reply.status() == TaskStatus.RETRY);
  }

  /** Records a reply. A terminal reply ends the handle. */
  void onReply(ReplyMessage reply) {
    if (isDecoding) {
      return; // the reply of a second run
    }
    lastSign = System.nanoTime();
    latest = reply;
    silentUntil(reply.dueAt());
    if (reply.status().isTerminal()) {
      accepted(); // the task has run, so the broker accepted it, even if the confirm was lost
    }
    switch (reply.status()) {
      case SUCCESS -> {
        if (reply.result() instanceof JsonNode json && reader.payloads().mayBlock(json)) {
          isDecoding = true;
          silentUntil(Instant.MAX);
          reader.later(() -> succeedWith(json));
        } else {
          succeedWith(reply.result());
        }
      }
      case FAILURE, REVOKED ->
          fail(failure(id(), reply.status() == TaskStatus.REVOKED, reply.error()));
      case PROGRESS -> progress = read(reply.result());
      case STARTED, RETRY -> {}
    }
  }

  private void succeedWith(@Nullable Object value) {
    R bound;
    try {
      bound = value instanceof JsonNode json ? bind(json) : null;
    } catch (EncodingException e) {
      fail(
          new EncodingException(
              "the result of task %s (%s) cannot be read: %s".formatted(id(), task, e.getMessage()),
              e));
      return;
    } catch (JacksonException e) {
      fail(unfit(e.getOriginalMessage(), e));
      return;
    } catch (RuntimeException | Error e) { // the result type's own code may throw anything
      fail(unfit(e.toString(), e));
      return;
    }
    if (value instanceof JsonNode json) {
      release(reader.payloads().blobsIn(json));
    }
    succeed(bound);
  }

  @SuppressWarnings("unchecked") // bound to the result type
  private @Nullable R bind(JsonNode json) {
    return (R) reader.bind(json, resultType);
  }

  private EncodingException unfit(String why, Throwable cause) {
    return new EncodingException(
        "the result of task %s (%s) is not a %s: %s"
            .formatted(id(), task, resultType.toCanonical(), why),
        cause);
  }

  /** Returns the exception for the error of a task. */
  public static WarrenException failure(String id, boolean isRevoked, @Nullable TaskError error) {
    if (error == null) {
      return new TaskFailedException(id, "Exception", "", null);
    }
    return switch (error.type()) {
      case TaskError.WORKER_LOST -> new WorkerLostException(id, error.message());
      case IntakeFormat.REFUSED -> new TaskRefusedException(id, error.message());
      default ->
          isRevoked
              ? new TaskRevokedException(id, error.message())
              : new TaskFailedException(id, error.type(), error.message(), error.trace());
    };
  }

  private Progress read(@Nullable Object value) {
    return value instanceof JsonNode json
        ? new Progress(json.path("current").asLong(0), json.path("total").asLong(0))
        : progress;
  }

  /**
   * Returns the values that a failed chunk reported for the items before the failing one.
   *
   * @return null if the chunk reported none
   */
  @Nullable R partial() {
    ReplyMessage reply = latest;
    try {
      return reply != null
              && reply.status() == TaskStatus.FAILURE
              && reply.result() instanceof JsonNode json
          ? bind(json)
          : null;
    } catch (RuntimeException | Error e) { // not such a list: the chunk reported none
      return null;
    }
  }

  /** Returns the task's name. */
  public String task() {
    return task;
  }

  // --- AsyncResult -----------------------------------------------------------------------------

  @Override
  public Progress progress() {
    return progress;
  }

  @Override
  public boolean cancel() {
    boolean first = fail(new TaskRevokedException(id(), "cancelled by its caller"));
    if (first) {
      revoker.revoke(List.of(id()));
    }
    return first;
  }

  /** Fails the handles that have not ended, and returns their ids. */
  public static List<String> failAll(
      Collection<PendingResult<?>> handles, Function<PendingResult<?>, WarrenException> why) {
    List<String> failed = new ArrayList<>();
    for (PendingResult<?> handle : handles) {
      if (handle.fail(why.apply(handle))) {
        failed.add(handle.id());
      }
    }
    return failed;
  }

  @Override
  protected String whereabouts() {
    return "task %s (%s) %s".formatted(id(), task, state());
  }

  private String state() {
    ReplyMessage reply = latest;
    if (reply == null) {
      return isAccepted() ? "waits in the queue or runs" : "is not yet taken over by the broker";
    }
    TaskError error = reply.error();
    return "is "
        + reply.status()
        + (error == null ? "" : ": " + error.type() + ": " + error.message())
        + (reply.worker() == null ? "" : " on " + reply.worker());
  }
}
