package dev.warren.test;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.Unique;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.engine.problem.Cause;
import dev.warren.engine.problem.FoundProblem;
import dev.warren.engine.problem.ProblemList;
import dev.warren.worker.RetryLater;
import dev.warren.worker.Snooze;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Flow control follows the kit's clock. */
@Tag("slow")
class ProbeFlowTest {

  private static final TaskRef<Object> NOTE = TaskRef.of("note", Object.class);
  private static final TaskRef<Object> SYNC = TaskRef.of("sync", Object.class);
  private static final TaskRef<Object> LOOP = TaskRef.of("loop", Object.class);

  /** Each run, with its second. */
  private final List<String> journal = new CopyOnWriteArrayList<>();

  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Work());
  private final StoredTasks tasks = probe.warren().stored();
  private final Instant start = probe.clock().instant();

  final class Work {
    @Task("note")
    public void note(String name) {
      journal.add(name + "@" + Duration.between(start, probe.clock().instant()).toSeconds());
    }

    @Task(value = "sync", key = "tenant", limits = "crm", maxRetries = 1)
    public void sync(String tenant, boolean isRefused) {
      note(tenant);
      if (isRefused && TaskContext.current().attempt() == 1) {
        throw RetryLater.after(ofSeconds(30)).closingKey("crm");
      }
    }

    @Task(value = "scan", key = "tenant", cost = "pages", limits = "ocr")
    public void scan(String tenant, int pages) {
      note(tenant + pages);
    }

    @Task(value = "rare", rateLimit = "1/h")
    public void rare() {}

    @Task("sleepy")
    @SuppressWarnings("DoNotCallSuggester")
    public void sleepy() {
      throw Snooze.of(ofMinutes(10));
    }

    @Task("loop")
    public void loop() {
      tasks.enqueue(LOOP.with().key("a").inOrder());
    }
  }

  @Test
  void aRateLetsItsBurstStartAndThenOneTaskForEachToken() {
    probe.limit("crm", Map.of("rate", "6/m", "burst", 2));
    List.of("a", "b", "c", "d").forEach(name -> tasks.enqueue(NOTE.with(name).limits("crm")));

    probe.advance(ofMinutes(1));

    assertThat(journal).containsExactly("a@0", "b@0", "c@10", "d@20");
  }

  @Test
  void theKeyAndTheLimitThatATaskDeclaresHoldWithoutTheCallersHelp() {
    assertThatThrownBy(() -> tasks.enqueue(SYNC.with("a", false)))
        .isInstanceOf(TaskRefusedException.class);
    probe.limit("crm", Map.of("perKey", Map.of("rate", "1/m")));
    List.of("a", "a", "b").forEach(tenant -> tasks.enqueue(SYNC.with(tenant, false)));

    probe.advance(ofMinutes(5));

    assertThat(journal).containsExactly("a@0", "b@0", "a@60");
  }

  @Test
  void theItemsOfAMapHaveTheKeyAndTheCostThatTheirTaskDeclares() {
    probe.limit("ocr", Map.of("rate", "60/m"));
    TaskRef<Object> scan = TaskRef.of("scan", Object.class);
    assertThatThrownBy(() -> tasks.enqueue(scan.with("a", 61)))
        .hasMessageContaining("never allows more than 60");
    assertThatThrownBy(() -> tasks.enqueue(scan.with("a", -1))).hasMessageContaining("negative");
    tasks.map(scan.with("a"), List.of(30, 20, 10));
    tasks.map(scan.with("b"), List.of(5));

    probe.advance(ofMinutes(2));

    assertThat(journal).containsExactly("a30@0", "b5@30", "a20@35", "a10@60");
  }

  @Test
  void tasksThatTheirWorkerPutsOffHoldNoPermit() {
    probe.limit("one", Map.of("concurrent", 1));
    TaskRef<Object> rare = TaskRef.of("rare", Object.class);
    tasks.enqueue(rare.with().limits("one"));
    TaskId<Object> later = tasks.enqueue(rare.with().limits("one"));
    tasks.enqueue(NOTE.with("known").limits("one"));

    probe.advance(ofSeconds(5));
    assertThat(journal).containsExactly("known@0");

    probe.advance(Duration.ofHours(2));
    assertThat(tasks.find(later).orElseThrow().state()).isEqualTo(TaskStatus.State.SUCCEEDED);
  }

  @Test
  void aTaskClosesItsKeyForATime() {
    probe.limit("crm", Map.of());
    tasks.enqueueAll(List.of(SYNC.with("a", true), SYNC.with("a", false), SYNC.with("b", false)));

    probe.advance(ofMinutes(1));

    assertThat(journal).containsExactly("a@0", "b@0", "a@30", "a@30");
  }

  @Test
  void aTaskThatKeepsSnoozingIsAProblemAfterAnHour() {
    tasks.enqueue(TaskRef.of("sleepy", Object.class).with());

    probe.advance(ofMinutes(55));
    assertThat(problems()).doesNotContain(Cause.TASKS_SNOOZING);

    probe.advance(ofMinutes(10));
    assertThat(problems()).contains(Cause.TASKS_SNOOZING);
  }

  private List<Cause> problems() {
    return probe
        .lookUps()
        .rig()
        .ask(
            ProblemList.class,
            list -> {
              list.refresh();
              return list.report().problems().stream().map(FoundProblem::cause).toList();
            });
  }

  @Test
  void aDebouncedTaskRunsAfterItsQuietTimeOrItsLongestWait() {
    for (String name : List.of("a", "b", "c", "d", "e")) {
      tasks.enqueue(NOTE.with(name).debounce("doc", ofSeconds(4), ofSeconds(8)));
      probe.advance(ofSeconds(3));
    }

    probe.advance(ofMinutes(1));

    assertThat(journal).containsExactly("c@8", "e@16");
  }

  @Test
  void theWindowOfAUniqueKeyEndsOnTime() {
    for (String name : List.of("a", "b", "c")) {
      tasks.enqueue(NOTE.with(name).unique(Unique.of("doc").within(ofMinutes(1))));
      probe.advance(ofSeconds(30));
    }

    assertThat(journal).containsExactly("a@0", "c@60");
  }

  @Test
  void aKeyThatIsHeldUntilTheStartIsFreeDuringTheBackoff() {
    probe.limit("crm", Map.of());
    Unique key = Unique.of("doc").until(Unique.Until.STARTED);
    tasks.enqueueAll(List.of(SYNC.with("a", true).unique(key), SYNC.with("a", false).unique(key)));
    probe.drain();
    tasks.enqueue(SYNC.with("a", false).unique(key));

    probe.advance(ofMinutes(1));

    assertThat(journal).containsExactly("a@0", "a@30", "a@30");
  }

  @Test
  void aTaskThatIsCancelledOrExpiresWhileItWaitsLeavesItsKeyToTheNext() {
    probe.limit("crm", Map.of("concurrent", 0));
    TaskId<Object> expires =
        tasks.enqueue(
            NOTE.with("a").key("k").inOrder().limits("crm").expiresAt(start.plusSeconds(5)));
    TaskId<Object> cancelled = tasks.enqueue(NOTE.with("b").key("k").inOrder().limits("crm"));
    tasks.enqueue(NOTE.with("c").key("k").inOrder());
    probe.drain();
    tasks.cancel(cancelled);

    probe.advance(ofMinutes(1));

    assertThat(journal).containsExactly("c@6"); // an engine allows a second for other clocks
    assertThatThrownBy(() -> tasks.result(expires).get(ofSeconds(30)))
        .isInstanceOf(TaskRevokedException.class);
  }

  @Test
  void aLongLineIsNoLoopButATaskThatSubmitsItselfIs() {
    for (int i = 0; i < 250; i++) {
      tasks.enqueue(NOTE.with("a").key("a").inOrder());
    }
    probe.drain();
    assertThat(journal).hasSize(250);

    tasks.enqueue(LOOP.with());
    assertThatThrownBy(probe::drain).hasMessageContaining("task loop submits itself");
  }

  @Test
  void aWrongLimitIsRefusedWithTheCause() {
    assertThatThrownBy(() -> probe.limit("crm", Map.of("rate", "fast")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("limit crm: its rate must be");
  }
}
