/**
 * The engine: the store of tasks, and all that acts on it. It knows neither HTTP nor the worker.
 */
@NullMarked
package dev.warren.engine;

import org.jspecify.annotations.NullMarked;
