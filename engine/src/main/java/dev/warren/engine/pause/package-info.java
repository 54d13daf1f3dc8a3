/** Which queues are paused, for those who publish and accept tasks. */
@NullMarked
package dev.warren.engine.pause;

import org.jspecify.annotations.NullMarked;
