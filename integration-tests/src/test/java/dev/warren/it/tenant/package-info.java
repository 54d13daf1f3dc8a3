/** What an operator does for one tenant, or for one customer. */
@NullMarked
package dev.warren.it.tenant;

import org.jspecify.annotations.NullMarked;
