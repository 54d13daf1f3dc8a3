package dev.warren.engine.task;

import java.time.Instant;

/**
 * Why a task runs: a tick of a schedule.
 *
 * @param schedule the schedule's id
 * @param tick the nominal timestamp; for a run on demand, the time of the call
 */
public record ScheduledTick(String schedule, Instant tick) {}
