package dev.warren.producer.why;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.task.TaskLookup;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.wire.LogLine;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows what a task logs: from its worker while it runs, and from the store afterwards. */
@RestController
@RequestMapping(path = "/api/v1/tasks/{id}/log", produces = MediaType.APPLICATION_JSON_VALUE)
public record LogController(
    TaskLookup tasks, QueriesApi queries, ReadLimiter readLimiter, TaskWorker worker) {

  /**
   * What an attempt has logged.
   *
   * @param attempt the number of the attempt; 0 if none has begun
   * @param running whether the attempt runs, so that more lines may follow
   * @param lines the latest lines, in their order
   * @param truncated whether lines before the first one are missing
   * @param unavailable why the worker does not show the lines of a running attempt; else missing
   */
  public record LogView(
      int attempt,
      boolean running,
      List<LogLineView> lines,
      boolean truncated,
      @JsonInclude(Include.NON_NULL) @Nullable String unavailable) {

    private static LogView of(int attempt, boolean running, int after, List<LogLine> all) {
      List<LogLine> lines = all.stream().filter(line -> line.seq() > after).toList();
      return new LogView(
          attempt,
          running,
          lines.stream().map(LogLineView::of).toList(),
          !lines.isEmpty() && lines.get(0).seq() > after + 1L,
          null);
    }
  }

  /**
   * A line.
   *
   * @param seq its number; 1 is the first line of the attempt
   * @param at when it was logged, by the worker's clock
   * @param text the message, followed by the stack trace if there is one
   */
  public record LogLineView(long seq, Instant at, String level, String logger, String text) {

    private static LogLineView of(LogLine line) {
      return new LogLineView(
          line.seq(), Instant.ofEpochMilli(line.at()), line.level(), line.logger(), line.text());
    }
  }

  @GetMapping
  @Operation(summary = "Ask what a task has logged")
  LogView log(
      @PathVariable String id,
      @QueryParam("the number of the attempt. Default: the latest") @Min(1) @Max(Integer.MAX_VALUE)
          @Nullable Integer attempt,
      @QueryParam("only lines with a higher number. Default: 0") @Min(0) @Max(Integer.MAX_VALUE)
          @Nullable Integer after) {
    StoredTask task = tasks.find(Parameters.id(id));
    int number = attempt == null ? task.attempts() : attempt;
    int from = after == null ? 0 : after;
    return number == task.attempts() && TaskWorker.has(task)
        ? ofRunning(task, from)
        : LogView.of(number, false, from, readLimiter.call(() -> queries.log(task, number)));
  }

  /** A refusal is an answer, because most workers do not allow the command. */
  private LogView ofRunning(StoredTask task, int after) {
    try {
      List<LogLine> lines =
          LogLine.list(worker.ask(task, "log", Map.of("after", after)).path("lines"));
      return LogView.of(task.attempts(), true, after, lines);
    } catch (ProblemException e) {
      if (!e.type().equals(Problem.COMMAND_REFUSED.type())) {
        throw e;
      }
      return new LogView(task.attempts(), true, List.of(), false, e.getMessage());
    }
  }
}
