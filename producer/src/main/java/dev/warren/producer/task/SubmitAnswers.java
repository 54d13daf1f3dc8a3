package dev.warren.producer.task;

import dev.warren.engine.accept.Submitted;
import dev.warren.engine.api.TaskView;
import dev.warren.engine.api.TasksApi;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.web.BasePath;
import dev.warren.producer.web.DeferredAnswers;
import dev.warren.producer.web.IdempotencyKey;
import dev.warren.producer.web.InflightBytes;
import dev.warren.producer.web.ProblemAdvice;
import dev.warren.producer.web.ProblemException;
import dev.warren.transport.Queues;
import dev.warren.wire.codec.Causes;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.async.DeferredResult;

/**
 * Answers to callers who submit a task. Thread-safe.
 *
 * <p>An asynchronous answer passes through all filters and Spring MVC a second time. So a request
 * keeps its thread for {@link #HOLD}, in which most outcomes arrive, and then waits without one. Of
 * an application's platform threads, at most {@value #MOST_HELD} are kept.
 */
@Component
final class SubmitAnswers {

  /** The engine answers in time; this limit only applies if it fails to. */
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private static final Duration HOLD = Duration.ofMillis(250);
  private static final int MOST_HELD = 64;

  private final Semaphore held = new Semaphore(MOST_HELD);
  private final Queues broker;
  private final InflightBytes inflight;

  SubmitAnswers(Queues broker, InflightBytes inflight) {
    this.inflight = inflight;
    this.broker = broker;
  }

  /**
   * Submits a request's task, and answers when the outcome is known.
   *
   * @param submit reads the body into a share of memory, which lasts until the task is stored
   * @return null if the request continues without its thread
   */
  @Nullable TaskView to(
      HttpServletRequest request,
      HttpServletResponse response,
      Duration wait,
      Function<InflightBytes.Share, TasksApi.Submission> submit) {
    InflightBytes.Share memory = inflight.open();
    TasksApi.Submission submission;
    try {
      submission = submit.apply(memory);
    } catch (RuntimeException | Error e) {
      memory.close();
      throw e;
    }
    var unused = submission.stored().whenComplete((done, failure) -> memory.close());
    String queue = submission.queue();
    CompletableFuture<Submitted> submitted = submission.outcome();
    String tasks = BasePath.of(request) + TaskController.PATH;
    Submitted prompt = awaitBriefly(queue, submitted);
    if (prompt != null) {
      return unwrap(answer(prompt, wait, tasks), response);
    }
    DeferredResult<ResponseEntity<TaskView>> answer =
        new DeferredResult<>(LIMIT.plus(wait).toMillis());
    answer.onTimeout(() -> answer.setErrorResult(ProblemAdvice.outcomeUnknown()));
    answer.onCompletion(submission.giveUp());
    submitted.whenComplete((done, failure) -> {
      if (done == null) {
        answer.setErrorResult(problem(queue, failure));
      } else {
        answer.setResult(answer(done, wait, tasks));
      }
    });
    DeferredAnswers.start(request, answer);
    return null;
  }

  /** Spring flushes an entity, which then takes two packets. A small plain body takes one. */
  private static @Nullable TaskView unwrap(
      ResponseEntity<TaskView> answer, HttpServletResponse response) {
    response.setStatus(answer.getStatusCode().value());
    answer.getHeaders().toSingleValueMap().forEach(response::setHeader);
    return answer.getBody();
  }

  /** The accepted task; null if its outcome is still open. */
  private @Nullable Submitted awaitBriefly(String queue, CompletableFuture<Submitted> submitted) {
    int permits = Thread.currentThread().isVirtual() ? 0 : 1;
    if (!held.tryAcquire(permits)) {
      return null;
    }
    try {
      return submitted.get(HOLD.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw problem(queue, e.getCause());
    } catch (TimeoutException e) {
      return null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    } finally {
      held.release(permits);
    }
  }

  private static ResponseEntity<TaskView> answer(Submitted submitted, Duration wait, String tasks) {
    StoredTask task = submitted.task();
    HttpStatus status =
        !wait.isZero() && task.state().isFinished() ? HttpStatus.OK : HttpStatus.ACCEPTED;
    ResponseEntity.BodyBuilder answer =
        ResponseEntity.status(status)
            .contentType(MediaType.APPLICATION_JSON) // saves a second content negotiation
            .location(URI.create(tasks + "/" + task.id()));
    if (submitted.repeated()) {
      answer.header(IdempotencyKey.REPLAYED, "true");
    }
    return answer.body(TaskView.of(task));
  }

  private ProblemException problem(String queue, @Nullable Throwable failure) {
    Throwable cause = failure == null ? null : Causes.unwrap(failure);
    if (cause instanceof StoreUnavailableException unavailable && !unavailable.isCertain()) {
      return ProblemAdvice.outcomeUnknown();
    }
    ProblemException problem =
        cause == null ? ProblemAdvice.internal(failure) : ProblemAdvice.problem(cause);
    if (cause instanceof NotAcceptedException refused) {
      switch (refused.reason()) {
        case QUEUE_FULL -> full(queue, problem);
        case NO_SUCH_QUEUE -> problem.with("queue", queue);
        default -> {}
      }
    }
    return problem;
  }

  private void full(String queue, ProblemException problem) {
    problem.with("queue", queue);
    Integer maxLength = broker.settingsInEffect(queue).maxLength();
    if (maxLength != null) {
      problem.with("maxLength", maxLength);
    }
  }
}
