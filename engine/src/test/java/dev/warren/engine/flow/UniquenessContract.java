package dev.warren.engine.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.retention.BlobOwners;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.schema.StoreSql;
import dev.warren.engine.search.RelatedTasks;
import dev.warren.engine.submit.Arrival;
import dev.warren.engine.submit.ArrivalRows;
import dev.warren.engine.submit.IdReservations;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.schedule.Hash;
import dev.warren.time.Deadline;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What unique tasks and debounce keep to, whatever the database is. */
public abstract class UniquenessContract extends FlowFixture {

  private static final String SERIES = "'debounce':{'key':'d','quiet':2,'longest':5}";

  /** An engine has about as many connections, so no more of its transactions wait for one row. */
  @Test
  void eightCallersThatRaceForEachOfEightKeysGetOneTaskForEach() {
    for (int key = 1; key <= 8; key++) {
      String options = "'unique':'k%d'".formatted(key);
      Phaser ready = new Phaser(8);
      List<CompletableFuture<UUID>> callers =
          Stream.generate(() -> call("t", "[]", options))
              .limit(8)
              .map(row ->
                  CompletableFuture.supplyAsync(
                      () -> {
                        ready.arriveAndAwaitAdvance();
                        return submit(row);
                      },
                      work -> new Thread(work).start()))
              .toList();

      Set<UUID> ids = callers.stream().map(CompletableFuture::join).collect(Collectors.toSet());

      assertThat(ids).hasSize(1);
      assertThat(store.find(ids.iterator().next())).isPresent();
      assertThat(rows("task")).isEqualTo(key);
    }
  }

  @Test
  void equalArgumentsAreNoDuplicateInAnotherContext() {
    String options = "'unique':true,'headers':{'locale':'en','tenant':'%s'}";
    UUID first = submit(call("t", "[1]", options.formatted("a")));

    assertThat(submit(call("t", "[1]", options.formatted("a")))).isEqualTo(first);
    assertThat(submit(call("t", "[1]", options.formatted("b")))).isNotEqualTo(first);
  }

  /** Stored keys are in these rows. */
  @Test
  void theFirstCallerHoldsTheRowOfItsArgumentsAndOthersKeepTheirsAfterItsEnd() {
    String options = "'unique':true,'headers':{'tenant':'%s'}";
    NewRow call = call("t", "[1]", options.formatted("a"));
    UUID first = submit(call);
    UUID second = submit(call("t", "[1]", options.formatted("b")));
    Supplier<UUID> holder =
        () ->
            new StoreSql(source)
                .single(
                    "select task_id from task_key where hash = ?",
                    UUID.class,
                    UniqueKeys.ofArguments("t", call.content().identity("t")));
    assertThat(holder.get()).isEqualTo(first);

    succeed(List.of(first));

    assertThat(submit(call("t", "[1]", options.formatted("b")))).isEqualTo(second);
    assertThat(holder.get()).isEqualTo(second);
    assertThat(submit(call("t", "[1]", "'unique':true"))).isNotIn(first, second);
  }

  @ParameterizedTest
  @ValueSource(strings = {"'unique':'k'", SERIES})
  void aNamedKeyIsRefusedInAnotherContextAndItsTaskStaysAsItWas(String key) {
    String options = key + ",'headers':{'tenant':'%s'}";
    NewRow first = call("t", "[1]", options.formatted("a"));
    NewRow beside = call("t", "[2]", options.formatted("b"));

    List<@Nullable Earlier> earlier = new ArrayList<>(store.add(List.of(first, beside)));
    earlier.addAll(store.add(List.of(call("t", "[3]", key))));

    assertThat(earlier.subList(1, 3)).allMatch(one -> one != null && one.isConflict());
    assertThat(store.content(first.task().id()).orElseThrow().args()).isEqualTo("[1]");
    assertThat(rows("task")).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"'unique':true", "'unique':'k'", SERIES})
  void anIgnoredEntryDoesNotCountEvenInATaskFromBeforeItWasNamed(String key) {
    UUID first = submit(key + ",'headers':{'context-mdc-request':'1'}");

    assertThat(submit(key + ",'headers':{'context-mdc-request':'2','context-ignored':'x,request'}"))
        .isEqualTo(first);
  }

  @Test
  void aFollowUpWhoseKeyAnotherContextHoldsStillRuns() {
    submit("'unique':'k','headers':{'tenant':'a'}");

    fail(
        submit("'onFailure':{'task':'t','options':{'unique':'k','headers':{'tenant':'b'}}}"),
        null,
        null);

    assertThat(rows("task")).isEqualTo(3);
  }

  @Test
  void aKeyThatWasStoredAsItsTasksIdStillFindsItsCall() {
    ArrivalRows intake =
        new ArrivalRows(store.database, store.inserts, store.results, store.retention);
    UUID key = Hash.uuid("k");
    intake.add(List.of(keyed(key, key, "[1]")), clock.instant());
    new StoreSql(source).update("update idempotency set fingerprint = ''");
    UUID same = new UUID(key.getMostSignificantBits(), Long.MIN_VALUE + 1);
    UUID other = new UUID(key.getMostSignificantBits(), Long.MIN_VALUE + 2);

    intake.add(List.of(keyed(same, key, "[1]")), clock.instant());
    intake.add(List.of(keyed(other, key, "[2]")), clock.instant());

    assertThat(store.aliases(List.of(same, other))).isEqualTo(Map.of(same, key));
    assertThat(task(other).state()).isEqualTo(TaskState.FAILED);
  }

  @Test
  void anIdThatTwoEqualCallsHaveReservedStaysUntilItIsOld() {
    IdReservations ids = new IdReservations(store.database, store.inserts);
    UUID id = UUID.randomUUID();
    List<Arrival> other = List.of(keyed(id, id, "[2]"));
    UUID first = ids.reserve(List.of(keyed(id, id, "[1]")), clock.instant());
    UUID second = ids.reserve(List.of(keyed(id, id, "[1]")), clock.instant());

    ids.release(first);
    ids.release(second);
    ids.prune(clock.instant().plus(Duration.ofDays(6)));
    assertThatThrownBy(() -> ids.reserve(other, clock.instant()))
        .hasMessageContaining("another call");

    ids.prune(clock.instant().plus(Duration.ofDays(8)));
    assertThat(rows("idempotency")).isZero();
  }

  private Arrival keyed(UUID id, UUID key, String args) {
    StoredTask task =
        StoredTask.submitted(id, "t", "tasks", TaskOptions.NONE, clock.instant(), null);
    return new Arrival(NewRow.due(task, args, "{}"), true, null, null, key, null);
  }

  @Test
  void aCallBehindOneThatRollsBackGetsARealTask() {
    NewRow second = call("t", "[]", "'unique':'k'");
    List<CompletableFuture<UUID>> id = new ArrayList<>();

    whileUncommitted(
        database -> store.inserts.insert(List.of(call("t", "[]", "'unique':'k'"))),
        false,
        () ->
            id.add(
                CompletableFuture.supplyAsync(
                    () -> submit(second), work -> new Thread(work).start())));

    assertThat(id.get(0).join()).isEqualTo(second.task().id());
    assertThat(rows("task")).isEqualTo(1);
  }

  @Test
  void aKeyIsHeldThroughRetriesAndFreeAsSoonAsItsTaskHasFinished() {
    UUID first = submit("'unique':'k'");
    fail(first, Duration.ofMinutes(1), null);
    assertThat(submit("'unique':'k'")).isEqualTo(first);

    succeed(List.of(first));

    assertThat(submit("'unique':'k'")).isNotEqualTo(first);
  }

  @Test
  void aTaskThatHasFreedItsKeyRetriesBesideTheNewOne() {
    String options = "'unique':{'key':'k','until':'started'}";
    UUID first = submit(options);
    assertThat(submit(options)).isEqualTo(first);
    admit();
    UUID second = submit(options);

    fail(first, Duration.ZERO, null);

    assertThat(submit(options)).isEqualTo(second);
    assertThat(admit()).containsExactlyInAnyOrder(first, second);
  }

  @Test
  void argumentsAreEqualWhateverTheOrderOfTheirMembersButNotWithAnotherNestedValue() {
    UUID first = submit(call("t", "[{\"a\":{\"b\":[1]},\"c\":2}]", "'unique':true"));

    assertThat(submit(call("t", "[{\"c\":2,\"a\":{\"b\":[1]}}]", "'unique':true")))
        .isEqualTo(first);
    assertThat(submit(call("t", "[{\"a\":{\"b\":[2]},\"c\":2}]", "'unique':true")))
        .isNotEqualTo(first);
  }

  @Test
  void nameAndKeyDoNotRunTogether() {
    assertThat(submit(call("a", "[]", "'unique':'b-c'")))
        .isNotEqualTo(submit(call("a-b", "[]", "'unique':'c'")));
  }

  @Test
  void deletingAnOldTaskLeavesTheKeyOfANewerOne() {
    UUID old = submit("'unique':'k'");
    fail(old, null, null);
    UUID newer = submit("'unique':'k'");

    delete(old);

    assertThat(submit("'unique':'k'")).isEqualTo(newer);
    delete(newer);
    assertThat(rows("task_key")).isZero();
  }

  @Test
  void aWindowOutlastsItsTaskAndEndsOnTime() {
    String options = "'unique':{'key':'k','within':'1h'}";
    UUID first = succeed(List.of(submit(options))).get(0);
    clock.tick(Duration.ofMinutes(59));
    assertThat(submit(options)).isEqualTo(first);

    clock.tick(Duration.ofMinutes(1));

    assertThat(submit(options)).isNotEqualTo(first);
  }

  @Test
  void aSeriesRunsOnceAfterItsQuietTimeWithTheNewestArguments() {
    UUID id = submit(call("t", "[1]", SERIES));
    clock.tick(Duration.ofSeconds(1));
    assertThat(submit(call("t", "[2]", SERIES))).isEqualTo(id);
    clock.tick(Duration.ofSeconds(1));
    assertThat(admit()).isEmpty();

    clock.tick(Duration.ofSeconds(1));

    assertThat(claim()).extracting(Claim::args).containsExactly("[2]");
  }

  @Test
  void aSeriesThatNeverPausesRunsAfterItsLongestWaitAndEachCallIsInThatRunOrTheNext() {
    List<String> runs = new ArrayList<>();
    for (int second = 0; second <= 9; second++) {
      if (second <= 6) {
        submit(call("t", "[" + second + "]", SERIES));
      }
      List<Claim> claims = claim();
      claims.forEach(claim -> runs.add(claim.args()));
      clock.tick(Duration.ofSeconds(1));
    }

    assertThat(runs).containsExactly("[5]", "[6]");
  }

  @Test
  void withAnOrderedKeyOneRunsAndOneWaitsAndThePublishedOneNeverChanges() {
    String options = SERIES + ",'key':'doc','inOrder':true";
    UUID running = submit(call("t", "[1]", options));
    clock.tick(Duration.ofSeconds(2));
    admit();
    UUID waiting = submit(call("t", "[2]", options));
    clock.tick(Duration.ofMinutes(1));
    assertThat(admit()).isEmpty();

    assertThat(submit(call("t", "[3]", options))).isEqualTo(waiting).isNotEqualTo(running);

    assertThat(store.content(running).orElseThrow().args()).isEqualTo("[1]");
    succeed(List.of(running));
    assertThat(claim()).extracting(Claim::args).containsExactly("[3]");
  }

  @Test
  void theIdOfADuplicateLeadsToTheTaskAndItsSecondDeliveryChangesNothing() {
    ArrivalRows intake =
        new ArrivalRows(store.database, store.inserts, store.results, store.retention);
    List<Arrival> calls =
        Stream.of("[1]", "[2]", "[3]")
            .map(args -> new Arrival(call("t", args, SERIES), true, null, null))
            .toList();
    UUID first = calls.get(0).id();
    intake.add(calls, clock.instant());

    intake.add(calls.subList(0, 2), clock.instant());

    assertThat(store.aliases(List.of(calls.get(1).id()))).containsValue(first);
    assertThat(store.content(first).orElseThrow().args()).isEqualTo("[3]");
    assertThat(store.cancel(calls.get(2).id(), clock.instant()).orElseThrow().task().id())
        .isEqualTo(first);
    intake.add(calls, clock.instant());
    assertThat(rows("task")).isEqualTo(1);
  }

  @Test
  void aTaskThatIsBeingCancelledHoldsNoKey() {
    UUID running = start(List.of(submit("'unique':'k'"))).get(0);
    assertThat(submit("'unique':'k'")).isEqualTo(running);

    store.cancel(running, clock.instant());

    assertThat(submit("'unique':'k'")).isNotEqualTo(running);
  }

  @Test
  void aTaskThatHasExpiredInItsQueueHoldsNoKey() {
    UUID late = submit("'unique':'k','expires':10");

    clock.tick(Duration.ofMinutes(1));

    assertThat(submit("'unique':'k'")).isNotEqualTo(late);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSeriesTakesTheOptionsOfItsNewestCallWithItsArguments(boolean inOneTransaction) {
    NewRow first =
        call("t", "[1]", SERIES + ",'expires':3,'labels':{'a':'1'},'headers':{'b3':'a'}");
    clock.tick(Duration.ofSeconds(1));
    NewRow newest =
        call("t", "[2]", SERIES + ",'labels':{'b':'2'},'headers':{'b3':'b'},'maxRetries':2");

    if (inOneTransaction) {
      store.add(List.of(first, newest));
    } else {
      submit(first);
      submit(newest);
    }

    assertThat(task(first.task().id()).options()).isEqualTo(newest.task().options());
    assertThat(new StoreSql(source).list("select name from task_label", String.class))
        .containsExactly("b");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aShorterQuietTimeMakesTheSeriesRunEarlier(boolean inOneTransaction) {
    NewRow first = call("t", "[1]", "'debounce':{'key':'d','quiet':60}");
    NewRow newest = call("t", "[2]", SERIES);
    if (inOneTransaction) {
      store.add(List.of(first, newest));
    } else {
      submit(first);
      assertThat(admit()).isEmpty();
      submit(newest);
    }

    clock.tick(Duration.ofSeconds(2));

    assertThat(claim()).extracting(Claim::args).containsExactly("[2]");
    assertThat(rows("turn_request")).as("no timer is left to end a later wait").isZero();
  }

  @Test
  void callsWithAnotherKeyAreAnotherSeries() {
    assertThat(submit(SERIES + ",'key':'a'")).isNotEqualTo(submit(SERIES + ",'key':'b'"));
  }

  @Test
  void theIdAndTheBlobsOfADuplicateLastAsLongAsItsTask() {
    List<Arrival> calls =
        Stream.of("[1]", "[2]")
            .map(args -> new Arrival(call("t", args, SERIES), true, null, null))
            .toList();
    new ArrivalRows(store.database, store.inserts, store.results, store.retention)
        .add(calls, clock.instant());
    List<UUID> newest = List.of(calls.get(1).id());

    assertThat(new RelatedTasks(store.database).of(newest.get(0))).isPresent();
    assertThat(
            new BlobOwners(store.database).search(newest, new UUID(0, 0), Deadline.NEVER).needed())
        .isNotEmpty();
    delete(calls.get(0).id());
    assertThat(
            new BlobOwners(store.database).search(newest, new UUID(0, 0), Deadline.NEVER).needed())
        .isEmpty();
  }

  @Test
  protected void aSeriesThatAnEarlierReleaseBeganGoesOnInItsLane() throws SQLException {
    String series = "'debounce':{'key':'d','quiet':5},'key':";
    UUID waiting = submit(series + "'a'");
    UUID hashOfFormat3 =
        Hash.uuid(UUID.fromString("e3a9415d-6c08-47b2-b1f7-90d52c7a8e64"), "debounce\nt\nd");
    new StoreSql(source).update("update task_key set hash = ?", hashOfFormat3);

    StoreFixture.rehashKeys(source);

    assertThat(submit(series + "'b'")).isNotEqualTo(waiting);
    assertThat(submit(series + "'a'")).isEqualTo(waiting);
    assertThat(submit(series + "'a'")).isEqualTo(waiting);
  }

  @Test
  void workflowsShareAKeyOnlyIfTheyCallTheSameTasks() {
    UUID mail = submit(workflow("mail", 1));
    UUID invoice = submit(workflow("invoice", 1));

    assertThat(invoice).isNotEqualTo(mail);
    assertThat(submit(workflow("mail", 2))).isEqualTo(mail);
    assertThat(submit(workflow("invoice", 2))).isEqualTo(invoice);
  }

  @Test
  protected void aWorkflowOfAnEarlierReleaseKeepsItsKey() throws SQLException {
    UUID mail = submit(workflow("mail", 1));
    UUID hashOfFormat4 =
        Hash.uuid(
            UUID.fromString("e3a9415d-6c08-47b2-b1f7-90d52c7a8e64"), "key\nwarren.workflow\nk");
    StoreSql jdbc = new StoreSql(source);
    jdbc.update("update task_key set task_id = hash"); // as a duplicate's lock leaves it
    jdbc.update("insert into task_key (hash, task_id) values (?, ?)", hashOfFormat4, mail);

    StoreFixture.rehashKeys(source);

    assertThat(submit(workflow("invoice", 1))).isNotEqualTo(mail);
    assertThat(submit(workflow("mail", 2))).isEqualTo(mail);
  }

  private NewRow workflow(String member, int argument) {
    return call(
        "warren.workflow",
        "[{\"call\":{\"task\":\"%s\",\"args\":[%d]}}]".formatted(member, argument),
        "'unique':'k'");
  }
}
