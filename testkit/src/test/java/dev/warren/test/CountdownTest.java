package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Chain;
import dev.warren.Chord;
import dev.warren.Group;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.WorkerPool;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a countdown begins. */
@NullMarked
@Timeout(120)
class CountdownTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final TaskCall<Object> FIRST = call("first").countdown(HOUR);
  private static final TaskCall<Object> LAST = call("last").countdown(HOUR);

  final class Work {
    @Task("first")
    public void first() {}

    @Task("last")
    public void last(Object... results) {
      runs.incrementAndGet();
    }

    @Task("replaced")
    public Object replaced(TaskContext context) {
      return context.replaceWith(Chain.of(FIRST).thenOnly(LAST));
    }

    @Durable("undone")
    public void undone(TaskContext context) {
      context.undoWith("last", LAST);
      context.sleep("first", HOUR);
      throw new DoNotRetry("undo it");
    }
  }

  private final AtomicInteger runs = new AtomicInteger();
  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Work());
  private final WorkerPool pool = probe.warren().pool();
  private final StoredTasks tasks = probe.warren().stored();

  private static TaskCall<Object> call(String task) {
    return TaskRef.of(task, Object.class).with();
  }

  @ParameterizedTest
  @ValueSource(strings = {"chain", "chord", "replacement", "stored chain", "stored chord", "undo"})
  void theCountdownOfALaterStepBeginsWithItsTurn(String way) {
    Chain<Object> chain = Chain.of(FIRST).thenOnly(LAST);
    Chord<Object> chord = Chord.of(Group.of(List.of(FIRST)), LAST);
    var _ =
        switch (way) {
          case "chain" -> pool.applyAsync(chain);
          case "chord" -> pool.applyAsync(chord);
          case "replacement" -> pool.applyAsync(call("replaced"));
          case "stored chain" -> tasks.enqueue(chain);
          case "stored chord" -> tasks.enqueue(chord);
          default -> tasks.enqueue(call("undone"));
        };

    probe.advance(Duration.ofMinutes(119));
    assertThat(runs).hasValue(0);

    probe.advance(Duration.ofMinutes(2));
    assertThat(runs).hasValue(1);
  }

  @Test
  void theCountdownOfAConstantBeginsEachTimeItIsSubmitted() {
    assertThat(LAST.eta()).isNull();
    probe.advance(Duration.ofDays(1));
    pool.applyAsync(LAST);
    pool.applyAsync(Group.of(List.of(LAST)));
    tasks.enqueue(LAST);
    tasks.map(LAST, List.of(1));

    probe.advance(Duration.ofMinutes(59));
    assertThat(runs).hasValue(0);

    probe.advance(Duration.ofMinutes(2));
    assertThat(runs).hasValue(4);
  }
}
