package dev.warren.producer.overview;

import dev.warren.engine.api.OverviewApi;
import io.swagger.v3.oas.annotations.Operation;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Answers what runs, what waits, and what needs an operator. */
@RestController
@RequestMapping(path = "/api/v1", produces = MediaType.APPLICATION_JSON_VALUE)
record OverviewController(OverviewApi api) {

  @GetMapping("/overview")
  @Operation(summary = "Ask what runs, what waits, and what needs an operator")
  OverviewApi.OverviewView overview() {
    return api.get();
  }

  @GetMapping("/task-names/versions")
  @Operation(summary = "Count the unfinished tasks by name and version")
  OverviewApi.TaskVersionsView taskVersions() {
    return api.taskVersions();
  }
}
