package dev.warren.engine.schedule;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.engine.request.ErrorDetail;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.AdditionalPropertiesValue;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The members of a schedule that say when it has ticks. {@link TicksReader} reads the lists. */
public record TicksBody(
    @NotNull
        @Size(min = 1, max = 10)
        @ErrorDetail("must be a list of 1 to 10 of {\"cron\": …}, {\"every\": …} and {\"at\": […]}")
        @ArraySchema(
            arraySchema = @Schema(description = "all apply"),
            schema = @Schema(implementation = TimeBody.class))
        @Nullable List<JsonNode> when,
    @Nullable ExceptBody except,
    @Schema(implementation = String.class, example = "Europe/Berlin") @Nullable JsonNode zone,
    @Schema(
            implementation = String.class,
            example = "crontab",
            description = "whose rules the cron expressions follow: spring, crontab or quartz")
        @Nullable JsonNode dialect,
    @Schema(description = "no tick is earlier") @Nullable OffsetDateTime start,
    @Schema(description = "no tick is later") @Nullable OffsetDateTime end,
    @DurationMin
        @DurationMax(hours = 24)
        @ErrorDetail("must be a duration from 0s to 24h" + EXAMPLES)
        @Schema(example = "15m", description = "ticks fire up to so much later")
        @Nullable Duration jitter) {

  static final String EXAMPLES = ", such as 30s, 15m, 24h or 7d";

  /** An element of {@code when}, for the API's document. */
  @Schema(
      description = "one of cron, every and at",
      additionalProperties = AdditionalPropertiesValue.FALSE)
  record TimeBody(@JsonUnwrapped CronOrAtBody cronOrAt, @JsonUnwrapped EveryBody every) {}

  record CronOrAtBody(
      @Schema(maxLength = 200, example = "0 2 * * *") @Nullable String cron,
      @Size(min = 1, max = 100)
          @ErrorDetail("must be a list of 1 to 100 timestamps")
          @ArraySchema(schema = @Schema(implementation = OffsetDateTime.class))
          @Nullable List<JsonNode> at) {}

  record EveryBody(
      @DurationMin(seconds = 1)
          @DurationMax(days = 366)
          @ErrorDetail("must be a duration from 1s to 366d" + EXAMPLES)
          @Schema(example = "15m")
          @Nullable Duration every,
      @Schema(description = "one of the ticks of every") @Nullable OffsetDateTime anchor,
      @Schema(description = "whether every counts from the end of the last task")
          @Nullable Boolean afterEnd) {}

  @Schema(
      description = "times without a tick",
      additionalProperties = AdditionalPropertiesValue.FALSE)
  record ExceptBody(
      @Size(max = 400)
          @ErrorDetail("must be a list of at most 400")
          @ArraySchema(schema = @Schema(implementation = LocalDate.class))
          List<JsonNode> dates,
      @Size(max = 10)
          @ErrorDetail("must be a list of at most 10")
          @ArraySchema(schema = @Schema(implementation = String.class, maxLength = 200))
          List<JsonNode> cron) {

    ExceptBody {
      dates = Objects.requireNonNullElse(dates, List.of());
      cron = Objects.requireNonNullElse(cron, List.of());
    }
  }
}
