/** Why a task waits ({@link dev.warren.engine.why.Reasons}), and what a running one does. */
@NullMarked
package dev.warren.producer.why;

import org.jspecify.annotations.NullMarked;
