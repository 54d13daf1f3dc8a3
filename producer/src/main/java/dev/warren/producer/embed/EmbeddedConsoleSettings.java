package dev.warren.producer.embed;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The settings of REST API and console inside an application ({@code warren.console.*}).
 *
 * @param enabled whether this process serves them. They need the engine. Default: true
 * @param path the path below which the application serves them. Default: /warren
 * @param roles the scopes of each role or authority of the application's Spring Security, as in
 *     warren.console.roles.SUPPORT=read,cancel. Default: all scopes for WARREN_ADMIN, and read for
 *     WARREN_VIEWER
 */
@ConfigurationProperties("warren.console")
public record EmbeddedConsoleSettings(
    Boolean enabled, String path, Map<String, List<String>> roles) {

  /** Fills in what was left out and checks the rest. */
  public EmbeddedConsoleSettings(
      @Nullable Boolean enabled, @Nullable String path, @Nullable Map<String, List<String>> roles) {
    this.enabled = enabled == null || enabled;
    this.path = path == null ? "/warren" : path;
    this.roles = roles == null ? Map.of() : Map.copyOf(roles);
    if (!this.path.matches("(/[A-Za-z0-9_-][A-Za-z0-9._-]*)+")) {
      throw new IllegalArgumentException(
          "warren.console.path must be like /warren or /admin/tasks, without a slash at its end: "
              + this.path);
    }
  }
}
