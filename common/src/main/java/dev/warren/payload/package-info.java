/** The codecs that Warren ships: encryption, and a store for large values. */
@NullMarked
package dev.warren.payload;

import org.jspecify.annotations.NullMarked;
