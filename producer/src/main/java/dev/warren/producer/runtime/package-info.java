/** What only the producer as an application needs. */
@NullMarked
package dev.warren.producer.runtime;

import org.jspecify.annotations.NullMarked;
