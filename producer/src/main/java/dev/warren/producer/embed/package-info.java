/** The REST API and the console inside a Spring Boot application. */
@NullMarked
package dev.warren.producer.embed;

import org.jspecify.annotations.NullMarked;
