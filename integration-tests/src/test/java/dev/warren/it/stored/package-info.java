/** Stored tasks from Java and from Celery, through the intake. */
@NullMarked
package dev.warren.it.stored;

import org.jspecify.annotations.NullMarked;
