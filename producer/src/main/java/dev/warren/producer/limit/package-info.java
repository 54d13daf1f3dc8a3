/** Limits and keys over REST. */
@NullMarked
package dev.warren.producer.limit;

import org.jspecify.annotations.NullMarked;
