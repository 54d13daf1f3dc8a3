package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.worker.Durable;
import dev.warren.worker.Retry;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Replays steps that have run in other threads, with the same build and with another one. */
class StepsInThreadsTest {
  private static final Duration NAP = Duration.ofSeconds(5);

  private final List<String> effects = new CopyOnWriteArrayList<>();
  private volatile Consumer<TaskContext> code = c -> {};
  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Code());
  private final StoredTasks tasks = probe.warren().stored();

  final class Code {
    @Durable("run")
    public void run(TaskContext c) {
      code.accept(c);
      c.sleep("nap", NAP);
    }
  }

  private TaskId<Object> start(Consumer<TaskContext> first) {
    code = first;
    TaskId<Object> id = tasks.enqueue(TaskRef.of("run", Object.class).with());
    probe.drain();
    return id;
  }

  private void deploy(String version, Consumer<TaskContext> next) {
    code = next;
    probe.lookUps().rig().deploy(version);
  }

  private CompletableFuture<?> inThread(TaskContext c, String name) {
    return CompletableFuture.runAsync(
        () -> c.step(name, Boolean.class, () -> effects.add(name)), job -> new Thread(job).start());
  }

  private void assertSucceeded(TaskId<Object> id) {
    assertThat(tasks.find(id).orElseThrow().state()).isEqualTo(TaskStatus.State.SUCCEEDED);
  }

  @Test
  void aStepInAThreadIsFoundByItsNameAlone() {
    TaskId<Object> id =
        start(c -> List.of("a", "b", "c").forEach(name -> inThread(c, name).join()));

    deploy(
        "2",
        c -> {
          c.renamed("a", "first");
          List.of("new", "c", "first").forEach(name -> inThread(c, name).join());
        });
    assertThat(probe.rehearse().findings()).isEmpty();
    probe.advance(NAP);

    assertSucceeded(id);
    assertThat(effects).containsExactly("a", "b", "c", "new");
  }

  @Test
  void anotherBuildRunsTheUnrecordedLoserOfARace() {
    TaskId<Object> id =
        start(c -> {
          inThread(c, "fast").join();
          c.sleep("between", NAP);
        });

    deploy(
        "2",
        c -> {
          CompletableFuture<?> slow = inThread(c, "slow");
          CompletableFuture.anyOf(slow, inThread(c, "fast")).join();
          c.sleep("between", NAP);
          slow.join();
        });
    assertThat(probe.rehearse().findings()).isEmpty();
    probe.advance(NAP.multipliedBy(2));

    assertSucceeded(id);
    assertThat(effects).containsExactly("fast", "slow");
  }

  @Test
  void aCaughtStepDoesNotRunAgainBehindItsFallbackInAThread() {
    Consumer<TaskContext> pay =
        c -> {
          try {
            c.step(
                "card",
                Retry.times(1),
                () -> {
                  effects.add("card");
                  throw new IllegalStateException("declined");
                });
          } catch (IllegalStateException e) {
            inThread(c, "invoice").join();
          }
        };
    TaskId<Object> id =
        start(
            pay.andThen(c -> {
              throw new NullPointerException("a bug");
            }));

    deploy("2", pay);
    probe.resumeHeld().advance(NAP);

    assertSucceeded(id);
    assertThat(effects).containsExactly("card", "invoice");
  }
}
