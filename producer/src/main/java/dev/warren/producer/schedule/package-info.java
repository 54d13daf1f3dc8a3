/**
 * Schedules: when they have ticks, what each tick does, and their REST resource. {@link
 * dev.warren.producer.schedule.Ticks} computes the ticks, {@link
 * dev.warren.producer.schedule.Firing} decides what becomes of them.
 */
@NullMarked
package dev.warren.producer.schedule;

import org.jspecify.annotations.NullMarked;
