/** Warren's log: its texts, how often it repeats them, and its default destination. Internal. */
@NullMarked
package dev.warren.logging;

import org.jspecify.annotations.NullMarked;
