package dev.warren.producer.error;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.warren.engine.history.ErrorGroup;
import dev.warren.engine.history.ErrorGroup.Failures;
import dev.warren.engine.history.ErrorGroup.Status;
import dev.warren.engine.history.ErrorGroups;
import dev.warren.engine.request.ErrorDetail;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.web.ObjectBody;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows groups of equal failures, and records what operators decide about them. */
@RestController
@RequestMapping(path = "/api/v1/errors", produces = MediaType.APPLICATION_JSON_VALUE)
public final class ErrorController {

  private static final int PAGE = 50;
  private static final int LARGEST_PAGE = 200;

  private final ErrorGroups groups;
  private final ReadLimiter readLimiter;
  private final ObjectBody body;
  private final Clock clock;

  ErrorController(ErrorGroups groups, ReadLimiter readLimiter, ObjectBody body, Clock clock) {
    this.groups = groups;
    this.readLimiter = readLimiter;
    this.body = body;
    this.clock = clock;
  }

  /** Groups, those that were seen last first. */
  public record ErrorListView(List<ErrorGroupView> errors) {}

  record IgnoreBody(
      @JsonSetter(nulls = Nulls.SKIP)
          @ErrorDetail(Parameters.UNTIL_RULE)
          @Schema(description = "when the group is open again; never without it")
          @Nullable OffsetDateTime until) {}

  @GetMapping
  @Operation(summary = "List groups of equal failures, those that were seen last first")
  ErrorListView list(
      @Parameter(description = "one or more, with commas between them")
          @RequestParam(required = false)
          @Nullable String status,
      @Parameter(description = "the name of a task that has failed") @RequestParam(required = false)
          @Nullable String task,
      @Parameter(description = "the queue of a task that has failed")
          @RequestParam(required = false)
          @Nullable String queue,
      @Parameter(description = "the id of a failed task: only its group")
          @RequestParam(required = false)
          @Nullable String of,
      @Parameter(description = "how many at most. Default: 50")
          @RequestParam(required = false)
          @Min(1)
          @Max(LARGEST_PAGE)
          @Nullable Integer limit) {
    Instant now = clock.instant();
    Set<Status> statuses = statuses(status);
    String name = Parameters.name("task", task);
    String source = Parameters.name("queue", queue);
    UUID failed = of == null ? null : Parameters.id("of", of);
    return readLimiter.call(
        () -> {
          List<ErrorGroup> found =
              failed == null
                  ? groups.list(statuses, name, source, limit == null ? PAGE : limit, now)
                  : groups.ofTask(failed, now).stream().toList();
          return new ErrorListView(views(found, now));
        });
  }

  private List<ErrorGroupView> views(List<ErrorGroup> found, Instant now) {
    Map<String, Failures> failures =
        groups.failures(found.stream().map(group -> group.fingerprint().id()).toList(), now);
    return found.stream()
        .map(
            group ->
                ErrorGroupView.of(
                    group, Objects.requireNonNull(failures.get(group.fingerprint().id()))))
        .toList();
  }

  private static Set<Status> statuses(@Nullable String text) {
    Set<Status> statuses = EnumSet.noneOf(Status.class);
    for (String name : text == null ? new String[0] : text.split(",", -1)) {
      statuses.add(
          Arrays.stream(Status.values())
              .filter(status -> status.name().equals(name))
              .findFirst()
              .orElseThrow(
                  () ->
                      Parameters.invalid("a status is one of " + Arrays.toString(Status.values()))
                          .with("parameter", "status")));
    }
    return statuses;
  }

  /** The cause is repaired. If the failure comes back, the group is REGRESSED. */
  @PostMapping("/{fingerprint}/resolve")
  @Audited("error.resolve")
  @Operation(summary = "Mark an error as repaired")
  ErrorGroupView resolve(@PathVariable String fingerprint, HttpServletRequest request) {
    return decide(request, fingerprint, Status.RESOLVED, null);
  }

  @PostMapping("/{fingerprint}/ignore")
  @Audited("error.ignore")
  @Operation(summary = "Ignore an error, for a time or for good")
  @RequestBody(
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = IgnoreBody.class)))
  ErrorGroupView ignore(@PathVariable String fingerprint, HttpServletRequest request) {
    Instant until = Parameters.until(body.bind(request, IgnoreBody.class).until(), clock.instant());
    return decide(request, fingerprint, Status.IGNORED, until);
  }

  @PostMapping("/{fingerprint}/reopen")
  @Audited("error.reopen")
  @Operation(summary = "Open an error that was resolved or ignored")
  ErrorGroupView reopen(@PathVariable String fingerprint, HttpServletRequest request) {
    return decide(request, fingerprint, Status.OPEN, null);
  }

  private ErrorGroupView decide(
      HttpServletRequest request, String fingerprint, Status status, @Nullable Instant until) {
    Instant now = clock.instant();
    return readLimiter.call(
        () -> {
          if (!groups.decide(fingerprint, status, until)) {
            throw unknown();
          }
          if (until != null) {
            AuditNote.add(request, "until " + until);
          }
          ErrorGroup group = groups.find(fingerprint, now).orElseThrow(ErrorController::unknown);
          return views(List.of(group), now).get(0);
        });
  }

  private static ProblemException unknown() {
    return new ProblemException(
        Problem.ERROR_NOT_FOUND, "no error has this fingerprint, or it was seen too long ago");
  }
}
