package dev.warren.it.kit;

import dev.warren.time.Pace;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * While a class with this extension runs, the search for lost tasks and a task's last chance come
 * five times sooner in this JVM. A process of its own needs {@link #JVM_OPTION}.
 */
public final class ShortWaits implements BeforeAllCallback, AfterAllCallback {

  private static final String PACE = "5";

  public static final String JVM_OPTION = "-D" + Pace.PROPERTY + "=" + PACE;

  @Override
  public void beforeAll(ExtensionContext context) {
    System.setProperty(Pace.PROPERTY, PACE);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    System.clearProperty(Pace.PROPERTY);
  }
}
