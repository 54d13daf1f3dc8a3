package dev.warren.producer.security;

import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.filter.CompositeFilter;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Enforces the {@link AccessRules}, in a producer and in an application. It checks the caller's
 * scopes, and then whether a read-only producer accepts the request.
 */
final class AccessFilter extends OncePerRequestFilter {

  private final boolean isReadOnly;

  private AccessFilter(boolean isReadOnly) {
    this.isReadOnly = isReadOnly;
  }

  /** Returns all checks of a caller who has been identified, beginning with the rate limit. */
  static Filter of(SecuritySettings settings) {
    Filter access = new AccessFilter(settings.readOnly());
    if (settings.rateLimit() <= 0) {
      return access;
    }
    CompositeFilter both = new CompositeFilter();
    both.setFilters(List.of(new RateLimitFilter(settings.rateLimit()), access));
    return both;
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    Optional<Scope> lacking =
        AccessRules.lacking(request, SecurityContextHolder.getContext().getAuthentication());
    if (lacking.isPresent()) {
      SecurityProblems.missingScope(response, lacking.get());
    } else if (isReadOnly && AccessRules.isProtected(request)) {
      SecurityProblems.write(
          response,
          new ProblemException(
              Problem.READ_ONLY,
              "this producer accepts new tasks and no other changes (warren.producer.read-only)"));
    } else {
      chain.doFilter(request, response);
    }
  }
}
