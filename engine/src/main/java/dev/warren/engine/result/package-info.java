/** Records results and notifies the requests that wait for them. Cancels tasks. */
@NullMarked
package dev.warren.engine.result;

import org.jspecify.annotations.NullMarked;
