package dev.warren;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field that a receiver does not need, such as a cache. Warren refuses a value that JSON
 * would change, but does not compare this field. The annotation does not change the JSON: to leave
 * the field out, add {@code @JsonIgnore} or {@code transient}. A transient field needs no mark if
 * the class has an {@code equals} that does without it.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Droppable {}
