/** A worker without Spring. Entry point: {@link dev.warren.worker.plain.Worker}. */
@NullMarked
package dev.warren.worker.plain;

import org.jspecify.annotations.NullMarked;
