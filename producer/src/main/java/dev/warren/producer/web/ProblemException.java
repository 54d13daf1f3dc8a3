package dev.warren.producer.web;

import dev.warren.WarrenException;
import dev.warren.wire.RefusalException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;

/** Ends a request with a problem. */
public final class ProblemException extends WarrenException {

  private static final long serialVersionUID = 1L;

  private final Problem problem;
  private final transient Map<String, Object> members = new LinkedHashMap<>();
  private final HttpHeaders headers = new HttpHeaders();

  /**
   * @param detail describes this occurrence; the caller sees it
   */
  public ProblemException(Problem problem, String detail) {
    super(detail);
    this.problem = problem;
    problem.retryAfter().ifPresent(this::retryAfter);
  }

  /** Returns the engine's refusal as a problem. */
  public static ProblemException of(RefusalException refused) {
    String hint =
        refused.refusal() == RefusalException.Refusal.LIMIT_NOT_FOUND
            ? "; GET /api/v1/limits lists those that exist"
            : "";
    ProblemException problem =
        new ProblemException(
            Problem.valueOf(refused.refusal().name()), refused.getMessage() + hint);
    problem.members.putAll(refused.members());
    return problem;
  }

  /** Adds a member to the document. */
  public ProblemException with(String member, Object value) {
    members.put(member, value);
    return this;
  }

  /** Sets the header {@code Retry-After}, in place of {@link Problem#retryAfter}. */
  public ProblemException retryAfter(Duration time) {
    headers.set(HttpHeaders.RETRY_AFTER, Long.toString(Math.max(1, time.toSeconds())));
    return this;
  }

  /** Closes the connection after the answer, because the body has not been read to its end. */
  public ProblemException closingConnection() {
    headers.set(HttpHeaders.CONNECTION, "close");
    return this;
  }

  public String type() {
    return problem.type();
  }

  public ResponseEntity<Map<String, Object>> response() {
    return ResponseEntity.status(problem.status())
        .headers(headers)
        .contentType(MediaType.APPLICATION_PROBLEM_JSON)
        .body(problem.document(getMessage(), members));
  }
}
