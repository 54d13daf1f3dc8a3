package dev.warren.transport;

/**
 * The counts of a task queue, from passive declares.
 *
 * @param ready tasks that wait in the queue
 * @param delayed tasks that wait beside the queue, in {@code .due} and {@code .delay}
 * @param consumers consumers of the queue itself
 */
public record QueueCounts(long ready, long delayed, int consumers) {}
