/**
 * The states of tasks and group parts, as pure functions from a row and an update to the next row.
 */
@NullMarked
package dev.warren.engine.store.state;

import org.jspecify.annotations.NullMarked;
