package dev.warren.engine.api;

import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.durable.Repairs;
import dev.warren.engine.durable.StepStore;
import dev.warren.engine.result.CancelStatements;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.why.BrokerWatch;
import dev.warren.engine.why.FactFinder;
import dev.warren.engine.why.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.context.annotation.Import;

/** Says why a task waits. Blocks for about a second if a worker does not answer. */
@Import({FactFinder.class, BrokerWatch.class})
public record WhyApi(FactFinder facts, QueriesApi queries, Repairs repairs) {

  /**
   * Why a task waits.
   *
   * @param since when it began to wait, to run, or has finished
   * @param reasons all that hold, the most important one first
   */
  public record WhyView(UUID id, String state, Instant since, List<Reason> reasons) {}

  /** Explains a stored or a direct task. */
  public WhyView why(StoredTask task) {
    FactFinder.Explanation found = facts.explain(task, queries.messageId(task.id()).orElse(null));
    List<Reason> reasons = new ArrayList<>(found.reasons());
    String openUndo = task.state().isFinished() ? repairs.openUndo(task) : null;
    if (openUndo != null) {
      reasons.add(new Reason("not-undone", openUndo, Map.of()));
    }
    if (CancelStatements.AWAITS_REPLAY.equals(task.error())) {
      String detail =
          "it is cancelled, and ends once a worker has replayed it to find its undo calls. A second cancel, at least 5 minutes after the first, ends it without that";
      reasons.add(new Reason("undo-replay", detail, Map.of()));
    } else if (!task.state().isFinished() && queries.store().isCancelRequested(task.id())) {
      String detail = "it is cancelled, and ends once a worker has stopped or dropped it";
      reasons.add(new Reason("cancelling", detail, Map.of()));
    }
    queries.stepStore().untaken(task.id(), QueriesApi.MAX_UNTAKEN).stream()
        .distinct()
        .forEach(signal -> reasons.add(untaken(task, signal)));
    return new WhyView(task.id(), task.state().name(), found.since(), reasons);
  }

  private static Reason untaken(StoredTask task, StepStore.Untaken signal) {
    Map<String, Object> fields = Map.of("signal", signal.name());
    if (signal.reason() != null) {
      return new Reason(
          "signal-set-aside",
          "signal %s is set aside: %s".formatted(signal.name(), signal.reason()),
          fields);
    }
    String detail =
        task.state().isFinished()
            ? "the task has finished without taking " + signal.name()
            : DurableTasks.untaken(task, signal.name()).explanation();
    return new Reason("signal-untaken", detail, fields);
  }
}
