/** The REST resource "schedules". */
@NullMarked
package dev.warren.producer.schedule;

import org.jspecify.annotations.NullMarked;
