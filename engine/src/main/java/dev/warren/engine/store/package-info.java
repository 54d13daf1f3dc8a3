/** The contract of the database of tasks. It knows neither HTTP nor the broker. */
@NullMarked
package dev.warren.engine.store;

import org.jspecify.annotations.NullMarked;
