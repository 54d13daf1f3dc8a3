package dev.warren.producer.security;

import dev.warren.engine.console.ConsoleSessions;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.security.authentication.InsufficientAuthenticationException;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.filter.CompositeFilter;

/** The producer's API keys and sessions, for a console in an application. Thread-safe. */
public final class KeyAccess {
  private final ApiKeys keys;
  private final Sessions sessions;
  private final CompositeFilter filters = new CompositeFilter();

  KeyAccess(
      SecuritySettings settings, Environment environment, ConsoleSessions store, Clock clock) {
    this.keys = ApiKeys.of(settings, settings.trustLocalhost(), KeyFile.of(environment));
    this.sessions = new Sessions(store, keys, null, clock, System::nanoTime);
    filters.setFilters(List.of(new ApiKeyFilter(keys), new SessionFilter(this::sessions)));
  }

  public Sessions sessions() {
    return sessions;
  }

  /** Returns whether a request has a Warren API key, valid or not. */
  public static boolean showsKey(HttpServletRequest request) {
    return ApiKeyFilter.keysShown(request).stream().anyMatch(key -> key.startsWith(ApiKey.PREFIX));
  }

  boolean trustsLocalhost() {
    return keys.isEmpty();
  }

  /**
   * Returns the owner of a request's key or cookie. Otherwise it answers the request, and returns
   * null.
   *
   * @param forAll answers the requests that strangers may send
   */
  @Nullable Caller identify(
      HttpServletRequest request, HttpServletResponse response, FilterChain forAll)
      throws ServletException, IOException {
    SecurityContext applications = SecurityContextHolder.getContext();
    SecurityContextHolder.clearContext();
    try {
      filters.doFilter(
          request,
          response,
          (asked, answer) -> {
            if (found() != null) {
              return;
            }
            if (AccessRules.isPublic(request)) {
              forAll.doFilter(asked, answer);
            } else {
              SecurityProblems.unauthenticated(
                  request, response, new InsufficientAuthenticationException("no key"));
            }
          });
      return found();
    } finally {
      SecurityContextHolder.setContext(applications);
    }
  }

  private static @Nullable Caller found() {
    return SecurityContextHolder.getContext().getAuthentication() instanceof Caller caller
        ? caller
        : null;
  }
}
