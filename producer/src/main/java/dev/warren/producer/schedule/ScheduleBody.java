package dev.warren.producer.schedule;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.engine.accept.NewTaskBody;
import dev.warren.engine.schedule.SchedulePolicy;
import dev.warren.engine.schedule.ScheduleReader;
import dev.warren.engine.schedule.TicksBody;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.AdditionalPropertiesValue;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;

/** A whole definition, for the API's document. {@link ScheduleReader} binds the three parts. */
@Schema(name = "NewSchedule", additionalProperties = AdditionalPropertiesValue.FALSE)
record ScheduleBody(
    @JsonUnwrapped TicksBody ticks,
    @JsonUnwrapped SchedulePolicy policy,
    @JsonUnwrapped NewTaskBody call,
    @Schema(description = "only for a preview; a PUT ignores it") String id,
    @Min(1) @Max(ScheduleForecastController.MOST) @Schema(description = "only for a preview")
        int n) {}
