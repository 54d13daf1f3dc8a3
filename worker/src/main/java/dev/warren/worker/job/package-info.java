/**
 * What happens to a task in a worker, whatever its source. Start with {@link
 * dev.warren.worker.job.JobLifecycle}.
 *
 * <p>A {@link dev.warren.worker.job.Source} only moves jobs: RabbitMQ's consumers, claims from the
 * store, or a queue in memory. It knows no outcome, and this package knows no channel or row.
 *
 * <p>An unknown task waits for a worker that knows it, because a rolling deployment must not fail
 * the first tasks of the new version. Meanwhile it blocks no other task.
 */
@NullMarked
package dev.warren.worker.job;

import org.jspecify.annotations.NullMarked;
