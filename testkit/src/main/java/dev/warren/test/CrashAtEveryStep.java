package dev.warren.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;

/**
 * A test of a {@link WarrenTest} in which the worker of each durable task is lost twice at every
 * step: after the step's code has run, and after the step is recorded. It fails if the second run
 * of that code repeats an effect that the test asserts, or if the task keeps state outside its
 * steps.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Test
public @interface CrashAtEveryStep {}
