package dev.warren.engine.accept;

import dev.warren.engine.request.ErrorDetail;
import dev.warren.wire.OptionRules;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.AdditionalPropertiesValue;
import jakarta.validation.constraints.NotNull;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The body of a posted task. {@link TaskReader} applies the defaults and the remaining rules. */
@Schema(name = "NewTask", additionalProperties = AdditionalPropertiesValue.FALSE)
public record NewTaskBody(
    @NotNull(message = "is required")
        @ErrorDetail(OptionRules.NAME_RULE)
        @Schema(example = "text.word_count", pattern = OptionRules.NAME)
        @Nullable String task,
    @Schema(description = "positional arguments") @Nullable List<JsonNode> args,
    @Schema(description = "keyword arguments") @Nullable Map<String, JsonNode> kwargs,
    @Nullable JsonNode queue,
    @Nullable OptionsBody options) {}
