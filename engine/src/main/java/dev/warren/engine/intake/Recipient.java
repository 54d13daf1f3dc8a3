package dev.warren.engine.intake;

/**
 * A Celery client that waits for the reply of a stored task.
 *
 * @param queue its {@code reply_to}
 * @param correlationId the id under which it knows the task
 */
public record Recipient(String queue, String correlationId) {}
