/** A worker with a child process and a database. */
@NullMarked
package dev.warren.it.payload.full;

import org.jspecify.annotations.NullMarked;
