package dev.warren.producer.queue;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.warren.engine.queue.QueuePauses;
import dev.warren.engine.request.ErrorDetail;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.rabbit.Broker;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Size;
import java.security.Principal;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lets operators pause and resume queues. A repeated call is no error. */
@RestController
@RequestMapping(path = "/api/v1/queues/{name}", produces = MediaType.APPLICATION_JSON_VALUE)
final class PauseController {

  private static final int LONGEST_REASON = 200;

  private final Broker broker;
  private final QueuePauses pauses;
  private final ObjectBody body;
  private final Clock clock;

  PauseController(Broker broker, QueuePauses pauses, ObjectBody body, Clock clock) {
    this.broker = broker;
    this.pauses = pauses;
    this.body = body;
    this.clock = clock;
  }

  record PauseBody(
      @JsonSetter(nulls = Nulls.SKIP)
          @Size(max = LONGEST_REASON, message = "must have at most {max} characters")
          @ErrorDetail("must be a text")
          @Nullable String reason,
      @JsonSetter(nulls = Nulls.SKIP)
          @ErrorDetail(Parameters.UNTIL_RULE)
          @Schema(description = "when the pause ends by itself")
          @Nullable OffsetDateTime until) {}

  /** Answers 202 while the broker is away: the workers learn of it later. */
  @PostMapping("/pause")
  @Audited("queue.pause")
  @Operation(summary = "Pause a queue: no more of its tasks begin")
  @RequestBody(
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = PauseBody.class)))
  ResponseEntity<PauseView> pause(@PathVariable String name, HttpServletRequest request) {
    QueueController.requireKnown(broker, name);
    PauseBody pause = body.bind(request, PauseBody.class);
    String reason = pause.reason();
    Instant until = Parameters.until(pause.until(), clock.instant());
    AuditNote.add(
        request,
        (until == null ? "" : "until " + until + " ") + Objects.requireNonNullElse(reason, ""));
    return answer(pauses.pause(name, reason, caller(request), until));
  }

  /** Answers 202 while the broker is away, as {@link #pause}. */
  @PostMapping("/resume")
  @Audited("queue.resume")
  @Operation(summary = "Resume a paused queue")
  ResponseEntity<PauseView> resume(@PathVariable String name, HttpServletRequest request) {
    QueueController.requireKnown(broker, name);
    return answer(pauses.resume(name, caller(request)));
  }

  private static ResponseEntity<PauseView> answer(QueuePauses.Done done) {
    return ResponseEntity.status(done.workers() == null ? HttpStatus.ACCEPTED : HttpStatus.OK)
        .body(PauseView.of(done));
  }

  private static String caller(HttpServletRequest request) {
    Principal caller = request.getUserPrincipal();
    return caller == null ? "a caller without a name" : caller.getName();
  }
}
