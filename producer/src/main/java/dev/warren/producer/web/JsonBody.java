package dev.warren.producer.web;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Documents the body of an operation that reads it from the request itself. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface JsonBody {

  /** The record that describes the body; {@code Object} for any JSON. */
  Class<?> value();

  boolean required() default true;

  String description() default "";
}
