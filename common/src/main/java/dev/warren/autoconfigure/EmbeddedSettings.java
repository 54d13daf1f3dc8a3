package dev.warren.autoconfigure;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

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
}
