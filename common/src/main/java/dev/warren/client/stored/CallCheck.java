package dev.warren.client.stored;

import dev.warren.Schedules;
import dev.warren.Signal;
import dev.warren.TaskCall;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.Workflows;
import dev.warren.wire.OptionRules;
import dev.warren.wire.RefusalException;
import dev.warren.wire.StrictJson;
import dev.warren.wire.Turn;
import dev.warren.wire.codec.OneLine;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Refuses a call that any engine would refuse, in the words of the Java API. So a transaction rolls
 * back, and commits no task that cannot run. Queues and limits need an engine.
 */
record CallCheck(UUID id, TaskCall<?> call, Instant now) {
  private static final Pattern NAME = Pattern.compile(OptionRules.NAME);

  /**
   * Checks a call with its members and its follow-up.
   *
   * @throws TaskRefusedException with the first reason
   */
  static void require(UUID id, TaskCall<?> call, Instant now) {
    CallCheck check = new CallCheck(id, call, now);
    check.that(NAME.matcher(call.task().name()).matches(), "name", OptionRules.NAME_RULE);
    check.times();
    check.that(
        call.headers().isEmpty()
            || JsonMapper.shared().writeValueAsString(call.headers()).length()
                <= OptionRules.LONGEST_HEADERS,
        "headers",
        "must have at most " + OptionRules.LONGEST_HEADERS + " characters");
    check.that(
        call.headers().values().stream().noneMatch(value -> value.contains("\0")),
        "headers",
        "must not have a NUL character");
    call.storedOptions()
        .forEach((name, value) -> check.option(name, JsonMapper.shared().valueToTree(value)));
    for (Workflows.Stage stage : EntryWriter.stages(call)) {
      for (TaskCall<?> member : stage.calls()) {
        new CallCheck(id, member, now)
            .that(
                Set.of(Signal.TASK, Schedules.TASK).contains(call.task().name())
                    || (!member.storedOptions().containsKey("unique")
                        && !member.storedOptions().containsKey("debounce")),
                "call",
                "belongs to one workflow, so it cannot be unique or debounced");
        require(id, member, now);
      }
    }
    if (call.followUp() != null) {
      require(id, call.followUp(), now);
    }
  }

  /**
   * Reads an entry with the engine's own parser.
   *
   * @throws TaskRefusedException if that refuses it
   */
  static JsonNode requireReadable(Intake.Entry entry, TaskCall<?> call) {
    try {
      return StrictJson.read(entry.bytes());
    } catch (RefusalException e) {
      String remedy =
          e.refusal() == RefusalException.Refusal.JSON_LIMITS
              ? "split the call, or pass the address of its data"
              : "pass whole text and finite numbers, and other data as bytes";
      throw new TaskRefusedException(
          entry.id().toString(),
          "the JSON of the call of %s cannot be stored (%s); %s"
              .formatted(OneLine.of(call.task().name()), e.getMessage(), remedy));
    }
  }

  private void that(boolean holds, String option, String rule) {
    if (!holds) {
      throw new TaskRefusedException(
          id.toString(), "the %s of %s %s".formatted(option, OneLine.of(call.task().name()), rule));
    }
  }

  private void times() {
    Instant latest = now.plusSeconds(OptionRules.YEAR);
    Duration countdown = call.countdown();
    Instant eta = countdown == null ? call.eta() : now.plus(countdown);
    Instant expires = call.expires();
    String start = countdown == null ? "notBefore" : "countdown";
    that(eta == null || !eta.isAfter(latest), start, "must be within 366 days");
    that(expires == null || !expires.isAfter(latest), "expiresAt", "must be within 366 days");
    that(
        expires == null || eta == null || expires.isAfter(eta),
        "expiresAt",
        "must be later than its " + start);
    timeLimit("softTimeLimit", call.softTimeLimit());
    timeLimit("timeLimit", call.timeLimit());
  }

  private void timeLimit(String option, @Nullable Duration limit) {
    that(
        limit == null
            || (limit.toSeconds() <= OptionRules.WEEK
                && limit.toMillis() >= 1
                && limit.toMillis() <= OptionRules.WEEK * 1000),
        option,
        "must be 1 ms to 7 days");
  }

  private void option(String name, JsonNode value) {
    switch (name) {
      case "maxRetries" -> between(name, value, 0, OptionRules.MOST_RETRIES);
      case "weight" -> between(name, value, 1, OptionRules.MOST_WEIGHT);
      case "cost" -> between(name, value, 1, Turn.MAX_COST);
      case "key" -> text(name, value);
      case "labels" -> labels(value);
      case "limits" ->
          that(
              value.size() <= Turn.MOST_LIMITS
                  && value
                      .valueStream()
                      .map(JsonNode::asString)
                      .allMatch(Turn.NAME.asMatchPredicate()),
              name,
              "must be up to %d names of %s".formatted(Turn.MOST_LIMITS, Turn.NAME_RULE));
      case "unique" -> {
        text("unique key", value.path("key"));
        window("within", value.path("within"));
      }
      case "debounce" -> debounce(value);
      default -> {} // its method has checked it
    }
  }

  private void between(String option, JsonNode value, int least, int most) {
    that(
        value.asInt() >= least && value.asInt() <= most,
        option,
        "must be %d to %d".formatted(least, most));
  }

  private void text(String option, JsonNode value) {
    that(
        value.isMissingNode() || OptionRules.TEXT.matcher(value.asString()).matches(),
        option,
        OptionRules.TEXT_RULE);
  }

  private void labels(JsonNode labels) {
    that(
        labels.size() <= OptionRules.MOST_LABELS,
        "labels",
        "must be at most " + OptionRules.MOST_LABELS);
    labels.forEachEntry((name, value) -> {
      that(OptionRules.LABEL.matcher(name).matches(), "labels", OptionRules.LABEL_RULE);
      text("label '" + name + "'", value);
    });
  }

  private Duration window(String option, JsonNode given) {
    Duration time = given.isMissingNode() ? Duration.ofMillis(1) : Duration.parse(given.asString());
    that(OptionRules.isWindow(time), option, "must be 1 ms to 366 days");
    return time;
  }

  private void debounce(JsonNode debounce) {
    that(
        call.eta() == null
            && call.countdown() == null
            && !call.storedOptions().containsKey("unique"),
        "debounce",
        "excludes unique, countdown and notBefore");
    text("debounce key", debounce.path("key"));
    Duration quiet = window("quiet time", debounce.path("quiet"));
    that(
        window("longest time", debounce.path("longest")).compareTo(quiet) >= 0,
        "longest time",
        "must not be shorter than its quiet time");
    that(
        call.expires() == null || call.expires().isAfter(now.plus(quiet)),
        "expiresAt",
        "must be later than the end of its quiet time");
  }
}
