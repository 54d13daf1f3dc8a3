package dev.warren.engine.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.Mockito.mock;

import dev.warren.engine.db.Database;
import dev.warren.engine.dispatch.HandedOutTasks;
import dev.warren.engine.load.Backlog;
import dev.warren.engine.load.Backlogs;
import dev.warren.engine.submit.Arrival;
import dev.warren.engine.submit.ArrivalRows;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.engine.task.Updates;
import dev.warren.wire.Precondition;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.Turn;
import dev.warren.wire.TurnNote;
import dev.warren.wire.step.GiveBack;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What limits, fairness and order keep to, whatever the database is. */
public abstract class AdmissionContract extends FlowFixture {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  @Test
  void aLimitAdmitsItsNumberAndEachEndAdmitsTheNext() {
    limit("crm", "{'concurrent':5}");
    List<UUID> all = submit(12, "'limits':'crm'");

    assertThat(admit()).isEqualTo(all.subList(0, 5));
    assertThat(store.claimDue(clock.instant(), clock.instant(), 100, Set.of())).isEmpty();
    assertThat(admit()).isEmpty();
    succeed(all.subList(0, 2));
    assertThat(admit()).isEqualTo(all.subList(5, 7));

    while (!succeed(
            all.stream().filter(id -> task(id).state() != TaskState.SUCCEEDED).limit(5).toList())
        .isEmpty()) {
      admit();
    }
    admit();
    assertThat(Stream.of("turn", "turn_request", "lane", "lane_set").map(this::rows))
        .containsOnly(0L);
  }

  @Test
  void aTaskThatCommitsLateWaitsForAPermitLikeAnyOther() {
    limit("one", "{'concurrent':1}");
    NewRow late = call("t", "[]", "'limits':'one'");
    List<UUID> first = new ArrayList<>();

    whileUncommitted(
        database -> store.inserts.insert(List.of(late)),
        true,
        () -> {
          UUID later = submit("'limits':'one'");
          first.addAll(admit());
          assertThat(first).containsExactly(later);
        });

    assertThat(admit()).isEmpty();
    succeed(first);
    assertThat(admit()).containsExactly(late.task().id());
  }

  @Test
  void aTaskWhoseEngineDiesBeforeThePublishGoesThroughTheOutboxWithItsPermit() {
    List<UUID> both = submit(2, "'key':'a','inOrder':true");
    claim();
    clock.tick(MINUTE);

    assertThat(admit()).isEmpty();
    assertThat(store.claimDue(clock.instant(), clock.instant(), 9, Set.of()))
        .extracting(claim -> claim.task().id())
        .containsExactly(both.get(0));
    succeed(both.subList(0, 1));
    assertThat(admit()).containsExactly(both.get(1));
  }

  @Test
  void aTaskThatWaitsForARateHoldsNoOtherPermitAndBlocksNoOtherTaskOfItsKey() {
    limit("slow", "{'rate':'1/h'}");
    limit("one", "{'concurrent':1}");
    List<UUID> slow = submit(2, "'key':'a','limits':['slow','one']");
    assertThat(succeed(admit())).containsExactly(slow.get(0));
    assertThat(admit()).isEmpty();

    rounds = newRounds();
    UUID other = submit("'key':'a','limits':'one'");

    assertThat(succeed(admit())).containsExactly(other);
    clock.tick(Duration.ofMinutes(59));
    assertThat(admit()).isEmpty();
    clock.tick(MINUTE);
    assertThat(admit()).containsExactly(slow.get(1));
  }

  @Test
  void twoFreeLimitsAdmitInTheFirstRound() {
    limit("a", "{'concurrent':9,'rate':100}");
    limit("b", "{'perKey':{'concurrent':9,'rate':'100/s'}}");
    UUID id = submit("'key':'k','limits':['a','b']");

    assertThat(admit()).containsExactly(id);
  }

  @Test
  void aSubmitThatOverlapsTheEndOfTheLastTaskOfItsKeyIsAdmitted() {
    submit("'key':'a','inOrder':true");
    List<UUID> last = admit();
    NewRow next = call("t", "[]", "'key':'a','inOrder':true");

    whileUncommitted(
        database -> store.inserts.insert(List.of(next)),
        true,
        () -> {
          succeed(last);
          admit();
        });

    assertThat(admit()).containsExactly(next.task().id());
  }

  @Test
  void aSecondFinalReplyFreesNoSecondPermitAndADayOfRunningFreesNone() {
    limit("one", "{'concurrent':1}");
    submit(3, "'limits':'one'");
    List<UUID> first = succeed(admit());
    assertThat(start(admit())).hasSize(1);

    succeed(first);
    clock.tick(Duration.ofDays(1));
    limits.prune(clock.instant());

    assertThat(admit()).isEmpty();
  }

  @Test
  void aFloodOfOneKeyIsOneLaneAndDelaysNoOtherKey() {
    window = 4;
    submit(1500, "'key':'aaa'");
    assertThat(succeed(admit())).hasSize(4);
    assertThat(rows("lane")).isEqualTo(1);
    List<UUID> small = Stream.of("x", "y", "z").map(key -> submit("'key':'" + key + "'")).toList();

    assertThat(admit()).hasSize(4).containsAll(small);
  }

  @Test
  void keysGetTurnsByTheirWeightsAndNewKeysDoNotStarveAnOldOne() {
    window = 8;
    List<UUID> heavy = submit(100, "'key':'heavy','weight':3");
    List<UUID> light = submit(100, "'key':'light'");
    List<UUID> run = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      run.addAll(succeed(admit()));
    }
    assertThat(run.stream().filter(heavy::contains).count()).isBetween(29L, 31L);

    window = 1;
    run.clear();
    for (int i = 0; i < 20; i++) {
      submit("'key':'new" + i + "'");
      run.addAll(succeed(admit()));
    }
    assertThat(run).containsAnyElementsOf(light);
  }

  @Test
  void aKeyAtItsLimitLeavesTheRoomToOthersInAllLanes() {
    limit("crm", "{'concurrent':3,'perKey':{'concurrent':2}}");
    List<UUID> a = new ArrayList<>(submit(5, "'key':'a','limits':'crm'"));
    a.add(submit("'key':'a','inOrder':true,'limits':'crm'"));
    assertThat(admit()).hasSize(2).isSubsetOf(a);

    List<UUID> b = submit(2, "'key':'b','limits':'crm'");

    assertThat(admit()).containsExactly(b.get(0));
    assertThat(reads.held(task(b.get(1)), clock.instant()).gates())
        .extracting(Gate::id, Gate::block)
        .containsExactly(tuple(new Gate.Id("crm", null), Gate.Block.FULL));
    assertThat(reads.uses(clock.instant()).get("crm"))
        .extracting(FlowReads.Use::admitted, FlowReads.Use::waiting)
        .containsExactly(3, 5L);
  }

  @Test
  void aHigherPriorityGoesFirstWithinAKey() {
    window = 1;
    submit("'key':'a'");
    UUID urgent = submit("'key':'a','priority':5");

    assertThat(admit()).containsExactly(urgent);
  }

  @Test
  void aRateAdmitsItsBurstAndThenEvenly() {
    limit("r", "{'rate':'10/s','burst':3}");
    submit(100, "'limits':'r'");
    int started = start(admit()).size();
    assertThat(started).isEqualTo(3);
    admit();

    for (int i = 0; i < 30; i++) {
      clock.tick(Duration.ofMillis(70));
      started += start(admit()).size();
    }

    assertThat(started).isEqualTo(3 + 21);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{'rate':'%d/s'}", "{'perKey':{'rate':'%d/s'}}"})
  void withoutABurstNoSecondExceedsTheRateNotEvenWhenThatChanges(String limit) {
    limit("r", limit.formatted(4));
    submit(12, "'key':'a','limits':'r'");
    assertThat(succeed(admit())).hasSize(4);
    admit();
    clock.tick(Duration.ofMillis(990));
    limits.prune(clock.instant());
    assertThat(admit()).isEmpty();

    limit("r", limit.formatted(5));
    assertThat(succeed(admit())).hasSize(1);
    admit();
    clock.tick(Duration.ofMillis(10));

    assertThat(admit()).hasSize(4);
  }

  @Test
  void whenTheWorkersReturnNoMoreThanTheBurstStart() {
    limit("r", "{'rate':'10/s','burst':3}");
    submit(100, "'limits':'r'");
    List<UUID> burst = admit();
    clock.tick(MINUTE);
    assertThat(admit()).isEmpty();
    clock.tick(MINUTE);

    start(burst);

    assertThat(admit()).isEmpty();
    clock.tick(Duration.ofMillis(100));
    assertThat(admit()).hasSize(1);
  }

  @Test
  void aRatePerKeyHoldsBackOnlyItsKeyAndEndsWithANewRate() {
    limit("r", "{'perKey':{'rate':'1/m'}}");
    List<UUID> a = submit(3, "'key':'a','limits':'r'");
    UUID b = submit("'key':'b','limits':'r'");
    assertThat(succeed(admit())).containsExactlyInAnyOrder(a.get(0), b);
    assertThat(admit()).isEmpty();

    clock.tick(MINUTE);
    assertThat(succeed(admit())).containsExactly(a.get(1));
    assertThat(admit()).isEmpty();
    limit("r", "{'perKey':{'rate':'2/m'}}");
    assertThat(succeed(admit())).containsExactly(a.get(2));

    admit();
    clock.tick(Duration.ofHours(1));
    limits.prune(clock.instant());
    assertThat(rows("gate")).isZero();
  }

  @Test
  void aLimitOfZeroPausesAndOneThatIsDeletedFreesItsTasks() {
    limit("crm", "{'concurrent':0}");
    submit(6, "'limits':'crm'");
    assertThat(admit()).isEmpty();
    assertThat(new Backlogs(new Database(source)).byQueue(clock.instant())).isEmpty();

    limit("crm", "{'concurrent':2}");
    assertThat(new Backlogs(new Database(source)).byQueue(clock.instant()).get("tasks").due())
        .isEqualTo(2);
    assertThat(admit()).hasSize(2);

    assertThat(limits.delete("crm", Precondition.NONE)).isTrue();
    assertThat(admit()).hasSize(4);
  }

  @Test
  void settingsReplaceAnOperatorsChangeOnlyWhenTheyChangeThemselves() {
    Limit five = new Limit(new Limit.Rule(5, null, null), Limit.Rule.NONE);
    Limit six = new Limit(new Limit.Rule(6, null, null), Limit.Rule.NONE);
    limits.declare(Map.of("crm", five));
    limit("crm", "{'concurrent':0}");

    limits.declare(Map.of("crm", five));
    assertThat(limits.all().get("crm").total().concurrent()).isZero();
    limits.declare(Map.of("crm", six));
    assertThat(limits.all()).containsEntry("crm", six);
  }

  @Test
  void aTaskInBackOffFreesItsPermitAndAsksAgain() {
    limit("one", "{'concurrent':1}");
    List<UUID> both = submit(2, "'limits':'one'");
    fail(admit().get(0), MINUTE, null);
    assertThat(admit()).containsExactly(both.get(1));

    clock.tick(MINUTE);
    assertThat(admit()).isEmpty();
    assertThat(store.claimDue(clock.instant(), clock.instant(), 9, Set.of())).isEmpty();
    assertThat(store.silent("tasks", clock.instant().plus(MINUTE), 9)).hasSize(1);
    succeed(both.subList(1, 2));
    assertThat(admit()).containsExactly(both.get(0));
  }

  @Test
  void anOrderedTaskInBackOffHoldsItsKeyAndTheKeyGoesOnAfterItsFinalFailure() {
    List<UUID> both = submit(2, "'key':'a','inOrder':true");
    fail(admit().get(0), MINUTE, null);
    assertThat(admit()).isEmpty();
    assertThat(reads.held(task(both.get(1)), clock.instant()).holder())
        .isEqualTo(task(both.get(0)));

    clock.tick(MINUTE);
    assertThat(admit()).containsExactly(both.get(0));
    fail(both.get(0), null, null);
    assertThat(admit()).containsExactly(both.get(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"retry", "skip", "delete"})
  void aStrictKeyStopsAtAFinalFailureUntilAnOperatorActs(String action) {
    List<UUID> both = submit(2, "'key':'a','inOrder':'strict'");
    UUID failed = admit().get(0);
    fail(failed, null, null);
    assertThat(admit()).isEmpty();
    assertThat(reads.longest(null, true, 9))
        .extracting(FlowReads.KeyBacklog::stoppedBy)
        .containsExactly(failed);

    switch (action) {
      case "retry" -> {
        UUID again = submit(retryOf(failed));
        assertThat(succeed(admit())).containsExactly(again);
      }
      case "skip" -> assertThat(rounds.skip(failed, clock.instant())).isTrue();
      default -> delete(failed);
    }

    assertThat(admit()).containsExactly(both.get(1));
    assertThat(rounds.skip(failed, clock.instant())).isFalse();
  }

  @Test
  void theRetentionKeepsAFailedTaskWhileOthersOfItsStrictKeyWait() {
    submit(2, "'key':'a','inOrder':'strict'");
    UUID failed = admit().get(0);
    fail(failed, null, null);
    assertThat(admit()).isEmpty();
    Instant later = clock.instant().plus(Duration.ofDays(30));
    store.database.standalone("update error_group set status = 'RESOLVED'").update();

    assertThat(store.removeContents(Long.MAX_VALUE, 10).tasks()).isZero();
    assertThat(store.prune(later, later, 10)).isZero();
    assertThat(admit()).isEmpty();

    rounds.skip(failed, clock.instant());
    assertThat(admit()).hasSize(1);
    assertThat(store.prune(later, later, 10)).isOne();
  }

  @Test
  void anOrderedKeyWaitsForTheLimitsOfItsFirstTaskOnly() {
    limit("closed", "{'concurrent':0}");
    UUID first = submit("'key':'a','inOrder':true");
    UUID blocked = submit("'key':'a','inOrder':true,'limits':'closed'");
    UUID last = submit("'key':'a','inOrder':true");
    assertThat(succeed(admit())).containsExactly(first);
    assertThat(admit()).isEmpty();

    store.cancel(blocked, clock.instant());

    assertThat(admit()).containsExactly(last);
  }

  @Test
  void aCancelledTaskInBackOffFreesItsKey() {
    List<UUID> both = submit(2, "'key':'a','inOrder':'strict'");
    fail(admit().get(0), MINUTE, null);
    admit();

    store.cancel(both.get(0), clock.instant());

    assertThat(admit()).containsExactly(both.get(1));
  }

  @Test
  void aDelayedTaskJoinsItsLaneWhenItIsDueAndAWaitingOneExpires() {
    limit("closed", "{'concurrent':0}");
    UUID delayed = submit("'key':'a','countdown':60");
    UUID expiring = submit("'limits':'closed','expires':30");
    assertThat(admit()).isEmpty();

    clock.tick(MINUTE);

    assertThat(admit()).containsExactly(delayed);
    assertThat(store.claimDue(clock.instant(), clock.instant(), 9, Set.of()))
        .as("the relay ends what has expired")
        .extracting(claim -> claim.task().id())
        .containsExactly(expiring);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTaskClosesItsLimitOrItsKeyForATime(boolean keyOnly) {
    limit("crm", "{'concurrent':1}");
    List<UUID> a = submit(2, "'key':'a','limits':'crm'");
    fail(admit().get(0), MINUTE, new TurnNote(null, "crm", keyOnly, MINUTE.toMillis()));
    UUID b = submit("'key':'b','limits':'crm'");

    assertThat(succeed(admit())).isEqualTo(keyOnly ? List.of(b) : List.of());
    assertThat(admit()).isEmpty();
    clock.tick(MINUTE);
    assertThat(admit()).hasSize(1).isSubsetOf(a.get(0), b);
  }

  private void refuse(List<UUID> ids, boolean keyOnly) {
    ids.forEach(id -> fail(id, MINUTE, new TurnNote(null, "crm", keyOnly, MINUTE.toMillis())));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLimitReopensWithItsFirstRefusedTaskAndStaysBelowTheRefusedLoad(boolean keyOnly) {
    limit("crm", "{'concurrent':20}");
    List<UUID> all = submit(40, "'key':'a','limits':'crm'");
    start(admit());
    refuse(all.subList(5, 20), keyOnly);
    assertThat(admit()).isEmpty();
    succeed(all.subList(0, 5));
    clock.tick(MINUTE);

    List<UUID> running = new ArrayList<>(start(admit()));
    assertThat(running).containsExactly(all.get(5));
    for (int i = 0; i < 10; i++) {
      clock.tick(Duration.ofMillis(100));
      running.addAll(start(admit()));
    }

    assertThat(running).isEqualTo(all.subList(5, 10));
    assertThat(reads.uses(clock.instant()).get("crm").value().concurrent())
        .isEqualTo(keyOnly ? 20 : 5);
    assertThat(reads.history("crm")).hasSize(keyOnly ? 0 : 2);
    submit(9, "'key':'b','limits':'crm'");
    assertThat(admit()).hasSize(keyOnly ? 9 : 0);
  }

  /** Closes the limit crm for a minute, and returns the probe that starts afterwards. */
  private List<UUID> startProbe(boolean keyOnly) {
    limit("crm", "{'concurrent':5}");
    submit(20, "'key':'a','limits':'crm'");
    List<UUID> first = start(admit());
    refuse(first.subList(4, 5), keyOnly);
    admit();
    succeed(first.subList(0, 4));
    clock.tick(MINUTE);
    return start(admit());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aProbeThatDiesWithItsWorkerTeachesNothing(boolean keyOnly) {
    List<UUID> probe = startProbe(keyOnly);
    workers = (_, _) -> Duration.ZERO;
    clock.tick(MINUTE);
    assertThat(admit()).as("while nobody knows of the death").isEmpty();
    new HandedOutTasks(store.database, mock(), new AfterCommit(), clock)
        .giveBack(
            List.of(new HandedOutTasks.Return(probe.get(0), 0, 0, HandedOutTasks.PROCESS_LOST)));
    assertThat(admit()).isEmpty();
    workers = WorkerLiveness.ASSUMED;

    start(probe);

    assertThat(admit()).as("while its second run may still be refused").isEmpty();
    clock.tick(Duration.ofSeconds(1));
    assertThat(admit()).hasSize(3);
  }

  @Test
  void aProbeThatEndsWithoutAnAnswerLeavesItsPlaceToOneOtherTask() {
    UUID probe = startProbe(false).get(0);
    TaskError lost = new TaskError(TaskError.WORKER_LOST, "its child has crashed", null);
    TaskUpdate.Extras last = new TaskUpdate.Extras(null, null, true);
    store.apply(
        List.of(new TaskUpdate(probe, 0, TaskStatus.FAILURE, null, lost, "w", 2, null, null, last)),
        clock.instant());
    clock.tick(MINUTE);

    List<UUID> next = admit();

    assertThat(next).hasSize(1).doesNotContain(probe);
    succeed(next);
    assertThat(admit()).hasSize(4);
  }

  @Test
  void aTaskThatIsAlwaysRefusedStopsLoweringItsLimit() {
    limit("crm", "{'concurrent':20}");
    UUID never = submit("'key':'a','limits':'crm'");
    submit(300, "'key':'b','limits':'crm'");
    List<Instant> lessons = new ArrayList<>();

    for (int refusals = 0; refusals < 8; refusals++) {
      List<UUID> running = new ArrayList<>();
      for (int i = 0; i < 60 && (running.size() < 2 || !running.contains(never)); i++) {
        clock.tick(Duration.ofSeconds(1));
        running.addAll(start(admit()));
      }
      assertThat(running.remove(never)).isTrue();
      refuse(List.of(never), false);
      assertThat(admit()).isEmpty();
      succeed(running);
      lessons.add(reads.uses(clock.instant()).get("crm").value().refusedAt());
      clock.tick(MINUTE);
    }

    assertThat(lessons.subList(3, 8)).containsOnly(lessons.get(2));
  }

  @Test
  void tasksThatDoNotBeginAfterAClosingKeepTheirPlacesAndDoNotCountAsLoad() {
    limit("crm", "{'concurrent':20}");
    List<UUID> all = submit(40, "'limits':'crm'");
    start(admit().subList(0, 6));
    refuse(all.subList(5, 6), false);
    TaskUpdate.Extras soon = new TaskUpdate.Extras(clock.instant().plusSeconds(3), null, false);
    TaskError notice = new TaskError(TaskError.DEFERRED, GiveBack.NO_COPY, null);
    for (UUID id : all.subList(6, 20)) {
      store.apply(
          List.of(new TaskUpdate(id, 0, TaskStatus.RETRY, null, notice, "w", 1, null, null, soon)),
          clock.instant());
    }
    assertThat(admit()).isEmpty();
    succeed(all.subList(0, 5));
    clock.tick(MINUTE);

    List<UUID> running = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      running.addAll(start(admit()));
      clock.tick(Duration.ofMillis(100));
    }

    assertThat(running).isEqualTo(all.subList(5, 10));
  }

  @Test
  void tasksThatAPauseKeepsInTheStoreGiveUpTheirPermitsAndKeepTheirPlaces() {
    limit("crm", "{'concurrent':2}");
    List<UUID> paused = submit(4, "'limits':'crm'");
    rounds.run(
        clock, new AdmissionRound.Queues(_ -> window, _ -> null, _ -> false, _ -> false, workers));
    assertThat(reads.uses(clock.instant()).get("crm").admitted()).isEqualTo(2);

    rounds.run(clock, new AdmissionRound.Queues(_ -> 0, _ -> null, _ -> true, _ -> false, workers));

    assertThat(reads.uses(clock.instant()).get("crm").admitted()).isZero();
    assertThat(admit()).isEqualTo(paused.subList(0, 2));
  }

  @Test
  void aStoppedQueueGetsNoPermitsAndGivesBackThoseOfTasksThatDoNotRun() {
    limit("crm", "{'concurrent':3}");
    List<UUID> all = submit(5, "'limits':'crm'");
    start(admit().subList(0, 1));
    isStopped = true;
    admit();
    assertThat(admitted()).as("a Celery worker would run the messages").isEqualTo(3);

    canRecall = true;
    admit();
    assertThat(admit()).isEmpty();
    assertThat(admitted()).isOne();
    assertThat(task(all.get(1)).steps().current()).as("its message is void").isOne();
    assertThat(task(all.get(1)).steps().run().losses()).isZero();

    clock.tick(MINUTE);
    admit();
    isStopped = false;
    assertThat(admit()).isEqualTo(all.subList(1, 3));
  }

  private int admitted() {
    return reads.uses(clock.instant()).get("crm").admitted();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTaskThatIsAlwaysRefusedDoesNotStopItsLimitForGood(boolean keyOnly) {
    limit("crm", "{'concurrent':1}");
    List<UUID> both = submit(2, "'key':'a','limits':'crm'");

    for (int i = 0; i < 11; i++) {
      assertThat(admit()).containsExactly(both.get(0));
      refuse(both.subList(0, 1), keyOnly);
      admit();
      clock.tick(MINUTE);
    }

    assertThat(reads.closedSince(clock.instant().minusSeconds(300), clock.instant()))
        .extracting(FlowReads.Closed::gate)
        .containsExactly(new Gate.Id("crm", keyOnly ? "a" : null));
    assertThat(admit()).containsExactly(both.get(1));
  }

  @Test
  void aRateCountsCostsAndCheapTasksDoNotStarveACostlyOne() {
    limit("r", "{'rate':'10/s','burst':100}");
    submit(2, "'key':'a','limits':'r','cost':50");
    assertThat(succeed(admit())).hasSize(2);
    UUID costly = submit("'key':'a','limits':'r','cost':80");
    admit();
    submit(50, "'key':'b','limits':'r'");

    List<UUID> started = new ArrayList<>();
    for (int second = 0; second < 7; second++) {
      clock.tick(Duration.ofSeconds(1));
      started.addAll(succeed(admit()));
    }
    assertThat(started).doesNotContain(costly).hasSizeLessThan(2);
    clock.tick(Duration.ofSeconds(2));

    assertThat(admit()).startsWith(costly);
  }

  @Test
  void aTaskThatIsGivenBackUntilLaterHoldsNoPermitMeanwhile() {
    limit("one", "{'concurrent':1}");
    List<UUID> both = submit(2, "'limits':'one'");
    admit();

    new HandedOutTasks(store.database, mock(), new AfterCommit(), clock)
        .giveBack(List.of(new HandedOutTasks.Return(both.get(0), 0, 0, GiveBack.after(MINUTE))));

    assertThat(admit()).containsExactly(both.get(1));
    clock.tick(MINUTE);
    assertThat(store.claimDue(clock.instant(), clock.instant(), 9, Set.of())).isEmpty();
    assertThat(admit()).isEmpty();
    succeed(both.subList(1, 2));
    assertThat(admit()).containsExactly(both.get(0));
  }

  @Test
  void aTaskClosesItsLimitBeforeItsPermitIsUsedAgainHoweverManyTasksAreNew() {
    limit("crm", "{'concurrent':1}");
    submit(2, "'limits':'crm'");
    UUID first = admit().get(0);
    submit(1_001, "'limits':'crm'");

    fail(first, null, new TurnNote(null, "crm", false, MINUTE.toMillis()));

    assertThat(admit()).isEmpty();
  }

  @Test
  void aTaskThatAWorkerReturnsGetsItsDeclaredLimitsAndLosesNoAttempt() {
    limit("crm", "{'concurrent':1}");
    List<UUID> both = List.of(submit(""), submit(""));
    TurnNote demand = TurnNote.demanding(new Turn("acme", List.of("crm")));

    both.forEach(id -> fail(id, null, demand));
    assertThat(admit()).containsExactly(both.get(0));
    fail(both.get(0), null, demand);

    assertThat(admit()).isEmpty();
    assertThat(task(both.get(0)).state()).isEqualTo(TaskState.QUEUED);
    assertThat(task(both.get(1)).attempts()).isZero();
    assertThat(task(both.get(1)).options().flow().key()).isEqualTo("acme");
  }

  @Test
  void aLargeTaskIsLeftToTheRelayAndStrandsNoOther() {
    UUID large = submit(call("t", "[\"" + "x".repeat(20_000) + "\"]", "'key':'a'"));
    UUID small = submit("'key':'b'");

    assertThat(admit()).containsExactly(small);
    assertThat(store.claimDue(clock.instant(), clock.instant(), 9, Set.of()))
        .extracting(claim -> claim.task().id())
        .containsExactly(large);
  }

  @Test
  void enginesThatAdmitAtTheSameTimeKeepTheLimitAndTheOrder() {
    limit("crm", "{'concurrent':3}");
    Map<UUID, String> keys = new LinkedHashMap<>();
    for (int i = 0; i < 60; i++) {
      keys.put(submit("'key':'k%d','inOrder':true,'limits':'crm'".formatted(i % 5)), "k" + i % 5);
    }
    Set<UUID> running = ConcurrentHashMap.newKeySet();
    List<UUID> journal = new CopyOnWriteArrayList<>();
    Runnable engine =
        () -> {
          while (journal.size() < keys.size()) {
            List<UUID> admitted = admit();
            running.addAll(admitted);
            journal.addAll(admitted);
            assertThat(running).hasSizeLessThanOrEqualTo(3);
            admitted.forEach(running::remove);
            succeed(admitted);
          }
        };

    CompletableFuture.allOf(
            Stream.generate(
                    () -> CompletableFuture.runAsync(engine, work -> new Thread(work).start()))
                .limit(3)
                .toArray(CompletableFuture<?>[]::new))
        .orTimeout(2, TimeUnit.MINUTES)
        .join();

    assertThat(journal.stream().collect(Collectors.groupingBy(keys::get)))
        .isEqualTo(keys.keySet().stream().collect(Collectors.groupingBy(keys::get)));
  }

  @Test
  void delayedTasksThatTakeTurnsCountAsLaterUnlessTheyHaveEnded() {
    submit("'key':'a','countdown':30");
    submit("'key':'a','countdown':3600,'expires':7200");
    succeed(List.of(submit("'key':'a','countdown':30")));
    submit("'key':'b','expires':7200");
    admit();

    assertThat(new Backlogs(new Database(source)).byQueue(clock.instant()))
        .isEqualTo(Map.of("tasks", new Backlog(0, 1, 2, null)));
  }

  @Test
  void onlyAStrictKeyCountsAsStoppedAlsoBeforeTheNextRound() {
    UUID strict = submit("'key':'a','inOrder':'strict'");
    submit("'key':'b','inOrder':true");

    admit().forEach(id -> fail(id, null, null));

    assertThat(reads.stoppedKeys()).isEqualTo(1);
    assertThat(reads.longest(null, true, 9))
        .containsExactly(
            new FlowReads.KeyBacklog(
                "tasks", "a", List.of(), true, 0, strict, task(strict).finishedAt()));
  }

  @Test
  void tasksThatAWorkerHasPutOffLeaveTheirPlacesInTheQueueToOtherKeys() {
    window = 4;
    submit(4, "'key':'slow'");
    List<UUID> slow = admit();
    UUID other = submit("'key':'quick'");
    assertThat(admit()).isEmpty();
    TaskUpdate.Extras soon = new TaskUpdate.Extras(clock.instant().plusSeconds(3), null, false);
    TaskError notice = new TaskError(TaskError.DEFERRED, "", null);

    store.apply(
        slow.stream()
            .map(id ->
                new TaskUpdate(id, 0, TaskStatus.RETRY, null, notice, "w", 1, null, null, soon))
            .toList(),
        clock.instant());

    assertThat(admit()).containsExactly(other);
    assertThat(task(slow.get(0)))
        .returns(TaskState.QUEUED, StoredTask::state)
        .returns(0, StoredTask::attempts);
  }

  /** A change of a limit waits for the lock, and fails after 2.5 s. */
  protected void admitsWhileAnotherEngineIsFrozenWithTheLock() {
    UUID id = submit("'key':'a'");

    whileUncommitted(
        database -> new AdmissionRound(database, new AfterCommit()).lockForRound(),
        false,
        () -> {
          limit("any", "{}");
          assertThat(admit()).containsExactly(id);
        });
  }

  private UUID refuse(String options) {
    NewRow row = call("t", "[]", options);
    new ArrivalRows(store.database, store.inserts, store.results, store.retention)
        .add(List.of(new Arrival(row, true, null, "planned")), clock.instant());
    return row.task().id();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRefusedCallStopsItsStrictKeyAndItsRetryTakesItsPlace(boolean isRetriedAtItsTurn) {
    String strict = "'key':'a','inOrder':'strict'";
    UUID first = submit(strict);
    UUID refused = refuse(strict);
    UUID last = submit(strict);
    assertThat(admit()).containsExactly(first);
    if (isRetriedAtItsTurn) {
      succeed(List.of(first));
      assertThat(admit()).isEmpty();
    }

    UUID retry = submit(retryOf(refused));
    succeed(List.of(first));

    assertThat(succeed(admit())).containsExactly(retry);
    assertThat(admit()).containsExactly(last);
  }

  @Test
  void aRetryWaitsAtLeastTheDelayOfItsCall() {
    UUID id = start(List.of(submit("'maxRetries':1,'retryDelay':600"))).get(0);

    store.apply(List.of(Updates.failure(id, "down")), clock.instant());

    assertThat(task(id).dueAt()).isEqualTo(clock.instant().plusSeconds(600));
  }
}
