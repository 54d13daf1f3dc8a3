package dev.warren.it.kit;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Prints the end of the log of every process and application that a failed test has seen.
 * Registered for all tests through JUnit's service file.
 */
public final class LogsOfFailedTests implements AfterTestExecutionCallback, AfterAllCallback {

  private record Seen(BooleanSupplier isAlive, Supplier<String> logTail) {}

  private static final List<Seen> SEEN = new CopyOnWriteArrayList<>();

  static void remember(BooleanSupplier isAlive, Supplier<String> logTail) {
    SEEN.add(new Seen(isAlive, logTail));
  }

  @Override
  public void afterTestExecution(ExtensionContext context) {
    if (context
        .getExecutionException()
        .filter(e -> !(e instanceof TestAbortedException))
        .isPresent()) {
      System.out.println("=== FAILED: " + context.getUniqueId());
      SEEN.forEach(seen -> System.out.println(seen.logTail().get()));
    }
    forgetTheEnded();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (context.getExecutionException().isPresent()) {
      SEEN.forEach(seen -> System.out.println(seen.logTail().get()));
    }
    forgetTheEnded();
  }

  private static void forgetTheEnded() {
    SEEN.removeIf(seen -> !seen.isAlive().getAsBoolean());
  }
}
