package dev.warren.engine.why;

import dev.warren.engine.flow.FlowReads;
import dev.warren.engine.flow.Gate;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Says why the admission holds a task back. Pure functions. */
final class FlowReasons {

  private FlowReasons() {}

  static List<Reason> of(FlowReads.Held held) {
    List<Reason> reasons = new ArrayList<>();
    StoredTask holder = held.holder();
    if (holder != null) {
      reasons.add(
          (holder.state() == TaskState.FAILED
                  ? Reason.of(
                      "key-stopped",
                      "key '%s' has stopped at a failed task; retry or skip that task"
                          .formatted(held.key()))
                  : Reason.of(
                      "key-order",
                      "an earlier task of key '%s' has not finished".formatted(held.key())))
              .with("key", held.key())
              .with("task", holder.id())
              .with("state", holder.state()));
    }
    held.gates().forEach(gate -> reasons.add(of(gate)));
    reasons.add(
        Reason.of("turn", "the task waits in the store for its turn")
            .with("key", held.key().isEmpty() ? null : held.key())
            .with("ahead", held.ahead()));
    return reasons;
  }

  private static String lowered(Gate gate) {
    Gate.Value value = gate.value();
    return value.refusedAt() == null
        ? ""
        : "; it allows %d since a refusal".formatted(value.concurrent());
  }

  private static Reason of(Gate gate) {
    String key = gate.id().key();
    String limit =
        "limit '%s'%s".formatted(gate.id().limit(), key == null ? "" : ", for key '" + key + "',");
    Reason reason =
        switch (Objects.requireNonNull(gate.block())) {
          case PAUSED -> Reason.of("limit-paused", limit + " is 0");
          case FULL -> Reason.of("limit-full", limit + " has no free permit" + lowered(gate));
          case PROBING ->
              Reason.of(
                  "limit-probing",
                  limit
                      + " reopens after a refusal, and waits for its latest tasks to get through");
          case UNSTARTED ->
              Reason.of("limit-rate", limit + " waits until admitted tasks have started");
          case CLOSED ->
              Reason.of("limit-rate", limit + " waits for its rate, or a task has closed it")
                  .with("until", gate.openAt());
        };
    return reason
        .with("limit", gate.id().limit())
        .with("key", key)
        .with("admitted", gate.admitted());
  }
}
