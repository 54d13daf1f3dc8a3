package dev.warren.autoconfigure;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.env.Environment;

/**
 * Where the broker is.
 *
 * @param embedded whether this application runs Warren in its own process, without RabbitMQ.
 *     Default: false
 */
@ConfigurationProperties("warren")
public record EmbeddedSettings(Boolean embedded) {

  /** Sets the default for null. */
  public EmbeddedSettings(@Nullable Boolean embedded) {
    this.embedded = embedded != null && embedded;
  }

  /** Whether this is a worker's child process. */
  public static boolean isChild(Environment environment) {
    return "child".equals(environment.getProperty("warren.worker.role"));
  }

  /** Whether this is a child process, whose worker runs without RabbitMQ. */
  public static boolean isChildOfEmbedded(Environment environment) {
    return isChild(environment) && environment.getProperty("warren.embedded", Boolean.class, false);
  }

  /** Returns whether the application starts only to rehearse, so Warren must change nothing. */
  public static boolean isRehearsal(Environment environment) {
    return "only".equalsIgnoreCase(environment.getProperty("warren.worker.rehearse"));
  }
}
