/** Executes actions on all tasks that match a search. */
@NullMarked
package dev.warren.engine.bulk;

import org.jspecify.annotations.NullMarked;
