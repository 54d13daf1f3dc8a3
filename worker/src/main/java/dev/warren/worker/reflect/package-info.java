/** Reads users' methods and their types by reflection. */
@NullMarked
package dev.warren.worker.reflect;

import org.jspecify.annotations.NullMarked;
