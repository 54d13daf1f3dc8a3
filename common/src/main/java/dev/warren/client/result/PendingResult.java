package dev.warren.client.result;

import dev.warren.Callbacks;
import dev.warren.Progress;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.WarrenException.WorkerLostException;
import dev.warren.concurrent.TaskWaits;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.Payloads;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.ValueReader;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
  private volatile boolean isOnBroker = true; // written before the queue
  private volatile boolean keepsBlobs; // written before a task of the whole is sent
  private volatile boolean isDecoding; // written by the reply thread
  private volatile @Nullable Reader<R> own; // written before the task is sent
  private volatile List<PendingResult<?>> parts = List.of(); // written before a part is sent

  /** Reads the replies of a chunk. */
  public interface Reader<R> {
    /** Returns the value of the handle for the result of the last reply. */
    R read(@Nullable Object result);

    /**
     * Takes the result of a progress reply.
     *
     * @param mayBlock whether decoding its values needs a blob store
     */
    void progressed(@Nullable Object result, boolean mayBlock);
  }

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
    TaskWaits.made(future(), this::queue);
  }

  public void isReadBy(Reader<R> reader) {
    own = reader;
  }

  /** Returns the latest reply; null if there was none. */
  public @Nullable ReplyMessage latest() {
    return latest;
  }

  /** Names the tasks that run before this one, in a chain or a chord. */
  public void follows(List<PendingResult<?>> earlier) {
    parts = earlier;
  }

  @Override
  protected Set<String> awaitedQueues() {
    return Stream.concat(parts.stream(), Stream.of(this))
        .filter(part -> !part.hasEnded())
        .flatMap(part -> Stream.ofNullable(part.queue))
        .collect(Collectors.toSet());
  }

  // --- blobs -----------------------------------------------------------------------------------

  /** Makes this a task of a chain or a chord, whose blobs stay until that has succeeded. */
  public void isPartOf(PendingResult<?> last) {
    whole = last;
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
      reader.discardAfter(last.future(), () -> last.keepsBlobs, blobs);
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

  /** Records that the task is in a queue on this machine, where none gets lost. */
  public void acceptedByPort(String taskQueue) {
    isOnBroker = false;
    Objects.requireNonNullElse(whole, this).isOnBroker = false;
    acceptedBy(taskQueue);
  }

  /** Returns whether the search for lost tasks has to look after this one. */
  boolean isOnBroker() {
    PendingResult<?> last = whole;
    return isOnBroker && (last == null || last.isOnBroker);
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
      case PROGRESS -> progressed(reply.result());
      case STARTED, RETRY -> {}
    }
  }

  private void progressed(@Nullable Object result) {
    Reader<R> chunk = own;
    if (chunk != null) {
      chunk.progressed(result, result instanceof JsonNode json && reader.payloads().mayBlock(json));
    } else if (result instanceof JsonNode json) {
      progress = new Progress(json.path("current").asLong(0), json.path("total").asLong(0));
    }
  }

  private void succeedWith(@Nullable Object value) {
    Reader<R> chunk = own;
    R bound;
    try {
      bound =
          chunk != null ? chunk.read(value) : value instanceof JsonNode json ? bind(json) : null;
    } catch (RuntimeException | Error e) { // the result type's own code may throw anything
      fail(unreadable(e));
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

  /** Returns the failure for what the reading of a result has thrown. */
  public EncodingException unreadable(Throwable thrown) {
    String why =
        thrown instanceof EncodingException
            ? "cannot be read: " + thrown.getMessage()
            : "is not a %s: %s"
                .formatted(
                    resultType.toCanonical(),
                    thrown instanceof ValueReader.MisfitException ? thrown.getMessage() : thrown);
    return new EncodingException(
        "the result of task %s (%s) %s".formatted(id(), task, why), thrown);
  }

  /** Returns the exception for the error of a task. */
  public static WarrenException failure(String id, boolean isRevoked, @Nullable TaskError error) {
    if (error == null) {
      return new TaskFailedException(id, "Exception", "", null);
    }
    return switch (error.type()) {
      case TaskError.WORKER_LOST -> new WorkerLostException(id, error.message());
      case TaskError.WARREN_CLOSED ->
          new PoolClosedException("closed before task " + id + " had a result; " + error.message());
      case IntakeFormat.REFUSED -> new TaskRefusedException(id, error.message());
      default ->
          isRevoked
              ? new TaskRevokedException(id, error.message())
              : new TaskFailedException(id, error.type(), error.message(), error.trace());
    };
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

  @Override
  protected String whereabouts() {
    return "task %s (%s) %s".formatted(id(), task, state());
  }

  private String state() {
    ReplyMessage reply = latest;
    if (reply == null) {
      return isAccepted() ? "waits in the queue or runs" : "is not in its queue yet";
    }
    TaskError error = reply.error();
    return "is "
        + reply.status()
        + (error == null ? "" : ": " + error.type() + ": " + error.message())
        + (reply.worker() == null ? "" : " on " + reply.worker());
  }
}
