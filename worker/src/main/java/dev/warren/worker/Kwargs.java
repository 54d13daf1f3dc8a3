package dev.warren.worker;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the {@code Map} parameter of a {@link Task} that collects all keyword arguments that no
 * other parameter takes, like Python's {@code **kwargs}. The map is empty if there are none. The
 * parameter takes no positional argument, and may be in any position.
 *
 * <pre>{@code
 * @Task("mail.send")
 * public void send(String to, @Kwargs Map<String, Object> fields) { ... }
 * }</pre>
 */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface Kwargs {}
