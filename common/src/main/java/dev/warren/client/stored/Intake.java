package dev.warren.client.stored;

import dev.warren.AsyncResult;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.WarrenException;
import dev.warren.schedule.Hash;
import dev.warren.transport.LocalEngine;
import dev.warren.wire.IntakeFormat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** The two halves of {@link StoredTasks#enqueue}, for an outbox that keeps a task between them. */
public interface Intake {

  /**
   * A call as it travels to the engine.
   *
   * @param bytes a line of JSON, see {@link IntakeFormat}; not copied
   * @param parsed the same as a tree, if it was read already
   * @param hasGivenId whether its id is that of {@link TaskCall#withId}, which only the store can
   *     grant: by its answer, or by {@link #reserveIds}
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Entry(UUID id, byte[] bytes, @Nullable JsonNode parsed, boolean hasGivenId) {
    private static final List<String> ORDERING =
        List.of("\"inOrder\"", "\"debounce\"", "\"unique\"");

    public Entry(UUID id, byte[] bytes) {
      this(id, bytes, null, false);
    }

    LocalEngine.Call call() {
      return new LocalEngine.Call(id, bytes, parsed);
    }

    /** Whether the caller has chosen the id, so that another call may have it too. */
    public boolean hasChosenId() {
      return hasGivenId || id.version() != 7;
    }

    /** Whether this is no task, but the change of a schedule. */
    public boolean changesSchedule() {
      return IntakeFormat.changesSchedule(bytes);
    }

    /**
     * Whether it matters which calls are stored before this one. Of two duplicates either may be
     * the first, so an id or a unique key gives no order.
     */
    public boolean hasOrder() {
      if (changesSchedule()) {
        return true;
      }
      JsonNode options = callIfOrdered().path("options");
      return options.has("inOrder") || options.has("debounce");
    }

    /** Parses only an entry that may keep an order; any other gives a missing node. */
    private JsonNode callIfOrdered() {

      return ORDERING.stream().anyMatch(new String(bytes, StandardCharsets.ISO_8859_1)::contains)
          ? JsonMapper.shared().readTree(bytes)
          : MissingNode.getInstance();
    }

    /** Returns the calls among which the entry keeps its place in an outbox. */
    public Order order() {
      JsonNode call = callIfOrdered();
      JsonNode options = call.path("options");
      List<UUID> series = new ArrayList<>();
      if (options.has("inOrder")) {
        series.add(ordered(call, options.path("key")));
      }
      for (String option : List.of("debounce", "unique")) {
        if (options.has(option)) {
          JsonNode key = options.path(option).path("key");
          series.add(
              Hash.uuid(
                  option + call.path("task") + (key.isMissingNode() ? call.path("args") : key)));
        }
      }
      return new Order(
          series, options.has("inOrder") ? ordered(call, MissingNode.getInstance()) : null);
    }

    private static UUID ordered(JsonNode call, JsonNode key) {
      return Hash.uuid(call.path("queue") + " " + key);
    }
  }

  /**
   * The calls among which an entry must keep its place.
   *
   * @param series stands for those with its ordered key, its debounce key and its unique key, in
   *     this order; empty if it has none
   * @param keyless the series of the ordered calls to its queue that leave their key to their task.
   *     Only an engine knows those keys, so each may be the key of any ordered call. Null if the
   *     entry is not ordered
   */
  record Order(List<UUID> series, @Nullable UUID keyless) {

    /** Whether the entry is ordered, and leaves its key to its task. */
    public boolean isKeyless() {
      return keyless != null && keyless.equals(series.get(0));
    }
  }

  /** Returns the intake behind the stored tasks of a {@link dev.warren.Warren}. */
  static Intake of(StoredTasks tasks) {
    if (tasks.atOnce() instanceof Intake intake) {
      return intake;
    }
    throw new IllegalArgumentException(
        tasks.getClass().getName() + " has no intake; use Warren.stored()");
  }

  /**
   * Checks a call and writes it, without the broker.
   *
   * @throws WarrenException.EncodingException if the arguments are not JSON, or too large
   * @throws WarrenException.TaskRefusedException if an option is wrong
   * @throws IllegalArgumentException if the call has callbacks
   */
  Entry write(TaskCall<?> call);

  /**
   * Lets the store keep the {@linkplain Entry#hasGivenId given ids} of entries for these calls. For
   * a caller that will not hear of a later refusal. Blocks for an engine, if there are such ids.
   *
   * @return frees the ids again, if the entries will never be sent; blocks, and never throws
   * @throws WarrenException.TaskRefusedException if one is that of another call
   * @throws WarrenException.EngineUnavailableException if no engine answers
   */
  Runnable reserveIds(List<Entry> entries);

  /**
   * Sends an entry. Never blocks. A call that the engine refuses becomes a failed task.
   *
   * @return completes when the store or the broker has the task, on a thread that must not be
   *     blocked. After a failure, sending the entry again is harmless
   */
  CompletableFuture<Void> send(Entry entry);

  /** As {@link #send}, but completes only when an engine has committed the task. */
  default CompletableFuture<Void> commit(Entry entry) {
    return send(entry);
  }

  /** How many tasks this process has left with the broker since engines fell silent. */
  default long unanswered() {
    return 0;
  }

  /** Ends the watches, and the readers that wait for values and streams. New ones may begin. */
  default void endFollowers() {}

  /**
   * Announces an outbox that sends to this intake.
   *
   * @param hasRows returns whether the outbox has committed rows, and hurries them; blocks
   */
  default void fedBy(BooleanSupplier hasRows) {}

  /**
   * As {@link StoredTasks#enqueueAll}.
   *
   * @param goesAnotherWay sees each entry first, and returns whether it has taken care of it
   */
  <R> List<TaskId<R>> enqueueAll(
      Iterable<? extends TaskCall<R>> calls, Predicate<Entry> goesAnotherWay);

  /**
   * As {@link StoredTasks#result}.
   *
   * @param isOnItsWay whether the task is still in an outbox; may block
   */
  <R> AsyncResult<R> result(TaskId<R> id, BooleanSupplier isOnItsWay);

  /** As {@link StoredTasks#watch}, for a task that may still be in an outbox. */
  <R> CompletableFuture<TaskStatus<R>> watch(
      TaskId<R> id, Consumer<? super TaskStatus<R>> listener, BooleanSupplier isOnItsWay);
}
