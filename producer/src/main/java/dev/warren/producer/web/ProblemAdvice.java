package dev.warren.producer.web;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.result.Watch;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.wire.RefusalException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.HandlerMethodValidationException;
import org.springframework.web.util.DisconnectedClientHelper;

/** Turns every exception of a request into a problem, without names of classes or stack traces. */
@RestControllerAdvice
public final class ProblemAdvice {

  private static final Logger log = LoggerFactory.getLogger(ProblemAdvice.class);

  /** Returns null if the client has gone, or has its answer. */
  @ExceptionHandler(Throwable.class)
  @Nullable ResponseEntity<Map<String, Object>> handle(
      Throwable failure, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (DisconnectedClientHelper.isClientDisconnectedException(failure)) {
      return null;
    }
    if (failure instanceof HandlerMethodValidationException invalid) {
      return Parameters.outOfRange(
              invalid.getParameterValidationResults().get(0).getMethodParameter())
          .response();
    }
    if (failure instanceof ErrorResponse standard) {
      return ofStatus(standard.getStatusCode().value(), standard.getHeaders());
    }
    ResponseEntity<Map<String, Object>> answer = problem(failure).response();
    boolean isOutage = answer.getStatusCode().equals(HttpStatus.SERVICE_UNAVAILABLE);
    return isOutage && EventStreams.askToReconnect(request, response) ? null : answer;
  }

  /** The problem for an exception. */
  public static ProblemException problem(Throwable failure) {
    if (failure instanceof ProblemException problem) {
      return problem;
    }
    if (failure instanceof RefusalException refused) {
      return ProblemException.of(refused);
    }
    if (failure instanceof BrokerUnavailableException unavailable) {
      return brokerUnavailable(unavailable);
    }
    if (failure instanceof NoSuchQueueException missing) {
      log.debug("A queue is missing on the broker", missing);
      return new ProblemException(
              Problem.NO_SUCH_QUEUE, "a queue that is configured does not exist on the broker")
          .retryAfter(Duration.ofSeconds(5)); // longer than for a post, which declares it again
    }
    if (failure instanceof EncodingException tooLarge) {
      return new ProblemException(Problem.PAYLOAD_TOO_LARGE, String.valueOf(tooLarge.getMessage()));
    }
    if (failure instanceof NotAcceptedException refused) {
      Problem kind = Problem.valueOf(refused.reason().name());
      return new ProblemException(kind, String.valueOf(refused.getMessage()));
    }
    if (failure instanceof OutcomeUnknownException unknown) {
      log.debug("The outcome of a submission is unknown", unknown);
      return outcomeUnknown().with("id", String.valueOf(unknown.taskId()));
    }
    if (failure instanceof StoreUnavailableException unavailable) {
      log.debug("Database unavailable", unavailable);
      return new ProblemException(
          Problem.DB_UNAVAILABLE, "the database does not answer, or refuses; try again later");
    }
    if (failure instanceof Watch.TooManyWaitersException tooMany) {
      return new ProblemException(Problem.TOO_MANY_WAITERS, String.valueOf(tooMany.getMessage()));
    }
    return internal(failure);
  }

  /** The only answer after which it is unknown whether the task runs. */
  public static ProblemException outcomeUnknown() {
    return new ProblemException(
        Problem.OUTCOME_UNKNOWN,
        "the task may run or not: repeat the request with the same Idempotency-Key; without a key,"
            + " ask for the task's id, if there is one here, before posting it again");
  }

  /** The exception's message may contain hosts and users, so it only goes to the log. */
  private static ProblemException brokerUnavailable(BrokerUnavailableException unavailable) {
    log.debug("Broker unavailable", unavailable);
    return unavailable.isBlocked()
        ? new ProblemException(
            Problem.BROKER_BLOCKED,
            "the broker blocks publishers, because it is short of memory or disk")
        : new ProblemException(
            Problem.BROKER_UNAVAILABLE, "the broker is not connected, or does not answer");
  }

  public static ProblemException internal(@Nullable Throwable failure) {
    String traceId = UUID.randomUUID().toString();
    log.error("Request failed [traceId={}]", traceId, failure);
    return new ProblemException(Problem.INTERNAL, "see the producer's log for the traceId")
        .with("traceId", traceId);
  }

  static ResponseEntity<Map<String, Object>> ofStatus(int status, HttpHeaders headers) {
    if (status == Problem.INTERNAL.status()) {
      return internal(null).response();
    }
    return ResponseEntity.status(status)
        .headers(headers)
        .contentType(MediaType.APPLICATION_PROBLEM_JSON)
        .body(Problem.documentOf(status));
  }
}
