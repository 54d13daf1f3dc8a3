/**
 * How an attempt has ended, and the rules for retries. Start with {@link
 * dev.warren.worker.outcome.Outcome}.
 */
@NullMarked
package dev.warren.worker.outcome;

import org.jspecify.annotations.NullMarked;
