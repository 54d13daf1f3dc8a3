/** Values arrive as they were sent. */
@NullMarked
package dev.warren.it.values;

import org.jspecify.annotations.NullMarked;
