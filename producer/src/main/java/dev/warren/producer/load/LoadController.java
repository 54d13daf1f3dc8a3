package dev.warren.producer.load;

import dev.warren.engine.api.QueuesApi;
import dev.warren.engine.load.QueueLoad;
import dev.warren.producer.queue.QueueController;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.transport.Queues;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Answers how many slots a queue needs, for autoscalers. */
@RestController
@RequestMapping(path = "/api/v1/queues/{name}/load", produces = MediaType.APPLICATION_JSON_VALUE)
record LoadController(Queues broker, QueuesApi queues) {

  private static final Duration TARGET = Duration.ofMinutes(1);
  private static final Duration LONGEST_TARGET = Duration.ofHours(1);

  @GetMapping
  @Operation(summary = "Ask for the load of a queue, and the slots that it needs")
  QueueLoad load(
      @PathVariable String name,
      @QueryParam("how soon waiting tasks should begin, 1s to 1h. Default: 60s")
          @Nullable String target,
      @QueryParam("the largest number of wanted slots. Default: none") @Min(1)
          @Nullable Integer max) {
    QueueController.requireKnown(broker, name);
    return queues.load(
        name,
        target == null
            ? TARGET
            : Parameters.duration("target", target, Duration.ofSeconds(1), LONGEST_TARGET),
        max == null ? Integer.MAX_VALUE : max);
  }
}
