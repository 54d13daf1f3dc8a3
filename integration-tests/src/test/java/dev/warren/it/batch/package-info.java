/** Batches, stored maps, shared values and heavy tasks. */
@NullMarked
package dev.warren.it.batch;

import org.jspecify.annotations.NullMarked;
