package dev.warren.producer.security;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Authenticates callers by their API key, as {@code Authorization: Bearer wrn_…} or {@code
 * X-API-Key: wrn_…}. A wrong key is refused at once. A request without a key continues
 * unauthenticated.
 */
final class ApiKeyFilter extends OncePerRequestFilter {

  static final String HEADER = "X-API-Key";

  private static final String BEARER = "bearer ";

  private final ApiKeys keys;

  ApiKeyFilter(ApiKeys keys) {
    this.keys = keys;
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    List<String> shown = keysShown(request);
    if (shown.isEmpty()) {
      chain.doFilter(request, response);
      return;
    }
    Optional<Caller> caller = shown.size() == 1 ? keys.callerWith(shown.get(0)) : Optional.empty();
    if (caller.isEmpty()) {
      SecurityProblems.unauthenticated(
          request, response, new BadCredentialsException("no such key"));
      return;
    }
    Callers.remember(caller.get(), request, response);
    chain.doFilter(request, response);
  }

  /** Whether a caller shows a key or a token in a header, valid or not. */
  static boolean showsCredentials(HttpServletRequest request) {
    return request.getHeader(HEADER) != null
        || Collections.list(request.getHeaders(HttpHeaders.AUTHORIZATION)).stream()
            .anyMatch(value -> bearer(value).isPresent());
  }

  /** Refuses several keys, because it is unclear which one counts. */
  static List<String> keysShown(HttpServletRequest request) {
    List<String> ofHeader = Collections.list(request.getHeaders(HEADER));
    List<String> ofBearer =
        Collections.list(request.getHeaders(HttpHeaders.AUTHORIZATION)).stream()
            .flatMap(value -> bearer(value).stream())
            .filter(token -> token.startsWith(ApiKey.PREFIX) || !ofHeader.isEmpty())
            .toList();
    return ofHeader.isEmpty()
        ? ofBearer
        : ofBearer.isEmpty() ? ofHeader : List.of(ofHeader.get(0), ofBearer.get(0));
  }

  /** The token of a header {@code Authorization: Bearer}. */
  private static Optional<String> bearer(String authorization) {
    return authorization.toLowerCase(Locale.ROOT).startsWith(BEARER)
        ? Optional.of(authorization.substring(BEARER.length()).strip())
        : Optional.empty();
  }
}
