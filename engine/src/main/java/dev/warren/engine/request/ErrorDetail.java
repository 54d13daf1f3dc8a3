package dev.warren.engine.request;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The error text of a request record's component, such as "must be an integer from 0 to 255". The
 * text covers a wrong type, a {@code null}, and each constraint without a {@code message}.
 */
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface ErrorDetail {

  String value();
}
