package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.BoundedQueue;
import dev.warren.Calls;
import dev.warren.StoredTasks;
import dev.warren.TaskApi;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.worker.TaskContext;
import dev.warren.worker.TaskInterceptor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class WarrenProbeTest {

  @TaskApi(queue = "mail")
  interface Mails {
    int send(String to);

    void again(int times);
  }

  private static final Calls<Mails> MAILS = Calls.of(Mails.class);

  private final List<String> sent = new CopyOnWriteArrayList<>();
  private final Mails mails =
      new Mails() {
        @Override
        public int send(String to) {
          sent.add(to + "@" + TaskContext.current().attempt());
          return sent.size();
        }

        @Override
        public void again(int times) {
          probe.warren().stored().enqueue(MAILS.run(mails -> mails.again(times + 1)));
        }
      };

  @AutoClose private final WarrenProbe probe = WarrenProbe.of(mails);
  private final StoredTasks tasks = probe.warren().stored();

  private static TaskCall<Integer> to(String name) {
    return MAILS.call(mails -> mails.send(name));
  }

  @Test
  void nothingRunsUntilTheTestDrainsAndDelaysFireInTheirOrder() {
    tasks.enqueue(to("last").countdown(Duration.ofDays(30)));
    tasks.enqueue(to("now"));
    assertThat(sent).isEmpty();

    probe.drain().advance(Duration.ofDays(29));
    probe.warren().pool().applyAsync(to("direct").countdown(Duration.ofHours(1)));
    probe.advance(Duration.ofMinutes(59));
    assertThat(sent).containsExactly("now@1");

    probe.advance(Duration.ofDays(1));
    assertThat(sent).containsExactly("now@1", "direct@1", "last@1");
  }

  @Test
  void inlineATaskHasRunWhenItsSubmissionReturns() {
    try (WarrenProbe inline = WarrenProbe.builder().register(mails).inline().start()) {
      inline.warren().stored().enqueue(to("a"));
      inline.warren().pool().applyAsync(to("b"));

      assertThat(sent).containsExactly("a@1", "b@1");
    }
  }

  @Test
  void aFailedAssertionShowsAllCallsAndMarksTheNearest() {
    probe.assertNothingEnqueued();
    tasks.enqueue(MAILS.run(mails -> mails.again(1)));
    tasks.enqueue(to("ann").countdown(Duration.ofHours(1)).label("a", "b"));

    probe
        .assertEnqueued(to("ann"))
        .assertEnqueued(to("ann").countdown(Duration.ofHours(1)))
        .assertNotEnqueued(to("bob"));
    assertThatThrownBy(() -> probe.assertEnqueued(to("anne")))
        .hasMessageContaining("Mails.again[1]")
        .hasMessageFindingMatch("Mails.send\\[\"ann\"].*<-- nearest; differs in args");
    assertThatThrownBy(probe::assertNothingEnqueued).hasMessageContaining("2 were submitted");
  }

  @Test
  void aLostWorkerAndADuplicateRunATaskAgainWithOneResult() throws Exception {
    probe.loseWorker();
    assertThat(probe.perform(to("lost"))).isEqualTo(2);

    probe.deliverTwice();
    assertThat(tasks.result(tasks.enqueue(to("twice"))).get()).isEqualTo(3);
    assertThat(sent).containsExactly("lost@1", "lost@2", "twice@1", "twice@1");
  }

  @Test
  void aFullQueueFailsADirectTaskAndHoldsAStoredOne() {
    probe.fillQueue("mail");
    tasks.enqueue(to("stored"));

    assertThatThrownBy(() -> probe.perform(to("direct"))).isInstanceOf(QueueFullException.class);
    probe.drain();
    assertThat(sent).isEmpty();
    probe.heal().drain();
    assertThat(sent).containsExactly("stored@1");
  }

  @Test
  void whileTheBrokerIsAwayNothingIsAcceptedAndNothingRuns() {
    tasks.enqueue(to("before"));
    probe.stopBroker().drain();

    assertThatThrownBy(() -> tasks.enqueue(to("a"))).isInstanceOf(BrokerUnavailableException.class);
    assertThatThrownBy(() -> probe.perform(to("b"))).isInstanceOf(BrokerUnavailableException.class);
    assertThat(sent).isEmpty();
    probe.heal().drain();
    assertThat(sent).containsExactly("before@1");
  }

  @Test
  void whileTheBrokerIsAwayAQueueOfItemsNeitherTakesNorGives() throws Exception {
    BoundedQueue<String> items = probe.warren().queue("items", 5, String.class);
    items.put("before");
    probe.stopBroker();

    assertThatThrownBy(() -> items.put("a")).isInstanceOf(BrokerUnavailableException.class);
    assertThatThrownBy(items::take).isInstanceOf(BrokerUnavailableException.class);
    assertThatThrownBy(items::poll).isInstanceOf(BrokerUnavailableException.class);
    probe.heal();
    assertThat(items.take()).isEqualTo("before");
  }

  @Test
  void aDrainThatDoesNotEndNamesTheTask() {
    tasks.enqueue(MAILS.run(mails -> mails.again(0)));

    assertThatThrownBy(probe::drain).hasMessageContaining("task Mails.again submits itself");
  }

  @Test
  void aTaskThatGoesNowhereFailsTheTest() {
    tasks.enqueue(TaskRef.of("mistyped", Object.class).with().onQueue("mail"));

    assertThatThrownBy(probe::drain).hasMessageContaining("mistyped goes nowhere");
    assertThatThrownBy(() -> probe.warren().pool("mails").applyAsync(TaskRef.of("x", Object.class)))
        .hasMessageContaining("no worker consumes queue 'mails'");
  }

  @Test
  void aWaitForALaterTaskFailsAndSaysWhy() {
    assertThatThrownBy(() -> probe.perform(to("a").countdown(Duration.ofSeconds(1))))
        .hasMessageContaining("advance the probe");
  }

  @Test
  void probesOfTestsThatRunAtOnceShareNoTasksNoTimeAndNoFaults() throws Exception {
    CyclicBarrier both = new CyclicBarrier(2);
    TaskInterceptor meet =
        (context, next) -> {
          both.await(1, TimeUnit.MINUTES);
          return next.call();
        };
    try (WarrenProbe one = WarrenProbe.builder().register(mails).intercept(meet).start();
        WarrenProbe other = WarrenProbe.builder().register(mails).intercept(meet).start()) {
      probe.stopBroker();
      one.warren().stored().enqueue(to("one").countdown(Duration.ofDays(1)));
      other.warren().stored().enqueue(to("other"));
      other.warren().stored().enqueue(to("later").countdown(Duration.ofDays(1)));

      CompletableFuture<?> first =
          CompletableFuture.runAsync(() -> one.advance(Duration.ofDays(2)));
      other.drain();
      first.get(1, TimeUnit.MINUTES);

      assertThat(sent).containsExactlyInAnyOrder("one@1", "other@1");
      one.assertNotEnqueued(to("other"));
    }
  }

  @Test
  void aUnitTestCallsATaskWithAReadyContext() throws Exception {
    new TestTaskContext().attempt(3).call(() -> mails.send("unit"));

    assertThat(sent).containsExactly("unit@3");
    assertThatThrownBy(TaskContext::current).hasMessageContaining("no task runs");
  }
}
