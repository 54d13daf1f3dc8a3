package dev.warren.producer.security;

import dev.warren.engine.db.StoreUnavailableException;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.WebUtils;

/**
 * Authenticates browsers by the cookie of the console. A key or token in a header takes precedence.
 * A browser sends the cookie whichever page makes the request, so a change must come from a page of
 * this producer.
 */
public final class SessionFilter extends OncePerRequestFilter {

  /** The cookie's name. */
  public static final String COOKIE = "warren_session";

  private static final String SITE = "Sec-Fetch-Site";

  private final Supplier<Sessions> sessions;

  /**
   * @param sessions called with the first cookie, because the database may not be ready before
   */
  SessionFilter(Supplier<Sessions> sessions) {
    this.sessions = sessions;
  }

  /** The console's own files are public, also while the database is unavailable. */
  @Override
  protected boolean shouldNotFilter(HttpServletRequest request) {
    return !AccessRules.path(request).startsWith(AccessRules.API + "/")
        || ApiKeyFilter.showsCredentials(request);
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    Cookie cookie = WebUtils.getCookie(request, COOKIE);
    Optional<Caller> caller;
    try {
      caller = cookie == null ? Optional.empty() : sessions.get().callerWith(cookie.getValue());
    } catch (StoreUnavailableException e) {
      SecurityProblems.unauthenticated(
          request, response, new AuthenticationServiceException("the database is unavailable", e));
      return;
    }
    if (caller.isPresent()) {
      if (!AccessRules.isReading(request) && !isOwnPage(request)) {
        SecurityProblems.write(response, SecurityProblems.forbidden(foreign(request)));
        return;
      }
      Callers.remember(caller.get(), request, response);
    }
    chain.doFilter(request, response);
  }

  private static boolean isOwnPage(HttpServletRequest request) {
    String site = request.getHeader(SITE); // browsers omit it on plain HTTP
    return origin(request).equalsIgnoreCase(request.getHeader(HttpHeaders.ORIGIN))
        && (site == null || site.equals("same-origin"));
  }

  /** The origin of this producer's pages, as a browser writes it. */
  static String origin(HttpServletRequest request) {
    int usual = request.getScheme().equals("https") ? 443 : 80;
    return "%s://%s%s"
        .formatted(
            request.getScheme(),
            request.getServerName(),
            request.getServerPort() == usual ? "" : ":" + request.getServerPort());
  }

  private static String foreign(HttpServletRequest request) {
    return "with the console's cookie, only pages of %s may make changes; if that is not the address"
            .formatted(origin(request))
        + " of the console, your proxy must pass on host and scheme, and the producer needs"
        + " server.forward-headers-strategy";
  }
}
