/** A Spring application under the test kit. */
@NullMarked
package dev.warren.it.probe.app;

import org.jspecify.annotations.NullMarked;
