/**
 * Tasks that commit with the application's transaction, and effects that happen once. Without
 * Spring, start with {@link dev.warren.jdbc.Outbox}.
 */
@NullMarked
package dev.warren.jdbc;

import org.jspecify.annotations.NullMarked;
