package dev.warren.worker.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ItemPlace;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.CustomHeaders;
import dev.warren.wire.step.StepAnswer;
import dev.warren.worker.Batch;
import dev.warren.worker.Isolation;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stored chunk at its time limits, which the items themselves let pass. */
class ChunkRecoveryTest {
  private static final Duration LIMIT = Duration.ofHours(1);

  private static final Map<String, Object> FIRST_ALONE =
      Map.of(RetryBudget.HEADER, "0/0", CustomHeaders.SPLIT_BATCH, 1);

  private final WireFormat wire = new WireFormat(100_000);
  private final TaskRegistry registry = new TaskRegistry(wire);
  private final ScheduledExecutorService timer = mock();
  private final List<String> runs = new ArrayList<>();
  private final List<Integer> attempts = new ArrayList<>();
  private final StepAnswer checkpoint = mock();
  private Runnable nextTimeout;

  public final class Work {
    @Task("single")
    public String single(String item, TaskContext context) throws InterruptedException {
      return batched(List.of(item), context).get(0);
    }

    @Task("wide")
    @Batch(size = 3)
    public List<String> wide(List<String> items, TaskContext context) throws InterruptedException {
      return batched(items, context);
    }

    @Task("batched")
    @Batch(size = 2)
    public List<String> batched(List<String> items, TaskContext context)
        throws InterruptedException {
      runs.add(String.join("+", items));
      attempts.add(context.attempt());
      if (items.contains("hang")) {
        nextTimeout.run();
        throw new InterruptedException();
      } else if (items.contains("late")) {
        nextTimeout.run();
      } else if (items.contains("stuck")) {
        nextTimeout.run();
        nextTimeout.run(); // the end of the grace
      }
      return items;
    }
  }

  @BeforeEach
  void register() {
    PlainTasks.register(new Work(), registry);
    when(timer.schedule(any(Runnable.class), anyLong(), any()))
        .thenAnswer(
            call -> {
              nextTimeout = call.getArgument(0);
              return mock(ScheduledFuture.class);
            });
  }

  @Test
  void aStuckItemKeepsTheValuesBeforeItAndBeginsNoOther() {
    assertThat(reply(chunk("single", "a", "stuck", "b").limitedTo(LIMIT)))
        .isEqualTo("[a] TimeLimitExceeded");
    assertThat(runs).containsExactly("a", "stuck");
  }

  @Test
  void anItemThatReturnsAfterTheHardLimitFailsAsItWouldAlone() {
    assertThat(reply(chunk("single", "a", "late").limitedTo(LIMIT)))
        .isEqualTo("[a] TimeLimitExceeded");
    assertThat(reply(chunk("single", "late", "b").limitedTo(LIMIT)))
        .isEqualTo("[] TimeLimitExceeded");
  }

  @Test
  void anItemThatReturnsAfterTheSoftLimitDoesNotFailTheNextOne() {
    assertThat(reply(chunk("single", "late", "b").softlyLimitedTo(LIMIT)))
        .isEqualTo("[late] ChunkFull");
  }

  @Test
  void anItemOfASlowBatchFailsOnlyOnceItHasRunFirstAndAlone() {
    assertThat(reply(chunk("batched", "a", "b", "c", "hang", "d").limitedTo(LIMIT)))
        .isEqualTo("[a,b] ChunkFull");
    assertThat(reply(chunk("batched", "c", "hang", "d").softlyLimitedTo(LIMIT)))
        .isEqualTo("[c] SuspectItem");

    assertThat(reply(chunk("batched", "hang", "d").limitedTo(LIMIT).withHeaders(FIRST_ALONE)))
        .isEqualTo("[] TimeLimitExceeded");
    assertThat(runs).containsExactly("a+b", "c+hang", "c+hang", "c", "hang", "hang");
    assertThat(attempts).containsOnly(1);
  }

  @Test
  void aStuckBatchKeepsTheValuesBeforeItAndDoesNotRunAgain() {
    assertThat(reply(chunk("batched", "a", "stuck").limitedTo(LIMIT)))
        .isEqualTo("{values:[],stuck:2} TimeLimitExceeded");
    assertThat(reply(chunk("batched", "b", "c", "stuck", "d", "e").limitedTo(LIMIT)))
        .isEqualTo("{values:[b,c],stuck:2} TimeLimitExceeded");
    assertThat(runs).containsExactly("a+stuck", "b+c", "stuck+d");
  }

  @Test
  void theItemsBehindAnInnocentSuspectRunInBatchesAgain() {
    assertThat(
            reply(chunk("wide", "a", "b", "c", "hang").limitedTo(LIMIT).withHeaders(FIRST_ALONE)))
        .isEqualTo("[a] ChunkFull");
    assertThat(runs).containsExactly("a", "b+c+hang");
  }

  @Test
  void aStuckBatchDoesNotFailAnItemWhoseValueIsSaved() {
    when(checkpoint.verdict()).thenReturn(StepAnswer.Verdict.GO_ON);
    when(checkpoint.detail()).thenReturn("{\"2\":{\"value\":\"saved\"}}");
    Map<String, Object> rest =
        Map.of(RetryBudget.HEADER, "0/0", ItemPlace.HEADER, new UUID(0, 0) + "/1");

    assertThat(reply(chunk("wide", "stuck", "saved", "b").limitedTo(LIMIT).withHeaders(rest)))
        .isEqualTo("[] TimeLimitExceeded");
    assertThat(runs).containsExactly("stuck");
  }

  @Test
  void aShutdownBehindTheLastItemLetsTheChunkSucceed() {
    StepRun steps = newRun();
    TaskMessage chunk = chunk("single", "a", "b");
    List<Outcome.Kind> kinds = new ArrayList<>();
    for (int finished = 0; finished <= 2; finished++) {
      kinds.add(ChunkRecovery.withFinishedItems(steps, chunk, Outcome.abandoned()).kind());
      steps.itemFinished(new byte[] {'1'});
    }

    assertThat(kinds)
        .containsExactly(Outcome.Kind.ABANDONED, Outcome.Kind.RETRY, Outcome.Kind.SUCCEEDED);
  }

  private StepRun newRun() {
    return new StepRun(
        UUID.randomUUID(), wire, WarrenTelemetry.NONE, request -> checkpoint, () -> {});
  }

  private TaskMessage chunk(String task, String... items) {
    return wire.readTask(wire.writeTask(ChunkMessage.of("id", task, List.of(items), false)))
        .value()
        .wantingPartial()
        .withHeaders(Map.of(RetryBudget.HEADER, "0/0"));
  }

  /** The values and the error of the outcome that counts. */
  private String reply(TaskMessage chunk) {
    List<Outcome> outcomes = new ArrayList<>();
    TaskExecutor executor =
        IsolationRouter.only(registry, Isolation.THREAD, new ThreadExecutor(registry, timer));
    StepRun steps = newRun();
    outcomes.add(
        StepLine.during(
            steps, () -> executor.run(chunk, () -> false, progress -> {}, outcomes::add)));
    Outcome first = outcomes.get(0);
    return wire.mapper().writeValueAsString(first.value()).replace("\"", "")
        + " "
        + first.error().type();
  }
}
