package dev.warren.engine.search;

import dev.warren.engine.task.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A search for tasks.
 *
 * @param conditions a task must meet all of them
 */
public record TaskFilter(List<Condition> conditions) {

  /** Matches every task. */
  public static final TaskFilter ALL = new TaskFilter(List.of());

  /** The states that a task may have; none if the conditions contradict each other. */
  public Set<TaskState> states() {
    Set<TaskState> possible = EnumSet.allOf(TaskState.class);
    for (Condition condition : conditions) {
      if (condition.field() == Field.STATE) {
        Set<TaskState> named = EnumSet.noneOf(TaskState.class);
        condition.values().forEach(value -> named.addAll(((States) value).states()));
        possible.removeIf(state -> named.contains(state) == condition.isNegated());
      } else if (condition.field() == Field.WAITING && !condition.isNegated()) {
        possible.removeIf(state -> state.isFinished() || state == TaskState.STARTED);
      }
    }
    return possible;
  }

  /** The conditions on arguments, which are not in the task's own row. */
  public List<Condition> ofArguments() {
    return conditions.stream().filter(condition -> condition.field().isArguments()).toList();
  }

  /** Returns a filter that also requires a field to have one of some values. */
  public TaskFilter and(Field field, Value... values) {
    Condition more = new Condition(field, false, List.of(values));
    return new TaskFilter(Stream.concat(conditions.stream(), Stream.of(more)).toList());
  }

  /** What a condition is about. */
  public enum Field {
    ID,
    GROUP,
    STATE,
    TASK,
    QUEUE,
    WORKER,
    ERROR,
    SCHEDULE,
    FINGERPRINT,
    TRACE,
    SUBMITTED,
    STARTED,
    FINISHED,
    DUE,
    RUN,
    WAIT,
    ATTEMPTS,
    RETRIES,
    HELD,
    APPLICATION,
    VERSION,
    PARENT,
    KEY,
    LIMIT,
    WAITING,
    IS,
    LABEL,
    ARG,
    ARGS,
    KWARGS;

    /** Whether the arguments have the value. */
    public boolean isArguments() {
      return this == ARG || this == ARGS || this == KWARGS;
    }
  }

  /**
   * A condition on one field.
   *
   * @param isNegated whether no value may match
   * @param values of which one must match
   */
  public record Condition(Field field, boolean isNegated, List<Value> values) {}

  /** What a field is compared with. */
  public sealed interface Value {}

  /** A text in which {@code *} stands for any characters. */
  public record Text(String pattern) implements Value {}

  /** A text that begins like this. */
  record Start(String text) implements Value {}

  /** A text that is the same. */
  public record Exact(String text) implements Value {}

  /** A text from a first to a last one. All texts of the field have one form. */
  public record TextRange(String first, String last) implements Value {

    private static final String TRACE_PARENT = "00-%s-%s";

    /** The headers traceparent of a trace. */
    public static TextRange ofTrace(String traceId) {
      return new TextRange(
          TRACE_PARENT.formatted(traceId, "0".repeat(16) + "-00"),
          TRACE_PARENT.formatted(traceId, "f".repeat(16) + "-ff"));
    }
  }

  /** Some states. */
  public record States(Set<TaskState> states) implements Value {}

  /** An id. */
  public record Id(UUID id) implements Value {}

  /** A label with this value, or with any if it is null. */
  public record Label(String name, @Nullable String value) implements Value {}

  /**
   * A value in the arguments.
   *
   * @param path names of members, and indexes of lists
   * @param text a text in which {@code *} stands for any characters; or a number, which matches by
   *     its value; or a limit or range of numbers, as {@code >5} or {@code 1..5}
   */
  public record Argument(List<String> path, String text) implements Value {}

  /** A timestamp after or before another one. */
  public record Time(boolean isAfter, Instant limit) implements Value {}

  /** A duration above or below a limit. */
  public record Length(boolean isAbove, Duration limit) implements Value {}

  /** A number from a first to a last one. */
  public record Numbers(long first, long last) implements Value {}

  /** A value between two limits. */
  public record Both(Value one, Value other) implements Value {}
}
