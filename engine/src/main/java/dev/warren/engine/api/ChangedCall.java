package dev.warren.engine.api;

import dev.warren.engine.accept.EditedCall;
import dev.warren.engine.accept.NewTask;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.api.DeadLettersApi.CallBody;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.request.RequestBinder;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.WireMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Corrects the call in a dead letter. Thread-safe. */
record ChangedCall(WireFormat wire, TaskReader reader) {

  /**
   * The message with another call. It keeps the task's id, the place of its reply, its options and
   * the tasks that follow. A worker forwards it to the same queue, if it was to be forwarded. If
   * the message is not a task, it has only the id, if there is one, and the place of the reply.
   *
   * @param change a {@link CallBody}
   * @throws dev.warren.wire.RefusalException {@code invalid-task} if a value is wrong, or is
   *     missing because the message is not a task
   * @throws dev.warren.WarrenException.EncodingException if the new body is too large
   */
  WireMessage of(WireMessage letter, JsonNode change, SecretCalls secrets) {
    TaskMessage task = wire.readTask(letter).value();
    ObjectNode call = wire.mapper().createObjectNode();
    if (task != null) {
      call.put("task", task.task());
      call.set("args", wire.mapper().valueToTree(task.args()));
      call.set("kwargs", wire.mapper().valueToTree(task.kwargs()));
    }
    JsonNode earlier = secrets.mark(call.deepCopy());
    call.setAll((ObjectNode) Secrets.hide(earlier)); // else another task might show them
    FieldErrors errors = new FieldErrors();
    change.properties().forEach(field -> call.set(field.getKey(), field.getValue()));
    RequestBinder.names(CallBody.class).stream()
        .sorted()
        .filter(field -> !call.has(field))
        .forEach(field -> errors.add("/" + field, "is required: the message is not a task"));
    errors.raise();
    NewTask changed = reader.read(EditedCall.withSecrets(call, earlier), errors);
    errors.raise();
    return message(letter, task, changed);
  }

  private WireMessage message(WireMessage letter, @Nullable TaskMessage task, NewTask changed) {
    String id = Objects.requireNonNullElseGet(WireFormat.taskId(letter), TaskIds::next);
    TaskMessage next =
        task == null
            ? TaskMessage.of(id, changed.task(), List.copyOf(changed.args()), changed.kwargs())
            : task.calling(changed.task(), changed.args(), changed.kwargs());
    WireMessage written = wire.writeTask(next);
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(written.headers());
    if (letter.headers().get(WireFormat.FORWARD_TO) instanceof String target) {
      headers.put(WireFormat.FORWARD_TO, target);
    }
    return new WireMessage(
        written.contentType(),
        written.contentEncoding(),
        letter.correlationId() == null ? written.correlationId() : letter.correlationId(),
        letter.replyTo(),
        headers,
        written.body(),
        letter.priority());
  }
}
