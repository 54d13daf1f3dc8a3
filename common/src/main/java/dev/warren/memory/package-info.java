/** The transport of an application without RabbitMQ: memory and plain calls. Internal. */
@NullMarked
package dev.warren.memory;

import org.jspecify.annotations.NullMarked;
