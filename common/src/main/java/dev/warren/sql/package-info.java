/** What the engine, the outbox and {@code once} know of the errors of databases. Internal. */
@NullMarked
package dev.warren.sql;

import org.jspecify.annotations.NullMarked;
