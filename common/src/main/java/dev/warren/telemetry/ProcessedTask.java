package dev.warren.telemetry;

import dev.warren.wire.TaskMessage;
import java.util.function.Supplier;

/**
 * A task of which an attempt begins.
 *
 * @param queue its task queue
 * @param bodyBytes the size of its arguments
 * @param deliveryTag the number of the delivery on its channel; 0 without a broker
 * @param isolation returns {@code thread} or {@code process}
 */
public record ProcessedTask(
    String queue, TaskMessage task, int bodyBytes, long deliveryTag, Supplier<String> isolation) {}
