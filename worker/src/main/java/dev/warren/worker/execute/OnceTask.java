package dev.warren.worker.execute;

import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.ItemPlace;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.StepAnswer.Grant;
import dev.warren.wire.step.StepAnswer.Granted;
import dev.warren.wire.step.StepRequest.ReadPage;
import dev.warren.worker.step.OnceTransactions;
import dev.warren.worker.step.StepLine;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A task with {@code once}. Its result becomes JSON inside the transaction, so that a result which
 * cannot be sent commits nothing, and all copies of the task return the same.
 */
record OnceTask(
    TaskHandler method, OnceTransactions.OfTask transactions, WireFormat wire, ResultForm results)
    implements TaskHandler {

  @Override
  public @Nullable Object call(
      List<JsonNode> args, Map<String, JsonNode> kwargs, RunningTask context) throws Exception {
    // An initializer has no id of its own, and runs in each process.
    String id = context.hasCaller() ? context.message().id() : UUID.randomUUID().toString();
    ItemPlace place = ItemPlace.of(context.headers());
    StepLine line = context.isPart() ? null : StepLine.current();

    String scope =
        line != null && line.ask(ReadPage.FIRST) instanceof Granted(Grant grant, _)
            ? Objects.toString(grant.scope(), null)
            : null;
    Callable<byte[]> work =
        () -> {
          byte[] result = written(args, kwargs, context, scope);
          context.output().succeeded(); // a refusal must come before the commit
          StepLine.requireClaim(line);
          context.requireCounting(!context.isPart());
          return result;
        };
    Callable<byte[]> guarded = StepLine.repeatedOnlyWithClaim(line, work);
    Predicate<byte[]> isStale =
        stored ->
            scope != null && !wire.mapper().readTree(stored).path(1).asString(scope).equals(scope);
    byte[] result =
        place == null
            ? transactions.run(id, context.item(), guarded, isStale)
            : transactions.run(place.part(), place.first() + context.item(), guarded, isStale);
    context.committed();
    JsonNode value = stored(wire.mapper().readTree(result).get(0));
    return value.isNull() ? null : value;
  }

  private JsonNode stored(JsonNode encoded) {
    try {
      return wire.payloads().unwrap(encoded);
    } catch (EncodingException e) {
      throw new UndecodableException(e);
    }
  }

  /** An array: the result, and the scope if the id may come back. */
  private byte[] written(
      List<JsonNode> args,
      Map<String, JsonNode> kwargs,
      RunningTask context,
      @Nullable String scope)
      throws Exception {
    try {
      Object value = InterceptedTask.call(method, args, kwargs, context);
      value = results.of(value, context);
      Object encoded = wire.payloads().encode(value, EncodedTask.owner(context.message()));
      return wire.writeItem(
              scope == null ? Collections.singletonList(encoded) : Arrays.asList(encoded, scope))
          .body();
    } catch (ReplacedException e) {
      throw new IllegalStateException(
          "a task with once = true cannot be replaced, and has committed nothing; enqueue the task"
              + " that follows it instead",
          e);
    }
  }
}
