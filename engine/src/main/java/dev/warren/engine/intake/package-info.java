/**
 * The door from the broker: new tasks from Java and Celery clients, and their requests. Entry
 * point: {@link dev.warren.engine.intake.IntakeConsumers}.
 */
@NullMarked
package dev.warren.engine.intake;

import org.jspecify.annotations.NullMarked;
