package dev.warren.producer.security;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Who may use the REST API ({@code warren.producer.*}). The values are checked where they are used.
 * If binding failed here, Spring would print the value, and a wrong {@code hash} may be the key
 * itself.
 *
 * @param apiKeys the API keys, each under a name of your choice that appears in logs and rate
 *     limits. To replace the key of a caller, add the new one under a second name. Default: none
 * @param trustLocalhost without keys and OAuth2, whether callers on this machine may do everything,
 *     and with them the callers of most proxies on it. Otherwise a key with all scopes is in
 *     ~/.local/state/warren/api.key. Default: false
 * @param rateLimit how many requests per second each caller may send, also as a burst. Further
 *     requests get 429 rate-limited. Default: 0, which means no limit
 * @param readOnly whether the REST API refuses all changes that the scopes cancel, operate and
 *     admin permit, with 403 read-only. It still accepts new tasks and groups. Default: false
 */
@ConfigurationProperties("warren.producer")
public record SecuritySettings(
    Map<String, Key> apiKeys, Boolean trustLocalhost, Integer rateLimit, Boolean readOnly) {

  static final String TRUST_LOCALHOST = "warren.producer.trust-localhost";

  /** Fills in what was left out. */
  public SecuritySettings(
      @Nullable Map<String, Key> apiKeys,
      @Nullable Boolean trustLocalhost,
      @Nullable Integer rateLimit,
      @Nullable Boolean readOnly) {
    this.trustLocalhost = trustLocalhost != null && trustLocalhost;
    this.readOnly = readOnly != null && readOnly;
    this.apiKeys = apiKeys == null ? Map.of() : Map.copyOf(apiKeys);
    this.rateLimit = rateLimit == null ? 0 : rateLimit;
  }

  /**
   * One key.
   *
   * @param hash its SHA-256 in hex, as {@code --new-api-key} prints it
   * @param scopes what its owner may do: {@code submit}, {@code read}, {@code cancel}, {@code
   *     admin}
   */
  public record Key(@Nullable String hash, @Nullable List<String> scopes) {

    /** Never the hash. */
    @Override
    public String toString() {
      return "Key[scopes=" + scopes + "]";
    }
  }
}
