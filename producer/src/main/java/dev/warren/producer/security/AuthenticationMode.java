package dev.warren.producer.security;

import dev.warren.WarrenException.ConfigurationException;
import jakarta.servlet.Filter;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.oauth2.jwt.JwtDecoder;

/**
 * How callers are identified: by API keys, by OAuth2 tokens, by both, or not at all.
 *
 * <p>A1 Without configured keys or OAuth2, only this machine may reach the API. A2 A token must
 * have been issued for this service. A3 Without authentication, the server must not hide that a
 * proxy has forwarded a request.
 */
public final class AuthenticationMode {

  private static final String AUDIENCES = "spring.security.oauth2.resourceserver.jwt.audiences";

  private final ApiKeys keys;
  private final @Nullable JwtDecoder tokens;

  private AuthenticationMode(ApiKeys keys, @Nullable JwtDecoder tokens) {
    this.keys = keys;
    this.tokens = tokens;
  }

  /**
   * @param address where the API listens; null for all addresses
   * @throws ConfigurationException if that would admit strangers
   */
  static AuthenticationMode of(
      ApiKeys keys,
      @Nullable InetAddress address,
      @Nullable JwtDecoder tokens,
      Environment environment) {
    if (tokens != null && !hasAudience(environment)) { // A2
      throw new ConfigurationException(
          "OAuth2 is configured without %s, so that a token made for any other service would do;"
                  .formatted(AUDIENCES)
              + " set it to what your tokens for Warren have as aud",
          null);
    }
    if (!keys.areConfigured()
        && tokens == null
        && (address == null || !address.isLoopbackAddress())) {
      throw new ConfigurationException( // A1
          "server.address is %s, so that other machines reach the REST API, but nothing says who may use it;"
                  .formatted(address == null ? "not set" : address.getHostAddress())
              + " make a key with --new-api-key and set warren.producer.api-keys.<name>.hash and"
              + " .scopes, or configure OAuth2 (spring.security.oauth2.resourceserver.jwt.*), or"
              + " set server.address=127.0.0.1",
          null);
    }
    String forwarding = LoopbackFilter.forwarding(environment);
    if (keys.isEmpty() && tokens == null && forwarding != null) {
      throw new ConfigurationException( // A3
          "a proxy passes requests on (%s), so that their callers may be anywhere,"
                  .formatted(forwarding)
              + " but nothing says who may use the REST API; set"
              + " warren.producer.api-keys.<name>.hash"
              + " and .scopes, or configure OAuth2, or remove "
              + SecuritySettings.TRUST_LOCALHOST,
          null);
    }
    return new AuthenticationMode(keys, tokens);
  }

  private static boolean hasAudience(Environment environment) {
    return !Binder.get(environment)
        .bind(AUDIENCES, Bindable.listOf(String.class))
        .orElseGet(List::of)
        .isEmpty();
  }

  /** Whether callers must show a key or a token. */
  boolean needsCredentials() {
    return !keys.isEmpty() || tokens != null;
  }

  /** Adds the filters that identify callers. */
  void apply(HttpSecurity http, Class<? extends Filter> before) {
    if (!needsCredentials()) {
      http.addFilterBefore(new LoopbackFilter(), before);
    }
    if (!keys.isEmpty()) {
      http.addFilterBefore(new ApiKeyFilter(keys), before);
    }
    if (tokens != null) {
      Tokens.apply(http);
    }
  }
}
