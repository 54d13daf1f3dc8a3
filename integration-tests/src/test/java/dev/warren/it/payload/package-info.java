/** Secrets, encryption and large values. */
@NullMarked
package dev.warren.it.payload;

import org.jspecify.annotations.NullMarked;
