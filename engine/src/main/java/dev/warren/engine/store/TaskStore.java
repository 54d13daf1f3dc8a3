package dev.warren.engine.store;

import dev.warren.engine.store.state.TaskStateMachine;

/**
 * The database of tasks and groups, shared by all producers. Callers depend on the role that they
 * use. Thread-safe. Each method is one transaction, blocks for it, and retries up to three times
 * after a deadlock or a serialization failure.
 *
 * <ol>
 *   <li><b>I1</b> A task and its place in the outbox ({@code publish_at}) are stored in one
 *       transaction. While a task has a place, some producer will publish it.
 *   <li><b>I2</b> An accepted task is never withdrawn.
 *   <li><b>I3</b> A state only moves forward ({@link TaskStateMachine}), and a final state never
 *       changes.
 * </ol>
 *
 * All methods throw {@link StoreUnavailableException} if the database does not answer or refuses. A
 * write may then have been committed, unless the exception is certain. Timestamps have
 * microseconds.
 */
public interface TaskStore extends SubmissionStore, OutboxStore, ResultStore, QueryStore {}
