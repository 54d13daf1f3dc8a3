/** Groups: one task for each of many items. */
@NullMarked
package dev.warren.engine.group;

import org.jspecify.annotations.NullMarked;
