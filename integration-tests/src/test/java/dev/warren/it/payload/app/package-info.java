/** The worker of the tests of payloads. */
@NullMarked
package dev.warren.it.payload.app;

import org.jspecify.annotations.NullMarked;
