package dev.warren.producer.bulk;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.engine.bulk.BulkForecast;
import dev.warren.engine.bulk.BulkLoop;
import dev.warren.engine.bulk.BulkOperation;
import dev.warren.engine.bulk.BulkOperation.Order;
import dev.warren.engine.bulk.BulkOperation.State;
import dev.warren.engine.bulk.BulkOperations;
import dev.warren.engine.bulk.BulkSearch;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.search.TaskFilter;
import dev.warren.producer.audit.AuditNote;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.bulk.BulkRequest.BulkBody;
import dev.warren.producer.security.Scope;
import dev.warren.producer.task.TaskView;
import dev.warren.producer.web.BasePath;
import dev.warren.producer.web.Cursor;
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
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.net.URI;
import java.security.Principal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Starts, lists and stops bulk operations. Blocks for the database. */
@RestController
@RequestMapping(path = BulkController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
public final class BulkController {

  static final String PATH = "/api/v1/bulk";

  private static final Duration LATER = Duration.ofSeconds(10);

  private final BulkOperations operations;
  private final BulkSearch search;
  private final BulkLoop loop;
  private final ReadLimiter readLimiter;
  private final ObjectBody body;
  private final Clock clock;

  BulkController(
      BulkOperations operations,
      BulkLoop loop,
      ReadLimiter readLimiter,
      ObjectBody body,
      Clock clock) {
    this.operations = operations;
    this.search = new BulkSearch(operations);
    this.loop = loop;
    this.readLimiter = readLimiter;
    this.body = body;
    this.clock = clock;
  }

  /**
   * What an operation would do.
   *
   * @param sample the newest matches; empty without the scope {@code read}
   * @param token starts the operation
   * @param forecast present for a retry and an erasure
   */
  public record DryRunView(
      BulkView.MatchesView matches,
      List<TaskView> sample,
      String token,
      Instant expiresAt,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable BulkForecast forecast) {}

  /**
   * A page.
   *
   * @param next the cursor of the next page; null if this is the last one
   */
  public record BulkListView(List<BulkView> operations, @Nullable String next) {}

  /** Answers 200 to a dry run, and 202 if an operation begins. */
  @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
  @Audited("bulk.start")
  @Operation(
      summary =
          "Cancel, retry, delete, erase, resume or fail all tasks that match, after a dry run")
  @RequestBody(
      required = true,
      content =
          @Content(
              mediaType = MediaType.APPLICATION_JSON_VALUE,
              schema = @Schema(implementation = BulkBody.class)))
  @ApiResponse(
      responseCode = "200",
      description = "The dry run",
      content = @Content(schema = @Schema(implementation = DryRunView.class)))
  @ApiResponse(
      responseCode = "202",
      description = "It begins",
      content = @Content(schema = @Schema(implementation = BulkView.class)))
  ResponseEntity<?> post(HttpServletRequest request) {
    Instant now = DatabaseTime.micros(clock.instant());
    BulkRequest wanted = BulkRequest.of(body.bind(request, BulkBody.class), now);
    AuditNote.unchanged(request); // until an operation begins
    Principal caller = request.getUserPrincipal();
    if (!wanted.scope().isGrantedTo(caller)) {
      throw new ProblemException(
              Problem.FORBIDDEN, "this needs the scope '%s', too".formatted(wanted.scope()))
          .with("scope", wanted.scope().toString());
    }
    return wanted.token() == null
        ? ResponseEntity.ok(dryRun(wanted, now, Scope.READ.isGrantedTo(caller)))
        : start(wanted, wanted.token(), now, request);
  }

  private DryRunView dryRun(BulkRequest wanted, Instant now, boolean mayRead) {
    TaskFilter filter = BulkRequest.filter(wanted.filter(), now);
    BulkSearch.Result found = readLimiter.call(() -> search.search(wanted.action(), filter, now));
    Optional<BulkForecast> forecast =
        readLimiter.call(
            () -> Optional.ofNullable(operations.forecast(wanted.action(), filter, now)));
    BulkToken token = BulkToken.of(wanted.action(), wanted.filter(), now, found.matches());
    return new DryRunView(
        BulkView.MatchesView.of(found.matches()),
        mayRead ? found.sample().stream().map(TaskView::brief).toList() : List.of(),
        token.text(),
        token.expiresAt(),
        forecast.orElse(null));
  }

  private ResponseEntity<BulkView> start(
      BulkRequest wanted, String text, Instant now, HttpServletRequest request) {
    BulkToken token = BulkToken.read(text, wanted.action(), wanted.filter(), now);
    Principal caller = request.getUserPrincipal();
    BulkOperation operation =
        BulkOperation.begun(
            token.operation(),
            new Order(
                wanted.action(),
                wanted.filter(),
                token.asOf(),
                wanted.rate(),
                caller == null ? "" : caller.getName()),
            token.matches(),
            now);
    Optional<BulkOperation> earlier = readLimiter.call(() -> operations.find(operation.id()));
    if (earlier.isPresent()) { // the caller has not received the first answer
      return accepted(request, earlier.get());
    }
    if (!readLimiter.call(() -> operations.add(operation, BulkOperation.MOST_RUNNING))) {
      throw new ProblemException(Problem.TOO_MANY_OPERATIONS, BulkOperation.TOO_MANY)
          .retryAfter(LATER);
    }
    AuditNote.add(
        request,
        "%s, operation %s, filter: %s"
            .formatted(
                BulkRequest.name(wanted.action()),
                operation.id(),
                wanted
                    .action()
                    .recorded(wanted.filter(), BulkRequest.filter(wanted.filter(), now))),
        token.matches().value());
    loop.wake();
    return accepted(request, operation);
  }

  private static ResponseEntity<BulkView> accepted(
      HttpServletRequest request, BulkOperation operation) {
    return ResponseEntity.accepted()
        .location(URI.create(BasePath.of(request) + PATH + "/" + operation.id()))
        .body(BulkView.of(operation));
  }

  @GetMapping
  @Operation(summary = "List bulk operations, the newest first")
  BulkListView list(
      @Parameter(description = "how many at most. Default: 100")
          @RequestParam(required = false)
          @Min(1)
          @Max(Parameters.LARGEST_PAGE)
          @Nullable Integer limit,
      @Parameter(description = "'next' of the page before") @RequestParam(required = false)
          @Nullable String cursor) {
    int size = limit == null ? Parameters.PAGE : limit;
    UUID before = Cursor.read(cursor);
    List<BulkOperation> found = readLimiter.call(() -> operations.list(before, size + 1));
    Cursor.Page<BulkOperation> page = Cursor.page(found, size, BulkOperation::id);
    return new BulkListView(page.entries().stream().map(BulkView::of).toList(), page.next());
  }

  @GetMapping("/{id}")
  @Operation(summary = "Ask for a bulk operation")
  BulkView get(@PathVariable String id) {
    UUID operation = Parameters.id(id);
    return BulkView.of(readLimiter.call(() -> find(operation)));
  }

  /** Ends an operation after its current batch. It has no effect on one that has ended. */
  @PostMapping("/{id}/stop")
  @Audited("bulk.stop")
  @Operation(summary = "Stop a bulk operation")
  BulkView stop(@PathVariable String id, HttpServletRequest request) {
    UUID operation = Parameters.id(id);
    BulkOperation stopped =
        readLimiter.call(
            () -> {
              operations.end(operation, State.STOPPED, null, clock.instant());
              return find(operation);
            });
    return BulkView.of(stopped);
  }

  private BulkOperation find(UUID id) {
    return operations
        .find(id)
        .orElseThrow(
            () ->
                new ProblemException(
                        Problem.OPERATION_NOT_FOUND,
                        "no bulk operation has this id, or it ended more than 30 days ago")
                    .with("id", id));
  }
}
