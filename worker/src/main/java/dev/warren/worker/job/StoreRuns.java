package dev.warren.worker.job;

import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Life;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Refused;
import dev.warren.wire.step.StepAnswer.Silent;
import dev.warren.wire.step.StepAnswer.Unfit;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.Ticket;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.step.StepRun;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Makes what the runs of stored tasks say to their store. Thread-safe. */
public record StoreRuns(
    TaskRegistry registry, String worker, int maxLosses, WarrenTelemetry spans) {

  static boolean repliesToStore(TaskMessage task) {
    return task.replyTo() != null && task.replyTo().startsWith(WireFormat.STORE_REPLIES);
  }

  public static boolean isStored(TaskMessage task) {
    return repliesToStore(task) && TaskIds.parse(task.id()) != null;
  }

  /**
   * Returns a run that has not claimed.
   *
   * @param store blocks until it has an answer, or gives up
   * @param progressed runs after each new step
   */
  public StepRun open(
      TaskMessage task, UUID run, Function<RunRequest, StepAnswer> store, Runnable progressed) {
    return new StepRun(
        UUID.fromString(task.id()),
        run,
        registry.wire(),
        spans,
        request -> forRun(task, request, store.apply(request)),
        progressed);
  }

  /**
   * Returns the claim of a run.
   *
   * @param lineage the text in {@link Ticket#CLAIM}, or null
   */
  public StepRequest.RunClaim claim(
      TaskMessage task, Ticket ticket, int losses, Instant begin, @Nullable String lineage) {
    return new StepRequest.RunClaim(
        ticket,
        losses,
        task.task(),
        worker,
        begin,
        Objects.requireNonNullElse(Life.of(task.headers()), Life.NONE),
        registry.isDurable(task.task()) ? null : task.attempt(),
        registry.codeOf(task.task()),
        lineage,
        maxLosses);
  }

  private StepAnswer forRun(TaskMessage task, RunRequest request, StepAnswer answer) {
    if (!(answer instanceof Unfit(String why))) {
      return answer;
    }
    if (request.request() instanceof StepRequest.Write) {
      return new Refused(false, why); // the task's code gets the reason
    }
    // Another store may have a task without steps.
    return registry.isDurable(task.task()) ? answer : new Silent(why);
  }
}
