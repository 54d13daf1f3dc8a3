/** The workers that a client starts on a broker in its own process. */
@NullMarked
package dev.warren.worker.local;

import org.jspecify.annotations.NullMarked;
