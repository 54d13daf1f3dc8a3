/** A worker that returns values of many types. */
@NullMarked
package dev.warren.it.values.app;

import org.jspecify.annotations.NullMarked;
