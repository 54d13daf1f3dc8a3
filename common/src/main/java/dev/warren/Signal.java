package dev.warren;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * The name of a signal and the type of its value. The task that waits and the code that sends share
 * this constant. Immutable.
 *
 * <pre>{@code
 * static final Signal<Approval> APPROVED = Signal.of("approved", Approval.class);
 * }</pre>
 *
 * <ul>
 *   <li>A signal's value is any JSON but {@code null}. If a {@code @Durable} task waits for a value
 *       of another shape, {@code signal} and REST refuse it. Any other value that does not fit its
 *       class is set aside with the reason. The task goes on waiting.
 *   <li>An enqueued signal is a stored task named {@code warren.signal}, whose result is the
 *       receiver's id. It fails if the receiver has finished, or does not exist within a minute.
 *       Signals to one address keep their order.
 *   <li>A task that succeeds drops the signals that it has not taken, and its page lists them.
 *       Those of {@code toOrStart} are sent again instead, and start the next receiver, in their
 *       order. Each signal starts at most one receiver, even if that one ends without taking it.
 * </ul>
 *
 * @see StoredTasks#signal
 */
@SuppressWarnings("UnusedTypeParameter") // ties the sender's value to the waiting task's
public final class Signal<T> {
  /** The name of the stored tasks that carry signals. */
  public static final String TASK = "warren.signal";

  /** Their queue, which exists only in the store. */
  public static final String QUEUE = "warren.signals";

  private static final TaskRef<TaskId<Object>> CARRIER =
      TaskRef.of(TASK, new TypeReference<TaskId<Object>>() {});

  private final String name;
  private final JavaType type;

  private Signal(String name, JavaType type) {
    if (Objects.requireNonNull(name, "name").isBlank()) {
      throw new IllegalArgumentException("a signal needs a name");
    }
    this.name = name;
    this.type = type;
  }

  /** Returns a signal with a name of up to 200 characters. */
  public static <T> Signal<T> of(String name, Class<T> type) {
    return new Signal<>(name, TypeFactory.createDefaultInstance().constructType(type));
  }

  /** As above, for a generic type. */
  public static <T> Signal<T> of(String name, TypeReference<T> type) {
    return new Signal<>(name, TypeFactory.createDefaultInstance().constructType(type));
  }

  /** Returns the name, as in {@code POST /api/v1/tasks/{id}/signals/{name}}. */
  public String name() {
    return name;
  }

  /** Returns the type that the value is read as. */
  public JavaType type() {
    return type;
  }

  /**
   * Returns the call that gives this signal to a task. {@link StoredTasks#enqueue} takes it as any
   * other call: it joins the caller's transaction, and may have an {@link TaskCall#idempotencyKey}
   * or a countdown. Signals to one address keep their order.
   *
   * <p>The call's result is the id of the receiver. It fails if the receiver has finished, or does
   * not exist within a minute.
   */
  public TaskCall<TaskId<Object>> to(TaskId<?> receiver, T value) {
    return carrying(value, Map.of("to", receiver.toString()), null);
  }

  /** As above, to the task that holds a {@link TaskCall#unique(String) unique key}. */
  public TaskCall<TaskId<Object>> to(TaskRef<?> task, String uniqueKey, T value) {
    return carrying(value, Map.of("task", task.name(), "unique", uniqueKey), null);
  }

  /**
   * As above, to the task that holds the unique key of a call. If none does, the call starts it. If
   * the receiver succeeds without taking the signal, it is sent again, and starts the next one.
   *
   * @throws IllegalArgumentException if the call has no unique key
   */
  public TaskCall<TaskId<Object>> toOrStart(TaskCall<?> receiver, T value) {
    if (!(receiver.storedOptions().get("unique") instanceof Map<?, ?> unique
        && unique.get("key") instanceof String key)) {
      throw new IllegalArgumentException(
          "the receiver of a signal is found by its key; give the call of %s one with unique(key)"
              .formatted(receiver.task()));
    }
    return carrying(value, Map.of("task", receiver.task().name(), "unique", key), receiver);
  }

  private TaskCall<TaskId<Object>> carrying(
      T value, Map<String, String> address, @Nullable TaskCall<?> start) {
    Objects.requireNonNull(value, "a signal needs a value, such as true");
    TaskCall<?> its =
        TaskCall.of(TaskRef.of("value", Object.class).typed(List.of(type)), List.of(value))
            .onQueue(QUEUE);
    Map<String, String> sorted = new TreeMap<>(address);
    TaskCall<TaskId<Object>> call =
        TaskCall.of(
                CARRIER,
                Stream.of(its, start)
                    .filter(Objects::nonNull)
                    .map(one -> new Workflows.Stage(List.of(one), false, false))
                    .toList())
            .onQueue(QUEUE)
            .key(
                UUID.nameUUIDFromBytes(sorted.toString().getBytes(StandardCharsets.UTF_8))
                    .toString())
            .inOrder()
            .kwarg("name", name);
    for (Map.Entry<String, String> part : sorted.entrySet()) {
      call = call.kwarg(part.getKey(), part.getValue());
    }
    return call;
  }

  @Override
  public String toString() {
    return name;
  }
}
