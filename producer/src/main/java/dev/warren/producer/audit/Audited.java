package dev.warren.producer.audit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Records the calls of an operation in the audit. Annotate each operation that changes something
 * and needs a scope other than {@code submit}. A call that the producer refuses is not recorded.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Audited {

  /** What the operation does, as {@code queue.pause}. */
  String value();
}
