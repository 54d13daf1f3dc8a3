package dev.warren.producer.task;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.warren.TaskStream;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.output.Outputs;
import dev.warren.engine.result.Watch;
import dev.warren.producer.web.EventStreams;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import dev.warren.producer.web.StreamsEvents;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.step.OutputPage;
import dev.warren.wire.step.Writing;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.HttpRequestMethodNotSupportedException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Shows the values and streams of tasks. Blocks for the database. */
@RestController
@RequestMapping(TaskController.PATH + "/{id}")
public record OutputController(
    TaskLookup tasks,
    Outputs outputs,
    Watch<Outputs.State> watch,
    EventStreams streams,
    ReadLimiter readLimiter) {
  private static final String AFTER = "only what has a higher offset. Default: 0";

  /** A client that does not read keeps one page of events in memory, at several times this size. */
  private static final int EVENT_BYTES = 8 * 1024;

  /** What a task has published, and what it appends to; each by name. */
  public record OutputView(List<PublishedView> values, List<StreamView> streams) {}

  /** The latest value of a name. */
  public record PublishedView(
      String name, @JsonRawValue @Schema(implementation = Object.class) String value) {}

  /** A stream, with the offset of its latest event. */
  public record StreamView(String name, long offset) {}

  /**
   * A part of a stream.
   *
   * @param next the offset after which the next page begins
   * @param ended whether the task has finished, and nothing follows
   */
  public record StreamPageView(List<StreamEventView> events, long next, boolean ended) {}

  /**
   * A chunk with its value, or a retraction.
   *
   * @param from the offset of the first chunk that is retracted
   * @param to that of the last one
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record StreamEventView(
      long offset,
      @JsonRawValue @Schema(implementation = Object.class) @Nullable String value,
      @Nullable Long from,
      @Nullable Long to) {
    private static StreamEventView of(OutputPage.Entry entry) {
      return entry.json() == null
          ? new StreamEventView(entry.offset(), null, entry.from(), entry.to())
          : new StreamEventView(entry.offset(), shown(entry.json()), null, null);
    }
  }

  /** An event has one line. In JSON, a line break is never inside a string. */
  private static String shown(String json) {
    return Secrets.hide(json).replace('\n', ' ').replace('\r', ' ');
  }

  @GetMapping(path = "/output", produces = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Get the values that a task has published, and the names of its streams")
  OutputView output(@PathVariable String id) {
    UUID task = tasks.find(Parameters.id(id)).id();
    Outputs.Outline outline = readLimiter.call(() -> outputs.outline(task));
    if (outline.isRemoved()) {
      throw removed();
    }
    return new OutputView(
        outline.values().entrySet().stream()
            .map(one -> new PublishedView(one.getKey(), shown(one.getValue())))
            .toList(),
        outline.streams().entrySet().stream()
            .map(one -> new StreamView(one.getKey(), one.getValue()))
            .toList());
  }

  @GetMapping(path = "/streams/{name}", produces = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "Read a part of a task's stream")
  StreamPageView page(
      @PathVariable String id,
      @PathVariable String name,
      @QueryParam(AFTER) @Nullable String after) {
    requireName(name);
    long from = offset("after", after);
    OutputPage page = read(state(tasks.own(Parameters.id(id))), name, from, Writing.MOST_BYTES);
    return new StreamPageView(
        page.entries().stream().map(StreamEventView::of).toList(), page.next(), page.isLast());
  }

  @GetMapping(path = "/streams/{name}/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  @Operation(
      summary =
          "Follow a task's stream: events 'chunk' and 'retraction', and 'end' when the task has finished")
  @StreamsEvents
  ResponseEntity<SseEmitter> events(
      @PathVariable String id,
      @PathVariable String name,
      @QueryParam(AFTER) @Nullable String after,
      @Parameter(
              description =
                  "the offset of the last event that has arrived; counts in place of after")
          @RequestHeader(name = "Last-Event-ID", required = false)
          @Nullable String lastEvent,
      HttpServletRequest request)
      throws HttpRequestMethodNotSupportedException {
    Parameters.requireGet(request);
    requireName(name);
    long given = offset("after", after);
    AtomicLong sent =
        new AtomicLong(
            lastEvent == null || lastEvent.isEmpty() ? given : offset("Last-Event-ID", lastEvent));
    Outputs.State first = state(tasks.own(Parameters.id(id)));
    if (first.isFinished()) {
      var _ =
          read(
              first,
              name,
              Long.MAX_VALUE,
              EVENT_BYTES); // a problem can only come before the first event
    }
    AtomicBoolean isNew = new AtomicBoolean(true);
    return EventStreams.answer(
        streams.open(
            watch,
            first.task(),
            this::state,
            (state, to) -> {
              if (isNew.getAndSet(false)) {
                to.send(
                    SseEmitter.event()
                        .comment("")); // the client gets its headers before the first chunk
              }
              write(state, name, sent, to);
            }));
  }

  private void write(Outputs.State state, String name, AtomicLong sent, SseEmitter to)
      throws IOException {
    try {

      while (true) {
        OutputPage page = read(state, name, sent.get(), EVENT_BYTES);
        Set<ResponseBodyEmitter.DataWithMediaType> events = new LinkedHashSet<>();
        for (OutputPage.Entry entry : page.entries()) {
          events.addAll(
              SseEmitter.event()
                  .id(String.valueOf(entry.offset()))
                  .name(entry.json() == null ? "retraction" : "chunk")
                  .data(StreamEventView.of(entry), MediaType.APPLICATION_JSON)
                  .build());
        }
        if (!events.isEmpty()) {
          to.send(events);
        }
        if (page.isLast()) {
          to.send(
              SseEmitter.event()
                  .name("end")
                  .data(Map.of("offset", page.next()), MediaType.APPLICATION_JSON));
        }
        if (sent.getAndSet(page.next()) == page.next() || page.isLast()) {
          return;
        }
      }
    } catch (ProblemException | StoreUnavailableException e) {
      to.complete(); // without 'end', so the client comes again with its Last-Event-ID
    }
  }

  private Outputs.State state(UUID id) {
    return readLimiter.call(() -> outputs.state(id)).orElseThrow(() -> TaskLookup.unknown(id));
  }

  private OutputPage read(Outputs.State state, String name, long after, int maxBytes) {
    try {
      return readLimiter.call(() -> outputs.stream(state, name, after, maxBytes));
    } catch (Outputs.RemovedException e) {
      throw removed();
    }
  }

  private static ProblemException removed() {
    return new ProblemException(Problem.OUTPUT_REMOVED, Outputs.REMOVED);
  }

  private static void requireName(String name) {
    if (!TaskStream.isName(name)) {
      throw Parameters.invalid(
          "name",
          "must have 1 to 64 letters, digits, '_', '.' and '-', and begin with a letter or a digit");
    }
  }

  private static long offset(String parameter, @Nullable String text) {
    if (text != null && !text.matches("[0-9]{1,18}")) {
      throw Parameters.invalid(parameter, "must be an offset of the stream, or 0");
    }
    return text == null ? 0 : Long.parseLong(text);
  }
}
