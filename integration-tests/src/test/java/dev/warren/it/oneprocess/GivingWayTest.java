package dev.warren.it.oneprocess;

import static dev.warren.it.oneprocess.Chores.APPROVAL;
import static dev.warren.it.oneprocess.Chores.APPROVED;
import static dev.warren.it.oneprocess.Chores.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.TaskId;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.engine.result.ResultConsumer;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two applications with engines share a store, and the first engine alone loses the database. */
class GivingWayTest {
  private final String uri = TestBroker.shared().newVirtualHost();
  private final String url = TestPostgres.shared().newDatabase();
  @AutoClose private final Instance cut = new Instance(url).onRabbit(uri);
  @AutoClose private final Instance healthy = new Instance(url).onRabbit(uri);

  @BeforeEach
  void cutTheIntakesActiveConsumerOff() throws Exception {
    cut.withOwnRole().start();
    assertThat(cut.result(cut.tasks().enqueue(PLAIN.with("first")))).isEqualTo("first");
    healthy.start();
    awaitEngines(2);
    cut.cutOff();
  }

  private void awaitEngines(int engines) {
    ResultConsumer results = cut.ofEngine(ResultConsumer.class);
    Deadline.await(engines + " take replies", Deadline.TASK, () -> results.consumers() == engines);
  }

  @Test
  void theCallersOfBothAreServedByTheOtherEngine() throws Exception {
    for (int i = 0; i < 4; i++) {
      String tag = "ordered" + i;
      assertThat(healthy.result(healthy.tasks().enqueue(PLAIN.with(tag).key("k").inOrder())))
          .isEqualTo(tag);
    }

    TaskId<String> later = cut.tasks().enqueue(PLAIN.with("later").countdown(Duration.ofHours(1)));
    assertThat(cut.tasks().cancel(later)).isTrue();
    TaskId<String> approval = cut.tasks().enqueue(APPROVAL.with("a"));
    cut.tasks().signal(approval, APPROVED, "yes");
    assertThat(cut.result(approval)).isEqualTo("yes");
  }

  @Test
  void itWorksAgainWhenTheDatabaseIsBack() throws Exception {
    awaitEngines(1);
    cut.reconnect();
    awaitEngines(2);
    healthy.stop();

    assertThat(cut.result(cut.tasks().enqueue(PLAIN.with("o").key("k").inOrder()))).isEqualTo("o");
  }

  @Test
  void asTheLastEngineItTellsCallersOfTheDatabase() {
    awaitEngines(1);
    TaskId<String> id = healthy.tasks().enqueue(PLAIN.with("p"));
    healthy.stop();

    Deadline.awaitAsserted(
        "it answers again",
        Deadline.TASK,
        () ->
            assertThatThrownBy(() -> cut.tasks().find(id))
                .isInstanceOf(EngineUnavailableException.class)
                .hasMessageContaining("database"));
  }
}
