package dev.warren.engine.task;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.wire.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The options of flow control. The store keeps this record as JSON, so its components are only ever
 * added to.
 *
 * @param key empty if there is none
 * @param limits sorted names
 * @param cost what a rate counts; null for 1
 */
public record Flow(
    String key,
    int weight,
    Order order,
    List<String> limits,
    @Nullable Uniqueness unique,
    @Nullable Debounce debounce,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer cost) {

  public static final Flow NONE = new Flow("", 1, Order.NONE, List.of(), null, null, null);

  /** Whether the tasks of a key run one after the other. */
  public enum Order {
    NONE,
    /** The key goes on after a final failure. */
    LOOSE,
    /** The key stops at a final failure. */
    STRICT
  }

  /**
   * Which calls are duplicates.
   *
   * @param key null for calls with equal arguments
   * @param within for how long after the first call; null if the task's state decides
   * @param digest stands for the arguments without their hints, if they are stored encrypted
   * @param identity stands for those arguments in full; null in the tasks of older releases
   */
  public record Uniqueness(
      @Nullable String key,
      boolean untilStarted,
      @Nullable Duration within,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UUID digest,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UUID identity) {
    public Uniqueness(@Nullable String key, boolean untilStarted, @Nullable Duration within) {
      this(key, untilStarted, within, null, null);
    }
  }

  /** A series of calls that runs once. */
  public record Debounce(String key, Duration quiet, Duration longest) {

    /** When a series that began at a time is due after another call. One that is due stays so. */
    public @Nullable Instant dueAfterCall(@Nullable Instant dueAt, Instant began, Instant now) {
      return dueAt != null && dueAt.isAfter(now)
          ? Collections.min(List.of(now.plus(quiet), began.plus(longest)))
          : dueAt;
    }
  }

  public Flow {
    limits = limits.stream().distinct().sorted().toList();
  }

  public static Flow read(@Nullable String text) {
    return text == null ? NONE : JsonMapper.shared().readValue(text, Flow.class);
  }

  public @Nullable String text() {
    return equals(NONE) ? null : JsonMapper.shared().writeValueAsString(this);
  }

  /** Whether the task reaches the outbox only through the admission. */
  public boolean takesTurns() {
    return !key.isEmpty()
        || !limits.isEmpty()
        || debounce != null
        || (unique != null && unique.untilStarted());
  }

  /** Whether another task can make this one a duplicate. */
  public boolean mayBeDuplicate() {
    return unique != null || debounce != null;
  }

  public Turn turn() {
    return new Turn(key, limits, Objects.requireNonNullElse(cost, 0));
  }

  /** These options with what the task's code declares. Its key and cost win over the caller's. */
  public Flow with(Turn declared) {
    return new Flow(
        declared.key().isEmpty() ? key : declared.key(),
        weight,
        order,
        Stream.concat(limits.stream(), declared.limits().stream()).toList(),
        unique,
        debounce,
        declared.cost() == 0 ? cost : Integer.valueOf(declared.cost()));
  }

  /** These options of a call that is unique by its arguments. */
  public Flow comparedBy(@Nullable UUID digest, @Nullable UUID identity) {
    Uniqueness by = Objects.requireNonNull(unique);
    return new Flow(
        key,
        weight,
        order,
        limits,
        new Uniqueness(null, by.untilStarted, by.within, digest, identity),
        debounce,
        cost);
  }

  /** These options for a call that is to run now. */
  public Flow undebounced() {
    return new Flow(key, weight, order, limits, unique, null, cost);
  }

  /** Whether the task holds an order or a limit while it runs. */
  @JsonIgnore
  public boolean isExclusive() {
    return order != Order.NONE || !limits.isEmpty();
  }
}
