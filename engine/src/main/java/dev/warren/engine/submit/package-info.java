/** Accepts tasks and groups: stores them, then publishes them for the first time. */
@NullMarked
package dev.warren.engine.submit;

import org.jspecify.annotations.NullMarked;
