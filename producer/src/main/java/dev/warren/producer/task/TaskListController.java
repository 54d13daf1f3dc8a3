package dev.warren.producer.task;

import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.api.QueriesApi.Listing;
import dev.warren.engine.api.QueriesApi.TaskListView;
import dev.warren.producer.audit.RestCaller;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.support.ExtendedServletRequestDataBinder;

/** Lists tasks, newest first, a page at a time. */
@RestController
public record TaskListController(QueriesApi queries, ReadLimiter readLimiter) {

  private static final String STATES = "one or more, with commas between them, or several times";
  static final String SOURCE =
      "rest (stored tasks; default), observed (direct tasks), or all; needs"
          + " warren.producer.observe=tasks";
  private static final String ARGS = "true adds argsBrief; needs the scope read-args";

  /** The query parameters that select tasks. */
  record Filters(
      @Parameter(description = STATES, schema = @Schema(type = "string")) String @Nullable [] state,
      @Parameter(description = "the task's name", schema = @Schema(type = "string"))
          @Nullable String task,
      @Parameter(description = "the queue's name", schema = @Schema(type = "string"))
          @Nullable String queue,
      @Parameter(
              description = "the id of the group that they are parts of",
              schema = @Schema(type = "string"))
          @Nullable String group,
      @Parameter(
              description = "a search, such as: mail error:*Timeout* submitted:<2h -queue:slow",
              schema = @Schema(type = "string"))
          @Nullable String q) {}

  /** Spring would also fill {@link Filters} from headers of the same names. */
  @InitBinder
  void ignoreHeaders(ExtendedServletRequestDataBinder binder) {
    binder.setHeaderPredicate(header -> false);
  }

  /** The tasks that match all filters, without results. */
  @GetMapping(path = TaskController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "List tasks, the newest first, without their results")
  TaskListView list(
      @ParameterObject Filters filters,
      @QueryParam(QueryParam.LIMIT) @Min(1) @Max(Parameters.LARGEST_PAGE) @Nullable Integer limit,
      @QueryParam(QueryParam.CURSOR) @Nullable String cursor,
      @QueryParam(SOURCE) @Nullable String source,
      @Parameter(description = ARGS, schema = @Schema(type = "boolean"))
          @RequestParam(required = false)
          @Nullable String args,
      HttpServletRequest request) {
    Listing wanted =
        new Listing(
            Parameters.states(filters.state()),
            Parameters.name("task", filters.task()),
            Parameters.name("queue", filters.queue()),
            filters.group() == null ? null : Parameters.id("group", filters.group()),
            filters.q(),
            source,
            Parameters.flag("args", args, false));
    return readLimiter.call(
        () -> queries.list(new RestCaller(request), wanted, cursor, Parameters.pageSize(limit)));
  }
}
