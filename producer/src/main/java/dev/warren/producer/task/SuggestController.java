package dev.warren.producer.task;

import dev.warren.engine.api.QueriesApi;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.producer.web.SharedRead;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Suggests values for a search. It reads the database at most once a minute. */
@RestController
public final class SuggestController {

  private static final int MOST = 20;
  private static final Duration FRESH = Duration.ofSeconds(60);
  private static final Pattern FIELD =
      Pattern.compile("task|queue|worker|error|schedule|label(\\.[A-Za-z0-9_.-]{1,64})?");

  private final SharedRead<Map<String, SortedSet<String>>> latest;

  SuggestController(QueriesApi queries, ReadLimiter readLimiter) {
    this.latest = new SharedRead<>(() -> readLimiter.call(queries::knownValues), FRESH);
  }

  /** Values, sorted. */
  public record SuggestView(List<String> values) {}

  /** Up to 20 values that 10,000 of the newest tasks have. */
  @GetMapping(path = "/api/v1/suggest", produces = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Suggest values for a search")
  SuggestView suggest(
      @QueryParam("a field of a search, such as task, label or label.customer")
          @Nullable String field,
      @QueryParam("how the values begin, in any case") @Nullable String prefix) {
    if (field == null || !FIELD.matcher(field).matches()) {
      throw Parameters.invalid(
          "field", "must be task, queue, worker, error, schedule, label or label.<name>");
    }
    String begin = prefix == null ? "" : prefix;
    return new SuggestView(
        latest.get().getOrDefault(field, Collections.emptySortedSet()).stream()
            .filter(value -> value.regionMatches(true, 0, begin, 0, begin.length()))
            .limit(MOST)
            .toList());
  }
}
