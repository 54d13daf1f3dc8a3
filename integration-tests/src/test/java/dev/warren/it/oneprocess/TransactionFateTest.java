package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Cron;
import dev.warren.Limit;
import dev.warren.Signal;
import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.it.kit.Ci;
import dev.warren.worker.Durable;
import dev.warren.worker.Stored;
import dev.warren.worker.TaskContext;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.event.EventListener;

/** A call that changes the store shares the fate of its transaction, or is refused. */
@Tag(Ci.IN_PROCESS)
class TransactionFateTest {
  private static final Signal<String> APPROVED = Signal.of("approved", String.class);
  private static final TaskRef<String> SHIP = TaskRef.of("ship", String.class);
  private static final TaskRef<Object> MAIL = TaskRef.of("mail", Object.class);

  record Placed(String order) {}

  static class Shop {
    @Durable("ship")
    public String ship(TaskContext context) {
      return context.awaitSignal("approval", APPROVED);
    }

    @Stored("mail")
    public void mail(String order) {}

    @Stored("on")
    @EventListener
    public void on(Placed event) {}
  }

  @AutoClose private final Instance app = new Instance(Instance.newH2()).start(Shop.class);
  private final StoredTasks tasks = app.tasks();
  private final TaskId<String> shipment = tasks.enqueue(SHIP.with());

  @Test
  void whatJoinsATransactionHappensOnlyIfThatCommits() throws Exception {
    for (String fate : List.of("rolled back", "committed")) {
      app.transaction.executeWithoutResult(open -> {
        tasks.enqueue(MAIL.with(fate));
        app.beans.getBean(Shop.class).mail(fate);
        app.beans.publishEvent(new Placed(fate));
        tasks.schedules().put(fate.substring(0, 6), Cron.every(Duration.ofDays(9)), MAIL.with(""));
        tasks.signal(shipment, APPROVED, fate);
        if (fate.equals("rolled back")) {
          tasks.afterCommit().signal(shipment, APPROVED, fate);
          open.setRollbackOnly();
        }
      });
    }

    assertThat(app.result(shipment)).isEqualTo("committed");
    assertThat(tasks.schedules().find("commit")).isPresent();
    assertThat(tasks.schedules().find("rolled")).isEmpty();
    assertThat(tasks.search(TaskQuery.all().task("mail")).items()).hasSize(2);
    assertThat(tasks.search(TaskQuery.all().task("on")).items()).hasSize(1);
  }

  @Test
  void anyOtherChangeIsRefusedUnlessItIsMadeAtOnce() throws Exception {
    String map = tasks.map(MAIL, List.of("a")).id();
    TaskQuery all = TaskQuery.all().task("ship");
    List<Consumer<StoredTasks>> changes =
        List.of(
            way -> way.cancel(shipment),
            way -> way.result(shipment).cancel(),
            way -> way.retry(shipment),
            way -> assertThat(way.retryUnlessRetried(shipment)).isEmpty(),
            way -> way.resume(shipment),
            way -> way.fail(shipment, false),
            way -> way.cancelAll(all),
            way -> way.retryAll(all),
            way -> way.deleteAll(all),
            way -> way.resumeAll(all),
            way -> way.pauseQueue("tasks", "a test"),
            way -> way.resumeQueue("tasks"),
            way -> way.limits().put("single", Limit.NONE),
            way -> way.limits().delete("single"),
            way -> way.schedules().runNow("any"),
            way -> way.map(MAIL, List.of("a")),
            way -> way.findMap(map, MAIL).ifPresent(StoredMap::cancel),
            way -> way.findMap(map, MAIL).ifPresent(StoredMap::retryFailed));

    try (Connection own = Objects.requireNonNull(app.jdbc.getDataSource()).getConnection()) {
      own.setAutoCommit(false);
      for (Consumer<StoredTasks> change : changes) {
        for (StoredTasks way : List.of(tasks, tasks.afterCommit())) {
          assertThatThrownBy(() -> app.transaction.executeWithoutResult(open -> change.accept(way)))
              .hasMessageContainingAll("cannot join the caller's transaction", "atOnce()");
        }
        assertThatThrownBy(() -> change.accept(tasks.on(own))).hasMessageContaining("cannot join");
      }
    }

    app.transaction.executeWithoutResult(open -> {
      assertThat(tasks.find(shipment)).isPresent();
      assertThat(tasks.limits().list()).hasSize(1);
      assertThat(tasks.atOnce().cancel(shipment)).isTrue();
    });
  }
}
