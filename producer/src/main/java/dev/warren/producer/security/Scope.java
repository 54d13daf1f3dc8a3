package dev.warren.producer.security;

import dev.warren.producer.web.ProblemException;
import java.security.Principal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;

/**
 * A permission of a caller. No scope includes another one. In OAuth2 tokens, scopes are the values
 * of {@code scope} or {@code scp}.
 */
public enum Scope {
  /** Post tasks and groups, and post a finished task again. */
  SUBMIT,
  /** Read tasks, groups, results, queues and workers. */
  READ,
  /** Cancel tasks and groups. */
  CANCEL,
  /** Send commands to workers; read the audit; read, requeue and drop dead letters. */
  ADMIN,
  /**
   * Pause and resume queues; change, pause and run schedules; start and stop bulk operations.
   * Decide about errors; see stacks of running tasks; list, requeue and drop dead letters.
   */
  OPERATE,
  /** Read arguments and logs of tasks, and headers and bodies of dead letters. */
  READ_ARGS,
  /** Read the load of queues, and nothing else: for autoscalers. */
  LOAD;

  private static final String PREFIX = "SCOPE_";

  /** The scope in settings and tokens. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The scope as an authority of Spring Security. */
  String authority() {
    return PREFIX + this;
  }

  /** Whether a caller has this scope. */
  public boolean isGrantedTo(@Nullable Principal caller) {
    return caller instanceof Authentication authentication
        && authentication.getAuthorities().stream()
            .anyMatch(granted -> authority().equals(granted.getAuthority()));
  }

  /** Whether the caller of this thread's request has this scope. */
  public boolean isGranted() {
    return isGrantedTo(SecurityContextHolder.getContext().getAuthentication());
  }

  /**
   * Refuses the request of this thread if its caller lacks this scope. Use it where the scope
   * depends on what a request contains, not only on its path.
   *
   * @throws ProblemException {@code forbidden}
   */
  public void require() {
    if (!isGranted()) {
      throw missing();
    }
  }

  ProblemException missing() {
    return SecurityProblems.forbidden("this needs the scope '%s'".formatted(this))
        .with("scope", toString());
  }

  /** The scope of an authority of Spring Security; empty if it is another authority. */
  static Optional<Scope> ofAuthority(String authority) {
    return Arrays.stream(values()).filter(s -> s.authority().equals(authority)).findFirst();
  }

  static Optional<Scope> of(String text) {
    return Arrays.stream(values()).filter(s -> s.toString().equals(text)).findFirst();
  }

  /** The authorities of scopes that settings or a session name. Unknown names are left out. */
  static List<String> authorities(List<String> names) {
    return names.stream().flatMap(name -> of(name).stream()).map(Scope::authority).toList();
  }

  /** The names of all scopes. */
  static List<String> names() {
    return Arrays.stream(values()).map(Scope::toString).toList();
  }
}
