/** Collections with a bound. Internal. */
@NullMarked
package dev.warren.collection;

import org.jspecify.annotations.NullMarked;
