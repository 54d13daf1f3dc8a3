package dev.warren.it.oneprocess;

import static dev.warren.it.oneprocess.Chores.JOURNEY;
import static dev.warren.it.oneprocess.Chores.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.engine.intake.IntakeConsumers;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.rabbit.Broker;
import dev.warren.transport.LocalEngine;
import dev.warren.transport.OwnEngine;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An application on RabbitMQ that has an engine of its own. */
class OwnDoorTest {
  private final String uri = TestBroker.shared().newVirtualHost();
  @AutoClose private final Instance one = new Instance(Instance.newH2()).onRabbit(uri).start();

  @BeforeEach
  void beAnsweredOnce() throws Exception {
    assertThat(one.result(one.tasks().enqueue(PLAIN.with("first")))).isEqualTo("first");
  }

  @Test
  void itsCallsAndStepsNeedNoMessageToTheEngine() throws Exception {
    one.ofEngine(IntakeConsumers.class).close();

    assertThat(one.result(one.tasks().enqueue(JOURNEY.with("j", 1)))).isEqualTo("j");
    assertThatThrownBy(() -> one.tasks().enqueue(PLAIN.with("p").limits("typo")))
        .isInstanceOf(TaskRefusedException.class);
  }

  private TaskId<String> commit(TaskCall<String> call) {
    return one.transaction.execute(open -> one.tasks().enqueue(call));
  }

  private void awaitInIntake(int messages) {
    try (PlainAmqp amqp = PlainAmqp.to(uri)) {
      Deadline.await(
          "it waits there", Deadline.TASK, () -> amqp.count("warren.intake") >= messages);
    }
  }

  @Test
  void aRowOfItsOutboxNeedsNoMessageToTheEngine() {
    one.ofEngine(IntakeConsumers.class).close();

    commit(PLAIN.with("row"));

    one.awaitEffects("row", "ran", 1);
    try (PlainAmqp amqp = PlainAmqp.to(uri)) {
      assertThat(amqp.count("warren.intake")).isZero();
    }
  }

  @Test
  void onlyCallsThatHaveAnOrderWaitForAFrozenIntake() {
    one.ofEngine(IntakeConsumers.class).close();
    commit(PLAIN.with("ordered").key("k").inOrder());
    awaitInIntake(1);
    one.beans.getBean(Broker.class).ownEngine().failed(); // as after the frozen instance's locks

    commit(PLAIN.with("row"));
    commit(PLAIN.with("row").idempotencyKey("k"));
    commit(PLAIN.with("row").unique("k"));
    one.transaction.executeWithoutResult(
        open -> one.tasks().afterCommit().enqueue(PLAIN.with("row")));

    one.awaitEffects("row", "ran", 4);
    assertThat(one.count("ordered", "ran")).isZero();
  }

  @Test
  void aRowThatItsEngineCannotTakeGoesToAnyEngine() throws Exception {
    ((AutoCloseable) one.ofEngine(LocalEngine.class)).close();

    assertThat(one.result(commit(PLAIN.with("row")))).isEqualTo("row");
  }

  @Test
  void anOrderedCallDoesNotOvertakeTheIntake() {
    one.ofEngine(IntakeConsumers.class).close();

    one.tasks().enqueue(PLAIN.with("ordered").key("k").inOrder());

    awaitInIntake(1);
    assertThat(one.count("ordered", "ran")).isZero();
  }

  @Test
  void aCallThatItsEngineCannotTakeGoesToAnyEngine() throws Exception {
    ((AutoCloseable) one.ofEngine(LocalEngine.class)).close();

    assertThat(one.result(one.tasks().enqueue(PLAIN.with("p")))).isEqualTo("p");
    assertThat(one.count("p", "ran")).isEqualTo(1);
  }

  @Test
  void soDoesAStep() throws Exception {
    ((AutoCloseable) one.ofEngine(OwnEngine.Door.class)).close();

    TaskId<String> id = commit(JOURNEY.with("j", 1).key("k").inOrder());

    assertThat(one.result(id)).isEqualTo("j");
    assertThat(one.count("j", "once")).isEqualTo(1);
  }

  static class TooEarly {
    TooEarly(StoredTasks tasks) {
      tasks.enqueue(PLAIN.with("early"));
    }
  }

  @Test
  void aCallBeforeTheFirstStartOfTheEngineIsToldWhenToCome() {
    try (Instance fresh = new Instance(Instance.newH2())) {
      fresh.onRabbit(TestBroker.shared().newVirtualHost());

      assertThatThrownBy(() -> fresh.start(TooEarly.class))
          .rootCause()
          .hasMessageContaining("ApplicationRunner");
    }
  }
}
