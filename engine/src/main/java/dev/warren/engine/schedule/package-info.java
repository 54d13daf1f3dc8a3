/**
 * Schedules: {@link dev.warren.engine.schedule.Ticks} computes their ticks, and {@link
 * dev.warren.engine.schedule.Firing} decides what becomes of them.
 */
@NullMarked
package dev.warren.engine.schedule;

import org.jspecify.annotations.NullMarked;
