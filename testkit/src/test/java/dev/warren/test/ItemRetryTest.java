package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.TaskId;
import dev.warren.TaskQuery;
import dev.warren.TaskRef;
import dev.warren.engine.api.ApiCaller;
import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.api.TasksApi;
import dev.warren.engine.task.StoredTask;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.NullNode;

/** An operator retries the item at which a strictly ordered map has stopped. */
class ItemRetryTest {
  private static final TaskRef<String> BOOK = TaskRef.of("book", String.class);

  private final List<String> ledger = new CopyOnWriteArrayList<>();
  private volatile boolean isBroken = true;
  @AutoClose private final WarrenProbe probe = WarrenProbe.of(new Books());
  private final StoredTasks tasks = probe.warren().stored();

  final class Books {
    @Task("book")
    public String book(String account, int entry) {
      if (isBroken && entry == 2) {
        throw new IllegalStateException("the books are closed");
      }
      ledger.add(account + entry);
      return account + entry;
    }

    @Task("own_id")
    public String ownId(int entry, TaskContext context) {
      return context.id();
    }
  }

  private StoredMap<String> stoppedAtTwo(Integer... entries) {
    StoredMap<String> map = tasks.map(BOOK.with("a").key("a").strictlyInOrder(), List.of(entries));
    probe.drain();
    return map;
  }

  private TaskId<?> failed() {
    return probe.tasks("state:failed -is:retried").get(0).id();
  }

  @Test
  void theRetryRunsInTheItemsPlaceAndGivesTheMapItsResult() {
    StoredMap<String> map = stoppedAtTwo(1, 2, 3);
    tasks.retry(failed());
    probe.drain();
    assertThat(ledger).containsExactly("a1");

    isBroken = false;
    assertThat(tasks.retryAll(TaskQuery.all().failed()).changed()).isEqualTo(1);
    probe.drain();

    assertThat(ledger).containsExactly("a1", "a2", "a3");
    assertThat(map.status()).isEqualTo(new StoredMap.Status(3, 3, 0, true));
    assertThat(map.results().stream()).containsExactly("a1", "a2", "a3");
  }

  @Test
  void aRetryThatIsAnOrdinarySubmissionGetsTheItemsArgumentsToo() {
    stoppedAtTwo(1, 2, 3);
    isBroken = false;
    UUID item = failed().uuid();
    StoredTask task =
        probe.lookUps().rig().ask(QueriesApi.class, api -> api.find(item)).orElseThrow();
    TasksApi.Retry plain = new TasksApi.Retry(null, NullNode.getInstance(), null, false);

    var _ =
        probe
            .lookUps()
            .rig()
            .ask(TasksApi.class, api -> api.retry(ApiCaller.TEST, task, plain).stored().join());
    probe.drain();

    assertThat(ledger).containsExactly("a1", "a2", "a3");
  }

  @Test
  void aSecondRetryOfTheItemTakesThePlaceOfItsFailedFirstOne() {
    StoredMap<String> map = stoppedAtTwo(1, 2, 3);
    TaskId<?> item = failed();
    for (int round = 0; round < 2; round++) {
      tasks.retry(item);
      probe.drain();
    }
    isBroken = false;

    tasks.retry(item);
    probe.drain();

    assertThat(ledger).containsExactly("a1", "a2", "a3");
    assertThat(map.results().stream()).containsExactly("a1", "a2", "a3");
  }

  @Test
  void theRetryOfTheMapLeavesOutAnItemWhoseOwnRetryWaits() {
    StoredMap<String> map = stoppedAtTwo(1, 2);
    isBroken = false;
    tasks.retry(failed());
    assertThat(map.retryFailed().status().items()).isZero();
    probe.drain();
    assertThat(ledger).containsExactly("a1", "a2");
  }

  @Test
  void anItemThatTheRetryOfItsMapHasTakenIsNotRetried() {
    stoppedAtTwo(1, 2).retryFailed();
    assertThatThrownBy(() -> tasks.retry(failed())).hasMessageContaining("skip this task");
  }

  @Test
  void eachItemOfAChunkHasItsOwnIdForItsEffects() {
    StoredMap<String> map =
        tasks.map(TaskRef.of("own_id", String.class).with(), List.of(1, 2, 3, 4, 5), 3);
    probe.drain();

    assertThat(map.results().stream()).hasSize(5).doesNotHaveDuplicates();
  }
}
