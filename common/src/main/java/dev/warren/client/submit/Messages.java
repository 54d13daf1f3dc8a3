package dev.warren.client.submit;

import dev.warren.Chain;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.wire.CallClock;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.codec.CheckedValue;
import dev.warren.wire.codec.StyledValue;
import dev.warren.wire.codec.StyledValue.Style;
import dev.warren.wire.codec.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts calls to messages of their own, or to steps in the message of another task. */
public final class Messages {

  private static final double NANOS_OF_A_SECOND = 1e9;

  private Messages() {}

  /** Returns the message of a call whose countdown begins now. */
  public static TaskMessage of(String id, TaskCall<?> call, CallClock clock) {
    return withOptions(
        TaskMessage.of(id, call.task().name(), args(call), kwargs(call)), call, clock);
  }

  /** Returns the positional arguments of a call, as they are to be written. */
  public static List<? extends @Nullable Object> args(TaskCall<?> call) {
    return args(call.task(), call.args());
  }

  /** As above, also for an item of a {@code starmap}. */
  static List<? extends @Nullable Object> args(
      TaskRef<?> task, List<? extends @Nullable Object> args) {
    List<@Nullable Object> written = new ArrayList<>(args.size());
    args.forEach(value -> written.add(argument(task, written.size(), value)));
    return written;
  }

  /** Returns one positional argument, as it is to be written. */
  public static @Nullable Object argument(TaskRef<?> task, int index, @Nullable Object value) {
    return value instanceof Snapshots.Written written
        ? written.json()
        : styled(task, CheckedValue.of(value, task.parameterType(index)));
  }

  private static @Nullable Object styled(TaskRef<?> task, @Nullable Object checked) {
    return task.isTyped() ? StyledValue.of(checked, Style.ZONES) : checked;
  }

  /** Returns the keyword arguments of a call, as they are to be written. */
  public static Map<String, @Nullable Object> kwargs(TaskCall<?> call) {
    Map<String, @Nullable Object> written = new LinkedHashMap<>(call.kwargs());
    written.replaceAll((name, value) ->
        value instanceof Snapshots.Written copy ? copy.json() : CheckedValue.of(value, null));
    return written;
  }

  /** Returns a message with the options of a call. */
  static TaskMessage withOptions(TaskMessage message, TaskCall<?> call, CallClock clock) {
    requireDirect(call);
    TaskMessage task =
        timed(
            call.headers().isEmpty() ? message : message.withHeaders(headers(call)),
            call,
            clock.eta(call));
    return call.followUp() == null ? task : task.in(task.canvas().withErrbacks(errbacks(call)));
  }

  static List<Signature> errbacks(TaskCall<?> call) {
    TaskCall<?> followUp = call.followUp();
    return followUp == null
        ? List.of()
        : List.of(following(null, new Chain.Link(followUp, false), followUp.queue(), null));
  }

  /** Returns a message with an earliest start, and the expiry, limits and priority of a call. */
  public static TaskMessage timed(TaskMessage message, TaskCall<?> call, @Nullable Instant eta) {
    return message
        .expiringAt(call.expires())
        .notBefore(eta)
        .softlyLimitedTo(call.softTimeLimit())
        .withPriority(call.priority())
        .limitedTo(call.timeLimit());
  }

  /**
   * Returns a step of a chain, for the message of another task.
   *
   * @param id null if the sender of the step chooses an id
   * @param queue null for the queue of the previous task
   * @param replyTo null for no reply
   */
  public static Signature following(
      @Nullable String id, Chain.Link link, @Nullable String queue, @Nullable String replyTo) {
    TaskCall<?> call = link.call();
    requireDirect(call);
    Map<String, @Nullable Object> options = new LinkedHashMap<>();
    Map<String, @Nullable Object> headers = headers(call);
    if (replyTo == null
        && mayHaveFields(call)) { // else the reply queue tells that Java has made the call
      headers.put(CustomHeaders.FROM_JAVA, true);
    }
    options.put("headers", headers.isEmpty() ? null : headers);
    options.put("task_id", id);
    options.put("reply_to", replyTo);
    options.put("queue", queue);
    options.put("eta", call.eta() == null ? null : Timestamps.forCelery(call.eta()));
    options.put("countdown", seconds(call.countdown()));
    options.put("expires", call.expires() == null ? null : Timestamps.forCelery(call.expires()));
    options.put("soft_time_limit", seconds(call.softTimeLimit()));
    options.put("time_limit", seconds(call.timeLimit()));
    options.put("priority", call.priority());
    options.put("link_error", call.followUp() == null ? null : errbacks(call));
    options.values().removeIf(Objects::isNull);
    return new Signature(
        call.task().name(), args(call), kwargs(call), options, null, !link.takesResult());
  }

  private static boolean mayHaveFields(TaskCall<?> call) {
    return Stream.concat(call.args().stream(), call.kwargs().values().stream())
        .anyMatch(value -> value != null && !(value instanceof String || value instanceof Number));
  }

  /**
   * Returns the headers of a call.
   *
   * @throws IllegalArgumentException if the protocol uses one of the names
   */
  public static Map<String, @Nullable Object> headers(TaskCall<?> call) {
    for (String name : call.headers().keySet()) {
      if (!CustomHeaders.isFree(name)) {
        throw new IllegalArgumentException(
            "the header '%s' belongs to the protocol; choose another name".formatted(name));
      }
    }
    return new LinkedHashMap<>(call.headers());
  }

  private static void requireDirect(TaskCall<?> call) {
    if (!call.storedOptions().isEmpty() || call.id() != null || call.idempotencyKey() != null) {
      throw new IllegalArgumentException(
          "the call of %s has %s, which only a stored task can have; use StoredTasks.enqueue. A pool takes its retries from @Task(maxRetries = …)"
              .formatted(
                  call.task(),
                  call.storedOptions().isEmpty()
                      ? "an id or an idempotency key"
                      : call.storedOptions().keySet()));
    }
  }

  private static @Nullable Double seconds(@Nullable Duration limit) {
    return limit == null ? null : limit.toSeconds() + limit.getNano() / NANOS_OF_A_SECOND;
  }
}
