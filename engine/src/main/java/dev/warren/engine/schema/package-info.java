/** Opens the database, and migrates its tables. */
@NullMarked
package dev.warren.engine.schema;

import org.jspecify.annotations.NullMarked;
