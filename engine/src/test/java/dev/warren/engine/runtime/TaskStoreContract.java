package dev.warren.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.TaskStore;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.accept.TaskInserts.EarlierGroup;
import dev.warren.engine.console.ProducerInstance;
import dev.warren.engine.console.ProducerInstances;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.Dialect;
import dev.warren.engine.dispatch.OutboxClaims.Silent;
import dev.warren.engine.history.ErrorGroup;
import dev.warren.engine.history.ErrorGroup.Failures;
import dev.warren.engine.history.ErrorGroup.Status;
import dev.warren.engine.history.ErrorGroups;
import dev.warren.engine.load.Backlog;
import dev.warren.engine.load.Backlogs;
import dev.warren.engine.load.TaskPlace;
import dev.warren.engine.queue.Pauses;
import dev.warren.engine.queue.QueuePause;
import dev.warren.engine.result.Cancellations.Cancelled;
import dev.warren.engine.result.ResultUpdates.Applied;
import dev.warren.engine.retention.Retention;
import dev.warren.engine.retention.Retention.Removed;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.schema.StoreSql;
import dev.warren.engine.search.BriefArguments;
import dev.warren.engine.search.KnownValues;
import dev.warren.engine.search.RelatedTasks;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilter.Condition;
import dev.warren.engine.search.TaskFilter.Exact;
import dev.warren.engine.search.TaskFilter.Field;
import dev.warren.engine.search.TaskFilter.Id;
import dev.warren.engine.search.TaskFilter.Length;
import dev.warren.engine.search.TaskFilter.Numbers;
import dev.warren.engine.search.TaskFilter.Text;
import dev.warren.engine.search.TaskFilter.Time;
import dev.warren.engine.search.TaskQuery;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.Attempt;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.Claim.Lease;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.ItemOutcomes;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.ScheduledTick;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskOrigin;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.engine.task.Updates;
import dev.warren.engine.task.WaitingRows;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a store keeps to, whatever its database is. Two producers share it. */
public abstract class TaskStoreContract {

  protected static final Instant NOW = Instant.parse("2026-11-22T12:00:00.123456Z");
  private static final Duration LEASE = Duration.ofSeconds(4);
  private static final Instant LEASE_END = NOW.plus(LEASE);
  private static final String ARGS = "[\"the quick brown fox\"]";

  private DataSource database;
  private TaskStore store;
  private TaskStore other;
  private Backlogs backlogs;
  private Pauses pauses;
  private ErrorGroups errors;
  private RelatedTasks related;
  private KnownValues values;
  private BriefArguments arguments;
  private ProducerInstances producers;
  private long millis = NOW.toEpochMilli();

  /** An empty database with the store's tables. */
  protected abstract DataSource emptyDatabase();

  @BeforeEach
  void makeTwoStoresOnOneDatabase() {
    DataSource source = emptyDatabase();
    database = source;
    backlogs = new Backlogs(new Database(source));
    pauses = new Pauses(new Database(source));
    errors = new ErrorGroups(new Database(source));
    related = new RelatedTasks(new Database(source));
    values = new KnownValues(new Database(source));
    arguments = new BriefArguments(new Database(source));
    producers = new ProducerInstances(new Database(source));
    store = StoreFixture.on(source);
    other = StoreFixture.on(source);
  }

  @Test
  void producersAreListedForAMinuteAfterTheirLastReport() {
    ProducerInstance old = new ProducerInstance(id(), "1.0", "a", NOW);
    ProducerInstance young = new ProducerInstance(id(), "1.1", "b", NOW.plusSeconds(1));

    assertThat(producers.report(young, NOW.plusSeconds(1))).containsExactly(young);
    assertThat(producers.report(old, NOW.plusSeconds(2))).containsExactly(old, young);
    assertThat(producers.report(old, NOW.plusSeconds(62))).containsExactly(old);
  }

  // --- labels and relations --------------------------------------------------------------------

  private StoredTask labelled(String... namesAndValues) {
    SortedMap<String, String> labels = new TreeMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      labels.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return StoredTask.submitted(
        id(),
        "t",
        "q",
        new TaskOptions(
            null,
            null,
            null,
            null,
            null,
            0,
            labels,
            null,
            null,
            Flow.NONE,
            TaskOptions.More.NONE,
            TaskOrigin.CALL),
        NOW,
        null);
  }

  private List<UUID> withLabel(boolean isNegated, String name, @Nullable String... oneOf) {
    List<TaskFilter.Value> wanted =
        Arrays.stream(oneOf)
            .map(value -> (TaskFilter.Value) new TaskFilter.Label(name, value))
            .toList();
    TaskFilter filter =
        new TaskFilter(List.of(new TaskFilter.Condition(Field.LABEL, isNegated, wanted)));
    return listed(new TaskQuery(Set.of(), null, null, null, filter, null, 10));
  }

  @Test
  void labelsAreKeptAndFindTheirTasks() {
    StoredTask plain = labelled();
    StoredTask first = labelled("env", "prod", "customer", "a=b c");
    StoredTask second = labelled("env", "test");
    store.add(List.of(row(plain), row(first), row(second)));

    assertThat(store.find(first.id())).contains(first);
    assertThat(withLabel(false, "env", "prod")).isEqualTo(ids(first));
    assertThat(withLabel(false, "customer", "a=b c")).isEqualTo(ids(first));
    assertThat(withLabel(false, "env", "prod", "test")).isEqualTo(ids(second, first));
    assertThat(withLabel(false, "env", (String) null)).isEqualTo(ids(second, first));
    assertThat(withLabel(true, "env", "prod")).isEqualTo(ids(second, plain));
    assertThat(values.read().get("label.env")).containsExactly("prod", "test");
    assertThat(values.read().get("task")).containsExactly("t");
  }

  @Test
  void labelsGoWithTheirTask() {
    StoredTask withdrawn = labelled("env", "prod");
    store.add(List.of(row(withdrawn, LEASE_END, false, null)));

    assertThat(store.withdraw(List.of(withdrawn.id()))).containsExactly(withdrawn.id());
    assertThat(withLabel(false, "env", "prod")).isEmpty();
  }

  @Test
  void aTaskKnowsItsRetriesAndTheTasksOfItsTrace() {
    String trace = "00-0af7651916cd43dd8448eb211c80319c-%s-01";
    StoredTask failed = labelled();
    StoredTask caller = from(trace.formatted("b7ad6b7169203331"), failed.id());
    StoredTask called = traced(trace.formatted("00f067aa0ba902b7"));
    StoredTask other = traced("00-0af7651916cd43dd8448eb211c80319d-00f067aa0ba902b7-01");
    store.add(List.of(row(failed), row(caller), row(called), row(other)));

    assertThat(related.of(failed.id()).orElseThrow().retries()).containsExactly(caller);
    assertThat(related.of(caller.id()).orElseThrow().retryOf()).isEqualTo(failed);
    assertThat(related.of(caller.id()).orElseThrow().trace()).containsExactly(called);
    assertThat(related.of(other.id()).orElseThrow().trace()).isEmpty();
    assertThat(related.of(id())).isEmpty();
  }

  private StoredTask traced(String parent) {
    return from(parent, null);
  }

  private StoredTask from(String parent, @Nullable UUID retryOf) {
    TaskOptions options = TaskOptions.NONE.withOrigin(new TaskOrigin(parent, null, retryOf));
    return StoredTask.submitted(id(), "t", "q", options, NOW, null);
  }

  @Test
  void aPartKnowsTheOthersOfItsGroup() {
    UUID group = openGroup(30);
    List<StoredTask> parts = store.parts(group, 0, 10);

    assertThat(related.of(parts.get(1).id()).orElseThrow().group())
        .containsExactly(parts.get(0), parts.get(2));
  }

  // --- counting --------------------------------------------------------------------------------

  private StoredTask dueIn(String queue, int seconds) {
    Instant eta = seconds > 0 ? NOW.plusSeconds(seconds) : null;
    return StoredTask.submitted(
        id(),
        "t",
        queue,
        new TaskOptions(null, eta, null, null, null, 0),
        NOW.minusSeconds(9),
        null);
  }

  @Test
  void aTaskIsFoundBehindSeveralPagesOfAnotherQueue() {
    for (int batch = 0; batch < 9; batch++) {
      Instant due = NOW.minusSeconds(100 - batch);
      store.add(IntStream.range(0, 500).mapToObj(_ -> row(task(), due)).toList());
    }
    StoredTask wanted = StoredTask.submitted(id(), "t", "p", TaskOptions.NONE, NOW, null);
    store.add(List.of(row(wanted, NOW)));

    assertThat(claimed(store.claimDue(NOW, LEASE_END, 10, Set.of("q"))))
        .containsExactly(wanted.id());
  }

  @Test
  void theTasksOfAQueueAreCountedAcrossItsPriorities() {
    for (Integer priority : Arrays.asList(null, 0, 3, 3, 255)) {
      TaskOptions options = new TaskOptions(priority, null, null, null, null, 0);
      for (String queue : List.of("q", "p")) {
        store.add(List.of(row(StoredTask.submitted(id(), "t", queue, options, NOW, null), NOW)));
      }
    }
    store.add(
        List.of(
            row(
                StoredTask.submitted(id(), "warren.signal", "q", TaskOptions.NONE, NOW, null),
                NOW)));
    add(LEASE_END);
    WaitingRows rows = new WaitingRows(store.database);

    assertThat(rows.count("q", _ -> NOW, 100)).isEqualTo(6);
    assertThat(rows.count("q", _ -> NOW, 2)).isEqualTo(2);
    assertThat(rows.count("q", priority -> priority >= 3 ? NOW : null, 100)).isEqualTo(3);
  }

  @Test
  void theBacklogIsWhatTheBrokerDoesNotHave() {
    store.add(
        List.of(
            row(dueIn("q", 0), NOW, true, null),
            row(dueIn("q", 0), NOW.plusMillis(250), true, null), // refused by a full queue
            row(dueIn("q", 59), NOW.plusSeconds(59), true, null),
            row(dueIn("q", 61), NOW.plusSeconds(61), true, null),
            row(dueIn("p", 61), NOW.plusSeconds(61), true, null)));

    assertThat(backlogs.byQueue(NOW))
        .containsOnly(
            Map.entry("q", new Backlog(2, 1, 2, NOW.minusSeconds(9))),
            Map.entry("p", new Backlog(0, 0, 1, null)));
  }

  @Test
  void aTaskThatIsBeingPublishedCountsOnceItHasWaited() {
    StoredTask task = dueIn("q", 0);
    store.add(List.of(row(task, LEASE_END, true, null)));

    assertThat(backlogs.byQueue(task.submittedAt().plusMillis(999)).get("q").due()).isZero();
    assertThat(backlogs.byQueue(NOW)).containsOnly(Map.entry("q", new Backlog(1, 0, 0, null)));
  }

  @Test
  void theOldestPublishedTaskIsTheOneThatWaitsForTheLongestTime() {
    StoredTask task = dueIn("q", 0);
    store.add(List.of(row(task, NOW, true, null)));
    assertThat(backlogs.oldestPublished("q")).isEmpty();

    assertThat(backlogs.place(task.id(), "q")).contains(new TaskPlace(false, NOW, 0, 0));

    store.sent(List.of(new Lease(task.id(), NOW)), NOW);
    StoredTask next = dueIn("q", 0);
    store.add(
        List.of(row(next, NOW, true, null), row(dueIn("q", 0), NOW.plusMillis(1), true, null)));
    store.sent(List.of(new Lease(next.id(), NOW)), NOW.plusSeconds(1));

    assertThat(backlogs.place(task.id(), "q")).contains(new TaskPlace(true, NOW, 0, 1));
    assertThat(backlogs.place(id(), "q")).isEmpty();
    assertThat(backlogs.oldestPublished("q")).contains(NOW.minusSeconds(9));
    assertThat(backlogs.oldestPublished("p")).isEmpty();
    assertThat(backlogs.byQueue(NOW).get("q").due()).isEqualTo(1);
  }

  // --- errors ----------------------------------------------------------------------------------

  private StoredTask failed(String message, Instant when) {
    StoredTask task = add(LEASE_END);
    store.apply(List.of(Updates.failure(task.id(), message, 1)), when);
    return task;
  }

  private Status status(StoredTask task, Instant when) {
    return errors.ofTask(task.id(), when).orElseThrow().status();
  }

  @Test
  void theItemsOfAChunkCountUnderTheirOwnErrors() {
    StoredTask alone = failed("order 1 is gone", NOW);
    UUID chunk = store.parts(sealedGroup(3), 0, 1).get(0).id();
    store.apply(List.of(failedItem(chunk, 0, "order 2 is gone")), NOW);
    store.apply(List.of(failedItem(chunk, 1, "closed")), NOW);
    store.apply(List.of(failedItem(chunk, 2, "order 3 is gone")), NOW);
    failed("closed", NOW.plusSeconds(9));

    List<ErrorGroup> all = errors.mostFrequent(Set.of(), "t", "q", 9, NOW);

    assertThat(all)
        .map(group -> group.fingerprint().message())
        .containsExactly("order ? is gone", "closed");
    assertThat(errors.ofItems(chunk, NOW)).hasSameElementsAs(all);
    String gone = all.get(0).fingerprint().id();
    assertThat(errors.failures(List.of(gone), NOW).get(gone).count()).isEqualTo(3);
    assertThat(found(new Condition(Field.FINGERPRINT, false, List.of(new Exact(gone)))))
        .containsExactlyInAnyOrder(chunk, alone.id());
    assertThat(found(new Condition(Field.FINGERPRINT, true, List.of(new Exact(gone))))).hasSize(1);
    assertThat(store.find(chunk).orElseThrow().error().message())
        .contains(
            "2 × IllegalStateException: order 2 is gone", "1 × IllegalStateException: closed");
  }

  private static TaskUpdate failedItem(UUID chunk, int generation, String message) {
    TaskError error = new TaskError("IllegalStateException", message, null);
    return new TaskUpdate(
        chunk,
        generation,
        TaskStatus.FAILURE,
        "[]",
        error,
        "w",
        1,
        null,
        null,
        TaskUpdate.Extras.NONE);
  }

  @Test
  void anErrorWithManyChunksCountsAllTheirItems() {
    List<StoredTask> chunks = store.parts(sealedGroup(1_010), 0, 101);
    store.apply(chunks.stream().map(one -> chunk(one, TaskStatus.FAILURE, null)).toList(), NOW);

    String error = errors.ofItems(chunks.get(0).id(), NOW).get(0).fingerprint().id();

    assertThat(errors.failures(List.of(error), NOW).get(error).count()).isEqualTo(1_010);
  }

  @Test
  void equalFailuresAreOneError() {
    StoredTask first = failed("order 1 is gone", NOW);
    StoredTask second = failed("order 2 is gone", NOW.plusSeconds(9));
    StoredTask third = failed("closed", NOW.minus(Duration.ofHours(1)));
    StoredTask good = add(LEASE_END);
    store.apply(List.of(Updates.success(good.id(), "1")), NOW);

    ErrorGroup group = errors.ofTask(first.id(), NOW).orElseThrow();

    assertThat(group.fingerprint().message()).isEqualTo("order ? is gone");
    assertThat(group.status()).isEqualTo(Status.OPEN);
    assertThat(group.firstSeen()).isEqualTo(NOW);
    assertThat(group.lastSeen()).isEqualTo(NOW.plusSeconds(9));
    assertThat(errors.ofTask(second.id(), NOW)).contains(group);
    assertThat(errors.ofTask(good.id(), NOW)).isEmpty();
    assertThat(errors.list(Set.of(Status.OPEN), "t", "q", 9, NOW))
        .containsExactly(group, errors.ofTask(third.id(), NOW).orElseThrow());
    assertThat(errors.mostFrequent(Set.of(), "t", "q", 1, NOW)).containsExactly(group);
    assertThat(errors.count(Set.of(), "t", "q", NOW)).isEqualTo(2);
    assertThat(errors.list(Set.of(), "other", null, 9, NOW)).isEmpty();

    String other = errors.ofTask(third.id(), NOW).orElseThrow().fingerprint().id();
    Map<String, Failures> both =
        errors.failures(List.of(group.fingerprint().id(), other), NOW.plus(Duration.ofHours(2)));
    assertThat(both.get(other)).extracting(Failures::count).isEqualTo(1);
    Failures failures = both.get(group.fingerprint().id());
    assertThat(failures.count()).isEqualTo(2);
    assertThat(failures.hours()).hasSize(24).endsWith(1, 1, 0);
    assertThat(failures.tasks()).containsExactly("t");
    assertThat(failures.workers()).containsExactly("w1");
    assertThat(failures.example())
        .isEqualTo(new ErrorGroup.ExampleView(second.id(), "t", "order 2 is gone"));

    Exact fingerprint = new Exact(group.fingerprint().id());
    assertThat(found(new Condition(Field.FINGERPRINT, false, List.of(fingerprint))))
        .containsExactly(second.id(), first.id());
    assertThat(found(new Condition(Field.FINGERPRINT, true, List.of(fingerprint))))
        .containsExactly(good.id(), third.id());
  }

  @Test
  void anErrorThatWasResolvedComesBackWithItsNextFailure() {
    StoredTask task = failed("closed", NOW);
    String id = errors.ofTask(task.id(), NOW).orElseThrow().fingerprint().id();

    assertThat(errors.decide(id, Status.RESOLVED, null)).isTrue();
    assertThat(status(task, NOW)).isEqualTo(Status.RESOLVED);
    failed("closed", NOW);
    assertThat(status(task, NOW)).isEqualTo(Status.REGRESSED);

    errors.decide(id, Status.IGNORED, NOW.plusSeconds(60));
    failed("closed", NOW.plusSeconds(10));
    assertThat(status(task, NOW.plusSeconds(59))).isEqualTo(Status.IGNORED);
    assertThat(status(task, NOW.plusSeconds(60))).isEqualTo(Status.OPEN);
    assertThat(errors.decide("0000000000000000", Status.OPEN, null)).isFalse();
  }

  @Test
  void anErrorWithoutTasksIsForgottenThirtyDaysAfterItsLastFailure() {
    StoredTask old = failed("closed", NOW);
    String error = errors.ofTask(old.id(), NOW).orElseThrow().fingerprint().id();

    failed("another", NOW.plus(Duration.ofDays(31)));
    assertThat(errors.find(error, NOW)).isPresent();

    store.database.write(() -> store.retention.remove(List.of(old.id())));
    failed("a third", NOW.plus(Duration.ofDays(31)));
    assertThat(errors.find(error, NOW)).isEmpty();
  }

  // --- pausing ---------------------------------------------------------------------------------

  @Test
  void theLatestChangeOfAQueueIsKnownToAllProducers() {
    QueuePause first = pauses.pause("q", "why", "somebody", NOW.plusSeconds(60), NOW);
    assertThat(pauses.all()).containsExactly(first);
    pauses.announced(first);
    assertThat(pauses.all()).singleElement().returns(true, QueuePause::isAnnounced);

    QueuePause again = pauses.pause("q", "still", "another", null, NOW.plusSeconds(1));
    assertThat(again.since()).isEqualTo(first.since());
    assertThat(again.version()).isGreaterThan(first.version());
    assertThat(pauses.all()).singleElement().returns(false, QueuePause::isAnnounced);

    pauses.addCeleryWorkers("q", List.of("celery@a"));
    pauses.addCeleryWorkers("q", List.of("celery@b", "celery@a"));
    assertThat(pauses.celeryWorkers("q")).containsExactly("celery@a", "celery@b");

    QueuePause resumed = pauses.resume("q", "somebody", NOW.plusSeconds(2));
    pauses.announced(again); // late
    assertThat(pauses.all()).containsExactly(resumed);
    pauses.announced(resumed);
    assertThat(pauses.all())
        .singleElement()
        .returns(false, QueuePause::paused)
        .returns(true, QueuePause::isAnnounced);
    pauses.removeCeleryWorkers("q", Set.of("celery@a"));
    assertThat(pauses.celeryWorkers("q")).containsExactly("celery@b");

    assertThat(pauses.pause("q", null, null, null, NOW.plusSeconds(3)).version())
        .isGreaterThan(resumed.version());
  }

  // --- accepting -------------------------------------------------------------------------------

  @Test
  void aTaskIsKeptAsItIs() {
    TaskOptions options =
        new TaskOptions(
            7,
            NOW.plusSeconds(60),
            NOW.plusSeconds(600),
            Duration.ofMillis(900),
            Duration.ofMillis(1500),
            3,
            new TreeMap<>(Map.of("customer", "4711")),
            null,
            null,
            Flow.NONE,
            TaskOptions.More.NONE,
            new TaskOrigin(
                "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
                new ScheduledTick("hourly", NOW),
                id()));
    StoredTask scheduled = StoredTask.submitted(id(), "t", "q", options, NOW, null);
    StoredTask part =
        StoredTask.submitted(
            StoreIds.nextPart(++millis),
            "t",
            "q",
            TaskOptions.NONE,
            NOW,
            new GroupPart(id(), 200, 100, 0, 0, 0, true));

    store.add(List.of(row(scheduled), row(part)));

    assertThat(other.find(scheduled.id())).contains(scheduled);
    assertThat(scheduled.state()).isEqualTo(TaskState.SCHEDULED);
    assertThat(other.find(part.id())).contains(part);
    assertThat(other.content(part.id())).contains(new Content(ARGS, "{\"k\":1}"));
    assertThat(other.findAll(List.of(part.id(), scheduled.id(), id())))
        .containsExactlyInAnyOrder(scheduled, part);
  }

  @Test
  void argumentsMayBeLargeAndOfAnyCharacter() {
    String args = "[\"" + "ä€😀\\u0000".repeat(100_000) + "\"]";
    StoredTask task = task();

    store.add(List.of(new NewRow(task, args, "{}", LEASE_END, true, null)));

    assertThat(store.content(task.id())).get().returns(args, Content::args);
  }

  @Test
  void aClaimHasAtMostFourMegabytesOfArgumentsUnlessOneTaskHasMore() {
    Instant due = NOW.minusSeconds(10);
    for (int euros : List.of(500_000, 500_000, 1_400_000)) { // three bytes each
      due = due.plusSeconds(1);
      store.add(
          List.of(new NewRow(task(), "[\"" + "€".repeat(euros) + "\"]", "{}", due, true, null)));
    }

    assertThat(store.claimDue(NOW, LEASE_END, 10, Set.of())).hasSize(2);
    assertThat(store.claimDue(NOW, LEASE_END, 10, Set.of())).hasSize(1);
  }

  @Test
  void whatIsNotKnownIsEmpty() {
    assertThat(store.find(id())).isEmpty();
    assertThat(store.content(id())).isEmpty();
    assertThat(store.attempts(task())).isEmpty();
    assertThat(store.cancel(id(), NOW)).isEmpty();
    assertThat(store.findGroup(id())).isEmpty();
    assertThat(store.findAll(List.of())).isEmpty();
  }

  @Test
  void aTaskThatIsNotAcceptedCanBeWithdrawn() {
    StoredTask task = task();
    store.add(List.of(row(task, LEASE_END, false, "key")));

    assertThat(store.withdraw(List.of(task.id()))).containsExactly(task.id());

    assertThat(store.find(task.id())).isEmpty();
    assertThat(store.withdraw(List.of(task.id()))).isEmpty();
    StoredTask again = task();
    assertThat(store.add(List.of(row(again, LEASE_END, false, "key"))))
        .as("its key is free again")
        .containsExactly((Earlier) null);
  }

  @Test
  void whatIsAcceptedIsNotWithdrawn() {
    StoredTask accepted = add(LEASE_END);
    StoredTask claimed = add(NOW, false);
    StoredTask sent = add(LEASE_END, false);
    StoredTask heardOf = add(LEASE_END, false);
    store.accept(List.of(accepted.id()));
    other.claimDue(NOW, LEASE_END, 10, Set.of());
    store.sent(List.of(new Lease(sent.id(), LEASE_END)), NOW);
    other.apply(List.of(Updates.started(heardOf.id(), 1)), NOW);

    assertThat(store.withdraw(ids(accepted, claimed, sent, heardOf))).isEmpty();

    assertThat(store.find(claimed.id())).isPresent();
  }

  @Test
  void theSameKeyFindsTheEarlierTask() {
    StoredTask first = task();
    store.add(List.of(row(first, LEASE_END, false, "key")));

    StoredTask second = task();
    StoredTask third = task();
    List<@Nullable Earlier> earlier =
        other.add(List.of(row(second, LEASE_END, false, "key"), row(third)));

    assertThat(earlier).containsExactly(new Earlier("print", first.id(), first, false), null);
    assertThat(store.find(second.id())).isEmpty();
    assertThat(store.find(third.id())).isPresent();

    store.accept(List.of(first.id()));
    assertThat(other.add(List.of(row(second, LEASE_END, false, "key"))))
        .containsExactly(new Earlier("print", first.id(), first, true));
  }

  @Test
  void theSameKeyTwiceInOneCallIsOneTask() {
    StoredTask first = task();
    StoredTask second = task();

    List<@Nullable Earlier> earlier =
        store.add(
            List.of(row(first, LEASE_END, false, "key"), row(second, LEASE_END, false, "key")));

    assertThat(earlier).containsExactly(null, new Earlier("print", first.id(), first, false));
    assertThat(store.find(second.id())).isEmpty();
  }

  @Test
  void sixtyFourThreadsWithOneKeyMakeOneTask() throws Exception {
    CountDownLatch begin = new CountDownLatch(1);
    Set<UUID> made = ConcurrentHashMap.newKeySet();
    List<List<@Nullable Earlier>> answers =
        together(
            64,
            i -> {
              StoredTask task = StoredTask.submitted(id(i), "t", "q", TaskOptions.NONE, NOW, null);
              begin.await();
              List<@Nullable Earlier> answer =
                  (i % 2 == 0 ? store : other).add(List.of(row(task, LEASE_END, true, "key")));
              if (answer.get(0) == null) {
                made.add(task.id());
              }
              return answer;
            },
            begin);

    assertThat(made).hasSize(1);
    assertThat(answers.stream().map(answer -> answer.get(0)).filter(e -> e != null))
        .hasSize(63)
        .allSatisfy(earlier -> assertThat(made).contains(earlier.id()));
    assertThat(store.list(query(Set.of())).tasks()).hasSize(1);
  }

  @Test
  void unfinishedTasksAreCounted() {
    StoredTask done = add(LEASE_END);
    add(LEASE_END);
    add(LEASE_END);
    store.apply(List.of(Updates.success(done.id(), "1")), NOW);

    assertThat(other.countUnfinished()).isEqualTo(2);
    other.add(List.of(row(task())));
    assertThat(other.countUnfinished()).isEqualTo(3);
  }

  // --- outbox ----------------------------------------------------------------------------------

  @Test
  void whatIsDueIsClaimedOnceTheEarliestFirst() {
    StoredTask later = add(NOW.minusSeconds(1));
    StoredTask earlier = add(NOW.minusSeconds(2));
    add(NOW.plusSeconds(1));

    List<Claim> claims = store.claimDue(NOW, LEASE_END, 10, Set.of());

    assertThat(claims)
        .extracting(claim -> claim.task().id())
        .containsExactly(earlier.id(), later.id());
    assertThat(claims.get(0))
        .isEqualTo(new Claim(earlier, ARGS, "{\"k\":1}", LEASE_END, NOW.minusSeconds(2)));
    assertThat(other.claimDue(NOW, LEASE_END, 10, Set.of())).isEmpty();
    assertThat(other.claimDue(LEASE_END, LEASE_END.plus(LEASE), 10, Set.of()))
        .as("the leases, and the third one")
        .hasSize(3);
  }

  @Test
  void queuesCanBeLeftOut() {
    StoredTask a = StoredTask.submitted(id(), "t", "a", TaskOptions.NONE, NOW, null);
    StoredTask b = StoredTask.submitted(id(), "t", "b", TaskOptions.NONE, NOW, null);
    store.add(List.of(row(a, NOW), row(b, NOW)));

    assertThat(claimed(store.claimDue(NOW, LEASE_END, 10, Set.of("a", "x"))))
        .containsExactly(b.id());
    assertThat(claimed(store.claimDue(NOW, LEASE_END, 10, Set.of()))).containsExactly(a.id());
  }

  @Test
  void twoProducersNeverClaimTheSameTask() throws Exception {
    for (int i = 0; i < 10; i++) {
      store.add(IntStream.range(0, 50).mapToObj(n -> row(task(), NOW)).toList());
    }
    CountDownLatch begin = new CountDownLatch(1);
    List<List<UUID>> claims =
        together(
            8,
            i -> {
              begin.await();
              List<UUID> all = new ArrayList<>();
              List<Claim> some;
              do {
                some = (i % 2 == 0 ? store : other).claimDue(NOW, LEASE_END, 20, Set.of());
                all.addAll(claimed(some));
              } while (!some.isEmpty());
              return all;
            },
            begin);

    List<UUID> all = new ArrayList<>(claims.stream().flatMap(List::stream).toList());
    all.addAll(claimed(store.claimDue(NOW, LEASE_END, 500, Set.of()))); // skipped while locked
    assertThat(all).hasSize(500).doesNotHaveDuplicates();
  }

  @Test
  void theBacklogOfQueuesThatAreLeftOutIsReadOnlyNowAndThen() {
    Set<String> except = Set.of("paused");
    assertThat(store.claimDue(NOW, LEASE_END, 10, except)).isEmpty();
    StoredTask late = add(NOW.minusSeconds(20)); // its transaction took long

    assertThat(store.claimDue(NOW.plusSeconds(1), LEASE_END, 10, except)).isEmpty();
    Instant nextFullScan = NOW.plusSeconds(31);
    assertThat(claimed(store.claimDue(nextFullScan, nextFullScan.plus(LEASE), 10, except)))
        .containsExactly(late.id());
  }

  @Test
  void whatTheBrokerHasLeavesTheOutbox() {
    StoredTask queued = add(NOW);
    StoredTask scheduled =
        StoredTask.submitted(
            id(),
            "t",
            "q",
            new TaskOptions(null, NOW.plusSeconds(1), null, null, null, 0),
            NOW,
            null);
    store.add(List.of(row(scheduled, scheduled.dueAt())));
    Instant later = NOW.plusSeconds(2);
    List<Claim> claims = store.claimDue(later, later.plus(LEASE), 10, Set.of());

    other.sent(claims.stream().map(Claim::lease).toList(), later);

    assertThat(store.claimDue(later.plusSeconds(100), later.plusSeconds(200), 10, Set.of()))
        .isEmpty();
    assertThat(store.find(queued.id())).get().returns(TaskState.QUEUED, StoredTask::state);
    assertThat(store.find(scheduled.id()))
        .get()
        .returns(TaskState.QUEUED, StoredTask::state)
        .returns(null, StoredTask::dueAt);
  }

  @Test
  void aLeaseThatIsNotHeldAnyMoreHasNoEffect() {
    StoredTask task = add(NOW);
    Lease lost = store.claimDue(NOW, LEASE_END, 10, Set.of()).get(0).lease();
    Lease held = other.claimDue(LEASE_END, LEASE_END.plus(LEASE), 10, Set.of()).get(0).lease();

    store.sent(List.of(lost), LEASE_END);
    store.postpone(List.of(lost), LEASE_END.plusSeconds(500));
    assertThat(store.renew(List.of(lost), LEASE_END.plusSeconds(500))).isEmpty();

    assertThat(held.id()).isEqualTo(task.id());
    assertThat(claimed(store.claimDue(held.until(), held.until().plus(LEASE), 10, Set.of())))
        .containsExactly(task.id());
  }

  @Test
  void aLeaseCanBeRenewedAndPostponed() {
    StoredTask task = add(NOW);
    Lease lease = store.claimDue(NOW, LEASE_END, 10, Set.of()).get(0).lease();

    List<Lease> renewed = store.renew(List.of(lease), LEASE_END.plus(LEASE));
    assertThat(renewed).containsExactly(new Lease(task.id(), LEASE_END.plus(LEASE)));
    assertThat(store.claimDue(LEASE_END, LEASE_END.plus(LEASE), 10, Set.of())).isEmpty();

    store.postpone(renewed, NOW.plusSeconds(1));
    assertThat(claimed(store.claimDue(NOW.plusSeconds(1), LEASE_END, 10, Set.of())))
        .containsExactly(task.id());
  }

  @Test
  void whatWasSentAndIsNotHeardOfIsSilent() {
    StoredTask waits = sent(NOW);
    StoredTask runs = sent(NOW);
    StoredTask done = sent(NOW);
    StoredTask recent = sent(NOW.plusSeconds(20));
    add(LEASE_END); // not sent
    store.apply(List.of(Updates.success(done.id(), "1")), NOW);
    store.apply(List.of(Updates.started(runs.id(), 1)), NOW.plusSeconds(1));

    assertThat(other.silent("q", NOW.plusSeconds(10), 10))
        .containsExactly(
            new Silent(waits.id(), waits.id(), NOW, false),
            new Silent(runs.id(), runs.id(), NOW.plusSeconds(1), false));
    assertThat(other.silent("q", NOW.plusSeconds(10), 1))
        .extracting(Silent::id)
        .containsExactly(waits.id());
    assertThat(other.silent("q", NOW.plusSeconds(30), 9))
        .extracting(Silent::id)
        .containsExactly(waits.id(), runs.id(), recent.id());
    assertThat(other.silent("another", NOW.plusSeconds(30), 9)).isEmpty();
  }

  @Test
  void whatIsLostIsPublishedAgain() {
    StoredTask lost = sent(NOW);
    StoredTask heardOf = sent(NOW);
    StoredTask done = sent(NOW);
    List<Silent> silent = store.silent("q", NOW.plusSeconds(10), 10);
    store.apply(
        List.of(Updates.started(heardOf.id(), 1), Updates.success(done.id(), "1")),
        NOW.plusSeconds(1));

    assertThat(other.republish(silent, NOW.plusSeconds(10))).containsExactly(lost.id());
    assertThat(store.republish(silent, NOW.plusSeconds(11))).as("once").isEmpty();

    assertThat(claimed(store.claimDue(NOW.plusSeconds(10), NOW.plusSeconds(20), 10, Set.of())))
        .containsExactly(lost.id());
  }

  @Test
  void whatWasCancelledWhileItRanAndIsLostIsRevoked() {
    StoredTask task = sent(NOW);
    store.apply(List.of(Updates.started(task.id(), 1)), NOW);
    store.cancel(task.id(), NOW);

    assertThat(store.republish(store.silent("q", NOW.plusSeconds(10), 10), NOW)).isEmpty();

    assertThat(store.find(task.id())).get().returns(TaskState.REVOKED, StoredTask::state);
  }

  // --- results ---------------------------------------------------------------------------------

  @Test
  void newsOfABatchAreWorkedInInTheirOrder() {
    StoredTask one = add(LEASE_END);
    StoredTask two = add(LEASE_END);

    Applied applied =
        store.apply(
            List.of(
                Updates.started(one.id(), 1),
                Updates.started(two.id(), 1),
                Updates.success(one.id(), "{\"a\":[1]}"),
                Updates.success(id(), "1")),
            NOW);

    assertThat(applied.unknown()).isEqualTo(1);
    assertThat(applied.late()).isEmpty();
    assertThat(applied.tasks())
        .extracting(StoredTask::state)
        .containsExactly(TaskState.SUCCEEDED, TaskState.STARTED);
    assertThat(other.findAll(ids(one, two))).containsExactlyInAnyOrderElementsOf(applied.tasks());
    assertThat(other.find(one.id())).get().returns("{\"a\":[1]}", StoredTask::result);
  }

  @Test
  void newsTakeATaskOutOfTheOutbox() {
    StoredTask task = add(NOW);

    store.apply(List.of(Updates.started(task.id(), 1)), NOW);

    assertThat(store.claimDue(NOW, LEASE_END, 10, Set.of())).isEmpty();
  }

  @Test
  void newsOfAFinishedTaskAreLate() {
    StoredTask task = add(LEASE_END);
    store.apply(List.of(Updates.success(task.id(), "1")), NOW);

    Applied applied =
        other.apply(
            List.of(Updates.failure(task.id(), "late"), Updates.started(task.id(), 2)), NOW);

    assertThat(applied.tasks()).isEmpty();
    assertThat(applied.late()).extracting(StoredTask::id).containsExactly(task.id());
    assertThat(store.find(task.id())).get().returns("1", StoredTask::result);
  }

  @Test
  void anErrorIsKeptWhole() {
    StoredTask task = add(LEASE_END);
    TaskError error = new TaskError("E", "m".repeat(5000) + "\0", "t".repeat(50_000));
    store.apply(
        List.of(
            new TaskUpdate(
                task.id(),
                0,
                TaskStatus.FAILURE,
                null,
                error,
                "w",
                1,
                NOW,
                NOW.plusSeconds(1),
                TaskUpdate.Extras.NONE)),
        NOW);

    assertThat(other.find(task.id()))
        .get()
        .returns(NOW, StoredTask::startedAt)
        .returns(NOW, StoredTask::finishedAt)
        .extracting(StoredTask::error)
        .isEqualTo(new TaskError("E", "m".repeat(5000) + "\uFFFD", "t".repeat(50_000)));
  }

  @Test
  void aFailedTaskIsPublishedAgainWhenItsRetryIsDue() {
    StoredTask task = addRetryable();
    store.sent(List.of(new Lease(task.id(), LEASE_END)), NOW);

    Applied applied =
        store.apply(
            List.of(Updates.started(task.id(), 1), Updates.failure(task.id(), "no", 1)), NOW);

    Instant dueAt = applied.tasks().get(0).dueAt();
    assertThat(dueAt).isBetween(NOW.plusMillis(800), NOW.plusMillis(1200));
    assertThat(store.silent("q", NOW.plusSeconds(100), 10)).isEmpty();
    assertThat(store.claimDue(dueAt.minusMillis(1), LEASE_END, 10, Set.of())).isEmpty();
    List<Claim> claims = store.claimDue(dueAt, LEASE_END, 10, Set.of());
    assertThat(claims).extracting(claim -> claim.task().attempts()).containsExactly(1);

    store.sent(List.of(claims.get(0).lease()), dueAt);
    assertThat(store.find(task.id()))
        .get()
        .returns(TaskState.RETRYING, StoredTask::state)
        .returns(null, StoredTask::dueAt);
  }

  @Test
  void attemptsAreToldInTheirOrder() {
    StoredTask task = addRetryable();
    store.apply(
        List.of(
            Updates.started(task.id(), 1),
            Updates.started(task.id(), 2), // the first one's worker was lost
            Updates.failure(task.id(), "no", 2)),
        NOW);
    assertThat(store.attempts(store.find(task.id()).orElseThrow()))
        .containsExactly(
            new Attempt(
                1, "w1", NOW, null, null, null, null,
                null), // a start without a time is dated on arrival
            new Attempt(2, "w2", NOW, NOW, "IllegalStateException", "no", null, null));

    store.apply(List.of(Updates.started(task.id(), 3)), NOW);
    store.apply(List.of(Updates.failure(task.id(), "no", 2)), NOW);
    assertThat(store.attempts(store.find(task.id()).orElseThrow()))
        .hasSize(3)
        .endsWith(new Attempt(3, "w3", NOW, null, null, null, null, null));

    store.apply(List.of(Updates.success(task.id(), "1", 3)), NOW.plusSeconds(1));
    assertThat(store.attempts(store.find(task.id()).orElseThrow()))
        .endsWith(new Attempt(3, "w3", NOW, NOW.plusSeconds(1), null, null, null, null));
  }

  @Test
  void twoProducersThatApplyTheSameNewsAgree() throws Exception {
    List<StoredTask> tasks = IntStream.range(0, 40).mapToObj(i -> add(LEASE_END)).toList();
    List<TaskUpdate> updates = new ArrayList<>();
    tasks.forEach(task -> updates.add(Updates.started(task.id(), 1)));
    tasks.forEach(task -> updates.add(Updates.success(task.id(), "1")));
    CountDownLatch begin = new CountDownLatch(1);

    List<Applied> applied =
        together(
            8,
            i -> {
              List<TaskUpdate> mine = new ArrayList<>(updates);
              java.util.Collections.rotate(mine, i * 7);
              begin.await();
              return (i % 2 == 0 ? store : other).apply(mine, NOW);
            },
            begin);

    assertThat(store.findAll(tasks.stream().map(StoredTask::id).toList()))
        .extracting(StoredTask::state)
        .containsOnly(TaskState.SUCCEEDED);
    assertThat(
            applied.stream()
                .flatMap(a -> a.tasks().stream())
                .filter(task -> task.state().isFinished()))
        .as("each was finished once")
        .hasSize(40);
  }

  // --- cancelling ------------------------------------------------------------------------------

  @Test
  void whatHasNotBegunIsCancelledForGood() {
    StoredTask task = add(NOW);

    Cancelled cancelled = store.cancel(task.id(), NOW).orElseThrow();

    assertThat(cancelled.ended()).isTrue();
    assertThat(cancelled.requested()).isFalse();
    assertThat(cancelled.task())
        .returns(TaskState.REVOKED, StoredTask::state)
        .returns(NOW, StoredTask::finishedAt)
        .returns(new TaskError("TaskRevokedError", "cancelled", null), StoredTask::error);
    assertThat(other.find(task.id())).contains(cancelled.task());
    assertThat(store.claimDue(NOW, LEASE_END, 10, Set.of())).isEmpty();
    assertThat(store.cancel(task.id(), NOW))
        .contains(new Cancelled(cancelled.task(), false, false));
    assertThat(store.apply(List.of(Updates.success(task.id(), "1")), NOW).late())
        .extracting(StoredTask::id)
        .containsExactly(task.id());
  }

  @Test
  void aCancelledCallThatHasOnlyJoinedABatchLosesTheAttemptOfItsLateStart() {
    UUID id = add(LEASE_END).id();
    store.cancel(id, NOW);
    TaskUpdate revoked = Updates.revoked(id, "revoked");
    TaskUpdate unrun =
        new TaskUpdate(
            id, 0, revoked.status(), null, revoked.error(), "w1", 1, NOW, NOW, revoked.extras());

    store.apply(List.of(Updates.started(id, 1), unrun, unrun), NOW);

    assertThat(other.find(id).orElseThrow())
        .returns(0, StoredTask::attempts)
        .returns(null, StoredTask::startedAt);
  }

  @Test
  void aCancelledTaskThatRanAnywayStaysRevokedAndShowsItsAttempt() {
    UUID id = add(LEASE_END).id();
    StoredTask cancelled = store.cancel(id, NOW).orElseThrow().task();
    store.apply(List.of(Updates.revoked(id, "before its start")), NOW);
    assertThat(other.find(id)).contains(cancelled);

    store.apply(List.of(Updates.started(id, 1), Updates.success(id, "1")), NOW.plusSeconds(1));

    assertThat(other.find(id).orElseThrow())
        .returns(TaskState.REVOKED, StoredTask::state)
        .returns(1, StoredTask::attempts)
        .returns("w1", StoredTask::worker)
        .returns(NOW, StoredTask::startedAt)
        .returns(NOW, StoredTask::finishedAt)
        .returns(null, StoredTask::result);
  }

  @Test
  void whatRunsIsToBeStoppedByItsWorkerAndNotRetried() {
    StoredTask task = addRetryable();
    store.apply(List.of(Updates.started(task.id(), 1)), NOW);

    Cancelled cancelled = other.cancel(task.id(), NOW).orElseThrow();

    assertThat(cancelled.ended()).isFalse();
    assertThat(cancelled.requested()).isTrue();
    assertThat(cancelled.task().state()).isEqualTo(TaskState.STARTED);
    store.apply(List.of(Updates.failure(task.id(), "interrupted", 1)), NOW);
    assertThat(store.find(task.id())).get().returns(TaskState.FAILED, StoredTask::state);
  }

  // --- reading ---------------------------------------------------------------------------------

  @Test
  void aSearchChecksEveryKindOfCondition() {
    StoredTask failed = add(LEASE_END);
    StoredTask queued = add(LEASE_END);
    store.apply(List.of(Updates.failure(failed.id(), "broken", 1)), NOW);

    assertThat(found(new Condition(Field.TASK, false, List.of(new Text("*"))))).hasSize(2);
    assertThat(found(new Condition(Field.TASK, false, List.of(new Text("_"), new Text("%")))))
        .isEmpty();
    assertThat(found(new Condition(Field.ID, false, List.of(new Id(failed.id())))))
        .containsExactly(failed.id());
    assertThat(found(new Condition(Field.ERROR, true, List.of(new Text("*")))))
        .containsExactly(queued.id());
    assertThat(found(new Condition(Field.SUBMITTED, false, List.of(new Time(true, Instant.EPOCH)))))
        .hasSize(2);
    assertThat(
            found(new Condition(Field.SUBMITTED, false, List.of(new Time(false, Instant.EPOCH)))))
        .isEmpty();
    assertThat(
            found(new Condition(Field.RUN, false, List.of(new Length(true, Duration.ofDays(1))))))
        .isEmpty();
    assertThat(
            found(new Condition(Field.WAIT, false, List.of(new Length(true, Duration.ofDays(1))))))
        .isEmpty();
    assertThat(
            found(
                new Condition(
                    Field.TRACE, false, List.of(TaskFilter.TextRange.ofTrace("0".repeat(32))))))
        .isEmpty();
    assertThat(found(new Condition(Field.ATTEMPTS, false, List.of(new Numbers(1, 9)))))
        .containsExactly(failed.id());
  }

  @Test
  void aListHasTheBeginningOfTheArguments() {
    StoredTask small = labelled();
    StoredTask large = labelled();
    store.add(
        List.of(
            new NewRow(small, "[1]", "{\"k\":2}", null, true, null),
            new NewRow(large, "[" + "7".repeat(300) + "]", "{}", null, true, null)));

    Map<UUID, String> brief = arguments.of(List.of(small.id(), large.id(), id()));

    assertThat(brief).hasSize(2).containsEntry(small.id(), "[1] {\"k\":2}");
    assertThat(brief.get(large.id())).startsWith("[777").hasSize(100);
  }

  @Test
  void aRangeNeedsBothOfItsLimits() {
    StoredTask task = add(LEASE_END);

    assertThat(found(submittedWithinAMinuteFrom(NOW.minusSeconds(30)))).containsExactly(task.id());
    assertThat(found(submittedWithinAMinuteFrom(NOW.minusSeconds(90)))).isEmpty();
  }

  private static Condition submittedWithinAMinuteFrom(Instant from) {
    return new Condition(
        Field.SUBMITTED,
        false,
        List.of(
            new TaskFilter.Both(
                new TaskFilter.Time(true, from),
                new TaskFilter.Time(false, from.plusSeconds(60)))));
  }

  @Test
  void aSearchReadsArguments() {
    StoredTask task = add(LEASE_END);

    assertThat(found(argument(Field.KWARGS, false, "1", "k"))).containsExactly(task.id());
    assertThat(found(argument(Field.KWARGS, true, "1", "k"))).isEmpty();
    assertThat(found(argument(Field.KWARGS, false, "1", "k", "more"))).isEmpty();
    assertThat(found(argument(Field.ARGS, false, "1", "k"))).isEmpty();
    assertThat(found(argument(Field.ARGS, true, "1", "99"))).containsExactly(task.id());
  }

  @Test
  void aSearchFindsNumbersByTheirValues() {
    StoredTask task = task();
    String args = "[19.90,12345678.5,0.0001,1234567890.123456789012,7,\"007\",\"a@example.org\"]";
    store.add(List.of(new NewRow(task, args, "{}", LEASE_END, true, null)));

    assertThat(
            List.of(
                "0:19.90",
                "0:19.9",
                "1:12345678.5",
                "2:0.0001",
                "2:1e-4",
                "3:1234567890.123456789012",
                "4:7.0",
                "4:>6.5",
                "4:9..7",
                "5:007",
                "6:*@example.org"))
        .allSatisfy(term -> assertThat(withArgument(term)).containsExactly(task.id()));
    assertThat(List.of("3:1234567890.123456789013", "4:>7", "4:8..9", "5:7"))
        .allSatisfy(term -> assertThat(withArgument(term)).isEmpty());
  }

  private List<UUID> withArgument(String term) {
    return found(argument(Field.ARGS, false, term.substring(2), term.substring(0, 1)));
  }

  @Test
  void aSearchForArgumentsKeepsToItsGroup() {
    StoredTask other = add(LEASE_END);
    UUID group = sealedGroup(25);

    assertThat(ofGroup(group, argument(Field.ARGS, false, "the quick brown fox", "0"))).hasSize(3);
    assertThat(ofGroup(group, argument(Field.ARGS, false, "2", "0"))).isEmpty();
    assertThat(ofGroup(group, argument(Field.ARGS, true, "2", "0"))).doesNotContain(other.id());
  }

  private List<UUID> ofGroup(UUID group, Condition condition) {
    TaskFilter filter = new TaskFilter(List.of(condition));
    return listed(new TaskQuery(Set.of(), null, null, group, filter, null, 10));
  }

  private static Condition argument(Field field, boolean isNegated, String value, String... path) {
    return new Condition(field, isNegated, List.of(new TaskFilter.Argument(List.of(path), value)));
  }

  private List<UUID> found(Condition condition) {
    TaskFilter filter = new TaskFilter(List.of(condition));
    return listed(new TaskQuery(Set.of(), null, null, null, filter, null, 10));
  }

  @Test
  void countsStopAtTheirLimit() {
    add(LEASE_END);
    add(LEASE_END);
    add(LEASE_END);

    // MySQL's estimate of the rest is always fresh.
    int max = store.database.dialect() == Dialect.MYSQL ? Integer.MAX_VALUE : 2;
    assertThat(store.counts(2))
        .hasEntrySatisfying(TaskState.QUEUED, count -> assertThat(count).isBetween(2, max))
        .containsEntry(TaskState.FAILED, 0);
  }

  @Test
  void tasksAreListedNewestFirst() {
    StoredTask first = add(LEASE_END);
    StoredTask second = add(LEASE_END);
    StoredTask third = add(LEASE_END);
    store.apply(List.of(Updates.success(second.id(), "\"long\"")), NOW);

    assertThat(listed(query(Set.of()))).containsExactly(third.id(), second.id(), first.id());
    assertThat(
            listed(new TaskQuery(Set.of(), null, null, null, TaskFilter.ALL, Place.of(third), 1)))
        .containsExactly(second.id());
    assertThat(listed(query(Set.of(TaskState.QUEUED)))).containsExactly(third.id(), first.id());
    assertThat(listed(query(Set.of(TaskState.QUEUED, TaskState.SUCCEEDED, TaskState.FAILED))))
        .containsExactly(third.id(), second.id(), first.id());
    assertThat(
            listed(
                new TaskQuery(
                    Set.of(TaskState.QUEUED), "t", "q", null, TaskFilter.ALL, Place.of(third), 10)))
        .containsExactly(first.id());
    assertThat(listed(new TaskQuery(Set.of(), "other", null, null, TaskFilter.ALL, null, 10)))
        .isEmpty();
    assertThat(listed(new TaskQuery(Set.of(), null, "other", null, TaskFilter.ALL, null, 10)))
        .isEmpty();
    assertThat(store.list(query(Set.of(TaskState.SUCCEEDED))).tasks())
        .extracting(StoredTask::result)
        .containsOnlyNulls();
  }

  // --- groups ----------------------------------------------------------------------------------

  @Test
  void nothingOfAGroupIsPublishedBeforeItIsSealed() {
    UUID group = openGroup(25);

    assertThat(store.findGroup(group)).isEmpty();
    assertThat(store.listGroups(null, 10)).isEmpty();
    assertThat(store.claimDue(NOW, LEASE_END, 10, Set.of())).isEmpty();

    assertThat(store.sealGroup(group, 25, null, NOW)).isNull();

    assertThat(other.findGroup(group))
        .get()
        .returns(25, TaskGroup::items)
        .returns(10, TaskGroup::chunkSize)
        .returns(NOW, TaskGroup::submittedAt)
        .returns(false, TaskGroup::isFinished);
    assertThat(store.claimDue(NOW, LEASE_END, 10, Set.of()))
        .extracting(claim -> claim.task().part().first())
        .containsExactlyInAnyOrder(0, 10, 20);
    assertThat(store.claimDue(NOW, LEASE_END, 10, Set.of())).isEmpty();
  }

  @Test
  void thePartsOfAGroupWhoseProducerDiedArePublishedByAnother() {
    UUID group = openGroup(25);
    store.sealGroup(group, 25, null, NOW);
    undoRelease(group);
    assertThat(other.claimDue(NOW, LEASE_END, 10, Set.of())).isEmpty();

    Instant later = NOW.plusSeconds(5);
    assertThat(other.claimDue(later, later.plus(LEASE), 10, Set.of())).hasSize(3);
    assertThat(other.claimDue(later, later.plus(LEASE), 10, Set.of())).isEmpty();
  }

  @Test
  void aGroupTellsHowFarItIs() {
    UUID group = sealedGroup(25);
    List<StoredTask> parts = store.parts(group, 0, 10);
    assertThat(parts).extracting(part -> part.part().first()).containsExactly(0, 10, 20);

    store.apply(
        List.of(
            chunk(parts.get(0), TaskStatus.SUCCESS, list(10)),
            chunk(parts.get(1), TaskStatus.FAILURE, list(3)),
            chunk(parts.get(2), TaskStatus.STARTED, null)),
        NOW);

    assertThat(store.findGroup(group))
        .get()
        .returns(14, TaskGroup::done)
        .returns(1, TaskGroup::failed)
        .returns(null, TaskGroup::finishedAt)
        .extracting(TaskGroup::parts)
        .isEqualTo(
            java.util.Map.of(TaskState.SUCCEEDED, 1, TaskState.QUEUED, 1, TaskState.STARTED, 1));

    store.apply(
        List.of(
            Updates.of(chunk(parts.get(1), TaskStatus.SUCCESS, list(6)), 1),
            chunk(parts.get(2), TaskStatus.REVOKED, null)),
        NOW.plusSeconds(3));
    assertThat(store.findGroup(group))
        .get()
        .returns(25, TaskGroup::done)
        .returns(6, TaskGroup::failed)
        .returns(NOW.plusSeconds(3), TaskGroup::finishedAt);
  }

  @Test
  void whatIsLeftOfAChunkIsPublishedAtOnce() {
    UUID group = sealedGroup(10);
    StoredTask part = store.parts(group, 0, 1).get(0);
    store.claimDue(NOW, LEASE_END, 10, Set.of());

    Applied applied = store.apply(List.of(chunk(part, TaskStatus.FAILURE, list(3))), NOW);

    assertThat(applied.tasks().get(0).dueAt()).isNull();
    assertThat(store.find(part.id())).contains(applied.tasks().get(0));
    assertThat(store.claimDue(NOW, LEASE_END, 10, Set.of()))
        .singleElement()
        .returns(ARGS, Claim::args)
        .extracting(claim -> claim.task().part())
        .isEqualTo(new GroupPart(group, 0, 10, 4, 1, 1, false));
    assertThat(StoreIds.generation(StoreIds.inMessage(part.id(), 1))).isEqualTo(1);
  }

  @Test
  void partsAreReadFromAnItemOn() {
    UUID group = sealedGroup(35);

    assertThat(firsts(group, 0, 2)).containsExactly(0, 10);
    assertThat(firsts(group, 9, 1)).containsExactly(0);
    assertThat(firsts(group, 10, 1)).containsExactly(10);
    assertThat(firsts(group, 34, 5)).containsExactly(30);
    assertThat(firsts(group, 35, 5)).isEmpty();
    assertThat(
            listed(
                new TaskQuery(
                    Set.of(TaskState.QUEUED), null, null, group, TaskFilter.ALL, null, 10)))
        .hasSize(4);
  }

  @Test
  void aGroupWithoutItemsIsFinishedAtOnce() {
    UUID group = id();
    store.openGroup(group, "t", "q", 10, NOW);
    store.sealGroup(group, 0, null, NOW.plusSeconds(1));

    assertThat(store.findGroup(group))
        .get()
        .returns(true, TaskGroup::isFinished)
        .returns(NOW.plusSeconds(1), TaskGroup::finishedAt);
  }

  @Test
  void theSameKeyFindsTheEarlierGroup() {
    UUID first = openGroup(25);
    Idempotency key = new Idempotency("key", "print");
    assertThat(store.sealGroup(first, 25, key, NOW)).isNull();

    UUID second = openGroup(25);
    assertThat(other.sealGroup(second, 25, key, NOW)).isEqualTo(new EarlierGroup("print", first));

    assertThat(store.findGroup(second)).isEmpty();
    assertThat(store.parts(second, 0, 10)).isEmpty();
    assertThat(store.findGroup(first)).isPresent();
    assertThat(store.add(List.of(row(task(), LEASE_END, false, "key"))))
        .containsExactly(new Earlier("print", first, null, true));
  }

  @Test
  void aGroupThatIsDroppedLeavesNothing() {
    UUID group = openGroup(25);

    store.dropGroup(group);

    assertThat(store.parts(group, 0, 10)).isEmpty();
    assertThat(store.findGroup(group)).isEmpty();
    assertThat(store.claimDue(NOW.plusSeconds(60), NOW.plusSeconds(70), 10, Set.of())).isEmpty();
  }

  @Test
  void whatIsSealedCannotBeDropped() {
    UUID group = sealedGroup(25);

    store.dropGroup(group);

    assertThat(store.findGroup(group)).isPresent();
    assertThat(store.parts(group, 0, 10)).hasSize(3);
  }

  @Test
  void groupsAreListedNewestFirst() {
    UUID first = sealedGroup(5);
    UUID second = sealedGroup(15);

    assertThat(store.listGroups(null, 10)).extracting(TaskGroup::id).containsExactly(second, first);
    assertThat(store.listGroups(null, 1)).extracting(TaskGroup::id).containsExactly(second);
    assertThat(store.listGroups(second, 10))
        .singleElement()
        .returns(first, TaskGroup::id)
        .returns(java.util.Map.of(TaskState.QUEUED, 1), TaskGroup::parts);
  }

  @Test
  void cancellingAGroupEndsItsParts() {
    UUID group = sealedGroup(35);
    List<StoredTask> parts = store.parts(group, 0, 10);
    store.apply(
        List.of(
            chunk(parts.get(0), TaskStatus.SUCCESS, list(10)),
            chunk(parts.get(1), TaskStatus.STARTED, null)),
        NOW);

    List<Cancelled> cancelled = store.cancelGroup(group, NOW);

    assertThat(cancelled).hasSize(3);
    assertThat(cancelled)
        .filteredOn(Cancelled::requested)
        .singleElement()
        .returns(parts.get(1).id(), part -> part.task().id());
    assertThat(cancelled).filteredOn(Cancelled::ended).hasSize(2);
    assertThat(store.claimDue(NOW, LEASE_END, 10, Set.of())).isEmpty();
    store.apply(List.of(chunk(parts.get(1), TaskStatus.REVOKED, null)), NOW);
    assertThat(store.findGroup(group)).get().returns(true, TaskGroup::isFinished);
  }

  @Test
  void aPartThatRanBeforeItsCancellationWasKnownKeepsItsValuesOnce() {
    UUID group = sealedGroup(31);
    List<StoredTask> parts = store.parts(group, 0, 10);
    store.cancelGroup(group, NOW);
    List<TaskUpdate> late =
        List.of(
            chunk(parts.get(0), TaskStatus.STARTED, null),
            chunk(parts.get(0), TaskStatus.SUCCESS, list(10)),
            chunk(parts.get(1), TaskStatus.REVOKED, list(3)),
            chunk(parts.get(1), TaskStatus.REVOKED, list(3)),
            chunk(parts.get(2), TaskStatus.FAILURE, list(2)),
            chunk(parts.get(3), TaskStatus.SUCCESS, "7"));

    store.apply(late, NOW);
    store.apply(late, NOW);

    assertThat(store.parts(group, 0, 10))
        .allMatch(part -> part.state() == TaskState.REVOKED)
        .extracting(part -> part.result() == null ? null : ItemOutcomes.asResult(part.result()))
        .containsExactly(list(10), list(3), list(2), "7");
    assertThat(store.findGroup(group)).get().returns(15, TaskGroup::failed);
  }

  @Test
  void aTaskKeepsTheNewestTenLogsOfItsAttempts() {
    StoredTask task =
        StoredTask.submitted(
            id(), "t", "q", new TaskOptions(null, null, null, null, null, 20), NOW, null);
    store.add(List.of(row(task)));
    for (int attempt = 1; attempt <= 12; attempt++) {
      store.apply(List.of(logged(task, attempt), logged(task, attempt)), NOW);
    }
    store.apply(List.of(Updates.success(task.id(), "1", 13)), NOW);

    assertThat(store.log(task, 2)).isEmpty();
    assertThat(store.log(task, 3)).contains("[3]");
    assertThat(store.log(task, 12)).contains("[12]");
    assertThat(store.finishedBytes()).isEqualTo(argumentsOf(task) + 1 + 7 * 3 + 3 * 4);

    store.removeContents(1, 1);
    assertThat(store.log(task, 12)).isEmpty();
  }

  @Test
  void logsThatArriveTogetherAllCountAsContents() {
    TaskOptions once = new TaskOptions(null, null, null, null, null, 0);
    StoredTask one = StoredTask.submitted(id(), "t", "q", once, NOW, null);
    StoredTask two = StoredTask.submitted(id(), "t", "q", once, NOW, null);
    StoredTask alone = StoredTask.submitted(id(), "t", "q", once, NOW, null);
    store.add(List.of(row(one), row(two), row(alone)));
    store.apply(List.of(logged(alone, 1)), NOW);
    long each = store.finishedBytes();

    store.apply(List.of(logged(one, 1), logged(two, 1)), NOW);

    assertThat(store.finishedBytes()).isEqualTo(3 * each);
  }

  @Test
  void theLogOfAFailedItemStaysWhenTheOtherItemsAreSentAgain() {
    StoredTask part = store.parts(sealedGroup(10), 0, 1).get(0);
    TaskUpdate failure = logged(part, 1, list(3));

    store.apply(List.of(failure), NOW);

    StoredTask later = store.find(part.id()).orElseThrow();
    assertThat(later.generation()).isGreaterThan(part.generation());
    assertThat(store.log(later, 1)).contains("[1]");
  }

  private static TaskUpdate logged(StoredTask task, int attempt) {
    return logged(task, attempt, null);
  }

  private static TaskUpdate logged(StoredTask task, int attempt, @Nullable String done) {
    TaskError error = new TaskError("E", "no", null);
    TaskUpdate.Extras log = new TaskUpdate.Extras(null, "[" + attempt + "]", false);
    return new TaskUpdate(
        task.id(),
        task.generation(),
        TaskStatus.FAILURE,
        done,
        error,
        "w",
        attempt,
        null,
        null,
        log);
  }

  // --- retention -------------------------------------------------------------------------------

  private void resolve(StoredTask failed) {
    String error = errors.ofTask(failed.id(), NOW).orElseThrow().fingerprint().id();
    errors.decide(error, Status.RESOLVED, null);
  }

  @Test
  void whatFinishedLongAgoIsForgotten() {
    StoredTask old = task();
    store.add(List.of(row(old, LEASE_END, true, "key")));
    StoredTask recent = add(LEASE_END);
    StoredTask unfinished = add(LEASE_END);
    store.apply(List.of(Updates.started(old.id(), 1), Updates.started(old.id(), 2)), NOW);
    store.apply(List.of(logged(old, 2)), NOW);
    assertThat(store.log(old, 2)).isPresent();
    store.apply(List.of(Updates.success(recent.id(), "1")), NOW.plusSeconds(10));
    resolve(old);

    assertThat(other.prune(NOW.plusSeconds(5), NOW, 100)).isEqualTo(1);

    assertThat(store.find(old.id())).isEmpty();
    assertThat(store.attempts(old)).isEmpty();
    assertThat(store.log(old, 2)).isEmpty();
    assertThat(store.find(recent.id())).isPresent();
    assertThat(store.find(unfinished.id())).isPresent();
    assertThat(store.add(List.of(row(task(), LEASE_END, true, "key"))))
        .as("its key is free again")
        .containsExactly((Earlier) null);
  }

  @Test
  void whatTheOldestFinishedTasksKeepIsRemovedAndTheirEndStays() {
    StoredTask oldest = add(LEASE_END);
    StoredTask failed = add(LEASE_END);
    StoredTask latest = add(LEASE_END);
    add(LEASE_END); // is not finished, and keeps all it has
    long arguments = argumentsOf(oldest);
    store.apply(List.of(Updates.success(oldest.id(), "\"\u00fc\"")), NOW);
    store.apply(List.of(Updates.failure(failed.id(), "planned")), NOW.plusSeconds(1));
    store.apply(List.of(Updates.success(latest.id(), "[1,2]")), NOW.plusSeconds(2));
    long all = store.finishedBytes();
    assertThat(all).isGreaterThanOrEqualTo(3 * arguments + 4 + 5);

    assertThat(store.removeContents(1, 100)).isEqualTo(new Removed(1, arguments + 4));

    assertThat(store.finishedBytes()).isEqualTo(all - arguments - 4);
    StoredTask removed = store.find(oldest.id()).orElseThrow();
    assertThat(removed.state()).isEqualTo(TaskState.SUCCEEDED);
    assertThat(removed.finishedAt()).isEqualTo(NOW);
    assertThat(removed.result()).isNull();
    assertThat(store.content(oldest.id())).isEmpty();
    assertThat(store.find(latest.id()).orElseThrow().result()).isEqualTo("[1,2]");

    assertThat(other.removeContents(Long.MAX_VALUE, 100).tasks()).isOne();
    assertThat(store.content(failed.id())).as("while its failure is open").isPresent();
    resolve(failed);
    other.finishedBytes(); // a count precedes each removal
    assertThat(other.removeContents(Long.MAX_VALUE, 100).tasks()).isOne();
    assertThat(store.find(failed.id()).orElseThrow().error()).isNotNull();
    assertThat(store.finishedBytes()).isZero();
    assertThat(store.removeContents(1, 100)).isEqualTo(new Removed(0, 0));
  }

  @Test
  void aLargeStoreIsCountedInSlicesAndEmptiedFromWhereContentsBegin() {
    List<StoredTask> tasks = IntStream.range(0, 9).mapToObj(i -> add(LEASE_END)).toList();
    long each = argumentsOf(tasks.get(0)) + 1;
    for (int i = 0; i < tasks.size(); i++) { // three end at each time
      store.apply(List.of(Updates.success(tasks.get(i).id(), "1")), NOW.plusSeconds(i / 3));
    }
    Database own = new Database(database);
    Retention sliced = new Retention(own, new AfterCommit(), 2);

    for (int left = tasks.size(); left > 0; left--) {
      assertThat(sliced.finishedBytes()).isEqualTo(left * each);
      assertThat(own.write(() -> sliced.removeContents(1, 1))).isEqualTo(new Removed(1, each));
    }
    assertThat(sliced.finishedBytes()).isZero();
  }

  @Test
  void aBatchKeepsEachTextAndTimeAsASingleTaskDoes() {
    List<String> texts = List.of("NULL", "", "{a,b}", "\"\\\\'; --", " ?, %s \u00fc\ud83d\ude00\n");
    List<Instant> times =
        List.of(
            NOW, Instant.parse("2027-01-01T00:00:00Z"), Instant.parse("+10000-01-01T00:00:00Z"));
    List<StoredTask> tasks =
        IntStream.range(0, texts.size())
            .mapToObj(i ->
                StoredTask.submitted(
                    id(),
                    texts.get(i),
                    "q",
                    new TaskOptions(
                        i == 0 ? null : i,
                        null,
                        i < times.size() ? times.get(i) : null,
                        null,
                        null,
                        0),
                    NOW,
                    null))
            .toList();

    store.add(
        tasks.stream()
            .map(task -> new NewRow(task, task.task(), "{}", LEASE_END, true, null))
            .toList());
    assertThat(store.findAll(tasks.stream().map(StoredTask::id).toList()))
        .containsExactlyInAnyOrderElementsOf(tasks);
    store.apply(tasks.stream().map(task -> Updates.success(task.id(), task.task())).toList(), NOW);

    for (StoredTask task : tasks) {
      assertThat(store.content(task.id()).orElseThrow().args()).isEqualTo(task.task());
      assertThat(store.find(task.id()).orElseThrow().result()).isEqualTo(task.task());
    }
  }

  private long argumentsOf(StoredTask task) {
    Content content = store.content(task.id()).orElseThrow();
    return content.args().length() + content.kwargs().length();
  }

  @Test
  void allOldGroupsAreForgottenAtOnceAlsoBehindUnfinishedOnes() {
    List<UUID> unfinished = IntStream.range(0, 3).mapToObj(i -> sealedGroup(1)).toList();
    for (int i = 0; i < 30; i++) {
      store.cancelGroup(sealedGroup(20), NOW);
    }
    sealedGroup(0);

    assertThat(store.prune(NOW.plusSeconds(5), NOW, 50)).isEqualTo(50);
    assertThat(store.prune(NOW.plusSeconds(5), NOW, 50)).isEqualTo(10);

    assertThat(store.listGroups(null, 100))
        .extracting(TaskGroup::id)
        .containsExactlyInAnyOrderElementsOf(unfinished);
    assertThat(new StoreSql(database).list("select id from task_group", UUID.class)).hasSize(3);
  }

  @Test
  void aLockedRowOrErrorHoldsUpNoOtherReply() throws SQLException {
    store.apply(List.of(Updates.failure(sent(NOW).id(), "no")), NOW);
    StoredTask locked = sent(NOW);
    StoredTask free = sent(NOW);
    List<TaskUpdate> replies =
        List.of(Updates.success(locked.id(), "1"), Updates.failure(free.id(), "no"));

    try (Connection holder = locking(locked);
        Statement statement = holder.createStatement()) {
      statement.execute("select fingerprint from " + table("error_group") + " for update");
      Applied applied = store.apply(replies, NOW.plusSeconds(9));

      assertThat(applied.tasks()).extracting(StoredTask::id).containsExactly(free.id());
      assertThat(applied.unknown()).isZero();
      holder.rollback();
    }

    assertThat(store.apply(replies, NOW.plusSeconds(9)).tasks())
        .extracting(StoredTask::id)
        .containsExactly(locked.id());
  }

  @Test
  void aLockedRowDoesNotLetOtherTasksBePublishedTwice() throws SQLException {
    StoredTask locked = add(LEASE_END);
    StoredTask free = add(LEASE_END);

    try (Connection holder = locking(locked)) {
      store.sent(List.of(new Lease(locked.id(), LEASE_END), new Lease(free.id(), LEASE_END)), NOW);
      holder.rollback();
    }

    assertThat(claimed(store.claimDue(LEASE_END, LEASE_END.plus(LEASE), 10, Set.of())))
        .containsExactly(locked.id());
  }

  @Test
  void aLockedRowKeepsNoOtherLeaseFromItsRenewal() throws SQLException {
    Lease locked = new Lease(add(LEASE_END).id(), LEASE_END);
    Lease free = new Lease(add(LEASE_END).id(), LEASE_END);

    try (Connection holder = locking(store.find(locked.id()).orElseThrow())) {
      assertThat(store.renew(List.of(locked, free), LEASE_END.plus(LEASE)))
          .containsExactly(new Lease(free.id(), LEASE_END.plus(LEASE)));
      holder.rollback();
    }
  }

  private String table(String name) {
    return store.database.dialect() == Dialect.MYSQL ? "warren_" + name : name;
  }

  private Connection locking(StoredTask task) throws SQLException {
    Connection holder = database.getConnection();
    holder.setAutoCommit(false);
    try (Statement statement = holder.createStatement()) {
      statement.execute(
          "select id from %s where id = '%s' for update".formatted(table("task"), task.id()));
    }
    return holder;
  }

  @Test
  void noMoreIsForgottenAtATimeThanIsSaid() {
    for (int i = 0; i < 5; i++) {
      store.apply(List.of(Updates.success(add(LEASE_END).id(), "1")), NOW);
    }

    assertThat(store.prune(NOW.plusSeconds(5), NOW, 3)).isEqualTo(3);
    assertThat(store.prune(NOW.plusSeconds(5), NOW, 3)).isEqualTo(2);
    assertThat(store.prune(NOW.plusSeconds(5), NOW, 3)).isZero();
  }

  @Test
  void aGroupIsForgottenAsAWhole() {
    UUID group = sealedGroup(25);
    List<StoredTask> parts = store.parts(group, 0, 10);
    store.apply(
        List.of(
            chunk(parts.get(0), TaskStatus.SUCCESS, list(10)),
            chunk(parts.get(1), TaskStatus.SUCCESS, list(10))),
        NOW);
    Instant later = NOW.plusSeconds(100);
    assertThat(store.prune(later, NOW, 100)).as("one part is not finished").isZero();

    store.apply(List.of(chunk(parts.get(2), TaskStatus.SUCCESS, list(5))), NOW.plusSeconds(50));
    assertThat(store.prune(NOW.plusSeconds(40), NOW, 100)).isZero();

    assertThat(store.prune(later, NOW, 2)).isEqualTo(2);
    assertThat(store.findGroup(group)).isEmpty();
    assertThat(store.prune(later, NOW, 2)).isEqualTo(1);
    assertThat(store.parts(group, 0, 10)).isEmpty();
    assertThat(store.prune(later, NOW, 2)).isZero();
  }

  @Test
  void aGroupThatWasNeverSealedIsForgotten() {
    UUID group = openGroup(25);

    assertThat(store.prune(NOW, NOW.minusSeconds(1), 100)).isZero();
    assertThat(store.prune(NOW, NOW.plusSeconds(1), 100)).isEqualTo(3);

    assertThat(store.parts(group, 0, 10)).isEmpty();
  }

  // --- fixture ---------------------------------------------------------------------------------

  /** As if whoever sealed a group had died right after. */
  private void undoRelease(UUID group) {
    StoreSql sql = new StoreSql(database);
    sql.update("update task_group set stage = 'SEALED' where id = ?", group);
    sql.update("update task set publish_at = null where group_id = ?", group);
  }

  private UUID id() {
    return StoreIds.next(++millis);
  }

  private UUID id(int i) {
    return StoreIds.next(millis + i);
  }

  private StoredTask task() {
    return StoredTask.submitted(id(), "t", "q", TaskOptions.NONE, NOW, null);
  }

  private StoredTask add(Instant publishAt) {
    return add(publishAt, true);
  }

  private StoredTask add(Instant publishAt, boolean accepted) {
    StoredTask task = task();
    store.add(List.of(row(task, publishAt, accepted, null)));
    return task;
  }

  private StoredTask addRetryable() {
    TaskOptions options = new TaskOptions(null, null, null, null, null, 3);
    StoredTask task = StoredTask.submitted(id(), "t", "q", options, NOW, null);
    store.add(List.of(row(task)));
    return task;
  }

  private StoredTask sent(Instant at) {
    StoredTask task = add(LEASE_END);
    store.sent(List.of(new Lease(task.id(), LEASE_END)), at);
    return task;
  }

  private UUID openGroup(int items) {
    UUID group = id();
    store.openGroup(group, "t", "q", 10, NOW);
    List<NewRow> parts = new ArrayList<>();
    for (int first = 0; first < items; first += 10) {
      GroupPart part = new GroupPart(group, first, Math.min(10, items - first), 0, 0, 0, false);
      UUID id = StoreIds.nextPart(++millis);
      StoredTask task = StoredTask.submitted(id, "t", "q", TaskOptions.NONE, NOW, part);
      parts.add(new NewRow(task, ARGS, "{}", null, true, null));
    }
    store.add(parts);
    return group;
  }

  private UUID sealedGroup(int items) {
    UUID group = openGroup(items);
    store.sealGroup(group, items, null, NOW);
    return group;
  }

  private static TaskUpdate chunk(StoredTask part, TaskStatus status, @Nullable String result) {
    TaskError error = status == TaskStatus.FAILURE ? new TaskError("E", "m", null) : null;
    return new TaskUpdate(
        part.id(), 0, status, result, error, "w", 1, null, null, TaskUpdate.Extras.NONE);
  }

  private static String list(int items) {
    return "[" + String.join(",", java.util.Collections.nCopies(items, "1")) + "]";
  }

  private List<Integer> firsts(UUID group, int from, int limit) {
    return store.parts(group, from, limit).stream().map(part -> part.part().first()).toList();
  }

  private static NewRow row(StoredTask task) {
    return row(task, LEASE_END);
  }

  private static NewRow row(StoredTask task, @Nullable Instant publishAt) {
    return row(task, publishAt, true, null);
  }

  private static NewRow row(
      StoredTask task, @Nullable Instant publishAt, boolean accepted, @Nullable String key) {
    return new NewRow(
        task,
        ARGS,
        "{\"k\":1}",
        publishAt,
        accepted,
        key == null ? null : new Idempotency(key, "print"));
  }

  private static TaskQuery query(Set<TaskState> states) {
    return new TaskQuery(states, null, null, null, TaskFilter.ALL, null, 10);
  }

  private List<UUID> listed(TaskQuery query) {
    return store.list(query).tasks().stream().map(StoredTask::id).toList();
  }

  private static List<UUID> claimed(Collection<Claim> claims) {
    return claims.stream().map(claim -> claim.task().id()).toList();
  }

  private static List<UUID> ids(StoredTask... tasks) {
    return Arrays.stream(tasks).map(StoredTask::id).toList();
  }

  private interface Work<T> {
    T run(int index) throws Exception;
  }

  /** Runs work on so many threads, all of which begin when they are all there. */
  private static <T> List<T> together(int threads, Work<T> work, CountDownLatch begin)
      throws Exception {
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      List<Future<T>> futures = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        int index = i;
        futures.add(pool.submit((Callable<T>) () -> work.run(index)));
      }
      begin.countDown();
      List<T> results = new ArrayList<>();
      for (Future<T> future : futures) {
        results.add(future.get(60, TimeUnit.SECONDS));
      }
      return results;
    } finally {
      pool.shutdownNow();
    }
  }
}
