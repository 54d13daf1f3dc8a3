package dev.warren.engine.flow;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.warren.engine.request.ErrorDetail;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.request.RequestBinder;
import dev.warren.schedule.RateText;
import dev.warren.wire.OptionRules;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.Turn;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.AdditionalPropertiesValue;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A limit as callers and settings write it. Each member may be left out. */
@Schema(name = "NewLimit", additionalProperties = AdditionalPropertiesValue.FALSE)
public record LimitBody(
    @Min(0)
        @Max(MOST)
        @ErrorDetail(CONCURRENT_RULE)
        @JsonSetter(nulls = Nulls.SKIP)
        @Schema(description = "how many tasks may run at a time, over all workers; 0 pauses")
        @Nullable Integer concurrent,
    @JsonSetter(nulls = Nulls.SKIP)
        @Schema(
            oneOf = {String.class, BigDecimal.class},
            description =
                "how many may start in a time, or their cost, as 100/s, 5/min or 10/30s; a number is per second")
        @Nullable JsonNode rate,
    @Min(1)
        @Max(MOST)
        @ErrorDetail(BURST_RULE)
        @JsonSetter(nulls = Nulls.SKIP)
        @Schema(
            description =
                "how many may start at once, on top of the rate. Without it, no window exceeds the rate")
        @Nullable Integer burst,
    @JsonSetter(nulls = Nulls.SKIP) @Schema(description = "the same for each key")
        @Nullable PerKeyBody perKey,
    @Schema(description = LimitBody.IGNORED) @Nullable JsonNode name,
    @Schema(description = LimitBody.IGNORED) @Nullable JsonNode admitted,
    @Schema(description = LimitBody.IGNORED) @Nullable JsonNode waiting,
    @Schema(description = LimitBody.IGNORED) @Nullable JsonNode closedUntil,
    @Schema(description = LimitBody.IGNORED) @Nullable JsonNode beforePause,
    @Schema(description = LimitBody.IGNORED) @Nullable JsonNode present) {

  static final String IGNORED = "ignored, so that the view of a limit can be sent back";

  private static final int MOST = 1_000_000;
  static final String CONCURRENT_RULE = "must be an integer from 0 to " + MOST;
  static final String BURST_RULE = "must be an integer from 1 to " + MOST;

  /** The part of a limit for each key. */
  @Schema(name = "NewLimitPerKey", additionalProperties = AdditionalPropertiesValue.FALSE)
  public record PerKeyBody(
      @Min(0) @Max(MOST) @ErrorDetail(CONCURRENT_RULE) @JsonSetter(nulls = Nulls.SKIP)
          @Nullable Integer concurrent,
      @JsonSetter(nulls = Nulls.SKIP) @Schema(oneOf = {String.class, BigDecimal.class})
          @Nullable JsonNode rate,
      @Min(1) @Max(MOST) @ErrorDetail(BURST_RULE) @JsonSetter(nulls = Nulls.SKIP)
          @Nullable Integer burst) {}

  /**
   * Reads a limit.
   *
   * @throws RefusalException {@code invalid-limit} that names each wrong member
   */
  public static Limit read(String name, JsonNode json, RequestBinder binder) {
    FieldErrors errors = new FieldErrors();
    if (!Turn.NAME.matcher(name).matches()) {
      errors.add("/name", "must have " + Turn.NAME_RULE);
    }
    LimitBody body = binder.bind(json, LimitBody.class, errors);
    Limit limit =
        new Limit(
            rule(new PerKeyBody(body.concurrent, body.rate, body.burst), "", errors),
            body.perKey == null ? Limit.Rule.NONE : rule(body.perKey, "/perKey", errors));
    errors.raise(Refusal.INVALID_LIMIT);
    return limit;
  }

  /**
   * Reads the numbers of one key.
   *
   * @throws RefusalException as {@link #read}
   */
  public static Limit.Rule readOfKey(String key, JsonNode json, RequestBinder binder) {
    FieldErrors errors = new FieldErrors();
    if (!OptionRules.TEXT.matcher(key).matches()) {
      errors.add("/key", OptionRules.TEXT_RULE);
    }
    Limit.Rule rule = rule(binder.bind(json, PerKeyBody.class, errors), "", errors);
    errors.raise(Refusal.INVALID_LIMIT);
    return rule;
  }

  private static Limit.Rule rule(PerKeyBody body, String pointer, FieldErrors errors) {
    String text = body.rate == null ? null : body.rate.asString("").strip();
    String rate = text != null && text.matches("[0-9.]+") ? text + "/s" : text;
    RateText parsed = rate == null ? null : RateText.parse(rate);
    if (rate != null && (parsed == null || parsed.perSecond() >= 1_000_000)) {
      errors.add(
          pointer + "/rate",
          "must be a rate below a million a second, written as " + RateText.EXAMPLES);
    }
    if (body.rate == null && body.burst != null) {
      errors.add(pointer + "/burst", "needs a rate");
    }
    return new Limit.Rule(body.concurrent, rate, body.burst);
  }
}
