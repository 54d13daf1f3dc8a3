package dev.warren;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Fixes the name of a method of a {@link TaskApi}, so that the method can be renamed or overloaded.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface TaskName {

  /** The name that callers send. */
  String value();

  /** Former names, which workers also accept. So tasks that wait in a queue survive a new name. */
  String[] aliases() default {};
}
