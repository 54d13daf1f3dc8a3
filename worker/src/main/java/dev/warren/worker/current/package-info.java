/** Which task runs on a thread. */
@NullMarked
package dev.warren.worker.current;

import org.jspecify.annotations.NullMarked;
