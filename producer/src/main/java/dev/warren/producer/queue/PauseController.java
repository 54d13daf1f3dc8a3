package dev.warren.producer.queue;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.warren.engine.api.QueuesApi;
import dev.warren.engine.api.QueuesApi.PauseView;
import dev.warren.engine.api.QueuesApi.QueuePauseView;
import dev.warren.engine.request.ErrorDetail;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.audit.RestCaller;
import dev.warren.producer.web.JsonBody;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lets operators pause and resume queues. A repeated call is no error. */
@RestController
@RequestMapping(path = "/api/v1", produces = MediaType.APPLICATION_JSON_VALUE)
record PauseController(QueuesApi queues, ObjectBody body, Clock clock) {

  record PauseBody(
      @JsonSetter(nulls = Nulls.SKIP)
          @Size(max = QueuesApi.MAX_REASON, message = "must have at most {max} characters")
          @ErrorDetail("must be a text")
          @Nullable String reason,
      @JsonSetter(nulls = Nulls.SKIP)
          @ErrorDetail(Parameters.UNTIL_RULE)
          @Schema(description = "when the pause ends by itself")
          @Nullable OffsetDateTime until) {}

  /** Says which queues are paused. The store knows that, so the broker may be away. */
  @GetMapping("/pauses")
  @Operation(summary = "List each queue with its pause")
  List<QueuePauseView> listPauses() {
    return queues.listPauses();
  }

  /** Answers 202 while the broker is away: the workers learn of it later. */
  @PostMapping("/queues/{name}/pause")
  @Audited("queue.pause")
  @Operation(summary = "Pause a queue: no more of its tasks begin")
  @JsonBody(value = PauseBody.class, required = false)
  ResponseEntity<PauseView> pause(@PathVariable String name, HttpServletRequest request) {
    PauseBody pause = body.bind(request, PauseBody.class);
    Instant until = Parameters.until(pause.until(), clock.instant());
    return answer(RestCaller.change(request, by -> queues.pause(by, name, pause.reason(), until)));
  }

  /** Answers 202 while the broker is away, as {@link #pause}. */
  @PostMapping("/queues/{name}/resume")
  @Audited("queue.resume")
  @Operation(summary = "Resume a paused queue")
  ResponseEntity<PauseView> resume(@PathVariable String name, HttpServletRequest request) {
    return answer(RestCaller.change(request, by -> queues.resume(by, name)));
  }

  private static ResponseEntity<PauseView> answer(PauseView done) {
    return ResponseEntity.status(done.workers() == null ? HttpStatus.ACCEPTED : HttpStatus.OK)
        .body(done);
  }
}
