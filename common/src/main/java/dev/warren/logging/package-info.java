/** Where Warren's log goes in a program that has chosen no logging library. */
@NullMarked
package dev.warren.logging;

import org.jspecify.annotations.NullMarked;
