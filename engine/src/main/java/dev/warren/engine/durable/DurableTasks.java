package dev.warren.engine.durable;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.engine.FailPoint;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.durable.StepMachine.Signalled;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.logging.OncePerMinute;
import dev.warren.wire.RefusalException;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.step.Claimer;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Granted;
import dev.warren.wire.step.StepAnswer.Page;
import dev.warren.wire.step.StepAnswer.Unfit;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest.Change;
import dev.warren.wire.step.StepRequest.RecordSteps;
import dev.warren.wire.step.StepRequest.RunClaim;
import dev.warren.wire.step.Ticket;
import dev.warren.wire.step.UntakenSignal;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Commits what runs and callers ask of durable tasks. Thread-safe; blocks for the database. */
public final class DurableTasks {
  private static final Logger log = LoggerFactory.getLogger(DurableTasks.class);

  private final StepStore store;
  private final ResultUpdates results;
  private final StepMachine.CallRules calls;
  private final QueryStore tasks;

  private final WorkerRegistry workers;
  private final Clock clock;
  private final OncePerMinute logLimit = new OncePerMinute();

  public DurableTasks(
      StepStore store,
      ResultUpdates results,
      StepMachine.CallRules calls,
      QueryStore tasks,
      WorkerRegistry workers,
      Clock clock) {
    this.store = store;
    this.results = results;
    this.calls = calls;
    this.tasks = tasks;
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
  public List<StepAnswer> answer(List<RunRequest> requests) {
    Instant now = now();
    try {
      requests.stream()
          .flatMap(
              asked -> asked.request() instanceof Change it ? it.steps().stream() : Stream.empty())
          .filter(
              step -> step.kind() == StepRecord.Kind.CHILD || step.kind() == StepRecord.Kind.UNDO)
          .forEach(child -> calls.prepare(ExactJson.read(String.valueOf(child.value()))));
      return committed(
          store.writeOptimistically(
              now,
              worthCaching(requests),
              tables -> new RunClaims(tables, calls, now).answer(requests)));
    } catch (StoreUnavailableException | BrokerUnavailableException e) {
      throw e;
    } catch (RuntimeException e) {
      if (requests.size() > 1) {
        return requests.stream().map(request -> answer(List.of(request)).get(0)).toList();
      }
      log.error("Failed to store a step of task {}; the task fails", requests.get(0).task(), e);
      return List.of(new Unfit("the store cannot hold this step; see the engine's log"));
    }
  }

  /** Returns the tasks of the requests, unless one of these needs a transaction anyway. */
  private static List<UUID> worthCaching(List<RunRequest> requests) {
    return requests.stream().allMatch(DurableTasks::mayNeedNoRead)
        ? requests.stream().map(request -> StoreIds.inStore(request.task())).toList()
        : List.of();
  }

  private static boolean mayNeedNoRead(RunRequest asked) {
    return switch (asked.request()) {
      case RunClaim claim -> claim.ticket().dispatch() == 0;
      case RecordSteps it ->
          it.steps().stream().allMatch(step -> step.kind() == StepRecord.Kind.STEP);
      default -> false;
    };
  }

  /** Returns a new task as the claim of its first attempt leaves it. Writes nothing. */
  public StoredTask started(StoredTask task, UUID run, Claimer.Offer worker, boolean isDurable) {
    return RunClaims.claimed(
        task,
        run,
        new RunClaim(
            new Ticket(0, 0),
            0,
            task.task(),
            worker.worker(),
            clock.instant(),
            task.life(),
            isDurable ? null : 1,
            isDurable ? worker.durableCode() : worker.plainCode(),
            null,
            null),
        false);
  }

  /** Returns the answer to the claim that has {@link #started} a task. */
  public static StepAnswer firstGrant(StoredTask task) {
    return new Granted(RunClaims.grant(task), new Page(false, List.of(), false, List.of()));
  }

  /**
   * As {@link StepMachine#signal}, for a sender that waits for the answer.
   *
   * @param sent the value before the engine has encrypted it
   * @throws RefusalException if it does not fit the task's wait
   */
  public Signalled signal(
      UUID task, UUID key, String name, String value, JsonNode sent, boolean isFromJava) {
    Optional<StoredTask> receiver = tasks.find(task);
    receiver.ifPresent(one -> requireFitting(one, name, sent));
    Instant now = now();
    Signalled outcome =
        committed(
            store.write(
                now,
                tables ->
                    new StepMachine(tables, calls, now)
                        .signal(tables.own(task), key, name, value, isFromJava)));
    if (outcome == Signalled.ACCEPTED) {
      receiver.ifPresent(one -> warnOfOtherWait(one, name));
    }
    return outcome;
  }

  /** Names that differ only in a number or an id share one warning. */
  private void warnOfOtherWait(StoredTask task, String signal) {
    UntakenSignal untaken = untaken(task, signal);
    if (untaken.mayBeMistyped()
        && logLimit.tryAcquire(task.task() + " " + signal.replaceAll("[a-f-]*\\d[\\da-f-]*", ""))) {
      log.warn(
          "Task {} ({}) has got a signal, but {}",
          task.id(),
          task.task(),
          OneLine.of(untaken.explanation()));
    }
  }

  /** Compares a signal with the task's present wait. */
  public static UntakenSignal untaken(StoredTask task, String signal) {
    StepState.Wait wait = task.waitsFor();
    return new UntakenSignal(signal, wait == null ? Set.of() : wait.awaitedSignals());
  }

  /** A task that waits for the signal knows its shape. Any other sets a wrong one aside. */
  private static void requireFitting(StoredTask task, String name, JsonNode value) {
    StepState.Wait wait = task.waitsFor();
    String schema = wait == null || wait.signals() == null ? null : wait.signals().get(name);
    if (schema == null) {
      return;
    }
    JsonNode shape = JsonMapper.shared().readTree(schema);
    String misfit = SignalShape.misfit(shape, value);
    if (misfit != null) {
      throw new RefusalException(RefusalException.Refusal.INVALID_SIGNAL, misfit)
          .with("id", task.id())
          .with("schema", shape);
    }
  }

  /** Returns the task that has taken a unique key last. */
  public Optional<UUID> holder(String task, String key) {
    return store.holder(task, key);
  }

  /** Takes a task that the engine runs itself to its next wait, or to its end. */
  public void advance(UUID plan, JsonNode stages) {
    calls.prepare(stages);
    Instant now = now();
    committed(
            store.write(
                now,
                tables ->
                    Optional.ofNullable(
                        new PlanMachine(tables, calls, now).advance(plan, this::builds))))
        .ifPresent(end -> {
          if (!results.apply(List.of(end), now).locked().isEmpty()) {
            throw new IllegalStateException("another transaction has locked task " + plan);
          }
        });
  }

  private List<String> builds(String queue) {
    return WorkerBuild.consuming(WorkerBuild.online(workers), queue);
  }
}
