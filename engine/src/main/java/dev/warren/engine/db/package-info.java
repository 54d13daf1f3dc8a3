/**
 * Connections, transactions, and the dialects.
 *
 * <ul>
 *   <li>Each engine opens up to ten connections to the database ({@code
 *       spring.datasource.hikari.maximum-pool-size} in a producer), and two to the broker. Inside
 *       an application, it keeps two connections to PostgreSQL while it has no work.
 *   <li>The only engine of a PostgreSQL database stops polling while nothing is due. It notices a
 *       new engine within 2 s, by the {@code ApplicationName} of its connections, so set that in
 *       the URL of all engines or of none. With that name set, beside another engine, behind a
 *       pooler, on MySQL and on H2, an engine keeps polling.
 *   <li>An idle engine deletes tasks on time, and other old rows, such as the audit's, up to 15
 *       minutes later.
 *   <li>If an engine freezes, or its machine dies without closing its sockets, the server ends its
 *       open transaction after 8 s. Until then, the other engines record the replies of all tasks
 *       whose rows are not locked. Before PostgreSQL 17, an engine that freezes in the middle of a
 *       statement keeps its locks until it wakes or ends.
 *   <li>A frozen engine holds up to 200 replies. The broker gives them to another engine once the
 *       heartbeats are missing.
 *   <li>An engine that alone cannot write to the database leaves replies, new tasks and requests to
 *       the others, after about 10 s. Until then, some of them wait or fail. Its application's
 *       searches and changes to queues, schedules and limits fail until the database is back.
 *   <li>Behind a pooler, the engine keeps no prepared statements or settings in a session.
 *   <li>A file of H2 has one writer at a time, so that a crash leaves no part of a transaction. A
 *       write waits up to 10 s for its turn. Your own tables in H2, with Warren's outbox among
 *       them, have no such protection.
 *   <li>A commit to H2's file returns after an fsync, which concurrent commits share. A {@code
 *       WRITE_DELAY} above 0 in the store's URL gives that up.
 *   <li>The engine compacts H2's file while it runs. Under load, the file also holds the commits of
 *       the last seconds. Only the engine's user can read it; without POSIX permissions, as on
 *       Windows, it has the access rights of its folder.
 * </ul>
 */
@NullMarked
package dev.warren.engine.db;

import org.jspecify.annotations.NullMarked;
