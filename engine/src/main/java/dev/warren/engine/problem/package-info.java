/** What needs an operator: one list for the console, the command line, meters and alerts. */
@NullMarked
package dev.warren.engine.problem;

import org.jspecify.annotations.NullMarked;
