package dev.warren.producer.audit;

import dev.warren.engine.history.AuditEntry;
import dev.warren.engine.history.AuditTrail;
import dev.warren.producer.web.Cursor;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Shows who has changed what. Blocks for the database. */
@RestController
public final class AuditController {

  private final AuditTrail trail;
  private final ReadLimiter readLimiter;

  AuditController(AuditTrail trail, ReadLimiter readLimiter) {
    this.trail = trail;
    this.readLimiter = readLimiter;
  }

  /**
   * A change. {@link AuditEntry} describes its members.
   *
   * @param caller null if the caller has no name
   */
  public record ChangeView(
      Instant at,
      @Nullable String caller,
      String action,
      String subject,
      String parameters,
      long count,
      int status) {

    static ChangeView of(AuditEntry entry) {
      return new ChangeView(
          entry.at(),
          entry.caller().isEmpty() ? null : entry.caller(),
          entry.action(),
          entry.subject(),
          entry.parameters(),
          entry.count(),
          entry.status());
    }
  }

  /**
   * A page.
   *
   * @param next the cursor of the next page; null if this is the last one
   */
  public record ChangeListView(List<ChangeView> changes, @Nullable String next) {}

  /** Changes of the last 90 days. New ones appear within a second. */
  @GetMapping(path = "/api/v1/audit", produces = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "List what callers have changed, the newest first")
  ChangeListView list(
      @Parameter(description = "the name of the caller's key or token")
          @RequestParam(required = false)
          @Nullable String caller,
      @Parameter(description = "an action, such as queue.pause") @RequestParam(required = false)
          @Nullable String action,
      @Parameter(description = "a timestamp with an offset: only changes from then on")
          @RequestParam(required = false)
          @Nullable String since,
      @Parameter(description = "how many at most. Default: 100")
          @RequestParam(required = false)
          @Min(1)
          @Max(Parameters.LARGEST_PAGE)
          @Nullable Integer limit,
      @Parameter(description = "'next' of the page before") @RequestParam(required = false)
          @Nullable String cursor) {
    int size = limit == null ? Parameters.PAGE : limit;
    String by = Parameters.name("caller", caller);
    String done = Parameters.name("action", action);
    Instant from = since == null ? null : Parameters.timestamp("since", since);
    UUID before = Cursor.read(cursor);
    List<AuditEntry> found = readLimiter.call(() -> trail.list(by, done, from, before, size + 1));
    Cursor.Page<AuditEntry> page = Cursor.page(found, size, AuditEntry::id);
    return new ChangeListView(page.entries().stream().map(ChangeView::of).toList(), page.next());
  }
}
