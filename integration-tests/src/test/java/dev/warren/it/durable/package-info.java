/** Durable tasks and stored workflows. */
@NullMarked
package dev.warren.it.durable;

import org.jspecify.annotations.NullMarked;
