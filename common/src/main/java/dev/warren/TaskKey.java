package dev.warren;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the parameter of a {@link TaskApi} or {@code @Stored} method whose argument is the call's
 * {@link TaskCall#key key}. It means the same as {@code @Task(key = "…")} on the implementation,
 * but the caller sees it too. So it also works if the arguments are encrypted. The key itself is
 * not encrypted.
 */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface TaskKey {}
