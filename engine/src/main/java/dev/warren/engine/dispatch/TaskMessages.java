package dev.warren.engine.dispatch;

import dev.warren.WarrenSettings;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.FollowUp;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.ScheduledTick;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.ItemPlace;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.Turn;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.Canvas;
import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.TypedJson;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.Life;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.Ticket;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Turns stored tasks into the calls that workers get, and into messages. Thread-safe.
 *
 * @param clock the store's time
 * @param brokerClock the time by which workers judge what has expired
 * @param epoch gives each message the store's {@link Ticket#EPOCH}
 */
public record TaskMessages(
    WireFormat wire,
    Supplier<String> replyQueue,
    String intake,
    Clock clock,
    Clock brokerClock,
    LongSupplier epoch) {

  /**
   * Clocks that differ by at most this much count as equal, because the broker reports whole
   * seconds.
   */
  private static final Duration SAME_TIME = Duration.ofSeconds(2);

  private static final Duration UNKNOWN_LOGGED_WITHIN = Duration.ofSeconds(3);
  private static final Duration LONGEST_TRACE = Duration.ofHours(1);

  /**
   * Returns the message of a task.
   *
   * @throws dev.warren.WarrenException.EncodingException if it is too large
   */
  public WireMessage of(Claim claim) {
    StoredTask task = claim.task();
    TaskOptions options = task.options();
    GroupPart part = task.part();
    TaskMessage bare =
        part == null
            ? TaskMessage.of(task.id().toString(), task.task(), List.of(), Map.of())
            : PartMessage.of(task, part, wire.mapper().readTree(claim.args()));
    TaskMessage call = withOptions(bare, task, task.attempts()).trackingStart().bundlingReplies();
    int losses = call.lostAttempts();
    WireMessage written =
        part == null ? wire.writeTask(call, claim.args(), claim.kwargs()) : wire.writeTask(call);
    Map<String, Object> more = new LinkedHashMap<>();
    if (options.eta() != null && task.attempts() == 0) {
      // lets the worker measure how long the task waits from now on
      more.put(WireFormat.DUE, options.eta().toEpochMilli());
    }
    if (task.takesTurns()) {
      more.put(Turn.HEADER, options.flow().turn().text());
    }
    Instant unknownSince = task.dueAt();
    if (unknownSince != null
        && task.state() == TaskState.RETRYING
        && task.error() != null
        && task.error().type().equals(TaskError.NOT_REGISTERED)) { // a worker has given it back
      more.put(WireFormat.UNKNOWN_SINCE, unknownSince.toString());
      if (clock.instant().isAfter(unknownSince.plus(UNKNOWN_LOGGED_WITHIN))) {
        more.put(WireFormat.UNKNOWN_REPORTED, true);
      }
    }
    if (losses > 0) {
      more.put(WireFormat.LOST_ATTEMPTS, losses);
    }
    if (options.flow().isExclusive()) {
      more.put(Ticket.CLAIM, Ticket.descendant(""));
    } else if (task.steps().isStepless()
        || claim.followsExpiredLease()
        || task.task().equals(PlanFormat.ERASE)) {
      more.put(Ticket.CLAIM, true);
    }
    long current = epoch.getAsLong();
    if (current > 0) {
      more.put(Ticket.EPOCH, current);
    }
    if (!intake.equals(WarrenSettings.DEFAULT_INTAKE)) {
      more.put(Ticket.INTAKE, intake);
    }
    if (task.steps().current() > 0) {
      more.put(Ticket.DISPATCH, task.steps().current());
    }

    return more.isEmpty() ? written : with(written, more);
  }

  private static WireMessage with(WireMessage message, Map<String, Object> more) {
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(message.headers());
    headers.putAll(more);
    return message.withHeaders(headers);
  }

  /** The caller's headers, the trace, the retries, and the request for the log of the attempts. */
  private Map<String, @Nullable Object> headers(StoredTask task) {
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(trace(task));
    String own = task.options().headers();
    if (own != null) {
      wire.mapper()
          .readTree(own)
          .forEachEntry((name, value) -> headers.putIfAbsent(name, CustomHeaders.plain(value)));
    }
    headers.put(
        RetryBudget.HEADER,
        new RetryBudget(
                task.retries() - task.steps().durable().retriesBefore(),
                task.options().maxRetries())
            .text());
    GroupPart part = task.part();
    if (part != null) {
      headers.put(ItemPlace.HEADER, new ItemPlace(task.id().toString(), part.done()).text());
    }
    if (task.life() != null) {
      headers.put(Life.HEADER, task.life());
    }
    if (task.options().more().fromJava() != null) {
      headers.put(CustomHeaders.FROM_JAVA, true);
    }
    ScheduledTick scheduled = task.options().origin().scheduled();
    if (scheduled != null) {
      headers.put(WireFormat.SCHEDULE, scheduled.schedule());
      headers.put(WireFormat.SCHEDULED_FOR, scheduled.tick().toString());
    }
    headers.put(WireFormat.WANTS_LOG, true);
    return headers;
  }

  /**
   * The trace that the task belongs to. A task that is sent much later than it was accepted begins
   * a trace with a link. Tracing systems do not expect spans of an old trace.
   */
  private Map<String, @Nullable Object> trace(StoredTask task) {
    String parent = task.options().origin().traceParent();
    if (parent == null) {
      return Map.of();
    }
    boolean isLate = clock.instant().isAfter(task.submittedAt().plus(LONGEST_TRACE));
    return Map.of(isLate ? TraceHeaders.PREVIOUS : TraceHeaders.PARENT, parent);
  }

  /** The same time by the broker's clock, if that is another one. */
  private @Nullable Instant byTheBroker(@Nullable Instant expires) {
    if (expires == null) {
      return null;
    }
    Duration ahead = Duration.between(clock.instant(), brokerClock.instant());
    return ahead.abs().compareTo(SAME_TIME) <= 0 ? expires : expires.plus(ahead);
  }

  /**
   * Returns a task as a worker would read it from its message.
   *
   * @param earlier how many attempts came before this one
   */
  public TaskMessage call(StoredTask task, String args, String kwargs, int earlier) {
    JsonNode values = TypedJson.read(wire.mapper(), args);
    TaskMessage bare =
        task.part() == null
            ? TaskMessage.of(
                task.id().toString(),
                task.task(),
                List.copyOf(values.values()),
                kwargs.equals("{}")
                    ? Map.of()
                    : Json.members(TypedJson.read(wire.mapper(), kwargs)))
            : PartMessage.of(task, task.part(), values);
    TaskMessage call = withOptions(bare, task, earlier);
    Map<String, @Nullable Object> route =
        Map.of(
            "exchange",
            "",
            "routing_key",
            task.queue(),
            "priority",
            Objects.requireNonNullElse(task.options().priority(), 0),
            "redelivered",
            false);
    return call.withHeaders(CustomHeaders.of(call.headers()))
        .deliveredAs(Map.of("delivery_info", route));
  }

  private TaskMessage withOptions(TaskMessage bare, StoredTask task, int earlier) {
    TaskMessage message = bare;
    Map<String, @Nullable Object> headers = headers(task);
    if (headers.remove(FollowUp.PARENT) instanceof String failed) {
      message = message.in(new Canvas(failed, failed, null, null, List.of(), List.of(), List.of()));
    }
    StepState.ParentStep parent = task.steps().parent();
    if (parent != null && task.part() == null) {
      String id = parent.task().toString();
      message = message.in(new Canvas(id, id, null, null, List.of(), List.of(), List.of()));
    }
    StepState.Run run = task.steps().run();
    int losses = run.owner() == null ? run.losses() : 0; // those that the store has counted
    TaskOptions options = task.options();
    return message
        .withHeaders(headers)
        .replyingTo(replyQueue.get())
        .expiringAt(byTheBroker(options.expires()))
        .withPriority(options.priority())
        .softlyLimitedTo(options.softTimeLimit())
        .limitedTo(options.timeLimit())
        .retriedTimes(Math.max(0, earlier - losses))
        .withLostAttempts(losses);
  }
}
