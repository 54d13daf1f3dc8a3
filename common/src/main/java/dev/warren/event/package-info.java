/** Sends events for monitors, in the format of Celery. Internal. */
@NullMarked
package dev.warren.event;

import org.jspecify.annotations.NullMarked;
