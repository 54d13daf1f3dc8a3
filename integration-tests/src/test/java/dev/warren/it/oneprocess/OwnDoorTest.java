package dev.warren.it.oneprocess;

import static dev.warren.it.oneprocess.Chores.JOURNEY;
import static dev.warren.it.oneprocess.Chores.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.engine.intake.IntakeConsumers;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.TestBroker;
import dev.warren.rabbit.OwnEngine;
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

  @Test
  void anOrderedCallDoesNotOvertakeTheIntake() {
    one.ofEngine(IntakeConsumers.class).close();

    one.tasks().enqueue(PLAIN.with("ordered").key("k").inOrder());

    try (PlainAmqp amqp = PlainAmqp.to(uri)) {
      Deadline.await("it waits there", Deadline.TASK, () -> amqp.count("warren.intake") > 0);
    }
    assertThat(one.count("ordered", "ran")).isZero();
  }

  @Test
  void aCallThatItsEngineCannotTakeGoesToAnyEngine() throws Exception {
    ((AutoCloseable) one.ofEngine(OwnEngine.Door.class)).close();

    assertThat(one.result(one.tasks().enqueue(PLAIN.with("p")))).isEqualTo("p");
    assertThat(one.count("p", "ran")).isEqualTo(1);
  }

  @Test
  void soDoesAStep() throws Exception {
    ((AutoCloseable) one.ofEngine(OwnEngine.Door.class)).close();

    TaskId<String> id = one.transaction.execute(open -> one.tasks().enqueue(JOURNEY.with("j", 1)));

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
