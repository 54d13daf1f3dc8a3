package dev.warren.wire.step;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.schedule.Hash;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.TaskError;
import dev.warren.wire.codec.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A step of a durable task. Its times are by the store's clock, once it is stored.
 *
 * @param number its place among the task's steps, from 1; there may be gaps
 * @param value JSON text: the result. For an UNDO, and for a CHILD that is to start, the entry of
 *     the call. For a SIGNAL that still waits, the places of the secrets in its value, if it has
 *     any. For a failure, a {@link FailedStep}. Null for a sleep, a time-out, and other steps that
 *     have not ended. In an answer, empty if it needs {@link StepRequest.ReadSlice}
 * @param child the id of a CHILD's task. See also {@link #withMarker}
 * @param endedAt null while a wait lasts or a child runs
 * @param tryNumber how often repairs have started a child; null for the first time
 * @param undoOf the step in whose code an UNDO was called; null outside steps, or if it is unknown
 * @param fromJava true if the value of a SIGNAL or a CHILD must be read in full; else null. A
 *     result that Celery has written says so itself
 */
public record StepRecord(
    String name,
    int number,
    Kind kind,
    @Nullable String value,
    @Nullable TaskError error,
    @Nullable UUID child,
    Instant startedAt,
    @Nullable Instant endedAt,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer tryNumber,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String undoOf,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean fromJava) {
  /** How many steps a task may have. */
  public static final int MOST = 10_000;

  /** The largest value of a step or a signal, and the largest call of a child. */
  public static final int MOST_BYTES = 256 * 1024;

  /** The values of all steps of a task. */
  public static final int MOST_BYTES_IN_ALL = 16 * 1024 * 1024;

  /** The type of the error of a child whose result its parent has no room for. */
  public static final String TOO_LARGE = "ResultsTooLarge";

  /** The value of a child that has failed because its own code, or an operator, said so. */
  public static final String FAILED_ON_PURPOSE = "{\"isFinal\":true}";

  /** The prefix of the steps that mark a change of the code. */
  public static final String SINCE = "since:";

  private static final int LONGEST_NAME = 200;

  /** Creates a first try, or an undo call outside steps. */
  public StepRecord(
      String name,
      int number,
      Kind kind,
      @Nullable String value,
      @Nullable TaskError error,
      @Nullable UUID child,
      Instant startedAt,
      @Nullable Instant endedAt) {
    this(name, number, kind, value, error, child, startedAt, endedAt, null, null, null);
  }

  /** What a step is. */
  public enum Kind {
    /** Code that has returned, or whose exception the task has got. */
    STEP,
    /** Code or a child whose failure has ended a run. It runs again. */
    ATTEMPT,
    SLEEP,
    SIGNAL,
    CHILD,
    UNDO
  }

  /**
   * Checks the name of a step or a signal.
   *
   * @throws IllegalArgumentException if it is none
   */
  public static String requireName(String what, String name) {
    if (!isName(name)) {
      throw new IllegalArgumentException(
          "the name of a %s has 1 to %d characters and at most 255 bytes, and no control character"
              .formatted(what, LONGEST_NAME));
    }
    return name;
  }

  /** Whether a step or a signal can have this name. */
  public static boolean isName(String name) {
    return Json.isName(name) && name.length() <= LONGEST_NAME;
  }

  /** Returns the id of the child that a task starts under a name. {@code parent} is its scope. */
  public static UUID childId(UUID parent, String name) {
    return childId(parent, name, 1);
  }

  /** As above, for any try. No name has a line break. */
  public static UUID childId(UUID parent, String name, int tryNumber) {
    return Hash.uuid(parent, "child\n" + name + (tryNumber == 1 ? "" : "\n" + tryNumber));
  }

  /**
   * Returns the idempotency key of a step in a scope. In its task's own, that is also the id of its
   * {@code once} marker.
   */
  public static UUID idempotencyKey(UUID scope, String name) {
    return Hash.uuid(scope, "step\n" + name);
  }

  /** Returns the size of a JSON text. */
  public static int bytes(@Nullable String json) {
    return json == null ? 0 : json.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Returns this step at its end. */
  public StepRecord ended(@Nullable String result, @Nullable TaskError failure, Instant now) {
    return new StepRecord(
        name, number, kind, result, failure, child, startedAt, now, tryNumber, undoOf, fromJava);
  }

  /** Returns this step with other times. */
  public StepRecord during(Instant start, @Nullable Instant end) {
    return new StepRecord(
        name, number, kind, value, error, child, start, end, tryNumber, undoOf, fromJava);
  }

  /** Returns this failure as one that runs again, with all its tries. */
  public StepRecord toRepeat() {
    String tried =
        kind == Kind.CHILD ? null : new FailedStep(0, FailedStep.of(this).marker(), null).text();
    return as(Kind.ATTEMPT, tried);
  }

  private StepRecord as(Kind other, @Nullable String json) {
    return new StepRecord(
        name, number, other, json, error, child, startedAt, endedAt, tryNumber, null, fromJava);
  }

  /** Returns whether this is a failed child that the next run starts again. */
  @JsonIgnore
  public boolean isFailedTryOfChild() {
    return kind == Kind.ATTEMPT && (value == null || child != null);
  }

  /** Returns a {@linkplain #isFailedTryOfChild failed try} as the child that it was. */
  public StepRecord asChild() {
    return as(Kind.CHILD, null);
  }

  /** Returns the number of a child's try, from 1. */
  public int tries() {
    return tryNumber == null ? 1 : tryNumber;
  }

  /** Returns this child with the number of its try. */
  public StepRecord asTry(int tries) {
    return new StepRecord(
        name,
        number,
        kind,
        value,
        error,
        child,
        startedAt,
        endedAt,
        tries == 1 ? null : tries,
        undoOf,
        fromJava);
  }

  /** Returns this undo call as one in the code of a step; null stands for none. */
  public StepRecord inside(@Nullable String step) {
    return new StepRecord(
        name, number, kind, value, error, child, startedAt, endedAt, tryNumber, step, fromJava);
  }

  /** Returns this SIGNAL with a value that a Java program has sent. */
  public StepRecord sentByJava() {
    return new StepRecord(
        name, number, kind, value, error, child, startedAt, endedAt, tryNumber, undoOf, true);
  }

  /** Returns this step with another value. */
  public StepRecord with(@Nullable String other) {
    return new StepRecord(
        name, number, kind, other, error, child, startedAt, endedAt, tryNumber, undoOf, fromJava);
  }

  /**
   * Returns this step with a marker in the place of a child. A STEP has that of a renamed {@code
   * stepOnce}, which an erasure cannot derive from the name.
   */
  public StepRecord withMarker(@Nullable UUID marker) {
    return new StepRecord(
        name, number, kind, value, error, marker, startedAt, endedAt, tryNumber, undoOf, fromJava);
  }

  /** Returns the value of a signal for this wait, with marks around its secrets. */
  public String marked(String signal) {
    return value == null ? signal : marked(signal, Json.forTrees().readTree(value));
  }

  private static String marked(String signal, JsonNode places) {
    return Json.forTrees()
        .writeValueAsString(SecretPlaces.mark(Json.forTrees().readTree(signal), places));
  }

  /** Returns the value of this race if a signal wins it. Its places are by the signals' names. */
  public String wonBySignal(String signal, String its) {
    JsonNode places = Json.forTrees().readTree(value == null ? "{}" : value).path(signal);
    return "{\"signal\":%s,\"value\":%s}"
        .formatted(
            Json.forTrees().writeValueAsString(signal),
            places.isMissingNode() ? its : marked(its, places));
  }

  /** Returns the value of a race that the child of this step wins. */
  public String asWinner() {
    return "{\"child\":%s}".formatted(Json.forTrees().writeValueAsString(name));
  }

  /** Returns whether this is code or a child that has succeeded. */
  public boolean hasSucceeded() {
    return (kind == Kind.STEP || kind == Kind.CHILD) && endedAt != null && error == null;
  }

  /** Returns the name of a child, or the start of the names of all children of its group. */
  public String group() {
    return name.endsWith("]") ? name.replaceFirst("\\[[0-9]+]$", "[") : name;
  }

  /** Whether this may stand for something that an undo call takes back. */
  public boolean mayHaveEffect() {
    return kind != Kind.SLEEP && kind != Kind.UNDO;
  }

  /** Returns whether this is a child that was cancelled or has expired. */
  public boolean wasRevoked() {
    return kind == Kind.CHILD && error != null && error.type().equals(TaskError.REVOKED);
  }

  /** Returns whether a wait for a signal has ended without one. */
  public boolean hasTimedOut() {
    return kind == Kind.SIGNAL && endedAt != null && value == null;
  }
}
