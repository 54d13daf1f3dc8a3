package dev.warren.worker.batch;

import dev.warren.wire.TaskMessage;
import dev.warren.wire.celery.CustomHeaders;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.POJONode;

/**
 * Several calls as one task, which an executor runs like any other. Its only argument is this
 * object, which no message from the wire can have.
 */
@NullMarked
public record BatchMessage(List<TaskMessage> calls) {

  /** Returns the task that runs calls with equal time limits. It has the headers that all have. */
  public static TaskMessage of(List<TaskMessage> calls) {
    TaskMessage first = calls.get(0);
    Map<String, @Nullable Object> common = new LinkedHashMap<>(first.headers());
    common
        .entrySet()
        .removeIf(header ->
            !CustomHeaders.isFree(header.getKey())
                || calls.stream()
                    .map(call -> call.headers().get(header.getKey()))
                    .anyMatch(value -> !Objects.equals(value, header.getValue())));
    return TaskMessage.of(
            first.id() + "+" + (calls.size() - 1),
            first.task(),
            List.of(new POJONode(new BatchMessage(calls))),
            Map.of())
        .softlyLimitedTo(first.softTimeLimit())
        .limitedTo(first.timeLimit())
        .withHeaders(common)
        .deliveredAs(first.delivery());
  }

  /** Returns the calls in the arguments of a task; null if it is no batch. */
  public static @Nullable List<TaskMessage> callsIn(List<? extends @Nullable Object> args) {
    return args.size() == 1
            && args.get(0) instanceof POJONode node
            && node.getPojo() instanceof BatchMessage batch
        ? batch.calls
        : null;
  }
}
