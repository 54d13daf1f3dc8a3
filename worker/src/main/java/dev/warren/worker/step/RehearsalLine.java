package dev.warren.worker.step;

import java.util.concurrent.locks.Condition;

import dev.warren.wire.WireFormat;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Granted;
import dev.warren.wire.step.StepAnswer.Page;
import dev.warren.wire.step.StepAnswer.Released;
import dev.warren.wire.step.StepAnswer.Silent;
import dev.warren.wire.step.StepAnswer.Unfit;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.Decline;
import dev.warren.wire.step.StepRequest.ReadPage;
import dev.warren.wire.step.StepRequest.ReadSlice;
import dev.warren.wire.step.StepRequest.Suspend;
import dev.warren.wire.step.Unfinished;
import dev.warren.worker.Rehearsal;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The line of a run that only replays: it reads steps, and ends the run at anything else.
 * Thread-safe.
 */
public final class RehearsalLine implements StepLine {

  /**
   * What would become of a task.
   *
   * @param effect null if the store has not answered
   */
  public record Judgement(Rehearsal.@Nullable Effect effect, String cause) {}

  private final UUID task;
  private final boolean isFailing;

  private final WireFormat wire;
  private final Function<RunRequest, StepAnswer> store;
  private final List<StepRecord> undos = new CopyOnWriteArrayList<>();
  private volatile StepRequest.@Nullable Condition lastWait;
  private volatile boolean hasReachedItsEnd;

  private volatile @Nullable Judgement verdict;

  public RehearsalLine(
      Unfinished.Call call, WireFormat wire, Function<RunRequest, StepAnswer> store) {
    this.task = call.id();
    this.isFailing = call.isFailing();

    this.wire = wire;
    this.store = store;
  }

  @Override
  public StepAnswer ask(StepRequest request) {
    if (!(request instanceof ReadPage || request instanceof ReadSlice)) {
      lastWait =
          switch (request) {
            case Suspend it -> it.condition();
            case Decline it -> it.condition();
            default -> null;
          };
      reachesItsEnd();
      return new Released();
    }
    StepAnswer answer = store.apply(new RunRequest(task, task, request));
    switch (answer) {
      case Released _ -> reachesItsEnd(); // it has finished meanwhile
      case Unfit(String why) -> found(null, why);
      case Silent(String why) -> found(null, why);
      case Granted(_, Page page) ->
          page.steps().stream()
              .filter(step -> step.kind() == StepRecord.Kind.UNDO)
              .forEach(undos::add);
      default -> {}
    }
    return answer;
  }

  /** Returns whether the task is held, or waits for a retry. */
  boolean isFailing() {
    return isFailing;
  }

  /** The undo calls that the task has recorded. A large one has an empty value. */
  public List<StepRecord> undos() {
    return undos;
  }

  /** The signals of the wait at which the run has ended, sorted; empty if there are none. */
  public List<String> awaited() {
    StepRequest.Condition wait = lastWait;
    return wait == null || wait.signals() == null
        ? List.of()
        : wait.signals().keySet().stream().sorted().toList();
  }

  @Override
  public WireFormat wire() {
    return wire;
  }

  /** The run has come as far as the task is, and all was well. */
  void reachesItsEnd() {
    hasReachedItsEnd = true;
  }

  public boolean hasReachedItsEnd() {
    return hasReachedItsEnd;
  }

  /**
   * @param effect null if the store has not answered
   */
  void found(Rehearsal.@Nullable Effect effect, String cause) {
    verdict = new Judgement(effect, cause);
  }

  public @Nullable Judgement verdict() {
    return verdict;
  }
}
