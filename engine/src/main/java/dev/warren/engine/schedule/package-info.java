/**
 * Schedules: {@link dev.warren.engine.schedule.Ticks} computes their ticks, and {@link
 * dev.warren.engine.schedule.Firing} decides what becomes of them.
 *
 * <h2>The path of a tick</h2>
 *
 * <pre>{@code
 * 1 ScheduleLoop, in each engine, once a second → DueSchedules: one transaction for up to 500 schedules
 * 2 lock the schedules that are due, and skip those that another engine has locked
 * 3 Ticks: which ticks are due → Firing: which of them fire
 * 4 outcomes, tasks (with their place in the outbox) and the schedules' next ticks; commit
 * 5 OutboxRelay, and on as above
 * }</pre>
 *
 * <p>The id of a tick's task is a hash of schedule and tick, so a repeated tick finds its task.
 */
@NullMarked
package dev.warren.engine.schedule;

import org.jspecify.annotations.NullMarked;
