/** The database of tasks in PostgreSQL or H2. */
@NullMarked
package dev.warren.engine.store.jdbc;

import org.jspecify.annotations.NullMarked;
