/** One contract for the test kit and for RabbitMQ, so that the kit cannot drift. */
@NullMarked
package dev.warren.it.probe;

import org.jspecify.annotations.NullMarked;
