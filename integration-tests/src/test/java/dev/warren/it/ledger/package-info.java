/** Durable tasks that move money in the application's database. */
@NullMarked
package dev.warren.it.ledger;

import org.jspecify.annotations.NullMarked;
