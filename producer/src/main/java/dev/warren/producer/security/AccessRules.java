package dev.warren.producer.security;

import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.PathContainer;
import org.springframework.web.util.ServletRequestPathUtils;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/**
 * The scopes that each request needs, by the first matching rule. A request that matches no rule
 * needs an authenticated caller, so that strangers do not learn which paths exist.
 */
public final class AccessRules {

  static final String API = "/api/v1";
  static final String ME = API + "/me";

  /** Where browsers sign in and out. A session that has ended may be closed, too. */
  private static final String SESSION = API + "/session";

  /** The console's files and the documentation. They are public, as this source is. */
  private static final String[] PUBLIC = {
    "/", "/ui", "/ui/**", API + "/openapi", API + "/openapi/**", "/docs", "/swagger-ui/**"
  };

  private static final List<Rule> OPEN =
      Stream.concat(
              Stream.of(PUBLIC).map(pattern -> new Rule(HttpMethod.GET, pattern)),
              Stream.of(new Rule(HttpMethod.POST, SESSION), new Rule(HttpMethod.DELETE, SESSION)))
          .toList();

  private static final List<Rule> RULES =
      List.of(
          Rule.ofAny(null, API + "/dead-letters/**", Scope.OPERATE, Scope.ADMIN),
          new Rule(HttpMethod.POST, API + "/workers/*/commands", Scope.ADMIN),
          new Rule(null, API + "/audit", Scope.ADMIN),
          new Rule(HttpMethod.POST, API + "/queues/*/pause", Scope.OPERATE),
          new Rule(HttpMethod.POST, API + "/queues/*/resume", Scope.OPERATE),
          new Rule(HttpMethod.POST, API + "/errors/*/*", Scope.OPERATE),
          new Rule(HttpMethod.PUT, API + "/limits/*", Scope.OPERATE),
          new Rule(HttpMethod.DELETE, API + "/limits/*", Scope.OPERATE),
          new Rule(HttpMethod.PUT, API + "/limits/*/keys", Scope.OPERATE),
          new Rule(HttpMethod.DELETE, API + "/limits/*/keys", Scope.OPERATE),
          new Rule(HttpMethod.POST, API + "/tasks/*/skip", Scope.OPERATE),
          new Rule(HttpMethod.POST, API + "/tasks/*/resume", Scope.OPERATE),
          new Rule(HttpMethod.POST, API + "/tasks/*/fail", Scope.OPERATE, Scope.CANCEL),
          new Rule(HttpMethod.GET, API + "/tasks/*/stack", Scope.OPERATE),
          new Rule(HttpMethod.HEAD, API + "/tasks/*/stack", Scope.OPERATE),
          new Rule(HttpMethod.POST, API + "/bulk/**", Scope.OPERATE),
          new Rule(HttpMethod.POST, API + "/tasks", Scope.SUBMIT),
          new Rule(HttpMethod.POST, API + "/tasks/*/retry", Scope.SUBMIT),
          new Rule(HttpMethod.POST, API + "/tasks/*/signals/*", Scope.SUBMIT),
          new Rule(HttpMethod.POST, API + "/signals", Scope.SUBMIT),
          new Rule(HttpMethod.POST, API + "/signals/start", Scope.SUBMIT),
          new Rule(HttpMethod.POST, API + "/groups", Scope.SUBMIT),
          new Rule(HttpMethod.POST, API + "/groups/*/retry", Scope.SUBMIT),
          new Rule(HttpMethod.POST, API + "/tasks/*/cancel", Scope.CANCEL),
          new Rule(HttpMethod.POST, API + "/groups/*/cancel", Scope.CANCEL),
          new Rule(HttpMethod.DELETE, API + "/tasks/*", Scope.CANCEL),
          new Rule(HttpMethod.DELETE, API + "/groups/*", Scope.CANCEL),
          new Rule(HttpMethod.POST, API + "/schedules/preview", Scope.READ),
          new Rule(HttpMethod.PUT, API + "/schedules/*", Scope.OPERATE, Scope.SUBMIT),
          new Rule(HttpMethod.POST, API + "/schedules/*/run", Scope.OPERATE, Scope.SUBMIT),
          new Rule(HttpMethod.POST, API + "/schedules/*/backfill", Scope.OPERATE, Scope.SUBMIT),
          new Rule(HttpMethod.POST, API + "/schedules/*/*", Scope.OPERATE),
          new Rule(HttpMethod.DELETE, API + "/schedules/*", Scope.OPERATE),
          Rule.ofAny(HttpMethod.GET, API + "/queues/*/load", Scope.READ, Scope.LOAD),
          new Rule(HttpMethod.GET, API + "/tasks/*/arguments", Scope.READ, Scope.READ_ARGS),
          new Rule(HttpMethod.HEAD, API + "/tasks/*/arguments", Scope.READ, Scope.READ_ARGS),
          new Rule(HttpMethod.GET, API + "/tasks/*/log", Scope.READ, Scope.READ_ARGS),
          new Rule(HttpMethod.HEAD, API + "/tasks/*/log", Scope.READ, Scope.READ_ARGS),
          new Rule(HttpMethod.GET, API + "/**", Scope.READ),
          new Rule(HttpMethod.HEAD, API + "/**", Scope.READ));

  /** What a read-only producer refuses. */
  private static final Set<Scope> CHANGING = Set.of(Scope.CANCEL, Scope.OPERATE, Scope.ADMIN);

  private static final Set<HttpMethod> READING =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

  private AccessRules() {}

  /** Whether a request changes what a read-only producer protects. New tasks are accepted. */
  static boolean isProtected(HttpServletRequest request) {
    return !isReading(request)
        && scopes(method(request), path(request)).stream().anyMatch(CHANGING::contains);
  }

  /** Whether a stranger may send a request. */
  static boolean isPublic(HttpServletRequest request) {
    return first(OPEN, method(request), path(request)).isPresent();
  }

  static boolean isReading(HttpServletRequest request) {
    return READING.contains(method(request));
  }

  /**
   * The scopes that a request needs, all of them; none if any authenticated caller may send it. If
   * one of several is enough, the first.
   */
  public static List<Scope> scopes(HttpMethod method, String path) {
    return first(RULES, method, path)
        .map(rule -> rule.isAnyEnough ? rule.scopes.subList(0, 1) : rule.scopes)
        .orElse(List.of());
  }

  /** The first scope that a caller lacks for a request; empty if the caller may send it. */
  static Optional<Scope> lacking(HttpServletRequest request, @Nullable Principal caller) {
    String path = path(request);
    return first(RULES, method(request), path)
        .filter(
            rule -> !rule.isAnyEnough || rule.scopes.stream().noneMatch(s -> s.isGrantedTo(caller)))
        .flatMap(rule -> rule.scopes.stream().filter(s -> !s.isGrantedTo(caller)).findFirst())
        .filter(_ -> !path.equals(ME) && !isPublic(request));
  }

  static String path(HttpServletRequest request) {
    return ServletRequestPathUtils.parse(request).pathWithinApplication().value();
  }

  private static HttpMethod method(HttpServletRequest request) {
    return HttpMethod.valueOf(request.getMethod());
  }

  private static Optional<Rule> first(List<Rule> rules, HttpMethod method, String path) {
    PathContainer parsed = PathContainer.parsePath(path);
    return rules.stream()
        .filter(rule ->
            (rule.method == null || rule.method.equals(method)) && rule.pattern.matches(parsed))
        .findFirst();
  }

  /**
   * A rule.
   *
   * @param isAnyEnough whether one of the scopes is enough, instead of all
   */
  private record Rule(
      @Nullable HttpMethod method, PathPattern pattern, List<Scope> scopes, boolean isAnyEnough) {

    Rule(@Nullable HttpMethod method, String pattern, Scope... scopes) {
      this(method, PathPatternParser.defaultInstance.parse(pattern), List.of(scopes), false);
    }

    static Rule ofAny(@Nullable HttpMethod method, String pattern, Scope... scopes) {
      return new Rule(
          method, PathPatternParser.defaultInstance.parse(pattern), List.of(scopes), true);
    }
  }
}
