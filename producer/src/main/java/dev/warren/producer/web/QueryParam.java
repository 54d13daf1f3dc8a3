package dev.warren.producer.web;

import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares and documents an optional query parameter. Spring binds it by its name. */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Parameter(in = ParameterIn.QUERY)
public @interface QueryParam {

  String LIMIT = "how many at most. Default: " + Parameters.PAGE;
  String CURSOR = "'next' of the page before";

  /** The description. It is no alias, because an application with the console lacks Swagger. */
  String value();
}
