/** What a program may use of a released commit is still there. */
@NullMarked
package dev.warren.it.released;

import org.jspecify.annotations.NullMarked;
