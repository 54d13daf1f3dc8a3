/**
 * Tests of an application's tasks, without a broker. Entry points: {@link
 * dev.warren.test.WarrenTest} and {@link dev.warren.test.WarrenProbe}.
 *
 * <ul>
 *   <li>{@code drain()} fails if no bean has a task's name, if a task submits itself without end,
 *       or if one runs for a minute.
 *   <li>While a task waits for another one, that other task runs. Flow control applies, even to
 *       direct calls of a task that declares limits.
 *   <li>The clock starts at the real time. Finished tasks stay, unless the test sets {@code
 *       warren.producer.retention} or {@code task-retention}.
 *   <li>If the outbox has a row of another process, the kit leaves it there and fails the test.
 *   <li>The kit brings H2, HikariCP, Flyway and Spring JDBC to the tests' class path, without
 *       Spring Boot's modules that configure them. Its store is not among your application's beans.
 *       An application that has Boot's JDBC module, and no {@code spring.datasource.url} at all,
 *       gets an H2 database from Boot.
 *   <li>Your application's own engine and console do not start.
 *   <li>{@code assertThat(warren.perform(MAILS.call(mails -> …)))} is ambiguous to the compiler.
 *       Assign the result to a variable first.
 * </ul>
 *
 * <h2>On a real broker</h2>
 *
 * <p>{@code @WarrenTest(mode = BROKER)} uses a real broker and real time, with the same assertions.
 * Your application's settings name the broker, and stored tasks need an engine. There are no
 * faults, and no {@code limit}, {@code tasks}, {@code steps} or {@code attempts}. For {@code
 * assertEnqueued}, a map is one call without arguments. Direct calls in a transaction that rolls
 * back do not count there, although they run.
 *
 * <h2>Tests without the kit</h2>
 *
 * <p>If the test's context:
 *
 * <ul>
 *   <li>Has no task: consumes nothing. An engine, outbox or console that lacks its database, its
 *       tables or Spring MVC stays off, with a warning.
 *   <li>Has {@code warren.enabled=false}: has no beans. A {@code @Stored} method runs as Spring
 *       alone would run it. {@code @WarrenTest} overrides the setting, except on a real broker.
 *   <li>Is cached while another one runs: takes no tasks.
 * </ul>
 */
@NullMarked
package dev.warren.test;

import org.jspecify.annotations.NullMarked;
