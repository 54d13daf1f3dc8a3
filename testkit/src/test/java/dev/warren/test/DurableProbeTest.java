package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Chain;
import dev.warren.Group;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Durable tasks in memory. */
class DurableProbeTest {
  private static final Signal<String> PAID = Signal.of("paid", String.class);
  private static final TaskRef<String> FULFIL = TaskRef.of("fulfil", String.class);
  private static final TaskRef<String> NOTE = TaskRef.of("note", String.class);

  private final List<String> effects = new CopyOnWriteArrayList<>();
  private final Set<String> keys = ConcurrentHashMap.newKeySet();
  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Orders());
  private final StoredTasks tasks = probe.warren().stored();

  final class Orders {
    @Durable(value = "fulfil", failOn = NoSuchElementException.class)
    public String fulfil(TaskContext c) {
      c.step(
          "charge",
          () -> {
            keys.add(c.idempotencyKey());
            effects.add("charge");
          });
      c.undoWith("refund", NOTE.with("refund"));
      String payment = c.awaitSignal("payment", PAID, Duration.ofDays(3)).orElseThrow();
      c.sleep("cool-off", Duration.ofHours(1));
      return payment + c.apply("ship", Group.of(NOTE.with("pack"), NOTE.with("ship")));
    }

    @Task("note")
    public String note(String effect) {
      effects.add(effect);
      return effect;
    }
  }

  private TaskStatus<String> status(TaskId<String> id) {
    return tasks.find(id).orElseThrow();
  }

  @Test
  void aTestSendsSignalsAndMovesTheTime() {
    TaskId<String> id = tasks.enqueue(FULFIL.with());

    probe.advance(Duration.ofDays(2)).signal(id, PAID, "card").advance(Duration.ofMinutes(59));
    assertThat(status(id).state()).isEqualTo(TaskStatus.State.SCHEDULED);
    probe.advance(Duration.ofDays(7));

    assertThat(status(id).result()).isEqualTo("card[pack, ship]");
    assertThat(effects).containsExactly("charge", "pack", "ship");
  }

  @Test
  void aTaskThatFailsOrIsCancelledIsUndone() {
    TaskId<String> late = tasks.enqueue(FULFIL.with());
    TaskId<String> cancelled = tasks.enqueue(FULFIL.with());
    probe.drain();
    tasks.cancel(cancelled);

    probe.advance(Duration.ofDays(3));

    assertThat(status(late).failure()).hasMessageContaining("NoSuchElementException");
    assertThat(effects).containsExactly("charge", "charge", "refund", "refund");
  }

  @Test
  void withACrashAtEveryStepItsCodeRunsTwiceWithOneKeyAndEachChildOnce() {
    TaskId<String> id = tasks.enqueue(FULFIL.with());

    probe.crashAtEveryStep().signal(id, PAID, "card").advance(Duration.ofHours(1));

    assertThat(status(id).result()).isEqualTo("card[pack, ship]");
    assertThat(effects).containsExactly("charge", "charge", "pack", "ship");
    assertThat(keys).hasSize(1);
  }

  static final class WithAParameter {
    @Durable("fulfil")
    public String fulfil(int order) {
      return "done";
    }
  }

  @Test
  void aRehearsalFindsArgumentsThatNoLongerBindAndNamesThatAreGone() {
    tasks.enqueue(FULFIL.with());
    tasks.enqueue(NOTE.with("later").countdown(Duration.ofDays(1)));
    probe.drain();

    assertThat(probe.rehearse().findings()).isEmpty();
    assertThat(probe.rehearse(new WithAParameter()).toString())
        .contains(
            "1 fulfil would be held", "1 note would fail: this build has no task of that name");
    assertThat(effects).containsExactly("charge");
  }

  @Test
  void aStoredChainRunsInMemory() {
    TaskId<String> id = tasks.enqueue(Chain.of(NOTE.with("a")).then(NOTE.with()));

    probe.drain();

    assertThat(status(id).result()).isEqualTo("a");
    assertThat(effects).containsExactly("a", "a");
  }
}
