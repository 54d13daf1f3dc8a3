/**
 * Stored tasks, as a client reaches them through the broker. Entry point: {@link
 * dev.warren.client.stored.ClientStoredTasks}.
 */
@NullMarked
package dev.warren.client.stored;

import org.jspecify.annotations.NullMarked;
