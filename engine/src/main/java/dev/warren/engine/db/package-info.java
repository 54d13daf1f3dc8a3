/** Connections, transactions, and the two dialects. */
@NullMarked
package dev.warren.engine.db;

import org.jspecify.annotations.NullMarked;
