package dev.warren.producer.group;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.engine.accept.OptionsBody;
import dev.warren.engine.group.NewGroup;
import dev.warren.engine.request.ErrorDetail;
import dev.warren.wire.OptionRules;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.AdditionalPropertiesValue;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The members of a posted group that precede its items. */
@Schema(
    name = "NewGroupHead",
    description = "the first line; each further line is an item",
    additionalProperties = AdditionalPropertiesValue.FALSE)
record GroupHeadBody(
    @NotNull(message = "is required, before the items")
        @Pattern(regexp = OptionRules.NAME)
        @ErrorDetail(OptionRules.NAME_RULE)
        @Schema(example = "text.word_count")
        @Nullable String task,
    @Nullable JsonNode queue,
    @Nullable OptionsBody options,
    @Schema(description = "true: each item is a list of arguments. Default: false") boolean star,
    @Min(1)
        @Max(MAX_CHUNK)
        @ErrorDetail("must be an integer from 1 to " + MAX_CHUNK)
        @Schema(description = "items in one message. Default: " + DEFAULT_CHUNK)
        @Nullable Integer chunkSize,
    @Schema(
            description =
                "a task that runs if all items succeed; the list of their results is its first argument")
        @Nullable JsonNode then,
    @Schema(description = "as then, without the results") @Nullable JsonNode thenOnly,
    @Schema(description = "a task that runs when all items have ended, if one has failed")
        @Nullable JsonNode onFailure) {

  static final int MAX_CHUNK = NewGroup.MAX_CHUNK;
  static final int DEFAULT_CHUNK = NewGroup.DEFAULT_CHUNK;

  /** A whole group, for the API's document. {@link GroupReader} streams the items. */
  @Schema(
      name = "NewGroup",
      description = "items must be the last field",
      additionalProperties = AdditionalPropertiesValue.FALSE)
  record WithItems(
      @JsonUnwrapped GroupHeadBody head,
      @NotNull @Size(max = GroupReader.MAX_ITEMS) List<Object> items) {}
}
