package dev.warren.it.model;

import dev.warren.TaskCall;
import dev.warren.Unique;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/** What a call may have. Options apply in this order, and REST gets them from the same call. */
enum Option {
  /** The run ignores interrupts, and goes on until the program releases it. */
  HELD((call, its) -> call),
  /** The first run throws. */
  FLAKY((call, its) -> call),
  /** The first run of a durable task that gets past its wait meets a bug, which holds it. */
  BUG((call, its) -> call),
  /** Each run appends to a stream what all runs say, and then its own tick. */
  STREAM((call, its) -> call),
  BLOB((call, its) -> call.kwarg("payload", "x".repeat(2 * Site.BLOB_BYTES))),
  SET((call, its) -> call.kwarg("payload", setInAnyOrder())),
  SHARED((call, its) -> call.kwarg("payload", its.shared.get())),
  ORDER((call, its) -> call.key(its.key()).inOrder()),
  STRICT((call, its) -> call.key(its.key()).strictlyInOrder()),
  LIMIT((call, its) -> call.key(its.key()).limits(Site.ONE_PER_KEY)),
  OTHER_KEY((call, its) -> call.key(its.key())),
  UNIQUE((call, its) -> call.unique(its.uniqueKey())),
  UNIQUE_UNTIL_STARTED(
      (call, its) -> call.unique(Unique.of(its.uniqueKey() + "-s").until(Unique.Until.STARTED))),
  DEBOUNCE((call, its) -> call.debounce(its.debounceKey(), quiet(), Duration.ofSeconds(1))),
  DELAY((call, its) -> call.countdown(Duration.ofMillis(50))),
  /** Is not due while the test runs, so it waits however slow the machine is. */
  TOMORROW((call, its) -> call.countdown(Duration.ofDays(1))),
  EXPIRY((call, its) -> call.expiresAt(Instant.now().plusMillis(270))),
  TIME_LIMIT((call, its) -> call.timeLimit(Duration.ofMillis(100))),
  RETRIES((call, its) -> call.maxRetries(2)),
  RETRY_DELAY((call, its) -> call.retryDelay(Duration.ofMillis(300))),
  IDEMPOTENT((call, its) -> call.idempotencyKey(its.idempotencyKey())),
  HEADER((call, its) -> call.header(Journal.CALLER, its.caller())),
  LABEL((call, its) -> call.label(Journal.CALLER, its.caller())),
  EMPTY_LABEL((call, its) -> call.label("empty", ""));

  /** In a workflow, these belong to the member, and all others to the workflow. */
  static final Set<Option> OF_THE_METHOD = EnumSet.of(HELD, FLAKY, BUG, STREAM, BLOB, SET, SHARED);

  /** A map takes these from a call, so that its items meet the program's tasks. */
  static final Set<Option> OF_A_MAP = EnumSet.of(ORDER, STRICT, LIMIT, OTHER_KEY, RETRIES, LABEL);

  @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
  private final BiFunction<TaskCall<Long>, Call, TaskCall<Long>> change;

  Option(BiFunction<TaskCall<Long>, Call, TaskCall<Long>> change) {
    this.change = change;
  }

  TaskCall<Long> apply(TaskCall<Long> call, Call its) {
    return change.apply(call, its);
  }

  /** Whether {@code enqueue} must throw for a call with these options. */
  static boolean areWrong(Set<Option> options) {
    return options.contains(EMPTY_LABEL)
        || options.containsAll(Set.of(TOMORROW, EXPIRY))
        || (options.contains(DEBOUNCE)
            && !Collections.disjoint(
                options, Set.of(UNIQUE, UNIQUE_UNTIL_STARTED, DELAY, TOMORROW)));
  }

  /** Whether a workflow may refuse these options. If it takes them, it must apply them. */
  static boolean mayNotFitAWorkflow(Set<Option> options) {
    return !Set.of(HELD, FLAKY, BUG, STREAM, BLOB, SET, SHARED, IDEMPOTENT, HEADER, LABEL)
        .containsAll(options);
  }

  private static Set<String> setInAnyOrder() {
    List<String> members = new ArrayList<>(List.of("a", "b", "c", "d", "e"));
    Collections.shuffle(members);
    return new LinkedHashSet<>(members);
  }

  /** The quiet time of a debounced call. */
  static Duration quiet() {
    return Duration.ofMillis(200);
  }
}
