/**
 * What the parts of an application need to reach each other, with RabbitMQ or without. Internal.
 */
@NullMarked
package dev.warren.transport;

import org.jspecify.annotations.NullMarked;
