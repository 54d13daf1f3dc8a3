package dev.warren.producer.security;

import dev.warren.collection.BoundedMaps;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.time.TokenBucket;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Limits the request rate of each caller ({@code warren.producer.rate-limit}). Strangers are not
 * counted, because they are refused or read public pages.
 */
final class RateLimitFilter extends OncePerRequestFilter {

  /**
   * The most callers to remember, because OAuth2 may have any number. The least recent one is
   * removed first.
   */
  private static final int MAX_CALLERS = 10_000;

  private final int perSecond;
  private final Map<String, TokenBucket> buckets = // guarded by itself
      BoundedMaps.lru(MAX_CALLERS);

  RateLimitFilter(int perSecond) {
    this.perSecond = perSecond;
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    Authentication caller = SecurityContextHolder.getContext().getAuthentication();
    if (caller != null && !(caller instanceof AnonymousAuthenticationToken)) {
      Duration wait = bucket(caller.getName()).take(System.nanoTime());
      if (!wait.isZero()) {
        SecurityProblems.write(response, tooOften(wait));
        return;
      }
    }
    chain.doFilter(request, response);
  }

  private TokenBucket bucket(String caller) {
    synchronized (buckets) {
      return buckets.computeIfAbsent(caller, name -> new TokenBucket(perSecond, System.nanoTime()));
    }
  }

  private ProblemException tooOften(Duration wait) {
    return new ProblemException(
            Problem.RATE_LIMITED,
            "more than %d requests per second (warren.producer.rate-limit)".formatted(perSecond))
        .retryAfter(wait);
  }
}
