package dev.warren.engine.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.mockito.Mockito.mock;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenSettings;
import dev.warren.engine.TaskStore;
import dev.warren.engine.TickingClock;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.bulk.BulkOperation.Action;
import dev.warren.engine.bulk.BulkOperation.Order;
import dev.warren.engine.bulk.BulkOperation.Progress;
import dev.warren.engine.bulk.BulkOperation.State;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.durable.Repairs;
import dev.warren.engine.group.GroupItems;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.schema.StoreSql;
import dev.warren.engine.search.ArgumentSearch;
import dev.warren.engine.search.BriefArguments;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.engine.search.TaskQuery;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.DurableState;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.ItemOutcomes;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskStory;
import dev.warren.memory.LocalTransport;
import dev.warren.transport.DeadLetters;
import dev.warren.wire.TaskError;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.CheckpointFormat;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.FailedTries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What bulk operations do, whatever the database is. */
public abstract class BulkContract {

  private static final String ARGS = "[12345678901234567890]";

  private final TickingClock clock = new TickingClock();
  private final List<StoredTask> revoked = new ArrayList<>();

  /** It is never connected, so it has no dead letters to read. */
  @AutoClose
  private final LocalTransport broker =
      new LocalTransport(WarrenSettings.defaults(), new WireFormat(1 << 20));

  private StoreSql jdbc;
  private TaskStore tasks;
  private BulkOperations operations;
  private BulkLoop loop;

  /** An empty database with the store's tables. */
  protected abstract DataSource emptyDatabase();

  @BeforeEach
  void open() {
    DataSource source = emptyDatabase();
    jdbc = new StoreSql(source);
    tasks = StoreFixture.on(source);
    operations =
        new BulkOperations(
            tasks.database,
            tasks.inserts,
            tasks.cancels,
            tasks.retention,
            new Repairs(tasks.database, tasks.steps, tasks.results, (queue, limits) -> null));
    loop = loop();
  }

  private Erasure erasure() {
    DeadLetters unreadable =
        mock(
            DeadLetters.class,
            call -> {
              throw new BrokerUnavailableException("it is away", false);
            });
    return new Erasure(
        tasks.database,
        operations,
        tasks.inserts,
        tasks.retention,
        new BrokerCopies(broker, unreadable, broker.claimers()));
  }

  private BulkLoop loop() {
    TaskCapacity capacity = tasks.capacity(100_000);
    return new BulkLoop(operations, erasure(), revoked::addAll, capacity, clock);
  }

  @Test
  void retryRunsEachMatchOnceMoreAndNothingElse() {
    List<UUID> failed = add(130, TaskState.FAILED, "mail.send");
    add(3, TaskState.SUCCEEDED, "mail.send");
    add(3, TaskState.FAILED, "report");
    BulkOperation operation = start(Action.RETRY, "state:failed task:mail.*");
    clock.tick(Duration.ofSeconds(1));
    add(1, TaskState.FAILED, "mail.send");

    BulkOperation done = finish(operation);

    assertThat(done.progress().done()).isEqualTo(130);
    assertThat(list(TaskState.QUEUED))
        .map(StoredTask::id)
        .containsExactlyInAnyOrderElementsOf(
            failed.stream().map(id -> BulkLoop.newId(operation.id(), id)).toList());
    UUID again = BulkLoop.newId(operation.id(), failed.get(0));
    assertThat(tasks.content(again).orElseThrow().args()).isEqualTo(ARGS);
    assertThat(tasks.claimDue(clock.instant(), clock.instant().plusSeconds(9), 200, Set.of()))
        .hasSize(130);
  }

  @Test
  void twoOperationsAtTheSameTimeRetryATaskOnce() {
    add(1, TaskState.FAILED, "mail.send");
    CountDownLatch bothHaveReadIt = new CountDownLatch(2);
    BiFunction<StoredTask, Content, NewRow> again =
        (task, content) -> {
          bothHaveReadIt.countDown();
          try {
            bothHaveReadIt.await(500, TimeUnit.MILLISECONDS); // in vain if the other has to wait
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
          return Resubmission.row(UUID.randomUUID(), task, content, clock.instant());
        };
    TaskFilter failed = new TaskFilterReader("filter", clock.instant()).read("state:failed");

    List<CompletableFuture<Void>> producers =
        Stream.of(start(Action.RETRY, "state:failed"), start(Action.RETRY, "state:failed"))
            .map(one ->
                CompletableFuture.runAsync(
                    () -> operations.advance(one.id(), failed, clock.instant(), again, c -> {}),
                    job -> new Thread(job).start()))
            .toList();
    producers.forEach(CompletableFuture::join);

    assertThat(list(TaskState.QUEUED)).hasSize(1);
  }

  @Test
  void aSecondOperationLeavesOutWhatTheFirstHasRetried() {
    add(2, TaskState.FAILED, "mail.send");
    finish(start(Action.RETRY, "state:failed"));
    clock.tick(Duration.ofSeconds(1));
    add(1, TaskState.FAILED, "mail.send");

    BulkOperation second = finish(start(Action.RETRY, "state:failed"));

    assertThat(second.progress().done()).isEqualTo(1);
    assertThat(list(TaskState.QUEUED)).hasSize(3);
  }

  @Test
  void anOperationLeavesOutATaskThatWasRetriedAloneEvenIfThatRetryIsDeleted() {
    add(2, TaskState.FAILED, "mail.send");
    StoredTask corrected = list(TaskState.FAILED).get(0);
    add(List.of(retryOf(corrected)), TaskState.SUCCEEDED);
    finish(start(Action.DELETE, "state:succeeded"));
    assertThat(list(TaskState.SUCCEEDED)).isEmpty();

    finish(start(Action.RETRY, "state:failed"));

    assertThat(list(TaskState.QUEUED))
        .hasSize(1)
        .noneMatch(task -> corrected.id().equals(task.options().origin().retryOf()));
  }

  @Test
  void aRetryThatTheBrokerRefusedDoesNotCount() {
    add(1, TaskState.FAILED, "mail.send");
    NewRow retry = retryOf(list(TaskState.FAILED).get(0));
    tasks.add(List.of(new NewRow(retry.task(), "[]", "{}", retry.publishAt(), false, null)));
    assertThat(tasks.withdraw(List.of(retry.task().id()))).hasSize(1);

    finish(start(Action.RETRY, "state:failed"));

    assertThat(list(TaskState.QUEUED)).hasSize(1);
  }

  private NewRow retryOf(StoredTask task) {
    return Resubmission.row(
        UUID.randomUUID(), task, tasks.content(task.id()).orElseThrow(), clock.instant());
  }

  @Test
  void twoProducersDoNotRepeatATask() {
    add(500, TaskState.FAILED, "mail.send");
    BulkOperation operation = start(Action.RETRY, "state:failed");
    BulkLoop other = loop();

    CompletableFuture<Void> beside = CompletableFuture.runAsync(() -> finish(operation, other));
    finish(operation);
    beside.join();

    assertThat(current(operation).progress().done()).isEqualTo(500);
    assertThat(list(TaskState.QUEUED)).hasSize(500);
  }

  @Test
  void cancelEndsWaitingTasksAndAsksWorkersToStopRunningOnes() {
    add(2, TaskState.QUEUED, "mail.send");
    List<UUID> running = add(1, TaskState.STARTED, "mail.send");
    add(1, TaskState.SUCCEEDED, "mail.send");

    BulkOperation done = finish(start(Action.CANCEL, ""));

    assertThat(done.progress().done()).isEqualTo(3);
    assertThat(list(TaskState.REVOKED)).hasSize(2);
    assertThat(list(TaskState.STARTED)).map(StoredTask::id).isEqualTo(running);
    assertThat(revoked).hasSize(3);
  }

  @Test
  void aSearchFindsWhatWaitsForASlotAndLeavesOutWhatHasRunAgain() {
    List<UUID> failed = add(2, TaskState.FAILED, "mail.send");
    finish(start(Action.RETRY, "state:failed id:" + failed.get(0)));

    assertThat(found("state:failed -is:retried is:root")).containsExactly(failed.get(1));
    assertThat(found("waiting:slot -key:a -limit:b")).hasSize(1);
    assertThat(found("-waiting:slot")).containsExactlyInAnyOrderElementsOf(failed);
  }

  private List<UUID> found(String search) {
    TaskFilter filter = new TaskFilterReader("q", clock.instant()).read(search);
    return tasks.list(new TaskQuery(Set.of(), null, null, null, filter, null, 100)).tasks().stream()
        .map(StoredTask::id)
        .toList();
  }

  @Test
  void anErasureKeepsTasksWhoseDeadLettersItCannotRead() {
    List<UUID> failed = add(1, TaskState.FAILED, "mail.send");

    BulkOperation done = finish(start(Action.ERASE, "task:mail.send"));

    assertThat(done.progress().skipped()).containsEntry("broker-unavailable", 1L);
    assertThat(found("")).isEqualTo(failed);
  }

  @Test
  void aSearchWithManyWildcardsEnds() {
    String text = "a".repeat(200);
    List<UUID> ids = add(1, TaskState.SUCCEEDED, text);
    jdbc.update("update task_content set args = ?", "[\"" + text + "\"]");

    for (String field : List.of("task:", "arg:")) {
      assertThat(CompletableFuture.supplyAsync(() -> found(field + "*a".repeat(12) + "b")))
          .succeedsWithin(Duration.ofSeconds(30))
          .isEqualTo(List.of());
      assertThat(found(field + "*a".repeat(12))).isEqualTo(ids);
    }
  }

  @Test
  void anErasureByArgumentsReportsTheTasksWhoseArgumentsNoSearchSees() {
    List<UUID> encrypted = add(3, TaskState.SUCCEEDED, "order");
    UUID other = add(TaskState.SUCCEEDED, "report", null);
    jdbc.update(
        "update task_content set args = ?",
        "[{\"__warren_codecs__\":[{\"name\":\"aes-gcm\"}],\"data\":\"AA\"},7]");
    add(1, TaskState.SUCCEEDED, "order");
    jdbc.update("update task set queue = 'gone'");
    String search = "task:order arg:12345678901234567890";

    assertThat(forecast(Action.ERASE, search)).contains("1 will be erased", "3 more might match");
    assertThat(finish(start(Action.ERASE, search)).progress().skipped())
        .containsEntry("unsearchable", 3L);
    assertThat(found("task:order")).containsExactlyInAnyOrderElementsOf(encrypted);
    assertThat(new BriefArguments(tasks.database).of(List.of(other)))
        .containsValue("[[encoded],7]");
  }

  @Test
  void anErasureOfOneItemReportsTheHiddenOnesOfItsChunkAndSparesTheirBlobs() {
    UUID group = UUID.randomUUID();
    UUID part = add(TaskState.SUCCEEDED, "order", new GroupPart(group, 0, 2, 0, 0, 0, false));
    String hidden =
        "{\"__warren_codecs__\":[{\"blob\":\"warren-blob-1-%s-of-%s\"}]}".formatted(part, group);
    jdbc.update("update task_content set args = ?", "[\"ada\"," + hidden + "]");

    jdbc.update("update task set queue = 'gone'");
    BulkOperation done = finish(start(Action.ERASE, "arg:ada"));

    assertThat(done.progress().skipped()).containsEntry("unsearchable", 1L);
    assertThat(tasks.content(part).orElseThrow().args()).contains(hidden).doesNotContain("\"ada\"");
    assertThat(found("task:warren.erase arg:" + group)).isEmpty();
  }

  @Test
  void anErasureMasksItsSubjectInTheErrorsOfOtherTasksAndItems() {
    UUID other = add(TaskState.FAILED, "order", null);
    UUID chunk =
        addPart(
            TaskState.FAILED,
            new GroupPart(UUID.randomUUID(), 0, 3, 0, 0, 0, false),
            "[\"alice\",\"bob\",\"carl\"]");
    TaskError shared = new TaskError("DoNotRetry", "refused:\nalice", null);
    jdbc.update(
        "update task set error_type = 'DoNotRetry', error_message = 'refused alice', error_trace = 'for alice'");
    jdbc.update(
        "update task set done = 3, failed = 2, result = ? where id = ?",
        ItemOutcomes.withValues(ItemOutcomes.withErrors(null, shared, 2), List.of("1.10")),
        chunk);

    finish(start(Action.ERASE, "arg:alice"));

    assertThat(tasks.find(other).orElseThrow().error())
        .isEqualTo(new TaskError("DoNotRetry", "refused […]", "for […]"));
    assertThat(tasks.content(chunk).orElseThrow().args()).contains("bob").doesNotContain("alice");
    assertThat(tasks.find(chunk).orElseThrow().result())
        .contains("refused:\\n[…]", "1.10")
        .doesNotContain("alice");
  }

  @Test
  void theFailedItemsOfAMapCanRunAgainAfterAWholePartIsErased() {
    UUID group = UUID.randomUUID();
    addPart(TaskState.FAILED, new GroupPart(group, 0, 1, 0, 0, 0, false), "[\"alice\"]");
    UUID kept = addPart(TaskState.FAILED, new GroupPart(group, 1, 1, 0, 0, 0, false), "[\"bob\"]");

    finish(start(Action.ERASE, "arg:alice"));

    var failed = new GroupItems(tasks).failed(group, 0);
    assertThat(failed.page().items()).hasToString("[\"bob\"]");
    assertThat(failed.part().id()).as("the part that still has its options").isEqualTo(kept);
  }

  @Test
  void anItemThatFailedOnARemovedResultOfAnotherMapCanRunAgain() {
    UUID group = UUID.randomUUID();
    addPart(TaskState.FAILED, new GroupPart(group, 0, 1, 0, 0, 0, false), "[\"bob\"]");
    jdbc.update(
        "update task set done = 1, failed = 1, error_type = ?, error_message = ?, result = ?",
        ItemOutcomes.REMOVED.type(),
        ItemOutcomes.REMOVED.message(),
        ItemOutcomes.withErrors(null, ItemOutcomes.REMOVED, 1));

    assertThat(new GroupItems(tasks).failed(group, 0).page().items()).hasToString("[\"bob\"]");
  }

  @Test
  void anErasureMasksItsSubjectInTheErrorsOfUnfinishedTasksAndChunks() {
    for (TaskState state : TaskState.values()) {
      if (!state.isFinished()) {
        addPart(
            state, new GroupPart(UUID.randomUUID(), 0, 2, 0, 0, 0, false), "[\"bob\",\"carl\"]");
      }
    }
    jdbc.update(
        "update task set done = 1, failed = 1, error_type = 'Refused', error_message = 'for alice', result = ?",
        ItemOutcomes.withErrors(null, new TaskError("Refused", "for alice", null), 1));

    finish(start(Action.ERASE, "arg:alice"));

    assertThat(jdbc.list("select error_message || result from task", String.class))
        .isNotEmpty()
        .allSatisfy(text -> assertThat(text).contains("for […]").doesNotContain("alice"));
  }

  @Test
  void anErasureMasksItsSubjectInTheFailedStepsOfOtherTasksButNotInTheirValues() {
    UUID other = add(TaskState.SUCCEEDED, "order", null);
    Instant now = clock.instant();
    TaskError refused = new TaskError("Refused", "for alice", null);
    FailedTries tries = FailedTries.one("alice", now, now, refused);
    jdbc.update(
        "update task set durable_state = ?",
        DurableState.NONE
            .with(new TaskStory(null, List.of(tries), List.of(), null, null, null, refused))
            .text());
    String thrown =
        "[{'class':'alice','message':'for\\n%s','base':['%<s'],'fields':{'Refused.to':{'value':'%<s'}}}]"
            .replace('\'', '"');
    String items =
        "{'1':{'error':'Refused','message':'%s','trace':'at %<s'},'2':{'value':{'message':'alice'}}}"
            .replace('\'', '"');
    String insert =
        "insert into task_step (task_id, name, step_number, kind, bytes, started_at, error_type, step_value) values (?, ?, 0, 'STEP', 0, {now}, ?, ?)";
    String value = new FailedStep(2, null, thrown.formatted("alice")).text();
    jdbc.update(
        insert,
        other,
        "failed",
        "Refused",
        new FailedStep(1, null, thrown.formatted("alice")).text());
    jdbc.update(insert, other, "succeeded", null, value);
    jdbc.update(insert, other, CheckpointFormat.INDEX, "Saved", items.formatted("alice"));

    finish(start(Action.ERASE, "arg:alice"));

    assertThat(jdbc.list("select step_value from task_step order by name", String.class))
        .containsExactly(
            new FailedStep(1, null, thrown.formatted("[…]")).text(), value, items.formatted("[…]"));
    TaskStory story =
        DurableState.read(jdbc.single("select durable_state from task", String.class)).story();
    assertThat(story.of("alice").error().message()).isEqualTo("for […]");
    assertThat(story.failure().message()).isEqualTo("for […]");
  }

  @Test
  void anErasureDropsAnotherTasksEncodedExceptionIfItsMessageHasTheSubject() {
    UUID other = add(TaskState.SUCCEEDED, "order", null);
    String encoded = new FailedStep(2, "marker", "{\"data\":\"c2VhbGVk\"}").text();
    for (String name : List.of("alice", "malice")) {
      jdbc.update(
          "insert into task_step (task_id, name, step_number, kind, bytes, started_at, error_type, error_message, step_value) values (?, ?, 0, 'STEP', 0, {now}, 'Refused', ?, ?)",
          other,
          name,
          "for " + name,
          encoded);
    }

    finish(start(Action.ERASE, "arg:alice"));

    assertThat(jdbc.list("select step_value from task_step order by name", String.class))
        .containsExactly(new FailedStep(2, "marker", null).text(), encoded);
  }

  @Test
  void aScanOfSeveralPagesFindsEachRow() {
    List<UUID> ids = new ArrayList<>();
    while (ids.size() <= 2 * TextScan.PAGE) {
      ids.addAll(add(700, TaskState.QUEUED, "order"));
      clock.tick(Duration.ofMillis(1));
    }

    for (List<String> index : List.of(List.of("id"), List.of("state", "submitted_at"))) {
      assertThat(
              new TextScan("task", "id", "state = 'QUEUED'", index)
                  .idsContaining(tasks.database, "state", Set.of("UEUE", "absent")).stream()
                      .map(id -> UUID.fromString(id.toString()))
                      .collect(Collectors.toSet()))
          .isEqualTo(Set.copyOf(ids));
    }
  }

  @Test
  void aCancelByArgumentsSaysHowManyOtherItemsItsChunksHave() {
    addPart(
        TaskState.QUEUED,
        new GroupPart(UUID.randomUUID(), 0, 3, 0, 0, 0, false),
        "[\"alice\",\"bob\",\"carl\"]");

    assertThat(forecast(Action.CANCEL, "arg:alice")).contains("2 items that do not match");
  }

  private UUID addPart(TaskState state, GroupPart place, String items) {
    UUID id = add(state, "order", place);
    jdbc.update("update task_content set args = ? where task_id = ?", items, id);
    jdbc.update("update task set queue = 'gone'");
    return id;
  }

  @Test
  void eachItemOfAHugeChunkIsMatchedAtItsOwnPlace() {
    StoredTask part = tasks.find(add(TaskState.SUCCEEDED, "order", null)).orElseThrow();
    Content items = new Content(Collections.nCopies(100_000, "[7]").toString(), "{}");
    TaskFilter filter = new TaskFilterReader("q", clock.instant()).read("arg:7 args.99998.0:7");

    ArgumentSearch.Items found =
        assertTimeoutPreemptively(
            Duration.ofMinutes(1),
            () -> new ArgumentSearch(tasks.database, filter).matchingItems(part, items));

    assertThat(found.places().stream()).containsExactly(99_998);
  }

  @Test
  void anErasureForgetsTheErrorThatACancelledTaskNoLongerHas() {
    add(TaskState.REVOKED, "order", null);
    jdbc.update("update task set queue = 'gone'");
    for (String status : List.of("OPEN", "IGNORED")) {
      jdbc.update(
          "insert into error_group (fingerprint, error_type, error_message, frames, status, first_seen, last_seen)"
              + " values (?, 'E', 'ada is unknown', '', ?, {now}, {now})",
          status,
          status);
    }

    finish(start(Action.ERASE, "task:order"));

    assertThat(jdbc.list("select status from error_group", String.class))
        .containsExactly("IGNORED");
  }

  @Test
  void theRetryOfACancelledTaskSaysThatItDoesNotWait() {
    add(TaskState.REVOKED, "order", null);

    assertThat(forecast(Action.RETRY, "state:revoked")).contains("start now, also if");
  }

  @Test
  void theRetryOfAChildAloneWarnsThatItsFailedParentWouldRunItAgain() {
    UUID parent = add(TaskState.FAILED, "order", null);
    UUID child = add(TaskState.FAILED, "mail.send", null);
    jdbc.update("update task set parent_id = ?, parent_step = 's' where id = ?", parent, child);

    assertThat(forecast(Action.RETRY, "state:failed task:mail.send"))
        .contains("1 will begin anew", "Retry the parents instead");
    assertThat(forecast(Action.RETRY, "state:failed")).doesNotContain("Retry the parents");
  }

  private String forecast(Action action, String search) {
    return operations
        .forecast(
            action, new TaskFilterReader("filter", clock.instant()).read(search), clock.instant())
        .text();
  }

  @Test
  void anErasureTakesRetriesAndTheChildrenOfEarlierRoundsAndReportsWhatStays() {
    UUID parent = add(TaskState.FAILED, "order", null);
    UUID child = add(TaskState.SUCCEEDED, "mail.send", null);
    UUID other = add(TaskState.SUCCEEDED, "report", null);
    UUID childOfOther = add(TaskState.SUCCEEDED, "order", null);
    UUID waiting = add(TaskState.QUEUED, "order", null);
    UUID part =
        add(TaskState.FAILED, "order", new GroupPart(UUID.randomUUID(), 0, 1, 0, 0, 0, false));
    UUID retry =
        add(List.of(retryOf(tasks.find(parent).orElseThrow())), TaskState.SUCCEEDED).get(0);
    jdbc.update(
        "update task set dispatch = 1, durable_state = ? where id = ?",
        DurableState.NONE.continued(0).text(),
        parent);
    jdbc.update("update task set parent_id = ?, parent_step = 's' where id = ?", parent, child);
    jdbc.update(
        "update task set parent_id = ?, parent_step = 's' where id = ?", other, childOfOther);
    jdbc.update("update task set queue = 'gone'");
    BulkOperation earlier =
        finish(start(Action.CANCEL, "key:12345678901234567890,123456789012345678901"));

    BulkOperation done =
        finish(start(Action.ERASE, "task:order arg:12345678901234567890 -id:" + retry));

    assertThat(found("-task:warren.erase")).containsExactlyInAnyOrder(other, waiting, part);
    assertThat(tasks.content(part)).isEmpty();
    assertThat(done.progress().done()).isEqualTo(5);
    assertThat(done.progress().skipped())
        .contains(Map.entry("unfinished", 1L), Map.entry("parent", 1L))
        .containsEntry("workers", 2L); // for markers, and for the blobs of the earlier round
    assertThat(done.order().filter()).contains("arg:[…]");
    assertThat(current(earlier).order().filter()).isEqualTo("key:[…],123456789012345678901");
  }

  @Test
  void deleteLeavesPartsOfGroups() {
    List<UUID> failed = add(2, TaskState.FAILED, "mail.send");
    GroupPart part = new GroupPart(UUID.randomUUID(), 0, 1, 0, 0, 0, false);
    UUID kept = add(TaskState.FAILED, "mail.send", part);

    BulkOperation done = finish(start(Action.DELETE, "state:finished"));

    assertThat(done.progress().done()).isEqualTo(2);
    assertThat(done.progress().skipped()).isEqualTo(Map.of("part-of-group", 1L));
    assertThat(list(TaskState.FAILED)).map(StoredTask::id).containsExactly(kept);
    assertThat(tasks.content(failed.get(0))).isEmpty();
  }

  @Test
  void aTaskWithoutArgumentsIsSkipped() {
    add(1, TaskState.FAILED, "mail.send");
    jdbc.update("delete from task_content");

    BulkOperation done = finish(start(Action.RETRY, "state:failed"));

    assertThat(done.progress().skipped()).isEqualTo(Map.of("arguments-removed", 1L));
  }

  @Test
  void aBatchThatFailsChangesNothingAndEndsTheOperation() {
    add(1, TaskState.QUEUED, "mail.send");
    BulkLoop broken =
        new BulkLoop(
            operations,
            erasure(),
            cancelled -> {
              throw new IllegalStateException("planned");
            },
            tasks.capacity(100_000),
            clock);

    BulkOperation failed = finish(start(Action.CANCEL, "state:queued"), broken);

    assertThat(failed.state()).isEqualTo(State.FAILED);
    assertThat(failed.error()).isEqualTo("planned");
    assertThat(list(TaskState.QUEUED)).hasSize(1);
  }

  @Test
  void aStoppedOperationStays() {
    add(150, TaskState.FAILED, "mail.send");
    BulkOperation operation = start(Action.RETRY, "state:failed");
    loop.advance(operation);

    operations.end(operation.id(), State.STOPPED, null, clock.instant());
    finish(operation);

    assertThat(current(operation).state()).isEqualTo(State.STOPPED);
    assertThat(list(TaskState.QUEUED)).hasSize(100);
  }

  @Test
  void theSearchFindsAMatchBehindManyOtherTasks() {
    UUID rare = add(TaskState.FAILED, "rare", null);
    clock.tick(Duration.ofSeconds(1));
    add(5_100, TaskState.FAILED, "mail.send");

    BulkSearch.Result found =
        BulkSearch.search(
            operations,
            Action.DELETE,
            new TaskFilterReader("filter", clock.instant()).read("state:failed task:rare"),
            clock.instant());

    assertThat(found.sample()).map(StoredTask::id).containsExactly(rare);
    assertThat(found.matches().exact()).isTrue();
    finish(start(Action.DELETE, "state:failed task:rare"));
    assertThat(tasks.find(rare)).isEmpty();
  }

  @Test
  void oldOperationsAreForgottenAndTheirNumberIsBounded() {
    BulkOperation old = finish(start(Action.CANCEL, ""));
    clock.tick(Duration.ofDays(31));

    BulkOperation running = start(Action.CANCEL, "");

    assertThat(operations.list(null, 10)).map(BulkOperation::id).containsExactly(running.id());
    assertThat(old.state()).isEqualTo(State.DONE);
    assertThat(operations.add(operation(Action.CANCEL, ""), 1)).isFalse();
  }

  private BulkOperation start(Action action, String filter) {
    BulkOperation operation = operation(action, filter);
    assertThat(operations.add(operation, 100)).isTrue();
    return operation;
  }

  private BulkOperation operation(Action action, String filter) {
    Instant now = clock.instant();
    return new BulkOperation(
        StoreIds.next(now.toEpochMilli()),
        new Order(action, filter, now, 1000, "ops", null),
        new BulkOperation.Matches(0, true),
        State.RUNNING,
        new Progress(Place.upTo(now), now, 0, Map.of()),
        null,
        now,
        null);
  }

  private BulkOperation finish(BulkOperation operation) {
    return finish(operation, loop);
  }

  private BulkOperation finish(BulkOperation operation, BulkLoop by) {
    BulkOperation current = current(operation);
    while (current.state() == State.RUNNING) {
      by.advance(current);
      clock.tick(Duration.ofMillis(100));
      current = current(operation);
    }
    return current;
  }

  private BulkOperation current(BulkOperation operation) {
    return operations.find(operation.id()).orElseThrow();
  }

  private List<StoredTask> list(TaskState state) {
    return tasks
        .list(new TaskQuery(Set.of(state), null, null, null, TaskFilter.ALL, null, 10_000))
        .tasks();
  }

  private List<UUID> add(int count, TaskState state, String name) {
    List<NewRow> rows = IntStream.range(0, count).mapToObj(i -> row(name, null)).toList();
    return add(rows, state);
  }

  private UUID add(TaskState state, String name, @Nullable GroupPart part) {
    return add(List.of(row(name, part)), state).get(0);
  }

  private List<UUID> add(List<NewRow> rows, TaskState state) {
    tasks.add(rows);
    List<UUID> ids = rows.stream().map(row -> row.task().id()).toList();
    if (state != TaskState.QUEUED) {
      for (List<UUID> some : SqlValues.slices(ids, 500)) {
        tasks
            .database
            .sql(
                "update task {index primary} set state = :state, publish_at = null, finished_at = case when :isFinished then submitted_at end where id {in :ids}",
                some)
            .param("state", state.name())
            .param("isFinished", state.isFinished())
            .update();
      }
    }
    return ids;
  }

  private NewRow row(String name, @Nullable GroupPart part) {
    Instant now = clock.instant();
    StoredTask task =
        StoredTask.submitted(
            StoreIds.next(now.toEpochMilli()), name, "tasks", TaskOptions.NONE, now, part);
    return new NewRow(task, ARGS, "{}", now, true, null);
  }
}
