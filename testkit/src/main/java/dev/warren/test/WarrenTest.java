package dev.warren.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.springframework.boot.test.context.SpringBootTest;

/**
 * A {@link SpringBootTest} whose application has a broker, a worker and a store in memory. A test
 * gets the {@link WarrenProbe} as a parameter or a bean, and begins without tasks. Tests with this
 * annotation take turns, because they may share one application.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@SpringBootTest
@ExtendWith(ProbeExtension.class)
@ResourceLock("dev.warren.test")
public @interface WarrenTest {

  /** When tasks run. With BROKER, the application connects as it does outside of tests. */
  WarrenProbe.Mode mode() default WarrenProbe.Mode.MANUAL;
}
