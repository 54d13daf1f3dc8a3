package dev.warren.producer.web;

import dev.warren.producer.security.Scope;

/** Checks scopes that depend on what a request contains, not only on its path. */
public final class RequiredScope {

  private RequiredScope() {}

  /**
   * Refuses the request of this thread if its caller lacks a scope.
   *
   * @throws ProblemException {@code forbidden}
   */
  public static void require(Scope scope) {
    if (!scope.isGranted()) {
      throw missing(scope);
    }
  }

  static ProblemException missing(Scope scope) {
    return new ProblemException(Problem.FORBIDDEN, "this needs the scope '%s'".formatted(scope))
        .with("scope", scope.toString());
  }
}
