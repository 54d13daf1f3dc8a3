/**
 * The stored tasks of a worker without RabbitMQ. Its engine claims rows for the free slots, and the
 * slots give each outcome back to the store. No message is involved.
 */
@NullMarked
package dev.warren.worker.claim;

import org.jspecify.annotations.NullMarked;
