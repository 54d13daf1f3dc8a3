/** Today's code on what earlier releases have left on a broker. */
@NullMarked
package dev.warren.it.upgrade;

import org.jspecify.annotations.NullMarked;
