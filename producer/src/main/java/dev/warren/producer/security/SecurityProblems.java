package dev.warren.producer.security;

import dev.warren.producer.web.EventStreams;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.security.authentication.InsufficientAuthenticationException;
import org.springframework.security.core.AuthenticationException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Answers requests that are not authenticated or not allowed. All wrong credentials get the same
 * answer.
 */
public final class SecurityProblems {

  private static final String CHALLENGE = "Bearer realm=\"warren\"";
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final Logger log = LoggerFactory.getLogger(SecurityProblems.class);

  private SecurityProblems() {}

  /** Answers a caller who could not be identified. */
  public static void unauthenticated(
      HttpServletRequest request, HttpServletResponse response, AuthenticationException failure)
      throws IOException {
    if (failure instanceof AuthenticationServiceException) {
      log.warn("Failed to verify a caller: {}", failure.getMessage());
      log.debug("because of", failure);
      ProblemException unavailable =
          new ProblemException(
              Problem.IDENTITY_UNAVAILABLE,
              "the token or the session cannot be verified now; try again later");
      if (!EventStreams.askToReconnect(request, response)) {
        write(response, unavailable);
      }
      return;
    }
    log.debug("Refused an unknown caller", failure);
    boolean shown = !(failure instanceof InsufficientAuthenticationException);
    response.setHeader(
        HttpHeaders.WWW_AUTHENTICATE, shown ? CHALLENGE + ", error=\"invalid_token\"" : CHALLENGE);
    write(
        response,
        new ProblemException(
            Problem.UNAUTHENTICATED,
            "send a valid key, as 'Authorization: Bearer wrn_...' or 'X-API-Key: wrn_...', or a"
                + " valid token if the producer takes them; if no key is configured, 'warren token' prints one"));
  }

  static void missingScope(HttpServletResponse response, Scope needed) throws IOException {
    response.setHeader(
        HttpHeaders.WWW_AUTHENTICATE,
        CHALLENGE + ", error=\"insufficient_scope\", scope=\"%s\"".formatted(needed));
    write(response, needed.missing());
  }

  /** Returns the refusal of a request regardless of its caller. The detail goes to the caller. */
  static ProblemException forbidden(String detail) {
    return new ProblemException(Problem.FORBIDDEN, detail);
  }

  /** Answers in a filter, where no controller's advice handles exceptions. */
  static void write(HttpServletResponse response, ProblemException problem) throws IOException {
    log.debug("Refused a request: {}", problem.getMessage());
    ResponseEntity<Map<String, Object>> answer = problem.response();
    answer.getHeaders().forEach((name, values) -> values.forEach(v -> response.setHeader(name, v)));
    response.setStatus(answer.getStatusCode().value());
    response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
    response.getOutputStream().write(JSON.writeValueAsBytes(answer.getBody()));
  }
}
