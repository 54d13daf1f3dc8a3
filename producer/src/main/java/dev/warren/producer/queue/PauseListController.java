package dev.warren.producer.queue;

import dev.warren.engine.api.QueuesApi;
import dev.warren.engine.api.QueuesApi.QueuePauseView;
import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Says which queues are paused. The store knows that, so the broker may be away. */
@RestController
record PauseListController(QueuesApi queues) {

  @GetMapping(path = "/api/v1/pauses", produces = MediaType.APPLICATION_JSON_VALUE)
  @Operation(summary = "List each queue with its pause")
  List<QueuePauseView> listPauses() {
    return queues.listPauses();
  }
}
