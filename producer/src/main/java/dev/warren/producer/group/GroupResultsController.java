package dev.warren.producer.group;

import dev.warren.engine.ProducerProperties;
import dev.warren.engine.api.GroupsApi;
import dev.warren.engine.task.TaskGroup;
import dev.warren.producer.web.EventStreams;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.SchemaNames;
import dev.warren.producer.web.StreamsEvents;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.util.MimeTypeUtils;
import org.springframework.web.HttpRequestMethodNotSupportedException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Answers with the results of a group: a page of them, or a stream. */
@RestController
record GroupResultsController(
    GroupLookup groups, GroupStreams streams, ProducerProperties properties) {

  /** The size at which a page ends, even if it has fewer items than the caller asked for. */
  private static final int PAGE_CHARS = 8 * 1024 * 1024;

  /** Documents an operation that answers with items, as an array or as lines. */
  @Retention(RetentionPolicy.RUNTIME)
  @ApiResponse(
      responseCode = "200",
      description = "OK",
      content = {
        @Content(
            mediaType = MediaType.APPLICATION_JSON_VALUE,
            array = @ArraySchema(schema = @Schema(ref = SchemaNames.ITEM))),
        @Content(
            mediaType = MediaType.APPLICATION_NDJSON_VALUE,
            schema = @Schema(ref = SchemaNames.ITEM))
      })
  @interface DescribesItems {}

  /**
   * The items in their order, done or not, as a JSON array. With {@code application/x-ndjson}, each
   * item is a line, sent as soon as it and all earlier items are done.
   */
  @GetMapping(
      path = GroupController.PATH + "/{id}/results",
      produces = {MediaType.APPLICATION_JSON_VALUE, MediaType.APPLICATION_NDJSON_VALUE})
  @Operation(summary = "Read the results in the order of the items")
  @DescribesItems
  @Nullable ResponseEntity<String> results(
      @PathVariable String id,
      @QueryParam("the index of the first item. Default: 0") @Min(0) @Max(999_999_999)
          @Nullable Integer from,
      @QueryParam("JSON only: how many at most. Default: 100") @Min(1) @Max(Parameters.LARGEST_PAGE)
          @Nullable Integer limit,
      @QueryParam("NDJSON only: how long to wait for the next result, as 10s")
          @Nullable String wait,
      HttpServletRequest request,
      HttpServletResponse response)
      throws IOException, HttpRequestMethodNotSupportedException {
    UUID group = Parameters.id(id);
    int first = from == null ? 0 : from;
    if (!wantsLines(request)) {
      requireAbsent("wait", wait, MediaType.APPLICATION_NDJSON);
      return page(group, first, limit == null ? Parameters.PAGE : limit);
    }
    Parameters.requireGet(request);
    requireAbsent("limit", limit, MediaType.APPLICATION_JSON);
    streams.results(
        group, first, wait == null ? null : Parameters.wait(wait, properties.maxWait()), response);
    return null;
  }

  private static void requireAbsent(String name, @Nullable Object value, MediaType type) {
    if (value != null) {
      throw Parameters.invalid("'%s' is only possible with Accept: %s".formatted(name, type))
          .with("parameter", name);
    }
  }

  /** An event for the present state, and at most two a second for its progress. */
  @GetMapping(
      path = GroupController.PATH + "/{id}/events",
      produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  @Operation(summary = "Follow a group: an event 'group' for its progress")
  @StreamsEvents
  ResponseEntity<SseEmitter> events(@PathVariable String id, HttpServletRequest request)
      throws HttpRequestMethodNotSupportedException {
    Parameters.requireGet(request);
    return EventStreams.answer(streams.events(Parameters.id(id)));
  }

  private ResponseEntity<String> page(UUID id, int from, int limit) {
    TaskGroup group = groups.find(id);
    int end = (int) Math.min(group.items(), (long) from + limit);
    StringBuilder page = new StringBuilder("[");
    int next = from;
    while (next < end && page.length() < PAGE_CHARS) {
      int begin = next;
      for (GroupsApi.Item item : groups.items(group, begin)) {
        if (item.index() == next && next < end && page.length() < PAGE_CHARS) {
          page.append(next == from ? "" : ",").append(item.json());
          next++;
        }
      }
      if (next == begin) {
        break; // the group was deleted meanwhile
      }
    }
    return ResponseEntity.ok()
        .contentType(MediaType.APPLICATION_JSON)
        .body(page.append(']').toString());
  }

  /** Whether the caller prefers lines to a JSON array. */
  private static boolean wantsLines(HttpServletRequest request) {
    String accept = request.getHeader(HttpHeaders.ACCEPT);
    if (accept == null) {
      return false;
    }
    List<MediaType> wanted = new ArrayList<>(MediaType.parseMediaTypes(accept));
    MimeTypeUtils.sortBySpecificity(wanted);
    for (MediaType type : wanted) {
      if (type.includes(MediaType.APPLICATION_JSON)) {
        return false;
      }
      if (type.includes(MediaType.APPLICATION_NDJSON)) {
        return true;
      }
    }
    return false;
  }
}
