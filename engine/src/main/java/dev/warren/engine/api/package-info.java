/**
 * The engine's API: each operation once, with its checks and its audit entry. REST, the requests of
 * Java clients and the test kit only translate.
 *
 * <p>The classes named {@code …Api} are thread-safe, and block for the database unless they say
 * otherwise. A {@link dev.warren.wire.RefusalException} means that nothing has changed. A {@link
 * dev.warren.engine.db.StoreUnavailableException} means that the database does not answer.
 */
@NullMarked
package dev.warren.engine.api;

import org.jspecify.annotations.NullMarked;
