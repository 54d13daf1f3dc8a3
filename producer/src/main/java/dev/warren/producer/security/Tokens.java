package dev.warren.producer.security;

import dev.warren.engine.Standalone;
import java.time.Duration;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.springframework.boot.security.oauth2.server.resource.autoconfigure.JwkSetUriJwtDecoderBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.config.ObjectPostProcessor;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2ErrorCodes;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationProvider;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import org.springframework.security.oauth2.server.resource.web.BearerTokenResolver;
import org.springframework.security.oauth2.server.resource.web.DefaultBearerTokenResolver;
import org.springframework.security.oauth2.server.resource.web.authentication.BearerTokenAuthenticationFilter;

/**
 * Authenticates callers by OAuth2 tokens (JWT), which Spring Boot verifies: {@code
 * spring.security.oauth2.resourceserver.jwt.*}. Scopes are the values of {@code scope} or {@code
 * scp}.
 */
@Standalone
@Configuration(proxyBeanMethods = false)
class Tokens {

  /** A prefix with a colon, which no name of a key has. So a token cannot pose as a key. */
  private static final String NAME_PREFIX = "jwt:";

  private static final JwtAuthenticationConverter STANDARD = new JwtAuthenticationConverter();

  private static final Duration KEYS_TIMEOUT = Duration.ofSeconds(3);

  /** The form of a caller's name, which goes to logs and to the store. */
  private static final Pattern SUBJECT =
      Pattern.compile("[^\\p{Cntrl}\\p{IsControl}\u2028\u2029]{1,200}");

  /** Refuses a token without an expiry, which Spring accepts. */
  @Bean
  OAuth2TokenValidator<Jwt> endAndSubject() {
    return token -> {
      String subject = token.getSubject();
      if (token.getExpiresAt() == null || subject == null || !SUBJECT.matcher(subject).matches()) {
        return OAuth2TokenValidatorResult.failure(
            new OAuth2Error(OAuth2ErrorCodes.INVALID_TOKEN, "exp and sub are required", null));
      }
      return OAuth2TokenValidatorResult.success();
    };
  }

  /** Sets timeouts for fetching the keys, for which Spring would wait forever. */
  @Bean
  @SuppressWarnings("removal") // Spring Security 7.2 takes no RestClient here
  JwkSetUriJwtDecoderBuilderCustomizer boundedFetchOfKeys() {
    SimpleClientHttpRequestFactory requests = new SimpleClientHttpRequestFactory();
    requests.setConnectTimeout(KEYS_TIMEOUT);
    requests.setReadTimeout(KEYS_TIMEOUT);
    return decoder ->
        decoder.restOperations(new org.springframework.web.client.RestTemplate(requests));
  }

  /** Verifies a token that does not come in a header. */
  static Function<String, Sessions.Owner> verifier(JwtDecoder decoder) {
    JwtAuthenticationProvider provider = new JwtAuthenticationProvider(decoder);
    provider.setJwtAuthenticationConverter(Tokens::caller);
    return token -> {
      if (!(provider.authenticate(new BearerTokenAuthenticationToken(token))
          instanceof JwtAuthenticationToken caller)) {
        throw new BadCredentialsException("no token that this producer accepts");
      }
      return new Sessions.Owner(caller, caller.getToken().getExpiresAt());
    };
  }

  static void apply(HttpSecurity http) {
    http.oauth2ResourceServer(server ->
        server
            .authenticationEntryPoint(SecurityProblems::unauthenticated)
            .bearerTokenResolver(notKeys())
            .withObjectPostProcessor(answering())
            .jwt(jwt -> jwt.jwtAuthenticationConverter(Tokens::caller)));
  }

  private static AbstractAuthenticationToken caller(Jwt token) {
    return new JwtAuthenticationToken(
        token, STANDARD.convert(token).getAuthorities(), NAME_PREFIX + token.getSubject());
  }

  private static BearerTokenResolver notKeys() {
    DefaultBearerTokenResolver standard = new DefaultBearerTokenResolver();
    return request -> ApiKeyFilter.keysShown(request).isEmpty() ? standard.resolve(request) : null;
  }

  /** Answers as well if a token cannot be verified, where Spring would throw. */
  private static ObjectPostProcessor<BearerTokenAuthenticationFilter> answering() {
    return new ObjectPostProcessor<>() {
      @Override
      public <F extends BearerTokenAuthenticationFilter> F postProcess(F filter) {
        filter.setAuthenticationFailureHandler(SecurityProblems::unauthenticated);
        return filter;
      }
    };
  }
}
