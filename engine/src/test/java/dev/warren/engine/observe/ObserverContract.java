package dev.warren.engine.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.db.Database;
import dev.warren.engine.history.TaskCounts;
import dev.warren.engine.history.TaskCounts.Count;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.schema.StoreSql;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilter.Condition;
import dev.warren.engine.search.TaskFilter.Field;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.engine.search.TaskQuery;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.ObservedTask;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskOutcome;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.TaskError;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.ColumnMapRowMapper;
import tools.jackson.databind.json.JsonMapper;

/** What becomes of the events of tasks, with a real database. */
public abstract class ObserverContract {

  private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");
  private static final int BATCH = 2_000;
  private static final JsonMapper JSON = JsonMapper.shared();

  private final TaskCounts counts = new TaskCounts();
  private DataSource source;
  private ObservedTasks store;
  private long nanos;

  /** A database that has its tables, and no rows. */
  protected abstract DataSource emptyDatabase();

  @BeforeEach
  void open() {
    source = emptyDatabase();
    AfterCommit after = new AfterCommit();
    after.onCounted(counts::add);
    store = new ObservedTasks(new Database(source), after);
  }

  private Observer observer(int rate) {
    return new Observer(store, rate, () -> nanos);
  }

  /** Gives messages to an observer, as the listener does. */
  private static void add(Observer observer, List<String> messages) {
    TaskEventReader reader =
        new TaskEventReader(
            JSON,
            worker -> worker.equals("one@python") ? "python" : null,
            Clock.fixed(NOW, ZoneOffset.UTC),
            observer::drop);
    observer.add(
        messages.stream()
            .flatMap(one -> reader.read(one.getBytes(StandardCharsets.UTF_8)).stream())
            .toList());
  }

  /**
   * An event as Celery sends it.
   *
   * @param second when, in seconds before now
   */
  private static String event(UUID task, String type, int second, Map<String, ?> fields) {
    Map<String, Object> event = new LinkedHashMap<>();
    event.put("type", "task-" + type);
    event.put("uuid", task);
    event.put("hostname", "one@python");
    event.put("timestamp", NOW.getEpochSecond() - second + 0.25);
    event.put("clock", 100 - second);
    event.putAll(fields);
    return JSON.writeValueAsString(event);
  }

  private static String received(UUID task, int second) {
    return event(
        task,
        "received",
        second,
        Map.of("name", "p.add", "args", "(2, 3)", "kwargs", "{}", "root_id", task));
  }

  private static String succeeded(UUID task, int second) {
    return event(task, "succeeded", second, Map.of("result", "5", "runtime", 1.0));
  }

  private static String failed(UUID task, int second) {
    return event(
        task,
        "failed",
        second,
        Map.of("exception", "ValueError('order 7 is gone')", "traceback", "Traceback…"));
  }

  private List<StoredTask> list(TaskFilter filter) {
    return store.list(new TaskQuery(Set.of(), null, null, null, filter, null, 1000)).tasks();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "invoice-17",
        "0123456789abcdef0123456789abcdef",
        "42",
        "größe/1 2",
        "0193AB00-0000-4000-8000-00000000000A"
      })
  void aTaskIsShownWithTheIdThatItsCallerChose(String chosen) {
    UUID any = UUID.randomUUID();
    UUID child = UUID.randomUUID();

    add(
        observer(10),
        List.of(
            event(any, "received", 9, Map.of("uuid", chosen, "name", "p.add", "root_id", chosen)),
            event(any, "succeeded", 8, Map.of("uuid", chosen)),
            event(
                child,
                "received",
                7,
                Map.of("name", "p.next", "root_id", chosen, "parent_id", chosen))));

    UUID id = ObservedTask.idOf(chosen);
    assertThat(list(new TaskFilterReader("q", NOW).withAnyId().read("id:\"" + chosen + "\"")))
        .singleElement()
        .returns(TaskState.SUCCEEDED, StoredTask::state);
    assertThat(store.messageIds(List.of(id, child))).isEqualTo(Map.of(id, chosen));
    assertThat(store.workflow(child).parent()).extracting(StoredTask::id).isEqualTo(id);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 6})
  void aTaskThatIsSentAgainWithItsIdShowsItsLatestRun(int atOnce) {
    UUID id = UUID.randomUUID();
    List<String> events =
        List.of(
            received(id, 20),
            event(id, "started", 19, Map.of()),
            failed(id, 18),
            event(id, "received", 9, Map.of("name", "p.aaa", "args", "(1,)")),
            event(id, "started", 8, Map.of()),
            succeeded(id, 7));
    Observer observer = observer(10);

    for (int i = 0; i < events.size(); i += atOnce) {
      add(observer, events.subList(i, i + atOnce));
    }

    assertThat(store.find(id).orElseThrow())
        .returns(TaskState.SUCCEEDED, StoredTask::state)
        .returns("p.aaa", StoredTask::task)
        .returns(null, StoredTask::error);
    assertThat(store.arguments(id).orElseThrow().args()).isEqualTo("(1,)");
  }

  @Test
  void aLateEventOfAnEarlierRunDoesNotHideTheRunThatArrivesWithIt() {
    UUID id = UUID.randomUUID();
    Observer observer = observer(10);

    add(observer, List.of(received(id, 20), failed(id, 18)));
    add(
        observer,
        List.of(received(id, 9), event(id, "sent", 21, Map.of("name", "p.a")), succeeded(id, 7)));

    assertThat(store.find(id).orElseThrow().state()).isEqualTo(TaskState.SUCCEEDED);
  }

  @Test
  void aProbeOfTheSearchForLostTasksIsNoTask() {
    UUID probe = UUID.randomUUID();
    UUID real = UUID.randomUUID();
    Observer observer = observer(10);

    add(
        observer,
        List.of(
            event(
                probe,
                "received",
                9,
                Map.of("name", "celery.accumulate", "args", "()", "kwargs", "{}")),
            succeeded(probe, 8),
            event(
                real,
                "received",
                9,
                Map.of(
                    "name", "celery.accumulate", "args", "([1, 2],)", "kwargs", "{'index': 0}"))));

    assertThat(list(TaskFilter.ALL)).extracting(StoredTask::id).containsExactly(real);
    assertThat(observer.dropped()).isZero();
  }

  @Test
  void aWrappedPythonErrorIsTakenFromItsTrace() {
    UUID id = UUID.randomUUID();
    String trace =
        "Traceback (most recent call last):\n  File \"w.py\", line 9\nTypeError: no text\n";
    Map<String, String> fields =
        Map.of("exception", "ExceptionWithTraceback()", "traceback", trace);

    add(observer(10), List.of(event(id, "failed", 1, fields)));

    assertThat(store.find(id).orElseThrow().error())
        .extracting(TaskError::type, TaskError::message)
        .containsExactly("TypeError", "no text");
  }

  @Test
  void theEventsOfAPythonTaskShowItsLife() {
    UUID id = UUID.randomUUID();
    Observer observer = observer(10);
    add(observer, List.of(received(id, 9)));
    assertThat(store.find(id)).get().extracting(StoredTask::state).isEqualTo(TaskState.QUEUED);

    add(observer, List.of("[" + event(id, "started", 8, Map.of()) + "," + succeeded(id, 7) + "]"));

    StoredTask task = store.find(id).orElseThrow();
    assertThat(task.state()).isEqualTo(TaskState.SUCCEEDED);
    assertThat(task.task()).isEqualTo("p.add");
    assertThat(task.queue()).isEqualTo("python");
    assertThat(task.worker()).isEqualTo("one@python");
    assertThat(task.result()).isEqualTo("\"5\"");
    assertThat(task.attempts()).isEqualTo(1);
    assertThat(Duration.between(task.submittedAt(), task.startedAt())).hasSeconds(1);
    assertThat(Duration.between(task.startedAt(), task.finishedAt())).hasSeconds(1);
    assertThat(store.arguments(id).orElseThrow().args()).isEqualTo("(2, 3)");
  }

  @Test
  void chartsCountEachTaskOnceAlsoIfItIsNotStored() {
    Observer observer = observer(1);
    for (int i = 0; i < 3; i++) {
      UUID id = UUID.randomUUID();
      add(observer, List.of(received(id, 9), event(id, "started", 8, Map.of())));
      add(observer, List.of(succeeded(id, 7)));
      add(observer, List.of(received(id, 9), succeeded(id, 7)));
    }

    assertThat(list(TaskFilter.ALL)).hasSize(1);
    assertThat(counts.take())
        .containsExactlyInAnyOrder(
            new Count("python", "p.add", "", TaskOutcome.SUBMITTED, 3, "", "", ""),
            new Count("python", "p.add", "one@python", TaskOutcome.SUCCEEDED, 3, "20:3", "", ""));
  }

  @Test
  void aTaskOfAChainKnowsItsParentItsChildAndAllSteps() {
    UUID first = UUID.randomUUID();
    UUID second = UUID.randomUUID();
    UUID third = UUID.randomUUID();
    add(
        observer(10),
        List.of(
            received(first, 9),
            received(UUID.randomUUID(), 9),
            event(second, "received", 8, Map.of("name", "b", "root_id", first, "parent_id", first)),
            event(
                third, "received", 7, Map.of("name", "c", "root_id", first, "parent_id", second))));

    ObservedTasks.Workflow chain = store.workflow(second);

    assertThat(chain.parent()).extracting(StoredTask::id).isEqualTo(first);
    assertThat(chain.children()).extracting(StoredTask::id).containsExactly(third);
    assertThat(chain.root()).extracting(StoredTask::id).containsExactly(first, second, third);
  }

  @Test
  void anErrorHasItsTypeAndIsFoundByIt() {
    UUID id = UUID.randomUUID();
    add(observer(10), List.of(received(id, 3), failed(id, 2), received(UUID.randomUUID(), 1)));
    TaskFilter.Value type = new TaskFilter.Text("Value*");

    List<StoredTask> found =
        list(new TaskFilter(List.of(new Condition(Field.ERROR, false, List.of(type)))));

    assertThat(found).extracting(StoredTask::id).containsExactly(id);
    assertThat(found.get(0).error().message()).isEqualTo("order 7 is gone");
  }

  @Test
  void aFieldThatObservedTasksDoNotHaveMatchesNothing() {
    add(observer(10), List.of(received(UUID.randomUUID(), 1)));
    TaskFilter.Value any = new TaskFilter.Text("*");

    assertThat(list(new TaskFilter(List.of(new Condition(Field.SCHEDULE, false, List.of(any))))))
        .isEmpty();
    assertThat(list(new TaskFilter(List.of(new Condition(Field.SCHEDULE, true, List.of(any))))))
        .hasSize(1);
  }

  @Test
  void neitherTheOrderNorTheRepetitionOfEventsHasAnEffect() {
    List<String> events = randomEvents(2_000, new Random(21));
    assertThat(events).hasSizeGreaterThan(10_000);
    addInBatches(events);
    List<Map<String, Object>> inOrder = rows();
    new StoreSql(source).update("delete from observed_task");

    List<String> shuffled = new ArrayList<>(events);
    shuffled.addAll(events);
    Collections.shuffle(shuffled, new Random(42));
    addInBatches(shuffled);

    assertThat(rows()).hasSize(2_000).isEqualTo(inOrder);
  }

  /** Lives of tasks, some of which run, fail or end more than once, on workers of two clocks. */
  private static List<String> randomEvents(int tasks, Random random) {
    List<String> types =
        List.of("started", "retried", "succeeded", "failed", "revoked", "rejected");
    List<String> events = new ArrayList<>();
    for (int i = 0; i < tasks; i++) {
      UUID id = new UUID(random.nextLong(), random.nextLong());
      events.add(received(id, 50));
      for (int step = 0; step < 5; step++) {
        String type = types.get(random.nextInt(types.size()));
        Map<String, ?> fields =
            Map.of(
                "hostname", "worker" + random.nextInt(2),
                "retries", random.nextInt(3),
                "requeue", random.nextBoolean(),
                "result", "value " + step,
                "exception", "Error(" + step + ")");
        events.add(event(id, type, random.nextInt(50), fields));
      }
    }
    return events;
  }

  private void addInBatches(List<String> events) {
    Observer observer = observer(1_000_000);
    for (int from = 0; from < events.size(); from += BATCH) {
      add(observer, events.subList(from, Math.min(events.size(), from + BATCH)));
    }
    assertThat(observer.dropped()).isZero();
  }

  private List<Map<String, @Nullable Object>> rows() {
    return new Database(source)
        .sql("select * from observed_task order by id")
        .query(new ColumnMapRowMapper())
        .list();
  }

  @Test
  void aTaskOfTheRestApiIsNotStoredTwice() {
    UUID id = StoreIds.next(NOW.toEpochMilli());
    StoredTask task = StoredTask.submitted(id, "p.add", "python", TaskOptions.NONE, NOW, null);
    StoreFixture.on(source).add(List.of(new NewRow(task, "[]", "{}", null, true, null)));
    Observer observer = observer(10);

    add(observer, List.of(received(id, 3), succeeded(id, 2)));

    assertThat(store.find(id)).isEmpty();
    assertThat(observer.dropped()).isZero();
  }

  @Test
  void aboveItsRateOnlyRemarkableTasksAreStoredWithAllThatIsKnown() {
    Observer observer = observer(2);
    List<UUID> ids = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      ids.add(UUID.randomUUID());
    }
    add(observer, ids.stream().map(id -> received(id, 5)).toList());
    assertThat(list(TaskFilter.ALL)).hasSize(2);

    add(observer, ids.stream().map(id -> failed(id, 4)).toList());
    assertThat(list(TaskFilter.ALL))
        .hasSize(10)
        .allMatch(task -> task.task().equals("p.add") && task.state() == TaskState.FAILED);
    assertThat(observer.dropped()).isZero();
  }

  @Test
  void whatIsMissingIsCounted() {
    Observer observer = observer(2);
    for (int i = 0; i < 10; i++) {
      UUID id = UUID.randomUUID();
      add(observer, List.of(received(id, 5)));
      add(observer, List.of(succeeded(id, 4), succeeded(id, 4)));
    }

    assertThat(list(TaskFilter.ALL)).hasSize(2);
    assertThat(observer.dropped()).isEqualTo(8);
  }

  @Test
  void aFailureHasItsNameAfterManyOtherTasks() {
    Observer observer = observer(1);
    UUID id = UUID.randomUUID();
    add(observer, List.of(received(UUID.randomUUID(), 50), received(id, 40)));
    for (int i = 0; i < 10; i++) {
      add(observer, Stream.generate(() -> received(UUID.randomUUID(), 9)).limit(BATCH).toList());
    }

    add(observer, List.of(failed(id, 1)));

    StoredTask task = store.find(id).orElseThrow();
    assertThat(task.task()).isEqualTo("p.add");
    assertThat(task.queue()).isEqualTo("python");
    assertThat(store.arguments(id).orElseThrow().args()).isEqualTo("(2, 3)");
  }

  @Test
  void aTaskIsCountedOnceAlthoughItWasForgotten() {
    Observer observer = new Observer(store, 1, () -> nanos, 1);
    add(observer, List.of(received(UUID.randomUUID(), 9)));
    List<UUID> ids = List.of(UUID.randomUUID(), UUID.randomUUID(), UUID.randomUUID());

    ids.forEach(id -> add(observer, List.of(received(id, 5))));
    ids.forEach(id -> add(observer, List.of(event(id, "started", 4, Map.of()))));
    ids.forEach(id -> add(observer, List.of(succeeded(id, 3))));

    assertThat(observer.dropped()).isEqualTo(3);
  }

  @Test
  void aTaskThatWasLeftOutIsNotStoredWhenItStarts() {
    Observer observer = observer(1);
    UUID id = UUID.randomUUID();
    add(observer, List.of(received(UUID.randomUUID(), 9)));
    add(observer, List.of(received(id, 5)));

    nanos += Duration.ofSeconds(1).toNanos();
    add(observer, List.of(event(id, "started", 4, Map.of())));

    assertThat(store.find(id)).isEmpty();
  }

  @Test
  void aTimestampThatNoDatabaseHasDoesNotHinderOtherTasks() {
    Observer observer = observer(10);
    UUID far = UUID.randomUUID();
    UUID other = UUID.randomUUID();
    Map<String, ?> eta = Map.of("name", "p.add", "eta", "+999999999-01-01T00:00:00Z");

    add(observer, List.of(event(far, "received", 2, eta), received(other, 1)));

    assertThat(store.find(far)).get().extracting(StoredTask::dueAt).isNull();
    assertThat(store.find(other)).isPresent();
    assertThat(observer.dropped()).isZero();
  }

  @Test
  void ofAHugeMessageOnlyTheFirstEventsAreRead() {
    Observer observer = observer(10_000);
    String events =
        Stream.generate(() -> received(UUID.randomUUID(), 1))
            .limit(1_500)
            .collect(Collectors.joining(",", "[", "]"));

    add(observer, List.of(events));

    assertThat(store.counts(10_000)).containsEntry(TaskState.QUEUED, 1_000);
    assertThat(observer.dropped()).isEqualTo(500);
  }

  @Test
  void whatIsNoEventIsCountedAndDoesNoHarm() {
    UUID id = UUID.randomUUID();
    Observer observer = observer(10);

    add(
        observer,
        List.of(
            "no JSON",
            "7",
            event(id, "of-an-application", 1, Map.of()),
            event(id, "started", 1, Map.of("uuid", "")),
            event(id, "started", 1, Map.of("timestamp", 1e300)),
            event(id, "received", 1, Map.of("name", "\0".repeat(5_000), "args", 7))));

    assertThat(observer.dropped()).isEqualTo(3);
    assertThat(store.find(id)).get().extracting(one -> one.task().length()).isEqualTo(300);
  }

  @Test
  void tasksAreForgottenAfterADay() {
    add(observer(10), List.of(received(UUID.randomUUID(), 60), received(UUID.randomUUID(), 0)));

    store.prune(NOW.plus(Duration.ofDays(1)).minusSeconds(30));

    assertThat(list(TaskFilter.ALL)).hasSize(1);
  }
}
