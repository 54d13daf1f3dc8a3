package dev.warren.producer.group;

import dev.warren.engine.ProducerProperties;
import dev.warren.engine.api.GroupsApi;
import dev.warren.engine.result.Watch;
import dev.warren.engine.task.TaskGroup;
import dev.warren.producer.audit.Audited;
import dev.warren.producer.audit.RestCaller;
import dev.warren.producer.web.BasePath;
import dev.warren.producer.web.CancelsWork;
import dev.warren.producer.web.LongPolls;
import dev.warren.producer.web.Parameters;
import dev.warren.producer.web.Problem;
import dev.warren.producer.web.ProblemException;
import dev.warren.producer.web.QueryParam;
import dev.warren.producer.web.ReadLimiter;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Answers with the state of groups, and cancels them. */
@RestController
@RequestMapping(path = GroupController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
public final class GroupController {

  static final String PATH = "/api/v1/groups";

  private final GroupsApi api;
  private final ReadLimiter readLimiter;
  private final GroupLookup groups;
  private final LongPolls<TaskGroup, GroupView> polls;

  private final Duration maxWait;

  GroupController(
      GroupsApi api,
      ReadLimiter readLimiter,
      GroupLookup groups,
      Watch<TaskGroup> watch,
      ProducerProperties properties) {
    this.api = api;
    this.readLimiter = readLimiter;
    this.groups = groups;
    this.polls = new LongPolls<>(watch, groups::find, GroupView::of);

    this.maxWait = properties.maxWait();
  }

  /**
   * A page.
   *
   * @param next the cursor of the next page; null if this is the last one
   */
  public record GroupListView(List<GroupView> groups, @Nullable String next) {}

  /** Groups, newest first. */
  @GetMapping
  @Operation(summary = "List groups, the newest first")
  GroupListView list(
      @QueryParam(QueryParam.LIMIT) @Min(1) @Max(Parameters.LARGEST_PAGE) @Nullable Integer limit,
      @QueryParam(QueryParam.CURSOR) @Nullable String cursor) {
    GroupsApi.Page page = readLimiter.call(() -> api.list(cursor, Parameters.pageSize(limit)));
    return new GroupListView(page.groups().stream().map(GroupView::of).toList(), page.next());
  }

  /** The group as it is; with {@code wait}, as soon as it has finished or the time is over. */
  @GetMapping("/{id}")
  @Operation(summary = "Ask for a group, at once or when it has finished")
  @Nullable GroupView get(
      HttpServletRequest request,
      @PathVariable String id,
      @QueryParam("how long to wait for its end: as 10, 10s or 500ms") @Nullable String wait) {
    return polls.get(request, Parameters.id(id), Parameters.wait(wait, maxWait));
  }

  /** As {@link #cancel}. */
  @DeleteMapping("/{id}")
  @Audited("group.cancel")
  @Operation(summary = "Cancel a group")
  @CancelsWork
  ResponseEntity<GroupView> delete(@PathVariable String id, HttpServletRequest request) {
    return cancel(id, request);
  }

  /**
   * 202: parts that have not started are revoked, and workers receive a request to stop the others.
   * 200: the group was cancelled before. 409: it has finished otherwise.
   */
  @PostMapping("/{id}/cancel")
  @Audited("group.cancel")
  @Operation(summary = "Cancel a group")
  @CancelsWork
  ResponseEntity<GroupView> cancel(@PathVariable String id, HttpServletRequest request) {
    UUID group = Parameters.id(id);
    TaskGroup before = groups.find(group);
    long changed = readLimiter.call(() -> RestCaller.change(request, by -> api.cancel(by, before)));
    TaskGroup after = groups.find(group);
    return changed > 0 || !after.isFinished()
        ? answer(HttpStatus.ACCEPTED, after)
        : cancelledBefore(after);
  }

  /** 202: a new group has the items that have no result. Each group is retried once. */
  @PostMapping("/{id}/retry")
  @Operation(summary = "Run the failed items of a finished group again, as a new group")
  @ApiResponse(
      responseCode = "202",
      description = "The new group. With Idempotent-Replayed: true, an earlier request has made it",
      useReturnTypeSchema = true)
  ResponseEntity<GroupView> retry(@PathVariable String id, HttpServletRequest request) {
    TaskGroup source = groups.find(Parameters.id(id));
    GroupsApi.Retry retry = readLimiter.call(() -> api.retryFailed(source));
    return GroupSubmitController.accepted(BasePath.of(request), retry.group(), retry.isEarlier())
        .body(GroupView.of(retry.group()));
  }

  private static ResponseEntity<GroupView> cancelledBefore(TaskGroup group) {
    GroupState state = GroupState.of(group);
    if (state != GroupState.REVOKED) {
      throw new ProblemException(
              Problem.ALREADY_TERMINAL, "the group has finished; nothing was changed")
          .with("id", group.id())
          .with("state", state);
    }
    return answer(HttpStatus.OK, group);
  }

  private static ResponseEntity<GroupView> answer(HttpStatus status, TaskGroup group) {
    return ResponseEntity.status(status).body(GroupView.of(group));
  }
}
