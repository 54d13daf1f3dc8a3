package dev.warren.wire;

import dev.warren.wire.celery.Canvas;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A task, as {@link WireFormat} writes and reads it. Values of {@code args} and {@code kwargs} are
 * any objects that Jackson can write; {@code JsonNode}s when read.
 *
 * @param id the task's id; a UUID in all tasks that Warren sends
 * @param task the registered name
 * @param args positional arguments
 * @param kwargs keyword arguments
 * @param replyTo the queue for the reply, or null for none
 * @param correlationId the correlation id of the reply; the task's id by default
 * @param retries how many earlier attempts were retried
 * @param expires the task must not run after this timestamp; or null
 * @param ignoreResult whether the caller wants no reply
 * @param trackStarted whether the caller wants a STARTED reply (header {@code
 *     warren_track_started})
 * @param unknownSince when a worker first found that it does not know this task, or null (header
 *     {@code warren_unknown_since})
 * @param wantsPartial whether a failed chunk reports the values of the items before the failing one
 *     (header {@code warren_partial})
 * @param lostAttempts how many earlier attempts lost their worker (header {@code
 *     warren_lost_attempts})
 * @param softTimeLimit how long an attempt may run before the worker interrupts it, or null; longer
 *     than zero (header {@code timelimit}, together with {@code timeLimit})
 * @param timeLimit how long an attempt may run before it fails, or null; longer than zero
 * @param eta the task must not run before this timestamp; or null
 * @param priority 0 to 255; in a queue with priorities, tasks with a higher priority go first. Null
 *     counts as 0
 * @param bundledReplies whether the receiver of the reply understands a {@link CoalescedReplies}
 *     (header {@code warren_bundled_replies})
 * @param canvas the task's place among other tasks, and the tasks that follow
 * @param delivery properties of the delivery, with the names of Celery's request
 * @param headers additional headers of the caller
 */
public record TaskMessage(
    String id,
    String task,
    List<? extends @Nullable Object> args,
    Map<String, ? extends @Nullable Object> kwargs,
    @Nullable String replyTo,
    String correlationId,
    int retries,
    @Nullable Instant expires,
    boolean ignoreResult,
    boolean trackStarted,
    @Nullable Instant unknownSince,
    boolean wantsPartial,
    int lostAttempts,
    @Nullable Duration softTimeLimit,
    @Nullable Duration timeLimit,
    @Nullable Instant eta,
    @Nullable Integer priority,
    boolean bundledReplies,
    Canvas canvas,
    Map<String, @Nullable Object> delivery,
    Map<String, @Nullable Object> headers) {

  private static final int HIGHEST_PRIORITY = 255;

  /** Checks values that would be invalid in a message. */
  public TaskMessage {
    requirePositive("soft time limit", softTimeLimit);
    requirePositive("time limit", timeLimit);
    if (priority != null && (priority < 0 || priority > HIGHEST_PRIORITY)) {
      throw new IllegalArgumentException("a priority is 0 to 255: " + priority);
    }
  }

  private static void requirePositive(String what, @Nullable Duration limit) {
    if (limit != null && (limit.isNegative() || limit.isZero())) {
      throw new IllegalArgumentException("a " + what + " is longer than 0: " + limit);
    }
  }

  /** Returns a new task. */
  public static TaskMessage of(
      String id,
      String task,
      List<? extends @Nullable Object> args,
      Map<String, ? extends @Nullable Object> kwargs) {
    return new TaskMessage(
        id,
        task,
        args,
        kwargs,
        null,
        id,
        0,
        null,
        false,
        false,
        null,
        false,
        0,
        null,
        null,
        null,
        null,
        false,
        Canvas.NONE,
        Map.of(),
        Map.of());
  }

  /** Returns this task with another queue for the reply. */
  public TaskMessage replyingTo(String queue) {
    return with(copy -> copy.replyTo = queue);
  }

  /** Returns this task for a receiver that understands several replies in one message. */
  public TaskMessage bundlingReplies() {
    return with(copy -> copy.bundledReplies = true);
  }

  /** Returns this task with another expiry. */
  public TaskMessage expiringAt(@Nullable Instant timestamp) {
    return Objects.equals(expires, timestamp) ? this : with(copy -> copy.expires = timestamp);
  }

  /** Returns this task with another earliest start. */
  public TaskMessage notBefore(@Nullable Instant timestamp) {
    return Objects.equals(eta, timestamp) ? this : with(copy -> copy.eta = timestamp);
  }

  /** Returns this task with a request for a STARTED reply. */
  public TaskMessage trackingStart() {
    return with(copy -> copy.trackStarted = true);
  }

  /** Returns this chunk with a request for the values of the items before a failing one. */
  public TaskMessage wantingPartial() {
    return with(copy -> copy.wantsPartial = true);
  }

  /** Returns this task with another hard time limit. */
  public TaskMessage limitedTo(@Nullable Duration limit) {
    return Objects.equals(timeLimit, limit) ? this : with(copy -> copy.timeLimit = limit);
  }

  /** Returns this task with another soft time limit. */
  public TaskMessage softlyLimitedTo(@Nullable Duration limit) {
    return Objects.equals(softTimeLimit, limit) ? this : with(copy -> copy.softTimeLimit = limit);
  }

  /** Returns this task with a priority of 0 to 255, or none. */
  public TaskMessage withPriority(@Nullable Integer newPriority) {
    return Objects.equals(priority, newPriority) ? this : with(copy -> copy.priority = newPriority);
  }

  /** Returns a call of another task in place of this one. */
  public TaskMessage calling(
      String otherTask,
      List<? extends @Nullable Object> itsArgs,
      Map<String, ? extends @Nullable Object> itsKwargs) {
    Copy copy = new Copy();
    copy.task = otherTask;
    copy.args = itsArgs;
    copy.kwargs = itsKwargs;
    return copy.message();
  }

  /** Returns a call with its own id, and all else as this task has it. */
  public TaskMessage asCall(String itsId, String itsTask, List<JsonNode> itsArgs) {
    Copy copy = new Copy();
    copy.id = itsId;
    copy.correlationId = itsId;
    copy.task = itsTask;
    copy.args = itsArgs;
    return copy.message();
  }

  /** Returns this task with another canvas. */
  public TaskMessage in(Canvas newCanvas) {
    return with(copy -> copy.canvas = newCanvas);
  }

  /** Returns this task with other headers of the caller. */
  public TaskMessage withHeaders(Map<String, @Nullable Object> newHeaders) {
    return with(copy -> copy.headers = newHeaders);
  }

  /** Returns this task with one header added or replaced. */
  public TaskMessage withHeader(String name, Object value) {
    Map<String, @Nullable Object> all = new LinkedHashMap<>(headers);
    all.put(name, value);
    return withHeaders(all);
  }

  /** Returns this task with the properties of its delivery. */
  public TaskMessage deliveredAs(Map<String, @Nullable Object> how) {
    return with(copy -> copy.delivery = how);
  }

  /** Returns this task with another number of retries. */
  public TaskMessage retriedTimes(int times) {
    return with(copy -> copy.retries = times);
  }

  /** Returns this task with another number of lost attempts. */
  public TaskMessage withLostAttempts(int count) {
    return with(copy -> copy.lostAttempts = count);
  }

  private TaskMessage with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.message();
  }

  /** A modifiable copy of a task's variable fields. */
  private final class Copy {
    String id = id();
    String correlationId = correlationId();
    String task = task();
    List<? extends @Nullable Object> args = args();
    Map<String, ? extends @Nullable Object> kwargs = kwargs();
    @Nullable String replyTo = replyTo();
    int retries = retries();
    int lostAttempts = lostAttempts();
    @Nullable Instant expires = expires();
    boolean trackStarted = trackStarted();
    boolean wantsPartial = wantsPartial();
    @Nullable Duration softTimeLimit = softTimeLimit();
    @Nullable Duration timeLimit = timeLimit();
    @Nullable Instant eta = eta();
    @Nullable Integer priority = priority();
    boolean bundledReplies = bundledReplies();
    Canvas canvas = canvas();
    Map<String, @Nullable Object> delivery = delivery();
    Map<String, @Nullable Object> headers = headers();

    TaskMessage message() {
      return new TaskMessage(
          id,
          task,
          args,
          kwargs,
          replyTo,
          correlationId,
          retries,
          expires,
          ignoreResult,
          trackStarted,
          unknownSince,
          wantsPartial,
          lostAttempts,
          softTimeLimit,
          timeLimit,
          eta,
          priority,
          bundledReplies,
          canvas,
          delivery,
          headers);
    }
  }

  /** Returns the number of this attempt; 1 is the first. */
  public int attempt() {
    int earlier =
        headers.get(RetryBudget.EARLIER_ATTEMPTS) instanceof Integer count ? Math.max(0, count) : 0;
    return (int) Math.min(Integer.MAX_VALUE, 1L + earlier + retries + lostAttempts);
  }

  /** Returns whether the caller wants a reply. */
  public boolean wantsReply() {
    return replyTo != null && !replyTo.isEmpty() && !ignoreResult;
  }
}
