package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Chain;
import dev.warren.Group;
import dev.warren.QueueSettings;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.WarrenSettings;
import dev.warren.Workflows;
import dev.warren.worker.Durable;
import dev.warren.worker.Rehearsal;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Stores arguments that other builds have written, rehearses them, and then lets them run. */
class RehearsalVerdictTest {
  private static final Duration SOON = Duration.ofSeconds(2);
  private static final TaskRef<Object> REFUND = TaskRef.of("refund", Object.class);
  private static final TaskRef<Object> BOOK = TaskRef.of("book", Object.class);
  private static final TaskCall<Object> OPEN = TaskRef.of("open", Object.class).with();

  private enum Way {
    CALL,
    ITEM,
    STAGE,
    STAGE_THAT_TAKES,
    NESTED_GROUP
  }

  public record Charge(Integer cents) {
    public boolean isFree() {
      return cents == 0;
    }
  }

  private final List<Charge> refunds = new CopyOnWriteArrayList<>();

  @AutoClose
  private final WarrenProbe probe =
      WarrenProbe.builder()
          .settings(WarrenSettings.defaults().withQueue("other", QueueSettings.bounded(10)))
          .register(new Bank())
          .register(new Refunds())
          .start();

  private final StoredTasks tasks = probe.warren().stored();

  static final class Bank {
    @Task("open")
    public int open() {
      return 7;
    }

    @Durable("order")
    public void order(Charge charge, TaskContext c) {
      c.step("charge", Charge.class, () -> charge);
      c.sleep("wait", SOON);
    }
  }

  final class Refunds {
    @Task("refund")
    public void refund(Charge charge) {
      refunds.add(charge);
    }

    @Task("book")
    public void book(int account, Charge charge) {
      refunds.add(charge);
    }
  }

  private Object store(Way way, Object charge) {
    Chain<Object> first = Chain.of(OPEN.countdown(SOON));
    TaskCall<Object> refund = REFUND.with(charge);
    return switch (way) {
      case CALL -> tasks.enqueue(refund.countdown(SOON));
      case ITEM -> tasks.map(REFUND.with().countdown(SOON), List.of(charge));
      case STAGE -> tasks.enqueue(Workflows.call(first.thenOnly(refund)));
      case STAGE_THAT_TAKES -> tasks.enqueue(Workflows.call(first.then(BOOK.with(charge))));
      case NESTED_GROUP ->
          tasks.enqueue(
              Workflows.call(first.thenOnly(Workflows.call(Group.of(List.of(OPEN, refund))))));
    };
  }

  @Test
  void aBuildIsSafeExactlyIfTheCallThenArrivesWithItsValue() {
    Charge meant = new Charge(200);
    for (Way way : Way.values()) {
      for (Object written :
          List.of(
              meant,
              Map.of("cents", 200, "note", "extra"),
              Map.of("amount", 200),
              Map.of("cents", "two euros"))) {
        refunds.clear();
        var _ = store(way, written);

        Rehearsal rehearsal = probe.drain().rehearse();
        if (written instanceof Map<?, ?> fields && !fields.keySet().equals(Set.of("cents"))) {
          assertThatThrownBy(() -> probe.advance(SOON.multipliedBy(2)))
              .hasMessageContaining("cannot read the call in full");
          tasks.cancelAll(TaskQuery.all());
        }
        probe.advance(SOON.multipliedBy(2));

        assertThat(rehearsal.isSafe())
            .as("%s of %s: %s", way, written, rehearsal)
            .isEqualTo(refunds.contains(meant));
      }
    }
  }

  @Test
  void aBuildNeedsTheTasksOfLaterStagesButNotThoseOfPastOnes() {
    tasks.enqueue(
        Workflows.call(
            Chain.of(BOOK.with(1, new Charge(1)))
                .thenOnly(OPEN.countdown(SOON))
                .thenOnly(REFUND.with(new Charge(1)))));

    assertThat(probe.drain().rehearse(new Bank()).findings())
        .extracting(Rehearsal.Finding::task)
        .containsExactly("refund");
  }

  @Test
  void theValueOfAComputedGetterIsNoLoss() {
    tasks.enqueue(TaskRef.of("order", Object.class).with(new Charge(200)));

    assertThat(probe.drain().rehearse().findings()).isEmpty();
  }

  @Test
  void aStageCountsForItsOwnQueueWhereverItsWorkflowIs() {
    tasks.enqueue(
        Workflows.call(
            Chain.of(OPEN.onQueue("other"))
                .thenOnly(BOOK.with().onQueue("other"))
                .thenOnly(REFUND.with())));

    assertThat(probe.drain().rehearse().findings())
        .extracting(Rehearsal.Finding::task)
        .containsExactly("refund");
  }
}
