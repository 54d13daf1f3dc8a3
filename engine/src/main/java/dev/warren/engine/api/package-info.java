/**
 * The engine's API: each operation once, with its checks and its audit entry. REST, the requests of
 * Java clients and the test kit only translate.
 *
 * <p>The classes named {@code …Api} are thread-safe, and block for the database unless they say
 * otherwise. A {@link dev.warren.wire.RefusalException} means that nothing has changed. A {@link
 * dev.warren.engine.db.StoreUnavailableException} means that the database does not answer.
 *
 * <pre>{@code
 * REST controllers ─────────┐
 * requests over the broker ─┼─► engine.api: TasksApi, QueriesApi, GroupsApi, BulkApi, QueuesApi, LimitsApi, SchedulesApi, …
 * the same JVM, the kit ────┘
 * }</pre>
 *
 * <p>An operation checks its request, acts, and tells its {@code ApiCaller} what to audit. A
 * controller or a handler of {@code .intake} only checks its own permissions, and translates. New
 * calls from Java and the steps of runs bypass the API, because they come in batches.
 */
@NullMarked
package dev.warren.engine.api;

import org.jspecify.annotations.NullMarked;
