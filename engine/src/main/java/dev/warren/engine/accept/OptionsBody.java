package dev.warren.engine.accept;

import static dev.warren.wire.OptionRules.LONGEST_HEADERS;
import static dev.warren.wire.OptionRules.MOST_LABELS;
import static dev.warren.wire.OptionRules.MOST_RETRIES;
import static dev.warren.wire.OptionRules.MOST_WEIGHT;
import static dev.warren.wire.OptionRules.WEEK;
import static dev.warren.wire.OptionRules.YEAR;

import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.request.ErrorDetail;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskOrigin;
import dev.warren.wire.OptionRules;
import dev.warren.wire.Turn;
import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.codec.Timestamps;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.AdditionalPropertiesValue;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The options in the body of a task, a group or a schedule. */
@Schema(name = "NewTaskOptions", additionalProperties = AdditionalPropertiesValue.FALSE)
public record OptionsBody(
    @Min(0)
        @Max(YEAR)
        @ErrorDetail("must be seconds from 0 to " + YEAR)
        @Schema(description = "seconds that it must not start before; not together with eta")
        @Nullable BigDecimal countdown,
    @Schema(implementation = OffsetDateTime.class, description = "timestamp of the earliest start")
        @Nullable JsonNode eta,
    @Min(0) @Max(255) @ErrorDetail("must be an integer from 0 to 255") @Nullable Integer priority,
    @Schema(
            oneOf = {BigDecimal.class, OffsetDateTime.class},
            description =
                "seconds from now, or a timestamp with an offset, after which it does not start")
        @Nullable JsonNode expires,
    @DecimalMin("0.001")
        @Max(WEEK)
        @ErrorDetail(LIMIT_RULE)
        @Schema(description = "seconds that one attempt may take before it is interrupted")
        @Nullable BigDecimal softTimeLimit,
    @DecimalMin("0.001")
        @Max(WEEK)
        @ErrorDetail(LIMIT_RULE)
        @Schema(description = "seconds that one attempt may take")
        @Nullable BigDecimal timeLimit,
    @Min(0)
        @Max(MOST_RETRIES)
        @ErrorDetail("must be an integer from 0 to " + MOST_RETRIES)
        @Schema(description = "how often it may fail and run again")
        @Nullable Integer maxRetries,
    @DecimalMin("0.001")
        @Max(WEEK)
        @ErrorDetail(LIMIT_RULE)
        @Schema(description = "seconds that each retry waits at least")
        @Nullable BigDecimal retryDelay,
    @ErrorDetail(LABELS_RULE)
        @Schema(description = "names and values to find the task by", maxProperties = MOST_LABELS)
        @Nullable Map<String, JsonNode> labels,
    @ErrorDetail(HEADERS_RULE)
        @Schema(description = "headers of the task's message, which the task can read")
        @Nullable Map<String, JsonNode> headers,
    @Schema(
            type = "object",
            implementation = Object.class,
            description =
                "a task, as it is posted, that is stored if this one fails for good; not for groups")
        @Nullable JsonNode onFailure,
    @Schema(
            implementation = String.class,
            description = "such as a tenant: keys take turns, and a limit may have a part per key")
        @Nullable JsonNode key,
    @Min(1)
        @Max(MOST_WEIGHT)
        @ErrorDetail("must be an integer from 1 to " + MOST_WEIGHT)
        @Schema(description = "the share of its key in the turns. Default: 1")
        @Nullable Integer weight,
    @Min(1)
        @Max(Turn.MAX_COST)
        @ErrorDetail("must be an integer from 1 to " + Turn.MAX_COST)
        @Schema(description = "what the rates of its limits count, such as tokens. Default: 1")
        @Nullable Integer cost,
    @Schema(
            oneOf = {Boolean.class, String.class},
            description =
                "true: it starts after the earlier ordered tasks of its key have finished. \"strict\": and its final failure stops the key")
        @Nullable JsonNode inOrder,
    @Schema(
            implementation = Object.class,
            description = "the names of up to 5 limits that it runs under, or one name")
        @Nullable JsonNode limits,
    @Schema(
            implementation = Object.class,
            description =
                "a key; true for its arguments; or {key, until: started or finished, within: seconds}. A duplicate is answered with the task that exists")
        @Nullable JsonNode unique,
    @Schema(
            type = "object",
            implementation = Object.class,
            description =
                "{key, quiet, longest}, in seconds: a series of calls runs once, with the newest arguments")
        @Nullable JsonNode debounce) {

  private static final String HEADERS_RULE =
      "must be an object of at most " + LONGEST_HEADERS + " characters";

  private static final String LIMIT_RULE = "must be seconds from 0.001 to " + WEEK;
  private static final String LABELS_RULE =
      "must be an object with at most " + MOST_LABELS + " members";
  private static final String TIMESTAMP =
      "a timestamp with an offset, such as 2026-01-31T12:00:00Z,";

  /** Converts the options, and checks the rules that need the clock or several members. */
  TaskOptions toOptions(Instant time, FieldErrors errors) {
    Instant now =
        DatabaseTime.micros(time); // as precise as the timestamps that it is compared with
    Instant start = start(now, errors);

    return new TaskOptions(
        priority,
        start.isAfter(now) ? DatabaseTime.micros(start) : null,
        expires == null ? null : expiry(expires, DatabaseTime.micros(start), now, errors),
        limit(softTimeLimit),
        limit(timeLimit),
        Objects.requireNonNullElse(maxRetries, 0),
        labels == null ? new TreeMap<>() : checked(labels, errors),
        headers == null || headers.isEmpty() ? null : text(headers, errors),
        null,
        FlowOptions.read(this, errors),
        new TaskOptions.More(
            retryDelay == null ? null : BigDecimal.valueOf(duration(retryDelay).toMillis(), 3),
            null),
        TaskOrigin.CALL);
  }

  private static String text(Map<String, JsonNode> headers, FieldErrors errors) {
    String text = JsonMapper.shared().writeValueAsString(headers);
    if (text.length() > LONGEST_HEADERS) {
      errors.add("/options/headers", HEADERS_RULE);
    } else if (!headers.keySet().stream().allMatch(CustomHeaders::isFree)) {
      errors.add(
          "/options/headers",
          "must not have a name of Celery's protocol, or one that begins with warren_");
    }
    return text;
  }

  private Instant start(Instant now, FieldErrors errors) {
    if (eta == null) {
      return countdown == null ? now : now.plus(duration(countdown));
    }
    Instant start = timestamp(eta);
    if (countdown != null) {
      errors.add("/options/countdown", "and /options/eta exclude each other; send one of them");
    } else if (start == null || start.isAfter(now.plusSeconds(YEAR))) {
      errors.add("/options/eta", "must be " + TIMESTAMP + " within 366 days");
    } else if (start.isAfter(now)) {
      return start;
    }
    return now;
  }

  private static @Nullable Instant expiry(
      JsonNode expires, Instant start, Instant now, FieldErrors errors) {
    boolean isSeconds =
        expires.isNumber() && expires.decimalValue().abs().compareTo(BigDecimal.valueOf(YEAR)) <= 0;
    Instant expiry = isSeconds ? now.plus(duration(expires.decimalValue())) : timestamp(expires);
    if (expiry == null || !expiry.isAfter(now) || expiry.isAfter(now.plusSeconds(YEAR))) {
      errors.add(
          "/options/expires",
          "must be seconds from now, or " + TIMESTAMP + " in the future and within 366 days");
      return null;
    }
    if (!expiry.isAfter(start)) {
      errors.add(
          "/options/expires",
          "must be later than the task may start (/options/eta or /options/countdown)");
    }
    return DatabaseTime.micros(expiry);
  }

  private static SortedMap<String, String> checked(
      Map<String, JsonNode> labels, FieldErrors errors) {
    String pointer = "/options/labels";
    SortedMap<String, String> read = new TreeMap<>();
    if (labels.size() > MOST_LABELS) {
      errors.add(pointer, LABELS_RULE);
      return read;
    }
    for (Map.Entry<String, JsonNode> label : labels.entrySet()) {
      String value = label.getValue().isString() ? label.getValue().asString() : "";
      if (!OptionRules.LABEL.matcher(label.getKey()).matches()) {
        errors.add(pointer, OptionRules.LABEL_RULE);
      } else if (!OptionRules.TEXT.matcher(value).matches()) {
        errors.add(pointer + "/" + label.getKey(), OptionRules.TEXT_RULE);
      }
      read.put(label.getKey(), value);
    }
    return read;
  }

  private static @Nullable Duration limit(@Nullable BigDecimal seconds) {
    return seconds == null ? null : duration(seconds).truncatedTo(ChronoUnit.MILLIS);
  }

  private static Duration duration(BigDecimal seconds) {
    return Duration.ofNanos(seconds.movePointRight(9).longValue());
  }

  static @Nullable Instant timestamp(JsonNode text) {
    try {
      return text.isString() ? Timestamps.parse(text.asString()) : null;
    } catch (DateTimeException e) {
      return null;
    }
  }
}
