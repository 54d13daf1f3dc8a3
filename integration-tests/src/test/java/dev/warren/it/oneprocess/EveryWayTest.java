package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Signal;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.TestBroker;
import dev.warren.test.WarrenProbe;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Each operation of the engine has one outcome, by whichever way a caller asks for it. */
@ParameterizedClass
@EnumSource(EveryWayTest.Way.class)
class EveryWayTest {

  enum Way {
    REST,
    BROKER,
    SAME_JVM,
    KIT
  }

  private static final Set<String> MENDED = ConcurrentHashMap.newKeySet();
  private static final List<String> EFFECTS = new CopyOnWriteArrayList<>();
  private static final Deque<AutoCloseable> STARTED = new ArrayDeque<>();

  private static Operations engine;
  private static Runnable letTasksRun;

  private final String tag = UUID.randomUUID().toString();

  @Parameter Way way;

  /** Each task notes its effects with its tag. */
  public static class Work {
    private static final Signal<Integer> GO = Signal.of("go", Integer.class);

    @Task("mend")
    public void mend(String tag) {
      if (!MENDED.contains(tag)) {
        throw new IllegalStateException("broken");
      }
      EFFECTS.add(tag + " ran");
    }

    @Durable("wait")
    public void awaitTwo(String tag, TaskContext context) {
      int first = context.awaitSignal("first", GO);
      int second = context.awaitSignal("second", GO);
      context.step("note", () -> EFFECTS.add(tag + " " + first + " " + second));
    }

    @Durable(value = "hold", tries = 1)
    public void hold(String tag, TaskContext context) {
      mend(tag);
    }
  }

  @BeforeParameterizedClassInvocation
  static void start(Way way) {
    letTasksRun = () -> {};
    if (way == Way.KIT) {
      WarrenProbe probe = started(WarrenProbe.of(new Work()));
      letTasksRun = probe::drain;
      engine = new JavaOperations(probe.warren().stored());
    } else if (way == Way.SAME_JVM) {
      engine =
          new JavaOperations(started(new Instance(Instance.newH2())).start(Work.class).tasks());
    } else {
      String uri = TestBroker.shared().newVirtualHost();
      EmbeddedProducer producer =
          started(
              ProducerProcess.on(uri)
                  .set("warren.producer.allow-clients", "search,bulk,queues,schedules,limits")
                  .startEmbedded());
      Instance worker =
          started(new Instance(Instance.newH2())).onRabbit(uri).startWithoutEngine(Work.class);
      engine =
          way == Way.REST
              ? new RestOperations(producer.rest())
              : new JavaOperations(worker.tasks());
    }
  }

  private static <T extends AutoCloseable> T started(T part) {
    STARTED.push(part);
    return part;
  }

  @AfterParameterizedClassInvocation
  static void stop() throws Exception {
    while (!STARTED.isEmpty()) {
      STARTED.pop().close();
    }
  }

  private static void eventually(Runnable check) {
    Deadline.awaitAsserted(
        "the outcome",
        Deadline.TASK,
        () -> {
          letTasksRun.run();
          check.run();
        });
  }

  private static String reaches(String id, String state) {
    eventually(() -> assertThat(engine.state(id)).isEqualTo(state));
    return id;
  }

  private static AbstractThrowableAssert<?, ?> assertRefused(Runnable operation) {
    return assertThatThrownBy(operation::run).isInstanceOf(Operations.Refused.class);
  }

  private String submit(String task) {
    return engine.submit(task, tag, UUID.randomUUID().toString());
  }

  private List<String> effects() {
    return EFFECTS.stream()
        .filter(effect -> effect.startsWith(tag))
        .map(effect -> effect.substring(tag.length() + 1))
        .toList();
  }

  @Test
  void aCallThatComesAgainRunsOnceAndAnotherCallWithItsKeyIsRefused() {
    MENDED.add(tag);
    String id = reaches(engine.submit("mend", tag, tag), "SUCCEEDED");

    assertThat(engine.submit("mend", tag, tag)).isEqualTo(id);
    assertRefused(() -> engine.submit("mend", "other", tag));
    assertThat(effects()).containsExactly("ran");
  }

  @Test
  void onlyAnUnfinishedTaskIsCancelledAndOnlyAFinishedOneRetried() {
    String id = reaches(submit("wait"), "SCHEDULED");

    assertRefused(() -> engine.retryUnlessRetried(id)).hasMessageContaining("has finished");
    assertThat(engine.cancel(id)).isTrue();
    assertThat(engine.cancel(reaches(id, "REVOKED"))).isFalse();
    assertThat(engine.steps(id)).containsExactly("first ABANDONED");
  }

  @Test
  void aFailedTaskRunsAgainOnceWhetherItIsAskedForAloneOrInBulk() {
    String alone = reaches(submit("mend"), "FAILED");
    String inBulk = reaches(submit("mend"), "FAILED");
    MENDED.add(tag);

    reaches(engine.retryUnlessRetried(alone), "SUCCEEDED");
    assertRefused(() -> engine.retryAll("label.tag:" + tag))
        .hasMessageContaining("must name a state");
    engine.retryAll("state:failed label.tag:" + tag);

    eventually(() -> assertThat(engine.search("state:succeeded label.tag:" + tag)).hasSize(2));
    assertThat(engine.search("state:failed label.tag:" + tag))
        .containsExactlyInAnyOrder(inBulk, alone);
    assertThat(engine.retryUnlessRetried(alone)).isNull();
    assertThat(engine.retryUnlessRetried(inBulk)).isNull();
    assertThat(effects()).containsExactly("ran", "ran");
  }

  @Test
  void aSignalMustFitItsWaitAndFindItsTaskUnfinished() {
    String id = reaches(submit("wait"), "SCHEDULED");

    assertRefused(() -> engine.signal(id, List.of(1))).hasMessageContaining("of type integer");
    engine.signal(id, 1);
    engine.signal(id, 2);

    assertThat(engine.steps(reaches(id, "SUCCEEDED")))
        .containsExactly("first SUCCEEDED", "second SUCCEEDED", "note SUCCEEDED");
    assertRefused(() -> engine.signal(id, 3)).hasMessageContaining("finished");
    assertThat(effects()).containsExactly("1 2");
  }

  @Test
  void signalsStartAsManyReceiversAsTheyNeedAndKeepTheirOrder() {
    for (int value = 1; value <= 40; value++) {
      engine.signalOrStart("wait", tag, String.valueOf(value));
    }

    eventually(() -> assertThat(effects()).hasSize(20));
    assertThat(effects())
        .isEqualTo(
            IntStream.rangeClosed(1, 20)
                .mapToObj(pair -> (2 * pair - 1) + " " + (2 * pair))
                .toList());
  }

  @Test
  void onlyAHeldTaskIsResumedOrFailed() {
    String resumed = reaches(submit("hold"), "HELD");
    String failed = reaches(submit("hold"), "HELD");
    MENDED.add(tag);

    assertThat(engine.resume(resumed)).isTrue();
    assertThat(engine.fail(failed)).isTrue();

    assertThat(engine.fail(reaches(resumed, "SUCCEEDED"))).isFalse();
    assertThat(engine.resume(reaches(failed, "FAILED"))).isFalse();
    assertThat(effects()).containsExactly("ran");
  }

  @Test
  void aPausedQueueKeepsItsTasksUntilItIsResumed() {
    MENDED.add(tag);
    assertRefused(() -> engine.pauseQueue("typo")).hasMessageContaining("knows no queue 'typo'");

    engine.pauseQueue("tasks");
    String id = submit("mend");
    eventually(
        () -> assertThat(engine.search("waiting:pause label.tag:" + tag)).containsExactly(id));
    engine.resumeQueue("tasks");

    reaches(id, "SUCCEEDED");
  }

  @Test
  void aLimitIsPutAndDeletedAndAWrongOneIsRefusedInTheCallersTerms() {
    engine.putLimit("crm", 3);

    assertRefused(() -> engine.putLimit("crm", 2_000_000))
        .hasMessageContaining((way == Way.REST ? "/" : "its ") + "concurrent must be");
    assertThat(engine.limit("crm")).isEqualTo(3);
    assertThat(engine.deleteLimit("crm")).isTrue();
    assertThat(engine.deleteLimit("crm")).isFalse();
    assertThat(engine.limit("crm")).isNull();
  }

  @Test
  void aScheduleRunsOnDemandUntilItIsDeleted() {
    MENDED.add(tag);
    engine.putSchedule(tag, "mend", tag);

    reaches(engine.runSchedule(tag), "SUCCEEDED");
    engine.deleteSchedule(tag);

    assertRefused(() -> engine.runSchedule(tag)).hasMessageContaining("no schedule has");
    assertThat(effects()).containsExactly("ran");
  }
}
