package dev.warren.engine.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Options for the execution of a task.
 *
 * @param priority 0 to 255, higher first, on a queue that has priorities; null for none
 * @param eta the earliest start, or null
 * @param expires the latest start, or null
 * @param softTimeLimit how long an attempt may run before it is interrupted, or null for no limit
 * @param timeLimit how long an attempt may run, or null for no limit
 * @param maxRetries how often a failed attempt is followed by another; 0 is never
 * @param labels names and values by which callers find the task; sorted by name
 * @param headers the caller's headers as a JSON object, or null
 * @param onFailure the call that follows a final failure, or null
 * @param origin why the task exists
 */
public record TaskOptions(
    @Nullable Integer priority,
    @Nullable Instant eta,
    @Nullable Instant expires,
    @Nullable Duration softTimeLimit,
    @Nullable Duration timeLimit,
    int maxRetries,
    SortedMap<String, String> labels,
    @Nullable String headers,
    @Nullable FollowUp onFailure,
    Flow flow,
    TaskOrigin origin) {

  /** No options. */
  public static final TaskOptions NONE = new TaskOptions(null, null, null, null, null, 0);

  public TaskOptions {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
  }

  /** Options of a call without labels and trace. */
  public TaskOptions(
      @Nullable Integer priority,
      @Nullable Instant eta,
      @Nullable Instant expires,
      @Nullable Duration softTimeLimit,
      @Nullable Duration timeLimit,
      int maxRetries) {
    this(
        priority,
        eta,
        expires,
        softTimeLimit,
        timeLimit,
        maxRetries,
        new TreeMap<>(),
        null,
        null,
        Flow.NONE,
        TaskOrigin.CALL);
  }

  /** Returns these options in a trace, or in none. */
  public TaskOptions tracedBy(@Nullable String parent) {
    return withOrigin(new TaskOrigin(parent, origin.scheduled(), origin.retryOf()));
  }

  /** Returns these options for a task that exists for another reason. */
  public TaskOptions withOrigin(TaskOrigin other) {
    return new TaskOptions(
        priority,
        eta,
        expires,
        softTimeLimit,
        timeLimit,
        maxRetries,
        labels,
        headers,
        onFailure,
        flow,
        other);
  }

  /** Returns these options with a call that follows a final failure. */
  public TaskOptions followedBy(FollowUp call) {
    return new TaskOptions(
        priority,
        eta,
        expires,
        softTimeLimit,
        timeLimit,
        maxRetries,
        labels,
        headers,
        call,
        flow,
        origin);
  }

  /** Returns these options with another flow control. */
  public TaskOptions withFlow(Flow other) {
    return new TaskOptions(
        priority,
        eta,
        expires,
        softTimeLimit,
        timeLimit,
        maxRetries,
        labels,
        headers,
        onFailure,
        other,
        origin);
  }

  /** Returns the options of a task that the engine runs for this one: its labels and its trace. */
  public TaskOptions inherited(@Nullable String itsHeaders) {
    return new TaskOptions(
        null,
        null,
        null,
        null,
        null,
        0,
        labels,
        itsHeaders,
        null,
        Flow.NONE,
        new TaskOrigin(origin.traceParent(), null, null));
  }
}
