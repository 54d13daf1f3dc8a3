/** One campaign for the features of stored tasks. */
@NullMarked
package dev.warren.it.campaign;

import org.jspecify.annotations.NullMarked;
