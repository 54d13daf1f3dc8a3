package dev.warren.engine.task;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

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
 * @param more the options that have no column of their own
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
    More more,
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
        More.NONE,
        TaskOrigin.CALL);
  }

  /** Returns these options in a trace, or in none. */
  public TaskOptions tracedBy(@Nullable String parent) {
    return withOrigin(new TaskOrigin(parent, origin.scheduled(), origin.retryOf()));
  }

  /** Returns these options for a task that exists for another reason. */
  public TaskOptions withOrigin(TaskOrigin other) {
    return with(draft -> draft.origin = other);
  }

  /** Returns these options with another flow control. */
  public TaskOptions withFlow(Flow other) {
    return with(draft -> draft.flow = other);
  }

  /** Marks the call as one from Java, whose values a worker must read and write in full. */
  public TaskOptions fromJava() {
    return with(draft -> draft.more = more.withFromJava(true));
  }

  /** Returns the options of a task that the engine runs for this one: its labels and its trace. */
  public TaskOptions inherited(@Nullable String itsHeaders) {
    return NONE.with(
            draft -> {
              draft.labels = labels;
              draft.headers = itsHeaders;
            })
        .tracedBy(origin.traceParent());
  }

  /**
   * Returns these options with changes. What a change does not name stays, so no copy drops an
   * option.
   */
  public TaskOptions with(Consumer<Draft> change) {
    Draft draft = new Draft(this);
    change.accept(draft);
    return new TaskOptions(
        priority,
        draft.eta,
        draft.expires,
        softTimeLimit,
        timeLimit,
        maxRetries,
        draft.labels,
        draft.headers,
        draft.onFailure,
        draft.flow,
        draft.more,
        draft.origin);
  }

  /** The options that some way of making a task replaces. */
  public static final class Draft {
    public @Nullable Instant eta;
    public @Nullable Instant expires;
    public SortedMap<String, String> labels;
    public @Nullable String headers;
    public @Nullable FollowUp onFailure;
    public Flow flow;
    public More more;
    public TaskOrigin origin;

    private Draft(TaskOptions of) {
      eta = of.eta;
      expires = of.expires;
      labels = of.labels;
      headers = of.headers;
      onFailure = of.onFailure;
      flow = of.flow;
      more = of.more;
      origin = of.origin;
    }
  }

  /**
   * Further options, with the names and units of the REST API. The store keeps this record as JSON,
   * so a new option needs no column, and every way of making a task passes it on.
   *
   * @param retryDelay the seconds that each retry waits at least
   * @param fromJava true if a Java program has made the call; else null. It is no option
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record More(@Nullable BigDecimal retryDelay, @Nullable Boolean fromJava) {
    public static final More NONE = read("{}");

    public static More read(@Nullable String text) {
      return text == null ? NONE : JsonMapper.shared().readValue(text, More.class);
    }

    public More withFromJava(@Nullable Boolean other) {
      return new More(retryDelay, other);
    }

    public @Nullable String text() {
      return equals(NONE) ? null : JsonMapper.shared().writeValueAsString(this);
    }
  }
}
