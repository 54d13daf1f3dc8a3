package dev.warren.engine.embed;

import dev.warren.engine.db.DatabaseSettings;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The settings of an engine inside an application ({@code warren.engine.*}).
 *
 * @param enabled whether this process runs the engine. Default: true
 * @param schema the schema of the engine's tables in PostgreSQL, or the prefix of their names in
 *     MySQL. Applications share a store only if they set it. Default: warren
 * @param poolSize how many connections the engine may open to its database. At least 6. Default: 10
 */
@ConfigurationProperties("warren.engine")
public record EngineSettings(Boolean enabled, String schema, Integer poolSize, Address datasource) {
  private static final int SMALLEST_POOL = 6;

  /** Fills in what was left out and checks the rest. */
  public EngineSettings(
      @Nullable Boolean enabled,
      @Nullable String schema,
      @Nullable Integer poolSize,
      @Nullable Address datasource) {
    this.enabled = enabled == null || enabled;
    this.schema = schema == null ? DatabaseSettings.DEFAULT_SCHEMA : schema;
    this.poolSize = poolSize == null ? 10 : poolSize;
    this.datasource = datasource == null ? new Address(null, null, null) : datasource;
    if (!this.schema.matches("[a-z_][a-z0-9_]{0,62}")) {
      throw new IllegalArgumentException(
          "warren.engine.schema must have 1 to 63 lowercase letters, digits or underscores, and"
              + " not begin with a digit: "
              + this.schema);
    }
    if (this.poolSize < SMALLEST_POOL) {
      throw new IllegalArgumentException(
          "warren.engine.pool-size must be at least " + SMALLEST_POOL + ": " + this.poolSize);
    }
  }

  /**
   * Where the engine keeps its tables.
   *
   * @param url the JDBC URL of the engine's database. Default: the application's, or a second H2
   *     beside the application's
   * @param username the engine's user in that database. Default: the application's, unless the URL
   *     is set
   * @param password the password of that user. Default: the application's, unless the URL or the
   *     user is set
   */
  public record Address(
      @Nullable String url, @Nullable String username, @Nullable String password) {
    /** Never the password. */
    @Override
    public String toString() {
      return "Address[username=" + username + "]";
    }
  }
}
