package dev.warren.producer.worker;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.engine.api.WorkersApi;
import org.jspecify.annotations.Nullable;

/**
 * A worker as operators see it.
 *
 * @param live the worker's own answers. Missing in a list, and if the worker does not answer
 */
public record WorkerView(
    @JsonUnwrapped WorkersApi.Worker worker,
    @JsonInclude(Include.NON_NULL) @Nullable LiveWorkerView live) {}
