/** A worker whose slots stay busy after their tasks are settled. */
@NullMarked
package dev.warren.it.lingering;

import org.jspecify.annotations.NullMarked;
