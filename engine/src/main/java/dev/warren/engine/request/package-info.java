/** Reads JSON that a caller has sent, and names all that is wrong with it. */
@NullMarked
package dev.warren.engine.request;

import org.jspecify.annotations.NullMarked;
