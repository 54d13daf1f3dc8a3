package dev.warren.engine.durable;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.engine.FailPoint;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.accept.Submitted;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.durable.StepMachine.Signalled;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.Ticket;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Commits what runs and callers ask of durable tasks. Thread-safe; blocks for the database. */
public final class DurableTasks {
  private static final Logger log = LoggerFactory.getLogger(DurableTasks.class);

  private final StepStore store;
  private final ResultUpdates results;
  private final StepMachine.CallRules calls;
  private final TaskCapacity capacity;

  private final WorkerRegistry workers;
  private final Clock clock;

  public DurableTasks(
      StepStore store,
      ResultUpdates results,
      StepMachine.CallRules calls,
      TaskCapacity capacity,
      WorkerRegistry workers,
      Clock clock) {
    this.store = store;
    this.results = results;
    this.calls = calls;
    this.capacity = capacity;
    this.workers = workers;
    this.clock = clock;
  }

  private static <T> T committed(T result) {
    FailPoint.STEP_COMMITTED.hit();
    return result;
  }

  private Instant now() {
    return DatabaseTime.micros(clock.instant());
  }

  /**
   * Answers the requests of runs in one transaction. One that cannot be stored fails only its task.
   */
  public List<StepAnswer> answer(List<StepRequest> requests) {
    Instant now = now();
    try {
      requests.stream()
          .flatMap(request -> request.steps().stream())
          .filter(
              step -> step.kind() == StepRecord.Kind.CHILD || step.kind() == StepRecord.Kind.UNDO)
          .forEach(child -> calls.prepare(ExactJson.read(String.valueOf(child.value()))));
      return committed(
          store.write(
              now,
              tables ->
                  new StepMachine(tables, calls, now)
                      .trusting(this::isOlderWorker)
                      .answer(requests)));
    } catch (StoreUnavailableException | BrokerUnavailableException e) {
      throw e;
    } catch (RuntimeException e) {
      if (requests.size() > 1) {
        return requests.stream().map(request -> answer(List.of(request)).get(0)).toList();
      }
      log.error("Failed to store a step of task {}; the task fails", requests.get(0).task(), e);
      return List.of(
          StepAnswer.of(
              StepAnswer.Verdict.UNFIT, "the store cannot hold this step; see the engine's log"));
    }
  }

  /** A client's account cannot send the heartbeats that would make it pass for one. */
  private boolean isOlderWorker(String name) {
    return workers
        .find(name)
        .filter(worker -> !worker.event().warren(Ticket.NAMES_LIVES).asBoolean(false))
        .isPresent();
  }

  /** As {@link StepMachine#signal}. */
  public Signalled signal(UUID task, UUID key, String name, String value) {
    Instant now = now();
    return committed(
        store.write(
            now,
            tables ->
                new StepMachine(tables, calls, now).signal(store.own(task), key, name, value)));
  }

  /** Returns the task that has taken a unique key last. */
  public Optional<UUID> holder(String task, String key) {
    return store.holder(task, key);
  }

  /**
   * Stores the call of a finished task again, with its steps before one.
   *
   * @throws IllegalArgumentException if it has no such step
   * @throws NotAcceptedException if the store is full, or the key is another request's
   */
  public Submitted retry(
      StoredTask earlier, Content content, String from, @Nullable Idempotency key) {
    capacity.require(1);
    Instant now = now();
    NewRow call = Resubmission.row(StoreIds.next(now.toEpochMilli()), earlier, content, now);
    NewRow row = new NewRow(call.task(), call.args(), call.kwargs(), call.publishAt(), true, key);
    Earlier first = committed(store.retry(earlier, row, from)).orElse(null);
    if (first == null) {

      return new Submitted(row.task(), false);
    }
    if (first.fingerprint().equals(Earlier.DUPLICATE)) {
      throw new NotAcceptedException(
          NotAcceptedException.Reason.DUPLICATE, Resubmission.duplicateOf(first.id()));
    }
    StoredTask task = first.task();
    if (key == null || task == null || !first.fingerprint().equals(key.fingerprint())) {
      throw new NotAcceptedException(
          NotAcceptedException.Reason.IDEMPOTENCY_MISMATCH,
          "this Idempotency-Key was used with another request");
    }
    return new Submitted(task, true);
  }

  /** Takes a task that the engine runs itself to its next wait, or to its end. */
  public void advance(UUID plan, JsonNode stages) {
    calls.prepare(stages);
    Instant now = now();
    committed(
            store.write(
                now,
                tables -> Optional.ofNullable(new PlanMachine(tables, calls, now).advance(plan))))
        .ifPresent(
            end -> {
              if (!results.apply(List.of(end), now).locked().isEmpty()) {
                throw new IllegalStateException("another transaction has locked task " + plan);
              }
            });
  }
}
