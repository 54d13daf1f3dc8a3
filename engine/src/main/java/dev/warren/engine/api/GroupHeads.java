package dev.warren.engine.api;

import dev.warren.WarrenSettings;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.api.GroupsApi.GroupHeadBody;
import dev.warren.engine.durable.GroupEnd;
import dev.warren.engine.group.NewGroup;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.request.RequestBinder;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.TaskOptions;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads what a group has beside its items. Thread-safe; never blocks. */
public record GroupHeads(TaskReader tasks, RequestBinder binder, WarrenSettings settings) {

  Function<List<JsonNode>, Flow> ofItems(String task, TaskOptions options) {
    return tasks.ofItems(task, options);
  }

  NewGroup read(JsonNode fields, FieldErrors errors) {
    GroupHeadBody head = binder.bind(fields, GroupHeadBody.class, errors);
    String task = TaskReader.itemsTask(head.task(), errors);
    String queue = tasks.queue(head.queue(), errors);
    TaskOptions options = tasks.options(task, head.options(), errors);
    int chunkSize = NewGroup.chunkSize(head.chunkSize(), options, errors);
    return new NewGroup(
        task, queue, options, head.star(), chunkSize, end(head, errors), ofItems(task, options));
  }

  private @Nullable GroupEnd end(GroupHeadBody head, FieldErrors errors) {
    if (head.then() != null && head.thenOnly() != null) {
      errors.add("/thenOnly", "must not stand beside then");
    }
    JsonNode then =
        head.then() != null
            ? call("/then", head.then(), head, errors)
            : call("/thenOnly", head.thenOnly(), head, errors);
    JsonNode onFailure = call("/onFailure", head.onFailure(), head, errors);
    return then == null && onFailure == null
        ? null
        : new GroupEnd(then, head.then() != null, onFailure);
  }

  /** Checks a call that follows the group. Its queue is the group's, unless it names one. */
  private @Nullable JsonNode call(
      String pointer, @Nullable JsonNode call, GroupHeadBody head, FieldErrors errors) {
    if (call == null) {
      return null;
    }
    if (!(call instanceof ObjectNode body)
        || call.toString().length() > settings.maxMessageBytes() / 4) {
      errors.add(
          pointer,
          "must be a task of at most %d characters".formatted(settings.maxMessageBytes() / 4));
      return null;
    }
    if (head.queue() != null) {
      body.putIfAbsent("queue", head.queue());
    }
    FieldErrors its = new FieldErrors();
    tasks.read(body, its);
    errors.addAll(pointer, its);
    return body;
  }
}
