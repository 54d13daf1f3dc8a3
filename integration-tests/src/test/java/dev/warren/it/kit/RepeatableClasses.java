package dev.warren.it.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Refuses a test class that cannot run twice in one JVM, as it does in CI after a failure.
 * Registered for all tests through JUnit's service file.
 */
public final class RepeatableClasses implements BeforeAllCallback {

  @Override
  public void beforeAll(ExtensionContext context) {
    assertThat(context.getRequiredTestClass().getDeclaredFields())
        .filteredOn(
            field ->
                Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers()))
        .filteredOn(RepeatableClasses::getsClosed)
        .as("constants that a second run would find closed; create them in @BeforeAll")
        .isEmpty();
  }

  /** The shared broker is the one resource that outlives a class. */
  private static boolean getsClosed(Field field) {
    return field.isAnnotationPresent(AutoClose.class)
        || AutoCloseable.class.isAssignableFrom(field.getType())
            && !TestServers.BROKERS.isShared(
                ReflectionSupport.tryToReadFieldValue(field, null)
                    .getOrThrow(IllegalStateException::new));
  }
}
