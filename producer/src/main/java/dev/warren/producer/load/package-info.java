/** The REST resource for the load of queues. */
@NullMarked
package dev.warren.producer.load;

import org.jspecify.annotations.NullMarked;
