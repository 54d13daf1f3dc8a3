package dev.warren.wire.step;

import java.util.UUID;

/** A request on its way to the store. A run chooses its id at random. */
public record RunRequest(UUID task, UUID run, StepRequest request) {}
