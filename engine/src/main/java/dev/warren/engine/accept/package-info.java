/** Takes calls: judges them, inserts them, and publishes them under a lease. */
@NullMarked
package dev.warren.engine.accept;

import org.jspecify.annotations.NullMarked;
