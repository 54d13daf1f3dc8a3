package dev.warren.worker.execute;

import dev.warren.wire.ChunkMessage;
import dev.warren.wire.Payloads;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.SecretPlaces;
import dev.warren.wire.TaskMessage;
import dev.warren.worker.BatchContext;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.RetryLater;
import dev.warren.worker.Snooze;
import dev.warren.worker.TaskContext;
import dev.warren.worker.batch.BatchMessage;
import dev.warren.worker.batch.BatchRules;
import dev.warren.worker.chunk.ChunkCheckpoint;
import dev.warren.worker.chunk.ChunkResults;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.outcome.RetryPolicy;
import dev.warren.worker.outcome.SecretTexts;
import dev.warren.worker.outcome.TaskArgumentException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.POJONode;

/**
 * A method with {@link dev.warren.worker.Batch}, inside the payload codecs. Each call is decoded,
 * bound and encoded by itself, so it fails there alone.
 *
 * @param inner {@link #innermost} with the interceptors around it
 */
@NullMarked
record BatchTask(
    TaskHandler inner, TaskMethod method, BatchRules rules, Payloads payloads, ResultForm results)
    implements TaskHandler {

  /** The value of a {@link BatchMessage}. */
  record Ends(List<Item> items) {}

  /** One call. It has a value or a failure once its batch has run. */
  static final class Item {
    final RunningTask context;
    @Nullable Object value;
    @Nullable Throwable failure;
    private boolean hasSucceeded;
    private boolean sharesFailure; // the method has thrown it for all

    private final List<JsonNode> args;
    private final Map<String, JsonNode> kwargs;
    private Supplier<@Nullable Object[]> binder = () -> new Object[0];
    private @Nullable Object @Nullable [] bound;

    private Item(List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context) {
      this.args = args;
      this.kwargs = kwargs;
      this.context = context;
    }

    /** Each run gets objects of its own, because the method may change them before it throws. */
    private @Nullable Object[] takeArguments() {
      @Nullable Object[] first = bound;
      bound = null;
      return first == null ? binder.get() : first;
    }
  }

  /** One call of the method. */
  private record Try(List<Item> items, Map<Integer, Exception> failures) implements BatchContext {
    @Override
    public List<TaskContext> calls() {
      return items.stream().<TaskContext>map(item -> item.context).toList();
    }

    @Override
    public void fail(int index, Exception cause) {
      failures.put(Objects.checkIndex(index, items.size()), cause);
    }
  }

  /** The handler that calls the method. Interceptors pass its one argument on unread. */
  static TaskHandler innermost(TaskMethod method) {
    return (args, kwargs, context) -> {
      Try its = (Try) ((POJONode) args.get(0)).getPojo();
      return method.callForAll(its.items.stream().map(Item::takeArguments).toList(), context, its);
    };
  }

  @Override
  public @Nullable Object call(List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask batch)
      throws Throwable {
    List<TaskMessage> calls = BatchMessage.callsIn(args);
    if (calls == null) {

      Item alone = new Item(args, kwargs, batch.ofCall(batch.message()));
      run(List.of(alone), alone.context, UnaryOperator.identity());
      if (alone.failure != null) {
        throw alone.failure;
      }
      return alone.value;
    }
    List<Item> items = new ArrayList<>();
    for (TaskMessage call : calls) {
      items.add(
          new Item(ThreadExecutor.args(call), ThreadExecutor.kwargs(call), batch.ofCall(call)));
    }
    run(items, batch.ofCall(batch.message()), UnaryOperator.identity());
    return new Ends(items);
  }

  /**
   * Runs the next items of a chunk as a batch, and adds their values up to the first failure. The
   * items behind that one are sent again, so no batch or half begins with them. Those that have run
   * already go to the checkpoint.
   *
   * @throws Throwable that failure
   */
  void runItems(
      List<List<JsonNode>> arguments,
      RunningTask chunk,
      ChunkResults values,
      ChunkCheckpoint checkpoint,
      RetryPolicy retries)
      throws Throwable {
    List<Item> items = arguments.stream().map(args -> new Item(args, Map.of(), chunk)).toList();
    int from = values.size();
    run(
        IntStream.range(0, items.size())
            .filter(i -> !checkpoint.has(from + i))
            .mapToObj(items::get)
            .toList(),
        chunk,
        some -> beforeFirstFailure(some, items));
    int reported = 0;
    try {
      while (reported < items.size()) {
        Item item = items.get(reported);
        if (item.failure != null) {
          reported++;
          throw item.failure;
        }
        values.add(
            checkpoint.has(from + reported) ? checkpoint.replay(from + reported) : item.value);
        reported++;
      }
    } finally {
      saveAhead(items.subList(reported, items.size()), from + reported, checkpoint, retries);
    }
  }

  /** Saves items from an index on. Those of a batch that has asked to run again do so together. */
  private static void saveAhead(
      List<Item> items, int from, ChunkCheckpoint checkpoint, RetryPolicy retries) {
    Map<Integer, Outcome> ahead = new LinkedHashMap<>();
    List<Integer> retried = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      Item item = items.get(i);
      Outcome outcome = outcomeAhead(item, retries, checkpoint.retries(from + i));
      if (outcome == null) {
        continue;
      }
      if (item.sharesFailure
          && item.failure instanceof RetryLater
          && outcome instanceof Outcome.Retry) {
        retried.add(from + i);
      } else {
        ahead.put(from + i, outcome);
      }
    }
    checkpoint.save(ahead, retried);
  }

  /** Returns null if the item has not run, or snoozes with its batch. */
  private static @Nullable Outcome outcomeAhead(Item item, RetryPolicy retries, int used) {
    Throwable thrown = item.failure;
    TaskMessage chunk = item.context.message();
    if (thrown == null) {
      return item.hasSucceeded ? Outcome.succeeded(item.value) : null;
    }
    if (thrown instanceof UndecodableException
        || thrown instanceof UnknownTaskException
        || !ChunkMessage.isStored(chunk)) {
      return null;
    }
    Outcome.Failed failed = Outcome.failed(thrown);
    if (thrown instanceof Snooze snooze) {
      return item.sharesFailure ? null : failed.snoozed(snooze);
    }
    return failed.retried(retries, thrown, RetryBudget.withUsed(chunk, used));
  }

  private static List<Item> beforeFirstFailure(List<Item> some, List<Item> all) {
    Set<Item> before =
        all.stream().takeWhile(item -> item.failure == null).collect(Collectors.toSet());
    return some.stream().filter(before::contains).toList();
  }

  /**
   * @param wanted picks the items that are still to run
   */
  private void run(List<Item> items, RunningTask batch, UnaryOperator<List<Item>> wanted)
      throws Throwable {
    Map<Object, List<Item>> byKey = new LinkedHashMap<>();
    for (Item item : items) {
      TaskHandler binding =
          (args, kwargs, context) -> {
            item.binder = () -> bindCopy(args, kwargs, context);
            item.bound = item.binder.get();
            byKey.computeIfAbsent(rules.keyOf(args, kwargs), key -> new ArrayList<>()).add(item);
            return null;
          };
      try {
        new EncodedTask(binding, method.secrets(), payloads, ResultForm.NONE)
            .call(item.args, item.kwargs, item.context);
      } catch (TaskArgumentException e) {
        item.failure =
            item.args.stream().anyMatch(JsonNode::isArray)
                ? new TaskArgumentException(
                    e.getMessage() + "; each call of a batched task sends one element of its list")
                : e;
      } catch (Throwable e) { // a type's own code may throw anything
        item.failure = e;
      }
      SecretTexts.ofThisThread().keep();
    }
    for (List<Item> together : byKey.values()) {
      runOrHalve(together, batch, wanted);
    }
  }

  /** A parameter that is a JSON tree gets the very node. */
  private @Nullable Object[] bindCopy(
      List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context) {
    @Nullable Object[] values = method.bind(args, kwargs, context);
    for (int i = 0; i < values.length; i++) {
      if (values[i] instanceof JsonNode tree) {
        values[i] = tree.deepCopy();
      }
    }
    return values;
  }

  private void runOrHalve(List<Item> given, RunningTask batch, UnaryOperator<List<Item>> wanted)
      throws Throwable {
    List<Item> items = wanted.apply(given);
    if (items.isEmpty()) {
      return;
    }
    Try its = new Try(items, new ConcurrentHashMap<>());
    Object returned;
    try {
      returned = inner.call(List.of(new POJONode(its)), Map.of(), batch);
      batch.requireCompleted(returned);
    } catch (Throwable e) {
      if (batch.isAskedToEnd()) {
        throw e;
      }
      boolean isForAll = e instanceof RetryLater || e instanceof Snooze || e instanceof DoNotRetry;
      if (isForAll || items.size() == 1 || !rules.halveOnFailure()) {
        for (int i = 0; i < items.size(); i++) {
          Exception own = isForAll ? null : its.failures.get(i);
          items.get(i).failure = own == null ? e : own;
          items.get(i).sharesFailure = own == null;
        }
      } else {
        Thread.interrupted(); // the method's own interrupt must not fail the halves
        runOrHalve(items.subList(0, items.size() / 2), batch, wanted);
        runOrHalve(items.subList(items.size() / 2, items.size()), batch, wanted);
      }
      return;
    }
    List<?> values = returned instanceof List<?> list ? new ArrayList<>(list) : null;
    boolean fits = method.isVoid() || (values != null && values.size() == items.size());
    for (int i = 0; i < items.size(); i++) {
      Item item = items.get(i);
      item.failure = its.failures.get(i);
      if (item.failure == null && fits) {
        encode(item, values == null ? null : values.get(i));
      } else if (item.failure == null) {
        item.failure =
            new IllegalStateException(
                "%s returned %s results for %d calls; return one for each call, in their order, also for one that has failed"
                    .formatted(method, values == null ? "no" : values.size(), items.size()));
      }
    }
  }

  private void encode(Item item, @Nullable Object value) {
    try {
      item.value =
          new EncodedTask(
                  (args, kwargs, context) -> method.checked(value, context),
                  SecretPlaces.NONE,
                  payloads,
                  results)
              .call(List.of(), Map.of(), item.context);
      item.hasSucceeded = true;
    } catch (Throwable e) {
      item.failure = e;
    }
  }
}
