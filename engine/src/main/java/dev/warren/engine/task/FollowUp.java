package dev.warren.engine.task;

import dev.warren.schedule.Hash;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.SortedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A checked call that is stored when another task has failed for good. The store keeps this record
 * as JSON, so its components are only ever added to.
 *
 * @param args a JSON array
 * @param kwargs a JSON object
 * @param headers a JSON object, or null
 */
public record FollowUp(
    String task,
    String queue,
    String args,
    String kwargs,
    @Nullable Integer priority,
    @Nullable Duration softTimeLimit,
    @Nullable Duration timeLimit,
    int maxRetries,
    SortedMap<String, String> labels,
    @Nullable String headers,
    @Nullable Flow flow,
    TaskOptions.@Nullable More more) {

  /** The member of a task's stored headers that has the id of the failed task before it. */
  public static final String PARENT = "parent_id";

  private static final JsonMapper JSON = JsonMapper.shared();

  public static @Nullable FollowUp read(@Nullable String text) {
    return text == null ? null : JSON.readValue(text, FollowUp.class);
  }

  public String text() {
    return JSON.writeValueAsString(this);
  }

  /** Returns the id that the follow-up of a task gets. */
  public static UUID idAfter(StoredTask failed) {
    return Hash.uuid(failed.scope(), "onFailure");
  }

  /** The task that follows a failed one. Its id depends on nothing else, so there is one. */
  public NewRow after(StoredTask failed, Instant now) {
    ObjectNode all =
        headers == null ? JSON.createObjectNode() : (ObjectNode) JSON.readTree(headers);
    TaskOptions options =
        new TaskOptions(
                priority,
                null,
                null,
                softTimeLimit,
                timeLimit,
                maxRetries,
                labels,
                all.put(PARENT, failed.id().toString()).toString(),
                null,
                Objects.requireNonNullElse(flow, Flow.NONE),
                Objects.requireNonNullElse(more, TaskOptions.More.NONE)
                    .withFromJava(failed.options().more().fromJava()),
                TaskOrigin.CALL)
            .tracedBy(failed.options().origin().traceParent());
    return NewRow.due(
        StoredTask.submitted(idAfter(failed), task, queue, options, now, null), args, kwargs);
  }
}
