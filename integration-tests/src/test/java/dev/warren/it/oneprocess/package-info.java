/** Applications with {@code warren.embedded=true}. */
@NullMarked
package dev.warren.it.oneprocess;

import org.jspecify.annotations.NullMarked;
