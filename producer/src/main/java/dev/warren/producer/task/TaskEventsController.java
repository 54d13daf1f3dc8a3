package dev.warren.producer.task;

import dev.warren.engine.api.TaskView;
import dev.warren.engine.result.Watch;
import dev.warren.engine.task.StoredTask;
import dev.warren.producer.web.EventStreams;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.StreamsEvents;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.HttpRequestMethodNotSupportedException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Streams the changes of a task. */
@RestController
record TaskEventsController(TaskLookup tasks, Watch<StoredTask> taskWatch, EventStreams streams) {

  /** An event for the present state, and one for each change. */
  @GetMapping(
      path = TaskController.PATH + "/{id}/events",
      produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  @Operation(summary = "Follow a task: an event 'task' for each change")
  @StreamsEvents
  ResponseEntity<SseEmitter> events(@PathVariable String id, HttpServletRequest request)
      throws HttpRequestMethodNotSupportedException {
    Parameters.requireGet(request);

    return EventStreams.answer(
        streams.open(taskWatch, tasks.own(Parameters.id(id)), tasks::find, "task", TaskView::of));
  }
}
