/** A delivery's way from RabbitMQ to a slot: its turn, its losses and its claim. */
@NullMarked
package dev.warren.worker.delivery;

import org.jspecify.annotations.NullMarked;
