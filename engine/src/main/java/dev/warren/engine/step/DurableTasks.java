package dev.warren.engine.step;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.engine.FailPoint;
import dev.warren.engine.capacity.NotAcceptedException;
import dev.warren.engine.capacity.TaskCapacity;
import dev.warren.engine.result.TaskWatch;
import dev.warren.engine.store.DatabaseTime;
import dev.warren.engine.store.Idempotency;
import dev.warren.engine.store.NewRow;
import dev.warren.engine.store.ResultStore;
import dev.warren.engine.store.StepEffects;
import dev.warren.engine.store.StoreIds;
import dev.warren.engine.store.StoreUnavailableException;
import dev.warren.engine.store.StoredTask;
import dev.warren.engine.store.SubmissionStore;
import dev.warren.engine.store.jdbc.StepStore;
import dev.warren.engine.store.state.PlanMachine;
import dev.warren.engine.store.state.StepMachine;
import dev.warren.engine.store.state.StepMachine.Signalled;
import dev.warren.engine.submit.Resubmission;
import dev.warren.engine.submit.Submitted;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRequest;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits what runs and callers ask of durable tasks, and then tells the relay and those who wait.
 * Thread-safe; blocks for the database.
 */
public final class DurableTasks {
  private static final Logger log = LoggerFactory.getLogger(DurableTasks.class);

  private final StepStore store;
  private final ResultStore results;
  private final StepMachine.CallRules calls;
  private final TaskCapacity capacity;
  private final TaskWatch watch;
  private final Consumer<StepEffects> effects;
  private final Runnable relay;
  private final Clock clock;

  /**
   * Creates the front door.
   *
   * @param effects tells those who wait, the workers and the relay
   */
  public DurableTasks(
      StepStore store,
      ResultStore results,
      StepMachine.CallRules calls,
      TaskCapacity capacity,
      TaskWatch watch,
      Consumer<StepEffects> effects,
      Runnable relay,
      Clock clock) {
    this.store = store;
    this.results = results;
    this.calls = calls;
    this.capacity = capacity;
    this.watch = watch;
    this.effects = effects;
    this.relay = relay;
    this.clock = clock;
  }

  private Instant now() {
    return DatabaseTime.micros(clock.instant());
  }

  private <T> T told(StepStore.Committed<T> committed) {
    FailPoint.STEP_COMMITTED.hit();
    capacity.added(committed.effects().added());
    effects.accept(committed.effects());
    return committed.result();
  }

  /**
   * Answers the requests of runs in one transaction. One that cannot be stored fails only its task.
   */
  public List<StepAnswer> answer(List<StepRequest> requests) {
    Instant now = now();
    try {
      return told(store.write(now, tables -> new StepMachine(tables, calls, now).answer(requests)));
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

  /** As {@link StepMachine#signal}. */
  public Signalled signal(UUID task, UUID key, String name, String value) {
    Instant now = now();
    return told(
        store.write(
            now, tables -> new StepMachine(tables, calls, now).signal(task, key, name, value)));
  }

  /**
   * Stores the call of a finished task again, with its steps before one.
   *
   * @throws IllegalArgumentException if it has no such step
   * @throws NotAcceptedException if the store is full, or the key is another request's
   */
  public Submitted retry(
      StoredTask earlier, SubmissionStore.Content content, String from, @Nullable Idempotency key) {
    capacity.require(1);
    Instant now = now();
    NewRow call = Resubmission.row(StoreIds.next(now.toEpochMilli()), earlier, content, now);
    NewRow row = new NewRow(call.task(), call.args(), call.kwargs(), call.publishAt(), true, key);
    SubmissionStore.Earlier first = told(store.retry(earlier, row, from)).orElse(null);
    if (first == null) {
      capacity.added(1);
      relay.run();
      return new Submitted(row.task(), false);
    }
    if (first.fingerprint().equals(SubmissionStore.Earlier.DUPLICATE)) {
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
  public void advance(UUID plan) {
    Instant now = now();
    told(store.write(
            now, tables -> Optional.ofNullable(new PlanMachine(tables, calls, now).advance(plan))))
        .ifPresent(
            end -> {
              ResultStore.Applied applied = results.apply(List.of(end), now);
              if (!applied.locked().isEmpty()) {
                throw new IllegalStateException("another transaction has locked task " + plan);
              }
              applied.tasks().forEach(watch::changed);
              effects.accept(applied.further());
            });
  }
}
