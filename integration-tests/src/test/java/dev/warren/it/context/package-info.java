/** Context, interceptors and follow-ups across real processes. */
@NullMarked
package dev.warren.it.context;

import org.jspecify.annotations.NullMarked;
