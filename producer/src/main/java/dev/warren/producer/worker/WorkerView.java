package dev.warren.producer.worker;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.engine.api.WorkersApi;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A worker as operators see it.
 *
 * @param live the worker's own answers. Missing in a list, and if the worker does not answer
 */
public record WorkerView(
    @JsonUnwrapped WorkersApi.Worker worker,
    @JsonInclude(Include.NON_NULL) @Nullable LiveWorkerView live,
    @Schema(description = "for If-Match of a command") String etag) {

  WorkerView(WorkersApi.Worker worker, @Nullable LiveWorkerView live) {
    this(worker, live, worker.entityTag());
  }
}
