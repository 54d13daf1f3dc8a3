package dev.warren.producer.web.openapi;

import dev.warren.producer.web.Problem;
import dev.warren.producer.web.SchemaNames;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem.HttpMethod;
import io.swagger.v3.oas.models.headers.Header;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.http.HttpHeaders;

/** Adds the problems to the operations of the API's document. */
final class OpenApiProblems {

  /** The problems of all matching rules apply. */
  private static final List<Rule> RULES =
      List.of(
          new Rule(
              ".*",
              Problem.BAD_REQUEST,
              Problem.UNAUTHENTICATED,
              Problem.FORBIDDEN,
              Problem.NOT_ACCEPTABLE,
              Problem.URI_TOO_LONG,
              Problem.EXPECTATION_FAILED,
              Problem.INVALID_PARAMETER,
              Problem.RATE_LIMITED,
              Problem.HEADERS_TOO_LARGE,
              Problem.INTERNAL,
              Problem.NOT_IMPLEMENTED,
              Problem.OVERLOADED,
              Problem.IDENTITY_UNAVAILABLE,
              Problem.HTTP_VERSION),
          new Rule(
              "PUT .*/(schedules|limits)/.*|POST .*/(tasks|groups|retry|signals/start|commands|pause|ignore|bulk|session"
                  + "|\\{queue}/\\{key}/requeue|schedules/(preview|.*/(backfill|resume))|signals|\\{id}/signals/.*)",
              Problem.MALFORMED_JSON,
              Problem.JSON_LIMITS,
              Problem.REQUEST_TIMEOUT,
              Problem.PAYLOAD_TOO_LARGE,
              Problem.UNSUPPORTED_MEDIA_TYPE),
          new Rule(
              "POST .*/(tasks|groups|retry|signals/start|\\{queue}/\\{key}/requeue)",
              Problem.INVALID_TASK),
          new Rule(
              "POST .*/(tasks|groups|retry|signals/start)",
              Problem.DB_UNAVAILABLE,
              Problem.IN_PROGRESS,
              Problem.IDEMPOTENCY_MISMATCH,
              Problem.STORE_FULL,
              Problem.DRAINING,
              Problem.OUTCOME_UNKNOWN),
          new Rule(
              "POST .*/(tasks|retry)",
              Problem.QUEUE_FULL,
              Problem.NO_SUCH_QUEUE,
              Problem.BROKER_UNAVAILABLE,
              Problem.BROKER_BLOCKED),
          new Rule(
              "(PUT .*/schedules/.*|POST .*/schedules/(preview|.*/reset))",
              Problem.INVALID_SCHEDULE,
              Problem.NEVER_FIRES),
          new Rule("PUT .*/schedules/.*", Problem.MANAGED_BY_CODE, Problem.STORE_FULL),
          new Rule("DELETE .*/schedules/.*", Problem.MANAGED_BY_CODE),
          new Rule("POST .*/schedules/.*/reset", Problem.NOT_DECLARED),
          new Rule("POST .*/schedules/.*/backfill", Problem.TOO_MANY_TICKS, Problem.STORE_FULL),
          new Rule(
              "POST .*/schedules/.*/run",
              Problem.IN_PROGRESS,
              Problem.IDEMPOTENCY_MISMATCH,
              Problem.STORE_FULL),
          new Rule("(GET|POST|DELETE) .*/schedules/\\{id}.*", Problem.SCHEDULE_NOT_FOUND),
          new Rule(
              ".*/(tasks|groups|schedules|errors|bulk|audit|limits|keys|suggest|session)(/.*)?",
              Problem.DB_UNAVAILABLE),
          new Rule(".*/errors/.*", Problem.ERROR_NOT_FOUND),
          new Rule(
              "POST .*/(signals|\\{id}/signals/.*)",
              Problem.TASK_NOT_FOUND,
              Problem.DB_UNAVAILABLE,
              Problem.INVALID_SIGNAL,
              Problem.ALREADY_TERMINAL,
              Problem.PART_OF_GROUP,
              Problem.TOO_MANY_SIGNALS),
          new Rule("(GET|DELETE) .*/limits/.*|PUT .*/limits/.*/keys", Problem.LIMIT_NOT_FOUND),
          new Rule("PUT .*/limits/.*", Problem.INVALID_LIMIT),
          new Rule(
              "(PUT|POST|DELETE) .*/(limits/\\{name}|schedules/\\{id}.*|(queues|errors|workers)/.*|signals"
                  + "|tasks/\\{id}(/(cancel|resume|fail|signals/.*))?)",
              Problem.PRECONDITION_FAILED),
          new Rule("POST .*/skip", Problem.NOT_STOPPED),
          new Rule("POST .*/tasks/.*/(resume|fail)", Problem.NOT_HELD),
          new Rule("POST .*/tasks/.*/resume", Problem.NEEDS_CHOICE),
          new Rule(".*/stack", Problem.NOT_RUNNING, Problem.COMMAND_REFUSED),
          new Rule(".*/(stack|log)", Problem.BROKER_UNAVAILABLE, Problem.WORKER_SILENT),
          new Rule(".*/tasks/\\{id}.*", Problem.TASK_NOT_FOUND),
          new Rule(".*/groups/.*", Problem.GROUP_NOT_FOUND),
          new Rule(
              "GET .*/(tasks|groups)/.*(\\{id}|events|results)|POST .*/tasks",
              Problem.TOO_MANY_WAITERS),
          new Rule("DELETE .*/(tasks|groups)/.*|POST .*/cancel", Problem.ALREADY_TERMINAL),
          new Rule(
              "POST .*/retry",
              Problem.NOT_TERMINAL,
              Problem.PART_OF_GROUP,
              Problem.DUPLICATE,
              Problem.ALREADY_RETRIED,
              Problem.ARGUMENTS_REMOVED),
          new Rule(".*/(queues|dead-letters|task-names|why).*", Problem.BROKER_UNAVAILABLE),
          new Rule("GET .*/arguments", Problem.ARGUMENTS_REMOVED),
          new Rule("GET .*/tasks/.*/(output|streams/.*)", Problem.OUTPUT_REMOVED),
          new Rule(".*/(queues|dead-letters)/.*", Problem.QUEUE_NOT_FOUND),
          new Rule(".*/workers/.*", Problem.WORKER_NOT_FOUND),
          new Rule(".*/(pause|resume|load|overview|versions)", Problem.DB_UNAVAILABLE),
          new Rule(
              "POST .*/commands",
              Problem.COMMAND_REFUSED,
              Problem.BROKER_UNAVAILABLE,
              Problem.WORKER_SILENT),
          new Rule(".*/dead-letters.*", Problem.DEAD_LETTERS_BUSY),
          new Rule(".*/\\{key}.*", Problem.MESSAGE_NOT_FOUND),
          new Rule("POST .*/requeue", Problem.BROKER_BLOCKED),
          new Rule("POST .*/\\{key}/requeue", Problem.CANNOT_RUN_AGAIN, Problem.DB_UNAVAILABLE),
          new Rule("(POST|PUT|DELETE) .*", Problem.READ_ONLY),
          new Rule(".*/bulk/.*", Problem.OPERATION_NOT_FOUND),
          new Rule(
              "POST .*/bulk",
              Problem.TOKEN_REQUIRED,
              Problem.TOKEN_MISMATCH,
              Problem.TOKEN_EXPIRED,
              Problem.TOO_MANY_OPERATIONS));

  private static final Set<Integer> WITH_RETRY_AFTER = Set.of(429, 503);

  private OpenApiProblems() {}

  static void describe(HttpMethod method, String path, Operation operation) {
    Set<Problem> problems = EnumSet.noneOf(Problem.class);
    RULES.stream()
        .filter(rule -> rule.operation.matcher(method + " " + path).matches())
        .forEach(rule -> problems.addAll(List.of(rule.problems)));
    problems.stream()
        .collect(Collectors.groupingBy(Problem::status, TreeMap::new, Collectors.toList()))
        .forEach((status, some) ->
            operation.getResponses().addApiResponse("" + status, answer(status, some)));
  }

  private static ApiResponse answer(int status, List<Problem> problems) {
    ApiResponse answer =
        new ApiResponse()
            .description(problems.stream().map(Problem::summary).collect(Collectors.joining("; ")))
            .content(
                new Content()
                    .addMediaType(
                        org.springframework.http.MediaType.APPLICATION_PROBLEM_JSON_VALUE,
                        new MediaType().schema(OpenApiSchemas.ref(SchemaNames.PROBLEM))));
    if (WITH_RETRY_AFTER.contains(status)) {
      answer.addHeaderObject(
          HttpHeaders.RETRY_AFTER, new Header().description("seconds").schema(new IntegerSchema()));
    }
    if (status == Problem.UNAUTHENTICATED.status()) {
      answer.addHeaderObject(HttpHeaders.WWW_AUTHENTICATE, new Header().schema(new StringSchema()));
    }
    return answer;
  }

  private record Rule(Pattern operation, Problem... problems) {

    /** Matches operations such as {@code GET /path}. */
    Rule(String operation, Problem... problems) {
      this(Pattern.compile(operation), problems);
    }
  }
}
