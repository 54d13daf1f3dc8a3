package dev.warren.producer.worker;

import dev.warren.engine.request.ErrorDetail;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/** A command that an operator sends to a worker. */
@Schema(name = "CommandBody")
record WorkerCommandBody(
    @NotNull
        @Pattern(regexp = COMMANDS)
        @ErrorDetail(
            "must be one of add_consumer, cancel_consumer, pool_grow, pool_shrink, rate_limit,"
                + " shutdown, time_limit")
        String command,
    @Schema(description = "the command's arguments, with Celery's names")
        Map<String, JsonNode> arguments) {

  /** The commands that the API sends, in alphabetical order. */
  static final String COMMANDS =
      "add_consumer|cancel_consumer|pool_grow|pool_shrink|rate_limit|shutdown|time_limit";

  WorkerCommandBody {
    arguments = Objects.requireNonNullElse(arguments, Map.of());
  }
}
