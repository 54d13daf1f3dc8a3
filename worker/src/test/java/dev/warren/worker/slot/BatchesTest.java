package dev.warren.worker.slot;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import dev.warren.wire.TaskMessage;
import dev.warren.worker.batch.BatchRules;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.step.StepLine;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class BatchesTest {
  @Test
  void aCancelFreesABatchThatWaitsForSlots() throws Exception {
    TaskMessage task = TaskMessage.of("id", "heavy", List.of(), Map.of());
    TaskRegistry registry = mock();
    when(registry.batchRules("heavy"))
        .thenReturn(new BatchRules(1, Duration.ZERO, 100, false, Map.of()));
    when(registry.slotsOf(task)).thenReturn(2);
    TaskExecutor executor = mock();
    SlotThreads slots = new SlotThreads(2, false);
    Batches batches = new Batches(registry, executor, slots, mock(), Clock.systemUTC());
    var running = new FutureTask<>(() -> slots.numbers.take(1, () -> false));
    var next = new FutureTask<>(() -> slots.numbers.take(1, () -> false));
    var call = new FutureTask<>(() -> batches.join(new Batches.Arrival(1, false, null), task));
    try {
      slots.execute(running);
      running.get(30, SECONDS);
      slots.execute(
          new FutureTask<>(next::get)); // leaves one thread for the batch and the next task
      Thread caller = new Thread(call);
      caller.start();
      verify(registry, timeout(30_000)).slotsOf(task);
      slots.execute(next);

      caller.interrupt();

      assertThat(call.get(30, SECONDS)).isInstanceOf(Outcome.Revoked.class);
      assertThat(next).succeedsWithin(30, SECONDS);
      verifyNoInteractions(executor);
    } finally {
      slots.interrupt(Duration.ZERO);
    }
  }

  @Test
  void aCallWhoseClaimHasGoneStaleInItsBatchDoesNotRun() throws Exception {
    TaskMessage task = TaskMessage.of("id", "many", List.of(), Map.of());
    TaskRegistry registry = mock();
    when(registry.batchRules("many"))
        .thenReturn(new BatchRules(1, Duration.ZERO, 100, false, Map.of()));
    when(registry.slotsOf(task)).thenReturn(1);
    TaskExecutor executor = mock();
    SlotThreads slots = new SlotThreads(1, false);
    Batches batches = new Batches(registry, executor, slots, mock(), Clock.systemUTC());
    StepLine stale = mock();
    try {
      Outcome outcome =
          StepLine.during(stale, () -> batches.join(new Batches.Arrival(1, false, null), task));

      assertThat(outcome).isInstanceOf(Outcome.NotStarted.class);
      verifyNoInteractions(executor);
    } finally {
      slots.interrupt(Duration.ZERO);
    }
  }
}
