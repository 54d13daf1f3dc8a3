/** The outbox, tasks with once, and engine and console inside an application. */
@NullMarked
package dev.warren.it.jdbc;

import org.jspecify.annotations.NullMarked;
