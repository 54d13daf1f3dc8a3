package dev.warren.client.stored;

import dev.warren.StreamEvent;
import dev.warren.StreamPage;
import dev.warren.TaskId;
import dev.warren.TaskStream;
import dev.warren.TaskValue;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.time.Deadline;
import dev.warren.time.RetryLoop;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.DroppedFields;
import dev.warren.wire.step.OutputPage;
import dev.warren.wire.step.StepValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.BooleanNode;

/**
 * Reads the values and streams of stored tasks. Thread-safe; blocks.
 *
 * @param engine asks once, and returns the answer
 */
record OutputReader(BiFunction<Operation, Map<String, ?>, JsonNode> engine, WireFormat wire) {
  /** Outlasts the restart of an engine or of its database. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final Duration PAUSE = Duration.ofMillis(200);

  <T> Optional<T> value(TaskId<?> id, TaskValue<T> value, Duration wait) {
    return await(id, "value", value.name(), 0, wait).entries().stream()
        .findFirst()
        .map(entry -> decoded("value '" + value + "'", entry, value.type()));
  }

  <T> StreamPage<T> read(TaskId<?> id, TaskStream<T> stream, long after, Duration wait) {
    if (after < 0) {
      throw new IllegalArgumentException("an offset is not negative: " + after);
    }
    OutputPage page = await(id, "stream", stream.name(), after, wait);
    List<StreamEvent<T>> events = new ArrayList<>();
    for (OutputPage.Entry entry : page.entries()) {
      events.add(
          entry.json() == null
              ? new StreamEvent.Retraction<>(entry.offset(), entry.from(), entry.to())
              : new StreamEvent.Chunk<>(
                  entry.offset(),
                  this.<T>decoded("a chunk of stream '" + stream + "'", entry, stream.type())));
    }
    return new StreamPage<>(events, page.next(), page.isLast());
  }

  @SuppressWarnings({"TypeParameterUnusedInFormals", "unchecked"}) // the callers have the type
  private <T> T decoded(String what, OutputPage.Entry entry, JavaType type) {
    return (T)
        Objects.requireNonNull(
            DroppedFields.<@Nullable Object, EncodingException>refusing(
                why -> new EncodingException("%s does not fit: %s".formatted(what, why), null),
                () ->
                    new StepValues(wire)
                        .read(
                            what,
                            String.valueOf(entry.json()),
                            type,
                            BooleanNode.FALSE,
                            secret -> {})),
            what);
  }

  /** An engine holds a request only for a moment, so a long wait is many of them. */
  private OutputPage await(TaskId<?> id, String kind, String name, long after, Duration wait) {
    Deadline end = Deadline.in(wait);
    OutputPage page = ask(id, kind, name, after, end);
    while (!page.isLast() && page.entries().isEmpty() && !end.hasPassed()) {
      page = ask(id, kind, name, page.next(), end);
    }
    return page;
  }

  private OutputPage ask(TaskId<?> id, String kind, String name, long after, Deadline end) {
    JsonNode page =
        new RetryLoop(PAUSE, PAUSE)
            .on(e -> e instanceof EngineUnavailableException && !end.hasPassed())
            .until(Deadline.in(PATIENCE))
            .pausingWith(time -> {
              LockSupport.parkNanos(time.toNanos()); // the next request notices an interrupt
              return true;
            })
            .call(() ->
                engine.apply(
                    Operation.OUTPUT,
                    Map.of(
                        "id",
                        id.toString(),
                        kind,
                        name,
                        "after",
                        after,
                        "wait",
                        end.left().toMillis())));
    return JsonMapper.shared().treeToValue(page, OutputPage.class);
  }
}
