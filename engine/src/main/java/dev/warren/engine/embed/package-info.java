/** The engine inside a Spring Boot application. */
@NullMarked
package dev.warren.engine.embed;

import org.jspecify.annotations.NullMarked;
