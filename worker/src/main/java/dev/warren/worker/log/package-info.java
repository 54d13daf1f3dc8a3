/** What running tasks log, and the fields of their lines. */
@NullMarked
package dev.warren.worker.log;

import org.jspecify.annotations.NullMarked;
