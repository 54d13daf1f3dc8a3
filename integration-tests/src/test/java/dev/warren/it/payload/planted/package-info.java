/** Tasks that quote each secret that they get. */
@NullMarked
package dev.warren.it.payload.planted;

import org.jspecify.annotations.NullMarked;
