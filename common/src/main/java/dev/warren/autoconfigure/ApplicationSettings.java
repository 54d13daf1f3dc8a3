package dev.warren.autoconfigure;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The switches of Warren in a Spring application.
 *
 * @param enabled whether Spring Boot configures Warren at all. If not, the application has none of
 *     its beans, and stored methods run as Spring alone would run them. Default: true
 */
@NullMarked
@ConfigurationProperties("warren")
public record ApplicationSettings(Boolean enabled) {

  /** Sets the defaults for null. */
  public ApplicationSettings(@Nullable Boolean enabled) {
    this.enabled = enabled == null || enabled;
  }

  /** Reads the settings, for code that runs before beans exist. */
  public static ApplicationSettings of(Environment environment) {
    Binder binder = Binder.get(environment);
    return new ApplicationSettings(binder.bind("warren.enabled", Boolean.class).orElse(null));
  }
}
