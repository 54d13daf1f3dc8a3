package dev.warren.it.model;

import dev.warren.it.model.Journal.Run;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One task, from its first call until the program has deleted it or has ended.
 *
 * @param view its last view in the REST API
 * @param calls all that lead to it: the one that has made it, then the others by their age
 * @param said its stream, read by the id of its newest call
 */
record Life(JsonNode view, List<Call> calls, List<Run> runs, List<Long> said) {

  /** The task that it runs again. */
  @Nullable Life retryOf() {
    Call original = calls.get(0).retryOf;
    return original == null ? null : original.life;
  }

  /** The call that has made it. */
  Call first() {
    Life retryOf = retryOf();
    return retryOf == null ? calls.get(0) : retryOf.first();
  }

  /** The call whose arguments and options it has. */
  Call newest() {
    Life retryOf = retryOf();
    if (retryOf != null) {
      return retryOf.newest();
    }
    return first().has(Option.DEBOUNCE) ? calls.get(calls.size() - 1) : first();
  }

  boolean has(Option option) {
    return newest().has(option);
  }

  String state() {
    return view.path("state").asString();
  }

  boolean is(String state) {
    return state().equals(state);
  }

  boolean isOrdered() {
    return has(Option.ORDER) || has(Option.STRICT);
  }

  boolean isCancelled() {
    return calls.stream().anyMatch(call -> call.isCancelled);
  }

  /** Whether a run may have gone on after the task had given up its turn. */
  boolean mayOutliveItsTurn() {
    return isCancelled() || has(Option.TIME_LIMIT);
  }

  long earliest(ToLongFunction<Call> time) {
    return calls.stream().mapToLong(time).min().orElseThrow();
  }

  /** The run whose value is its result. A retry keeps steps and members that have succeeded. */
  @Nullable Run source(long result) {
    Life retryOf = retryOf();
    boolean keepsSteps =
        first().line.kind() == Program.Kind.DURABLE || first().line.kind() == Program.Kind.WORKFLOW;
    return runs.stream()
        .filter(run -> run.begin() == result)
        .findFirst()
        .orElseGet(() -> retryOf != null && keepsSteps ? retryOf.source(result) : null);
  }

  @Override
  public String toString() {
    return calls.size() == 1 ? calls.get(0).toString() : "the task of " + calls;
  }
}
