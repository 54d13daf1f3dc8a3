package dev.warren.autoconfigure;

import dev.warren.WarrenException.ConfigurationException;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Refuses a database in memory where it would lose tasks that the application means to keep.
 * Internal and immutable.
 */
public final class MemoryDatabase {
  private static final String IN_MEMORY = "jdbc:h2:mem:";
  private static final String BOOTS_SETTINGS =
      "org.springframework.boot.jdbc.autoconfigure.DataSourceProperties";

  /** A test is known by its callers, because an IDE may put its libraries on any class path. */
  private static final Pattern TEST_FRAMEWORK =
      Pattern.compile("(org\\.(junit|testng|springframework(\\.boot)?\\.test)|io\\.cucumber)\\..*");

  private final boolean isChildOfEmbedded;

  /** The beginning of the URL that Spring Boot has made up; null if there is none to refuse. */
  private final @Nullable String unchosen;

  /** Call this on the thread that starts the application. */
  public MemoryDatabase(ApplicationContext application) {
    this.isChildOfEmbedded = EmbeddedSettings.isChildOfEmbedded(application.getEnvironment());
    boolean isChosen =
        !application.getEnvironment().getProperty("spring.datasource.url", "").isBlank()
            || application
                .getEnvironment()
                .getProperty("warren.engine.datasource.url", "")
                .startsWith(IN_MEMORY);
    this.unchosen = isChosen || isInTest() ? null : bootsUrl(application);
  }

  private static boolean isInTest() {
    return StackWalker.getInstance()
        .walk(
            frames -> frames.anyMatch(one -> TEST_FRAMEWORK.matcher(one.getClassName()).matches()));
  }

  /** Uses reflection, because a client needs no JDBC on its class path. */
  private static @Nullable String bootsUrl(ApplicationContext application) {
    if (!ClassUtils.isPresent(BOOTS_SETTINGS, application.getClassLoader())) {
      return null;
    }
    Class<?> type = ClassUtils.resolveClassName(BOOTS_SETTINGS, application.getClassLoader());
    Object settings = application.getBeanProvider(type).getIfUnique();
    Method name = Objects.requireNonNull(ReflectionUtils.findMethod(type, "determineDatabaseName"));
    return settings == null ? null : IN_MEMORY + ReflectionUtils.invokeMethod(name, settings);
  }

  /**
   * Checks a database that is to hold tasks.
   *
   * @throws ConfigurationException if it is in memory although nobody has chosen that, or if it is
   *     a child's own
   */
  public void requireKeepsTasks(String url) {
    if (isChildOfEmbedded && url.startsWith(IN_MEMORY)) {
      throw new ConfigurationException(
          "a child process has its own H2 in memory, so a task that it stores there would never run; use PostgreSQL, or run this task in a thread",
          null);
    }
    if (unchosen != null && url.startsWith(unchosen)) {
      throw new ConfigurationException(
          "Spring Boot's default H2 is in memory, so a restart would lose all stored tasks. Set spring.datasource.url=jdbc:h2:file:./data/app;WRITE_DELAY=0 to keep them, or spring.datasource.url=jdbc:h2:mem:app if they may be lost",
          null);
    }
  }
}
