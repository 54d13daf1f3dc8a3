package dev.warren.producer.security;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.producer.web.ProblemException;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.Principal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.csrf.CsrfToken;

/**
 * Decides who may use a console inside an application. An API key gives its scopes. With Spring
 * Security, callers without a key get the scopes of their roles. Thread-safe.
 */
public final class ApplicationAccess {
  private static final String CALLER = ApplicationAccess.class.getName();
  private static final String UNSECURED = "with " + SecuritySettings.TRUST_LOCALHOST + ", Warren";
  private static final String REMEDY = "warren.producer.api-keys, or Spring Security";

  private final Map<String, List<String>> scopesByAuthority = new HashMap<>();
  private final KeyAccess keys;
  private final boolean hasSpringSecurity;
  private final @Nullable String forwarding;
  private final Filter checks;

  /**
   * @param roles the names of scopes by role or authority; empty for the default roles
   * @param hasSpringSecurity whether the application has Spring Security's filters
   * @throws ConfigurationException if a scope is unknown
   */
  public ApplicationAccess(
      Map<String, List<String>> roles,
      KeyAccess keys,
      boolean hasSpringSecurity,
      Environment environment,
      SecuritySettings settings) {
    this.keys = keys;
    this.hasSpringSecurity = hasSpringSecurity;
    this.forwarding = LoopbackFilter.forwarding(environment);
    (roles.isEmpty()
            ? Map.of("WARREN_ADMIN", Scope.names(), "WARREN_VIEWER", List.of("read"))
            : roles)
        .forEach(this::grant);
    this.checks = AccessFilter.of(settings);
  }

  private void grant(String role, List<String> scopes) {
    if (!Scope.names().containsAll(scopes)) {
      throw new ConfigurationException(
          "warren.console.roles.%s has %s, but the scopes are %s"
              .formatted(role, scopes, Scope.names()),
          null);
    }
    for (String authority : List.of(role, "ROLE_" + role)) {
      scopesByAuthority.computeIfAbsent(authority, none -> new ArrayList<>()).addAll(scopes);
    }
  }

  /**
   * Passes a request on as that of a caller with scopes, or refuses it.
   *
   * @throws AccessDeniedException for a stranger, so that the application begins its login
   */
  public void admit(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    if (request.getDispatcherType() != DispatcherType.REQUEST
        && request.getAttribute(CALLER) instanceof Caller admitted) {
      as(admitted, request, response, chain);
      return;
    }
    Caller caller;
    try {
      caller =
          hasSpringSecurity && !KeyAccess.showsKey(request)
              ? user(request)
              : !hasSpringSecurity && keys.trustsLocalhost()
                  ? thisMachine(request)
                  : keys.identify(request, response, chain);
    } catch (ProblemException e) {
      SecurityProblems.write(response, e);
      return;
    }
    if (caller == null) {
      return;
    }
    describe(request, response);
    request.setAttribute(CALLER, caller);
    as(caller, request, response, (asked, answer) -> checks.doFilter(asked, answer, chain));
  }

  private Caller thisMachine(HttpServletRequest request) {
    if (forwarding != null) {
      throw SecurityProblems.forbidden(
          "%s cannot tell where a request comes from, because %s lets a proxy say so; configure %s"
              .formatted(UNSECURED, forwarding, REMEDY));
    }
    String fault =
        LoopbackFilter.isLoopback(request.getRemoteAddr())
            ? LoopbackFilter.fault(request, UNSECURED, REMEDY)
            : UNSECURED + " answers only this machine; configure " + REMEDY;
    if (fault != null) {
      throw SecurityProblems.forbidden(fault);
    }
    return Caller.loopback();
  }

  private Caller user(HttpServletRequest request) {
    Authentication user = SecurityContextHolder.getContext().getAuthentication();
    if (user == null) {
      throw SecurityProblems.forbidden(
          "the application's Spring Security has identified nobody; let one of its filter chains"
              + " cover warren.console.path");
    }
    List<String> scopes =
        user.getAuthorities().stream()
            .flatMap(
                role -> scopesByAuthority.getOrDefault(role.getAuthority(), List.of()).stream())
            .toList();
    if (scopes.isEmpty()) {
      throw user instanceof AnonymousAuthenticationToken
          ? new AccessDeniedException("Warren needs a user who has signed in")
          : SecurityProblems.forbidden(
              "this user has none of the roles in warren.console.roles, which are WARREN_ADMIN and"
                  + " WARREN_VIEWER by default");
    }
    if (!AccessRules.isReading(request) && isForeign(request)) {
      throw SecurityProblems.forbidden("only the application's own pages may make changes here");
    }
    return new Caller(user.getName(), Scope.authorities(scopes));
  }

  /** A browser sends its cookies for any page, and the application may have no CSRF protection. */
  private static boolean isForeign(HttpServletRequest request) {
    String site = request.getHeader("Sec-Fetch-Site"); // browsers omit it on plain HTTP
    if (site != null) {
      return !Set.of("same-origin", "none").contains(site);
    }
    String origin = request.getHeader(HttpHeaders.ORIGIN);
    return origin != null
        && !origin
            .replaceFirst("^https?://", "")
            .equalsIgnoreCase(request.getHeader(HttpHeaders.HOST))
        && !origin.equalsIgnoreCase(SessionFilter.origin(request));
  }

  /** Tells the console's page whether the application signs users in, and what its changes need. */
  private void describe(HttpServletRequest request, HttpServletResponse response) {
    if (request.getRequestURI().endsWith(AccessRules.ME)) {
      response.setHeader(
          "Warren-Embedded", hasSpringSecurity || keys.trustsLocalhost() ? "true" : "keys");
      if (request.getAttribute(CsrfToken.class.getName()) instanceof CsrfToken token) {
        response.setHeader("Warren-Csrf", token.getHeaderName() + " " + token.getToken());
      }
    }
  }

  /** The application's own context stays as it is, for its filters and later dispatches. */
  private static void as(
      Caller caller, HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    SecurityContext applications = SecurityContextHolder.getContext();
    SecurityContext own = SecurityContextHolder.createEmptyContext();
    own.setAuthentication(caller);
    SecurityContextHolder.setContext(own);
    try {
      chain.doFilter(
          new HttpServletRequestWrapper(request) {
            @Override
            public @Nullable Principal getUserPrincipal() {
              return caller;
            }
          },
          response);
    } finally {
      SecurityContextHolder.setContext(applications);
    }
  }
}
