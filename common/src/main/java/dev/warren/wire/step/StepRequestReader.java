package dev.warren.wire.step;

import dev.warren.TaskStream;
import dev.warren.wire.TaskError;
import dev.warren.wire.codec.Json;
import dev.warren.wire.step.StepRequest.Change;
import dev.warren.wire.step.StepRequest.Commit;
import dev.warren.wire.step.StepRequest.Condition;
import dev.warren.wire.step.StepRequest.Continue;
import dev.warren.wire.step.StepRequest.Decline;
import dev.warren.wire.step.StepRequest.ReadPage;
import dev.warren.wire.step.StepRequest.ReadSlice;
import dev.warren.wire.step.StepRequest.RecordSteps;
import dev.warren.wire.step.StepRequest.Remarks;
import dev.warren.wire.step.StepRequest.RunClaim;
import dev.warren.wire.step.StepRequest.Suspend;
import dev.warren.wire.step.StepRequest.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Reads a {@link StepRequest} from the broker. It refuses what no worker sends, because a step that
 * is stored is read again by each later run, and whenever a child ends.
 */
public final class StepRequestReader {

  private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");
  private static final Instant LAST = Instant.parse("9999-01-01T00:00:00Z");
  private static final long LONGEST_WAIT = Duration.ofDays(365_250).toMillis();

  private StepRequestReader() {}

  /**
   * Returns a valid request.
   *
   * @throws IllegalArgumentException with the reason, if it is none
   */
  public static RunRequest read(JsonNode json) {
    try {
      return validate(StepFormat.readRequest(json));
    } catch (JacksonException | NumberFormatException | ArithmeticException e) {
      throw new IllegalArgumentException(
          "this engine cannot read the request of a step; upgrade it", e);
    }
  }

  /** As {@link #read}, for a request from this JVM. A child process may have made it. */
  public static RunRequest validate(RunRequest asked) {
    if (asked.request() instanceof Change change) {
      check(change);
    }
    switch (asked.request()) {
      case RunClaim claim -> check(claim);
      case ReadPage(String after) -> checkName(after);
      case ReadSlice(String step, _) -> checkName(step);
      case Write(Writing writing) -> check(writing);
      case Suspend it -> check(it.condition(), it.steps().size());
      case Decline it -> {
        require(it.steps().size() == 1, "the step of the wait");
        check(it.condition(), 1);
      }
      case Continue(var steps, _) ->
          require(steps.size() == 1 && steps.getFirst().value() != null, "the call that follows");
      case RecordSteps _, Commit _ -> {}
    }
    return asked;
  }

  private static void checkName(String name) {
    require(name.isEmpty() || Json.isName(name), "valid names");
  }

  private static void check(Change change) {
    change.replaced().forEach(StepRequestReader::checkName);
    change.steps().forEach(StepRequestReader::check);
    Remarks remarks = change.remarks();
    require(
        areThere(remarks.loose(), remarks.warnings())
            && areThere(remarks.loose().toArray())
            && areThere(remarks.warnings().toArray()),
        "remarks that are lists of texts");
    LaterSteps later = remarks.later();
    require(
        later == null
            || Stream.concat(Stream.of(later.failed()), later.steps().stream())
                .allMatch(name -> name != null && StepRecord.isName(name)),
        "the names of the failed step and the later ones");
  }

  private static void check(RunClaim claim) {
    require(
        areThere(claim.ticket(), claim.name(), claim.worker(), claim.at()) && claim.losses() >= 0,
        "a claim with a ticket, losses, a name, a worker and a time");
    CodeVersion code = claim.code();
    require(
        code == null
            || (code.build() != null
                && Stream.of(code.build(), code.application(), code.version())
                    .allMatch(text -> text == null || text.length() <= CodeVersion.LONGEST)),
        "a build, an application and a version of at most 200 characters");
  }

  private static void check(@Nullable StepRecord step) {
    if (step == null
        || !areThere(step.name(), step.kind(), step.startedAt())
        || step.number() < 1) {
      throw refusal("steps with a name, a number from 1, a kind and a start");
    }
    StepRecord.requireName("step", step.name());
    String owner = step.undoOf();
    require(
        step.tries() > 0 && (owner == null || StepRecord.isName(owner)),
        "tries from 1, and undo calls with the name of their step");
    require(
        isInCalendar(step.startedAt()) && isInCalendar(step.endedAt()),
        "times in the years 1 to 9998");
    TaskError error = step.error();
    require(
        error == null || areThere(error.type(), error.message()),
        "errors with a type and a message");
    require(step.value() == null || isJson(step.value()), "values that are JSON");
  }

  private static void check(Condition condition, int steps) {
    if (condition.children() != null) {
      require(
          condition.needed() >= 0 && isNumbers(condition.children()),
          "the numbers of the awaited children");
      if (steps == 0) {
        return;
      }
    }
    require(steps > 0, "the step of the wait");
    Long millis = condition.millis();
    Instant until = condition.until();
    require(
        (millis == null || (millis >= 0 && millis <= LONGEST_WAIT))
            && (until == null || until.isBefore(LAST)),
        "a wait that ends within a thousand years");
    if (condition.signal() != null) {
      StepRecord.requireName("signal", condition.signal());
    }
    if (condition.signals() != null) {
      condition
          .signals()
          .forEach((name, schema) -> {
            StepRecord.requireName("signal", name);
            require(schema != null && isJson(schema), "schemas that are JSON");
          });
    }
  }

  private static void check(Writing writing) {
    require(areThere(writing.values(), writing.pieces()), "values and pieces");
    writing.values().forEach((name, value) -> checkOutput(name, Collections.singletonList(value)));
    for (Writing.Piece piece : writing.pieces()) {
      require(
          piece != null
              && areThere(piece.stream(), piece.origin(), piece.chunks())
              && piece.from() >= 0,
          "pieces with a stream, an origin, a place and chunks");
      checkOutput(piece.stream(), piece.chunks());
    }
  }

  private static void checkOutput(String name, List<String> texts) {
    require(TaskStream.isName(name), "valid names of values and streams");
    require(
        texts.stream()
            .allMatch(text ->
                text != null && StepRecord.bytes(text) <= Writing.MOST_BYTES && isJson(text)),
        "values and chunks that are JSON of at most " + Writing.MOST_BYTES + " bytes");
  }

  private static boolean isNumbers(String text) {

    try {
      return !Condition.numbers(text).get(0);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static boolean isJson(String text) {
    try {
      return !Json.forTrees().readTree(text).isMissingNode();
    } catch (JacksonException | NumberFormatException e) {
      return false;
    }
  }

  private static boolean isInCalendar(@Nullable Instant time) {
    return time == null || (!time.isBefore(FIRST) && time.isBefore(LAST));
  }

  /** Jackson leaves a missing member null, whatever its record declares. */
  static boolean areThere(@Nullable Object... members) {
    return Stream.of(members).allMatch(Objects::nonNull);
  }

  static void require(boolean holds, String what) {
    if (!holds) {
      throw refusal(what);
    }
  }

  private static IllegalArgumentException refusal(String what) {
    return new IllegalArgumentException("the request of a step needs " + what);
  }
}
