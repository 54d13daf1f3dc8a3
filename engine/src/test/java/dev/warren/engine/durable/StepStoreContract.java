package dev.warren.engine.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.PayloadCodec;
import dev.warren.engine.Mutator;
import dev.warren.engine.TaskProperties;
import dev.warren.engine.TaskStore;
import dev.warren.engine.output.Outputs;
import dev.warren.engine.retention.BlobOwners;
import dev.warren.engine.retention.FinishedBytes;
import dev.warren.engine.retention.Housekeeping;
import dev.warren.engine.retention.TaskRetention;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.payload.BlobCodec;
import dev.warren.payload.FolderBlobStore;
import dev.warren.time.Deadline;
import dev.warren.wire.SharedValues;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.BlobName;
import dev.warren.wire.codec.Json;
import dev.warren.wire.step.FailedTries;
import dev.warren.wire.step.Life;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Grant;
import dev.warren.wire.step.StepFormat;
import dev.warren.wire.step.StepRecord;
import dev.warren.wire.step.StepRecord.Kind;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.StepRequest.Condition;
import dev.warren.wire.step.StepRequest.ReadPage;
import dev.warren.wire.step.StepRequest.RecordSteps;
import dev.warren.wire.step.StepRequest.Remarks;
import dev.warren.wire.step.StepRequest.Suspend;
import dev.warren.wire.step.StepRequest.Write;
import dev.warren.wire.step.StepRequestReader;
import dev.warren.wire.step.Ticket;
import dev.warren.wire.step.Writing;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Orders of requests and replies that a broker produces only by accident. */
public abstract class StepStoreContract {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
  private static final Instant LATER = NOW.plusSeconds(60);

  private TaskStore tasks;
  private StepStore steps;
  private UUID task;

  protected abstract DataSource emptyDatabase();

  @BeforeEach
  protected void openStore() {
    tasks = StoreFixture.on(emptyDatabase());
    steps = tasks.steps;
    task = submitted();
  }

  private static NewRow row(UUID id) {
    return new NewRow(
        StoredTask.submitted(id, "t", "q", TaskOptions.NONE, NOW, null),
        "[]",
        "{}",
        NOW,
        true,
        null);
  }

  private UUID submitted() {
    UUID id = UUID.randomUUID();
    tasks.add(List.of(row(id)));
    return id;
  }

  private <T> T at(Instant now, Function<StepMachine, T> rule) {
    return steps.write(
        now, tables -> rule.apply(new StepMachine(tables, (id, entry, time) -> row(id), now)));
  }

  private enum Verdict {
    GO_ON,
    CANCELLED,
    RELEASED,
    UNFIT
  }

  /** An answer, as it is on the broker. */
  private record Said(
      Verdict verdict, Grant grant, List<StepRecord> steps, Writing.Receipt receipt) {}

  private Said ask(RunRequest request) {
    StepAnswer answer =
        steps.write(
            NOW,
            tables ->
                new RunClaims(tables, (id, entry, time) -> row(id), NOW)
                    .answer(List.of(request))
                    .get(0));
    return JsonMapper.shared().readValue(StepFormat.write(answer), Said.class);
  }

  private static UUID run(int dispatch, int turn) {
    return new UUID(dispatch, turn);
  }

  private Said claim(UUID id, UUID run, int dispatch, int losses) {
    StepRequest.RunClaim claim =
        new StepRequest.RunClaim(
            new Ticket(dispatch, losses),
            losses,
            "t",
            "w",
            NOW,
            tasks.find(id).map(StoredTask::life).orElse(null),
            null,
            null,
            null,
            null);
    return ask(new RunRequest(id, run, claim));
  }

  private Said claim(int dispatch, int losses) {
    return claim(task, run(dispatch, losses), dispatch, losses);
  }

  private static List<StepRecord> step(String name, int number, Kind kind, @Nullable String value) {
    return List.of(
        new StepRecord(name, number, kind, value, null, null, NOW, kind == Kind.STEP ? NOW : null));
  }

  private Verdict record(UUID id, UUID run, List<StepRecord> some) {
    return ask(new RunRequest(id, run, new RecordSteps(List.of(), some, Remarks.NONE))).verdict();
  }

  private void awaitSignal() {
    claim(0, 0);
    Condition minute = new Condition(60_000L, null, "go", null, 0);
    ask(
        new RunRequest(
            task,
            run(0, 0),
            new Suspend(List.of(), step("wait", 1, Kind.SIGNAL, null), minute, Remarks.NONE)));
  }

  private List<UUID> awaitTwoChildren(UUID parent) {
    return awaitChildren(parent, 2);
  }

  private List<UUID> awaitChildren(UUID parent, int needed) {
    claim(parent, run(0, 0), 0, 0);
    for (int times = 0; times < 2; times++) { // as after a lost answer
      record(parent, run(0, 0), step("a", 1, Kind.CHILD, "{}"));
      record(parent, run(0, 0), step("b", 2, Kind.CHILD, "{}"));
    }
    Condition both = Condition.ofChildren(BitSet.valueOf(new long[] {0b110}), needed);
    ask(new RunRequest(parent, run(0, 0), new Suspend(List.of(), List.of(), both, Remarks.NONE)));
    return List.of(child(parent, "a"), child(parent, "b"));
  }

  private static TaskUpdate success(UUID id, @Nullable Ticket ticket) {
    TaskUpdate.Extras extras =
        new TaskUpdate.Extras(
            null, null, false, ticket == null ? null : ticket.number(), null, null);
    return new TaskUpdate(id, 0, TaskStatus.SUCCESS, "1", null, "w", 1, NOW, NOW, extras);
  }

  private void succeed(UUID... ids) {
    tasks.apply(Stream.of(ids).map(id -> success(id, null)).toList(), NOW);
  }

  private void expire(@Nullable Ticket ticket) {
    expire(ticket, null);
  }

  private void expire(@Nullable Ticket ticket, @Nullable Instant began) {
    TaskError why = new TaskError("TaskRevokedError", "expired", null);
    TaskUpdate.Extras extras =
        new TaskUpdate.Extras(
            null, null, false, ticket == null ? null : ticket.number(), null, null);
    String worker = ticket == null ? null : "w";
    tasks.apply(
        List.of(
            new TaskUpdate(task, 0, TaskStatus.REVOKED, null, why, worker, 0, began, NOW, extras)),
        NOW);
  }

  @Test
  void aPlanKeepsItsDeadlineIfTheClockStepsBackAfterItsClaim() {
    UUID plan = UUID.randomUUID();
    tasks.cancel(task, NOW);
    tasks.add(
        List.of(
            NewRow.due(
                StoredTask.submitted(plan, PlanFormat.SIGNAL, "q", TaskOptions.NONE, NOW, null),
                "[{\"call\":{\"args\":[true]}}]",
                "{\"name\":\"paid\",\"to\":\"%s\"}".formatted(UUID.randomUUID()))));
    advance(plan, NOW);
    Instant deadline = tasks.find(plan).orElseThrow().dueAt();
    Claim claim = tasks.claimDue(deadline, LATER, 1, Set.of()).get(0);

    advance(plan, deadline.minusMillis(1));
    tasks.sent(List.of(claim.lease()), deadline);

    assertThat(tasks.claimDue(deadline, LATER, 1, Set.of())).hasSize(1);
  }

  private void advance(UUID plan, Instant now) {
    steps.write(
        now,
        tables ->
            Optional.ofNullable(
                new PlanMachine(tables, (id, entry, time) -> row(id), now)
                    .advance(plan, queue -> List.of())));
  }

  @Test
  void aDurableTaskThatHasBegunGetsANewMessageIfItsRedeliveryExpires() {
    claim(0, 0);
    expire(new Ticket(0, 0));
    assertThat(state(task)).isEqualTo(TaskState.STARTED);

    expire(new Ticket(0, 1));

    assertThat(tasks.find(task).orElseThrow().dueAt()).isEqualTo(NOW);
    assertThat(claim(1, 1).verdict()).isEqualTo(Verdict.GO_ON);
    assertThat(tasks.find(task).orElseThrow().attempts()).isEqualTo(2);
  }

  @Test
  void aSecondCopyThatExpiresDoesNotEndTheRunOfTheFirst() {
    StepRequest.RunClaim stepless =
        new StepRequest.RunClaim(
            new Ticket(0, 0), 0, "t", "w", NOW, life(task), 1, null, null, null);
    ask(new RunRequest(task, run(0, 0), stepless));

    expire(null); // in the outbox
    expire(new Ticket(0, 0));
    assertThat(state(task)).isEqualTo(TaskState.STARTED);

    expire(new Ticket(0, 1)); // after the loss of its worker
    assertThat(state(task)).isEqualTo(TaskState.EXPIRED);
  }

  @Test
  void aSecondCancelEndsATaskWhoseUndoReplayFindsNoWorkerAndWarnsItsParent() {
    UUID child = awaitTwoChildren(task).get(0);
    claim(child, run(0, 0), 0, 0);
    record(child, run(0, 0), step("charge", 1, Kind.STEP, "1"));
    handBack(child);

    Instant cancelled = NOW.plusSeconds(3600);
    tasks.cancel(task, cancelled);
    tasks.cancel(child, cancelled.plusSeconds(60));
    assertThat(state(child)).isEqualTo(TaskState.RETRYING);
    assertThat(tasks.find(child).orElseThrow().error().message()).contains("waits for a worker");
    tasks.cancel(child, cancelled.plusSeconds(301));

    assertThat(tasks.find(child).orElseThrow().error().message()).contains("without its undo");
    assertThat(state(child)).isEqualTo(TaskState.REVOKED);
    assertThat(tasks.find(task).orElseThrow().steps().durable().warnings())
        .singleElement()
        .asString()
        .contains(child.toString());
  }

  @Test
  void aTaskThatIsCancelledAfterItsChildrenHaveSucceededGetsAnUndoReplay() {
    succeed(awaitTwoChildren(task).toArray(UUID[]::new));

    tasks.cancel(task, NOW);

    assertThat(tasks.claimDue(NOW, LATER, 10, Set.of())).hasSize(1);
    Said replay = claim(1, 0);
    assertThat(replay.verdict()).isEqualTo(Verdict.CANCELLED);
    assertThat(replay.steps()).hasSize(2);
  }

  @Test
  void aQuickSecondCancelKeepsTheUndoReplayOfATaskInTheOutbox() {
    succeed(awaitTwoChildren(task).toArray(UUID[]::new));

    tasks.cancel(task, NOW.plusSeconds(3600));
    tasks.cancel(task, NOW.plusSeconds(3899));
    assertThat(state(task)).isEqualTo(TaskState.QUEUED);

    tasks.cancel(task, NOW.plusSeconds(3901));
    assertThat(state(task)).isEqualTo(TaskState.REVOKED);
  }

  @Test
  void aParentsCancelNeverEndsAChildWithoutItsUndoReplay() {
    UUID child = awaitTwoChildren(task).get(0);
    succeed(awaitTwoChildren(child).toArray(UUID[]::new));
    tasks.cancel(child, NOW);

    tasks.cancel(task, NOW.plusSeconds(3600));

    assertThat(state(child)).isEqualTo(TaskState.QUEUED);
  }

  @Test
  void aTaskThatWaitsForItsUndoReplayCancelsItsOtherChildrenAtOnce() {
    List<UUID> children = awaitChildren(task, 1);
    succeed(children.get(0));

    tasks.cancel(task, NOW);

    assertThat(state(children.get(1))).isEqualTo(TaskState.REVOKED);
    assertThat(claim(1, 0).verdict()).isEqualTo(Verdict.CANCELLED);
  }

  @Test
  void aCancelledRunThatIsHandedBackCancelsItsChildrenBeforeItsUndoReplay() {
    claim(0, 0);
    record(task, run(0, 0), step("a", 1, Kind.CHILD, "{}"));
    tasks.cancel(task, NOW);

    handBack(task);

    assertThat(state(child(task, "a"))).isEqualTo(TaskState.REVOKED);
  }

  private void handBack(UUID id) {
    reply(id, new Ticket(0, 0), TaskStatus.RETRY, TaskError.WORKER_SHUTDOWN);
  }

  private void reply(UUID id, Ticket ticket, TaskStatus status, String errorType) {
    TaskError error = new TaskError(errorType, "", null);
    TaskUpdate.Extras extras = success(id, ticket).extras();
    tasks.apply(List.of(new TaskUpdate(id, 0, status, null, error, "w", 1, NOW, NOW, extras)), NOW);
  }

  @Test
  void aClaimedCallThatExpiresInItsBatchEnds() {
    claim(0, 0);

    expire(new Ticket(0, 0), NOW);

    assertThat(state(task)).isEqualTo(TaskState.EXPIRED);
  }

  private TaskState state(UUID id) {
    return tasks.find(id).orElseThrow().state();
  }

  @Test
  protected void onlyAHigherTicketOrTheOwnerItselfIsGrantedAClaim() {
    assertThat(claim(0, 1).verdict()).isEqualTo(Verdict.GO_ON);

    assertThat(claim(0, 0).verdict()).as("a dead worker's late claim").isEqualTo(Verdict.RELEASED);
    assertThat(claim(task, UUID.randomUUID(), 0, 1).verdict())
        .as("a double publish")
        .isEqualTo(Verdict.RELEASED);
    assertThat(claim(0, 1).grant().attempt()).as("a repeated request").isEqualTo(2);
  }

  @Test
  protected void aRunThatWasCutOffNeitherRecordsAStepNorEndsTheTask() {
    claim(0, 0);
    record(task, run(0, 0), step("a", 1, Kind.STEP, "1"));
    assertThat(claim(0, 1).steps()).extracting(StepRecord::value).containsExactly("1");

    assertThat(record(task, run(0, 0), step("b", 2, Kind.STEP, "2"))).isEqualTo(Verdict.RELEASED);
    tasks.apply(List.of(success(task, new Ticket(0, 0))), NOW);
    assertThat(state(task)).isEqualTo(TaskState.STARTED);
    tasks.apply(List.of(success(task, new Ticket(0, 1))), NOW);
    assertThat(state(task)).isEqualTo(TaskState.SUCCEEDED);
  }

  @Test
  protected void failedTriesThatAreReportedTwiceCountOnce() {
    claim(0, 0);
    for (Instant end : List.of(NOW, NOW, LATER, LATER)) {
      FailedTries tried = FailedTries.one("a", NOW, end, new TaskError("IOException", "502", null));
      StepRequest.Remarks remarks =
          new StepRequest.Remarks(List.of(), List.of(), null, List.of(tried), null);
      ask(
          new RunRequest(
              task, run(0, 0), new RecordSteps(List.of(), step("a", 1, Kind.STEP, "1"), remarks)));
    }

    assertThat(tasks.find(task).orElseThrow().steps().durable().story().tries())
        .extracting(FailedTries::count)
        .containsExactly(2);
  }

  @Test
  protected void lossesBeforeTheLastNewStepAreForgiven() {
    claim(0, 1);
    assertThat(claim(0, 2).grant().forgiven()).isZero();
    record(task, run(0, 2), step("a", 1, Kind.STEP, "1"));

    assertThat(claim(0, 3).grant().forgiven()).isEqualTo(2);
  }

  @Test
  protected void noMessageFromBeforeASuspensionCountsAndASleeperIsNotSilent() {
    awaitSignal();

    assertThat(claim(0, 1).verdict()).isEqualTo(Verdict.RELEASED);
    succeed(task);
    assertThat(state(task)).isEqualTo(TaskState.SCHEDULED);
    assertThat(tasks.silent("q", LATER, 10)).isEmpty();
    assertThat(tasks.claimDue(LATER.minusSeconds(1), LATER, 10, Set.of())).isEmpty();
  }

  @Test
  protected void aSignalAfterTheDeadlineDoesNotUndoTheTimeOut() {
    awaitSignal();
    at(LATER, machine -> machine.signal(task, UUID.randomUUID(), "go", "1", false));

    assertThat(claim(1, 0).steps()).singleElement().matches(StepRecord::hasTimedOut);
  }

  @Test
  protected void aWakeUpThatTheBrokerLosesIsSentAgainWithANewDispatch() {
    awaitSignal();
    Instant lease = LATER.plusSeconds(4);
    tasks.sent(List.of(tasks.claimDue(LATER, lease, 10, Set.of()).get(0).lease()), LATER);

    tasks.republish(tasks.silent("q", lease, 10), lease);

    assertThat(claim(1, 0).verdict()).isEqualTo(Verdict.RELEASED);
    assertThat(claim(2, 0).verdict()).isEqualTo(Verdict.GO_ON);
    Condition minute = new Condition(60_000L, null, "go", null, 0);
    assertThat(
            ask(new RunRequest(
                    task,
                    run(2, 0),
                    new Suspend(
                        List.of(), step("wait", 1, Kind.SIGNAL, null), minute, Remarks.NONE)))
                .steps())
        .singleElement()
        .matches(StepRecord::hasTimedOut);
  }

  @Test
  protected void duplicateRepliesOfAChildCountOnce() {
    List<UUID> children = awaitTwoChildren(task);

    succeed(children.get(0), children.get(0));
    succeed(children.get(0));

    assertThat(tasks.find(task).orElseThrow().waitsFor().open()).isEqualTo(1);
    succeed(children.get(1));
    assertThat(state(task)).isEqualTo(TaskState.QUEUED);
  }

  @Test
  protected void childrenThatEndInOneTransactionAllCount() {
    UUID other = submitted();

    succeed(
        Stream.of(task, other)
            .flatMap(parent -> awaitTwoChildren(parent).stream())
            .toArray(UUID[]::new));

    assertThat(tasks.claimDue(NOW, LATER, 10, Set.of()))
        .extracting(claim -> claim.task().id())
        .containsExactlyInAnyOrder(task, other);
  }

  @Test
  protected void aLateReplyOfACancelledChildChangesNothing() {
    List<UUID> children = awaitTwoChildren(task);
    tasks.cancel(task, NOW);

    succeed(children.get(0), children.get(1));

    assertThat(children).extracting(this::state).containsOnly(TaskState.REVOKED);
    assertThat(steps.timeline(tasks.find(task).orElseThrow(), 0, 10, true).steps())
        .allMatch(step -> step.value() == null && step.error() != null);
  }

  @Test
  protected void aParentKeepsTheResultOfAChildThatIsPrunedAndItsStepsGoWithIt() {
    List<UUID> children = awaitTwoChildren(task);
    succeed(children.get(0), children.get(1));
    assertThat(tasks.prune(LATER, LATER, 10)).isEqualTo(2);

    assertThat(claim(1, 0).steps()).extracting(StepRecord::value).containsExactly("1", "1");
    tasks.apply(List.of(success(task, new Ticket(1, 0))), NOW);
    tasks.prune(LATER, LATER, 10);
    assertThat(steps.outline(task)).isEmpty();
  }

  private UUID child(UUID parent, String name) {
    return StepRecord.childId(tasks.find(parent).orElseThrow().scope(), name);
  }

  private long life(UUID id) {
    return Objects.requireNonNull(tasks.find(id).orElseThrow().life());
  }

  private Said claimWith(@Nullable Long life, Ticket ticket, @Nullable Integer attempt) {
    StepRequest.RunClaim claim =
        new StepRequest.RunClaim(ticket, 0, "t", "w", NOW, life, attempt, null, null, null);
    RunRequest request = new RunRequest(task, UUID.randomUUID(), claim);
    return ask(request);
  }

  private Verdict claimOf(UUID run, @Nullable String lineage, int turn) {
    StepRequest.RunClaim claim =
        new StepRequest.RunClaim(
            new Ticket(0, turn), 0, "t", "w", NOW, life(task), null, null, lineage, null);
    return ask(new RunRequest(task, run, claim)).verdict();
  }

  @Test
  protected void onlyACopyOfTheOwnersMessageTakesATaskOver() {
    UUID owner = UUID.randomUUID();
    assertThat(claimOf(owner, "a", 0)).isEqualTo(Verdict.GO_ON);
    record(task, owner, step("a", 1, Kind.STEP, "1"));

    assertThat(claimOf(UUID.randomUUID(), "b", 5)).isEqualTo(Verdict.RELEASED);
    assertThat(claimOf(UUID.randomUUID(), "ax", 1)).isEqualTo(Verdict.GO_ON);
    assertThat(claimOf(UUID.randomUUID(), "ay", 2)).isEqualTo(Verdict.RELEASED);
    assertThat(claimOf(UUID.randomUUID(), "a", 2)).isEqualTo(Verdict.RELEASED);
    assertThat(claimOf(UUID.randomUUID(), "ax", 2)).isEqualTo(Verdict.GO_ON);
  }

  private TaskUpdate ofFirstCopy(TaskStatus status, @Nullable Instant dueAt) {
    TaskUpdate.Extras extras = new TaskUpdate.Extras(dueAt, null, true, null, life(task), null);
    return new TaskUpdate(task, 0, status, null, null, "w", 1, NOW, NOW, extras);
  }

  @Test
  protected void afterARetryNoCopyOfAnUnclaimedAttemptRunsOrEndsTheTask() {
    tasks.apply(List.of(ofFirstCopy(TaskStatus.FAILURE, NOW)), NOW);
    tasks.apply(List.of(ofFirstCopy(TaskStatus.SUCCESS, null)), NOW);

    assertThat(tasks.find(task).orElseThrow())
        .returns(TaskState.RETRYING, StoredTask::state)
        .returns(false, one -> one.steps().isDurable());
    assertThat(claimWith(life(task), new Ticket(0, 1), 2).verdict()).isEqualTo(Verdict.RELEASED);
    assertThat(claimWith(life(task), new Ticket(1, 0), 2).verdict()).isEqualTo(Verdict.GO_ON);
  }

  @Test
  protected void aFirstCopyRecordsNothingOnceItsRedeliveryHasClaimed() {
    claimWith(life(task), new Ticket(0, 1), 2);

    tasks.apply(List.of(ofFirstCopy(TaskStatus.SUCCESS, null)), NOW);

    assertThat(state(task)).isEqualTo(TaskState.STARTED);
  }

  @Test
  protected void aClaimAtTheLimitOfLossesCountsNoAttempt() {
    for (int losses = 0; losses <= 3; losses++) {
      StepRequest.RunClaim claim =
          new StepRequest.RunClaim(
              new Ticket(0, losses), losses, "t", "w", NOW, life(task), null, null, null, 3);
      ask(new RunRequest(task, run(0, losses), claim));
    }

    assertThat(tasks.find(task).orElseThrow().attempts()).isEqualTo(3);
  }

  @Test
  protected void aTaskPassesToAndFromAWorkerThatNamesNoLineage() {
    assertThat(claimOf(UUID.randomUUID(), "a", 0)).isEqualTo(Verdict.GO_ON);
    assertThat(claimOf(UUID.randomUUID(), null, 1)).isEqualTo(Verdict.GO_ON);
    assertThat(claimOf(UUID.randomUUID(), "a", 2)).isEqualTo(Verdict.GO_ON);
  }

  @Test
  protected void whoeverLacksATasksMessageNeitherTakesItOverNorReadsItsSteps() {
    UUID owner = run(0, 0);
    ask(
        new RunRequest(
            task,
            owner,
            new StepRequest.RunClaim(
                new Ticket(0, 0), 0, "t", "w", NOW, life(task), null, null, null, null)));
    record(task, owner, step("a", 1, Kind.STEP, "1"));

    for (Long guess : Arrays.asList(null, Life.NONE, life(task) + 1)) {
      Said answer = claimWith(guess, new Ticket(0, 99), null);
      assertThat(answer.verdict()).isEqualTo(Verdict.RELEASED);
      assertThat(answer.steps()).isEmpty();
    }

    assertThat(record(task, owner, step("b", 2, Kind.STEP, "2"))).isEqualTo(Verdict.GO_ON);
  }

  @Test
  protected void ofATaskWithoutStepsNoSecondCopyBeginsAndNoneAfterItsEnd() {
    assertThat(claimWith(life(task), new Ticket(0, 0), 1).verdict()).isEqualTo(Verdict.GO_ON);
    assertThat(tasks.find(task).orElseThrow().steps().isDurable()).isFalse();

    assertThat(claimWith(life(task), new Ticket(0, 0), 1).verdict()).isEqualTo(Verdict.RELEASED);
    succeed(task);
    assertThat(claimWith(life(task), new Ticket(0, 1), 2).verdict()).isEqualTo(Verdict.RELEASED);
  }

  @Test
  protected void aTaskWhoseIdComesBackHasAnotherScopeAndIgnoresTheMessagesOfItsForerunner() {
    long earlier = life(task);
    UUID scope = claimWith(earlier, new Ticket(0, 0), null).grant().scope();
    succeed(task);
    tasks.prune(LATER, LATER, 10);
    tasks.add(List.of(row(task)));

    tasks.apply(
        List.of(
            new TaskUpdate(
                task,
                0,
                TaskStatus.SUCCESS,
                "1",
                null,
                "w",
                1,
                NOW,
                NOW,
                new TaskUpdate.Extras(null, null, false, null, earlier, null))),
        NOW);

    assertThat(state(task)).isEqualTo(TaskState.QUEUED);
    assertThat(claimWith(earlier, new Ticket(0, 1), null).verdict()).isEqualTo(Verdict.RELEASED);
    assertThat(claimWith(life(task), new Ticket(0, 0), null).grant().scope())
        .isNotNull()
        .isNotEqualTo(scope);
  }

  @Test
  protected void theWorkersAreToldToStopTheChildrenOfACancelledTaskThatIsLost() {
    List<UUID> stopped = new ArrayList<>();
    tasks.after.onStop(some -> some.forEach(one -> stopped.add(one.id())));
    claim(0, 0);
    record(task, run(0, 0), step("a", 1, Kind.CHILD, "{}"));
    tasks.cancel(task, NOW);

    tasks.republish(tasks.silent("q", LATER, 10), LATER);

    assertThat(stopped).containsExactly(task, child(task, "a"));
  }

  @Test
  protected void aTaskThatIsCancelledAfterACrashBehindAStepWaitsForItsReplay() {
    claim(0, 0);
    record(task, run(0, 0), step("charge", 1, Kind.STEP, "1"));
    tasks
        .database
        .sql("update task set state = 'RETRYING', dispatch = 1, run_state = ?")
        .param(StepState.Run.NONE.abandoned(true).text())
        .update();

    tasks.cancel(task, NOW);

    assertThat(claim(1, 1).verdict()).isEqualTo(Verdict.CANCELLED);
  }

  @Test
  protected void aChangedRequestIsRefusedOrAnsweredAndLeavesStepsThatCanBeRead() {
    UUID any = new UUID(7, 7);
    BitSet first = new BitSet();
    first.set(1);
    StepRequest.RunClaim claim =
        new StepRequest.RunClaim(
            new Ticket(0, 1), 1, "t", "w", NOW, life(task), null, null, null, null);
    StepRecord failed =
        new StepRecord("f", 2, Kind.ATTEMPT, null, new TaskError("E", "m", null), null, NOW, LATER);
    List<String> valid =
        Stream.of(
                new RunRequest(any, run(0, 1), claim),
                new RunRequest(any, run(0, 0), new ReadPage("a")),
                new RunRequest(
                    any,
                    run(0, 0),
                    new RecordSteps(List.of("b"), step("a", 1, Kind.STEP, "[1]"), Remarks.NONE)),
                new RunRequest(
                    any, run(0, 0), new RecordSteps(List.of(), List.of(failed), Remarks.NONE)),
                new RunRequest(
                    any,
                    run(0, 0),
                    new RecordSteps(List.of(), step("c", 1, Kind.CHILD, "{}"), Remarks.NONE)),
                new RunRequest(
                    any,
                    run(0, 0),
                    new Suspend(
                        List.of(),
                        step("s", 1, Kind.SIGNAL, null),
                        new Condition(5L, null, "go", null, 0),
                        Remarks.NONE)),
                new RunRequest(
                    any,
                    run(0, 0),
                    new Suspend(
                        List.of(),
                        step("s", 1, Kind.SLEEP, null),
                        new Condition(null, LATER, null, null, 0),
                        Remarks.NONE)),
                new RunRequest(
                    any,
                    run(0, 0),
                    new Suspend(
                        List.of(), List.of(), Condition.ofChildren(first, 1), Remarks.NONE)))
            .map(StepFormat::write)
            .toList();

    Mutator.fuzz(
        2_000,
        valid,
        text -> {
          String id = UUID.randomUUID().toString();
          RunRequest request;
          try {
            request =
                StepRequestReader.read(
                    JsonMapper.shared().readTree(text.replace(any.toString(), id)));
          } catch (JacksonException | IllegalArgumentException e) {
            return false;
          }
          task = UUID.fromString(id);
          tasks.add(List.of(row(task)));
          claim(0, 0);
          ask(request);
          for (StepRecord kept : steps.write(NOW, tables -> tables.page(task, "")).steps()) {
            assertThat(kept.number()).isPositive();
            Json.forTrees().readTree(Objects.requireNonNullElse(kept.value(), "null"));
          }
          return true;
        });
  }

  // --- values, streams and retention -------------------------------------------------------------

  private Verdict write(UUID run, int number, String json) {
    Writing.Piece piece = new Writing.Piece("s", task, 0, List.of(json), true, false);
    Writing writing = new Writing(number, Map.of("v", json), List.of(piece));
    return ask(new RunRequest(task, run, new Write(writing))).verdict();
  }

  private List<String> output() {
    Outputs outputs = new Outputs(tasks.database);
    Outputs.State state = outputs.state(task).orElseThrow();
    return Stream.of(outputs.value(state, "v"), outputs.stream(state, "s", 0))
        .flatMap(page -> page.entries().stream())
        .map(entry -> String.valueOf(entry.json()))
        .toList();
  }

  @Test
  protected void neitherALateCopyOfARequestNorAFormerOwnerChangesTheOutput() {
    claim(0, 0);
    write(run(0, 0), 1, "1");
    write(run(0, 0), 2, "2");
    write(run(0, 0), 1, "1");
    assertThat(output()).containsExactly("2", "2");

    claim(0, 1);
    write(run(0, 1), 1, "3");
    assertThat(write(run(0, 0), 3, "4")).isEqualTo(Verdict.RELEASED);
    assertThat(output()).containsExactly("3", "3");
  }

  @Test
  protected void theOutputCountsAsContentAndGoesWithItAndWithItsTask() {
    claim(0, 0);
    write(run(0, 0), 1, "1".repeat(500));
    UUID other = submitted();
    succeed(task, other);
    assertThat(tasks.finishedBytes()).isGreaterThan(1000);

    tasks.removeContents(Long.MAX_VALUE, 10);
    assertThatThrownBy(this::output).isInstanceOf(Outputs.RemovedException.class);
    tasks.prune(LATER, LATER, 10);

    assertThat(tasks.database.sql("select count(*) from task_output").query(Long.class).single())
        .isZero();
  }

  private Writing.Receipt append(int number, int from, List<String> chunks) {
    Writing writing =
        new Writing(
            number, Map.of(), List.of(new Writing.Piece("s", task, from, chunks, true, false)));
    return ask(new RunRequest(task, run(0, 0), new Write(writing))).receipt();
  }

  private long countChunks() {
    return tasks.database.sql("select count(*) from task_chunk").query(Long.class).single();
  }

  private void appendManyChunks() {
    claim(0, 0);
    for (int from = 0; from < Integer.getInteger("warren.test.chunks", 5_000); from += 500) {
      append(1, from, Collections.nCopies(500, "1"));
    }
  }

  @Test
  protected void aPageOfAStreamKeepsItsBytesButHasOneChunkAtLeast() {
    claim(0, 0);
    append(1, 0, Collections.nCopies(5, '"' + "x".repeat(3_000) + '"'));
    Outputs outputs = new Outputs(tasks.database);
    Outputs.State state = outputs.state(task).orElseThrow();

    assertThat(outputs.stream(state, "s", 0, 8_000).entries()).hasSize(2);
    assertThat(outputs.stream(state, "s", 0, 1_000).entries()).hasSize(1);
  }

  @Test
  protected void aLongStreamIsRetractedInSlices() {
    appendManyChunks();
    long chunks = countChunks();

    int requests = 1;
    while (append(1 + requests, 0, List.of("2")).pieces() == 0) {
      requests++;
    }

    assertThat(requests).isEqualTo((chunks + 1_999) / 2_000);
    assertThat(output()).containsExactly("2");
  }

  @Test
  protected void retentionRemovesALongStreamInSlicesAndNoReaderGetsItsRest() {
    appendManyChunks();
    long chunks = countChunks();
    succeed(task);

    assertThat(tasks.prune(LATER, LATER, 10)).as("more is left").isEqualTo(10);
    assertThat(countChunks()).isEqualTo(chunks - 2_000);
    assertThatThrownBy(this::output).isInstanceOf(Outputs.RemovedException.class);
    while (tasks.prune(LATER, LATER, 10) == 10) {
      // the next slice
    }
    assertThat(tasks.find(task)).isEmpty();
  }

  @Test
  protected void aSharedValueStaysWhileATaskHasItInAnArgumentThatNoCodecHasChanged(
      @TempDir Path folder) {
    WireFormat wire = new WireFormat(10_000);
    wire.payloads().add(new BlobCodec(new FolderBlobStore(folder)));
    Object shared =
        new SharedValues(wire.payloads(), wire.mapper(), secrets -> {}).share("text", false);
    UUID owner = BlobName.mentionedIn(wire.mapper().writeValueAsString(shared)).get(0).storedTask();
    Object argument = wire.payloads().encode(shared, new PayloadCodec.Owner("any", true, null));
    BlobOwners blobs = new BlobOwners(tasks.database);
    assertThat(blobs.search(List.of(owner), new UUID(0, 0), Deadline.NEVER).needed()).isEmpty();

    tasks.add(List.of(NewRow.due(row(UUID.randomUUID()).task(), "[" + argument + "]", "{}")));

    assertThat(blobs.search(List.of(owner), new UUID(0, 0), Deadline.NEVER).needed())
        .containsExactly(owner);
  }

  @Test
  protected void theSearchForBlobsGoesOnFromItsCursor() {
    tasks.add(Stream.generate(() -> row(UUID.randomUUID())).limit(1_200).toList());
    task = new UUID(-2, 1); // behind all others
    tasks.add(List.of(row(task)));
    UUID mentioned = UUID.randomUUID();
    claim(0, 0);
    write(
        run(0, 0), 1, '"' + BlobName.PREFIX + "1-" + UUID.randomUUID() + "-of-" + mentioned + '"');
    BlobOwners blobs = new BlobOwners(tasks.database);
    List<UUID> owners = List.of(mentioned, UUID.randomUUID());

    BlobOwners.Found first = blobs.search(owners, new UUID(0, 0), Deadline.in(Duration.ZERO));

    assertThat(first.needed()).isEmpty();
    assertThat(blobs.search(owners, first.next(), Deadline.NEVER))
        .isEqualTo(new BlobOwners.Found(Set.of(mentioned), null));
  }

  @Test
  protected void aRetentionForANameAndAnOutcomeGoesBeforeAVaguerOne() {
    Map<String, UUID> ids = new TreeMap<>();
    for (String name : List.of("a.b", "c", "d")) {
      for (String outcome : List.of("succeeded", "revoked")) {
        UUID id = UUID.randomUUID();
        ids.put(name + " " + outcome, id);
        tasks.add(
            List.of(
                NewRow.due(
                    StoredTask.submitted(id, name, "q", TaskOptions.NONE, NOW, null), "[]", "{}")));
        if (outcome.equals("revoked")) {
          tasks.cancels.cancel(id, NOW);
        } else {
          succeed(id);
        }
      }
    }
    TaskProperties rules =
        new Binder(
                new MapConfigurationPropertySource(
                    Map.of(
                        "p.task-retention.[a.b].succeeded", "1h",
                        "p.task-retention.[a.b].any", "5h",
                        "p.task-retention.c.any", "2h",
                        "p.task-retention.[*].revoked", "4h")))
            .bindOrCreate("p", TaskProperties.class);
    TaskRetention retention =
        new TaskRetention(
            tasks.database, tasks.retention, Duration.ofHours(3), rules.retentionRules());

    Map<String, Integer> goneAfter = new TreeMap<>();
    for (int hours = 0; hours <= 5; hours++) {
      Clock clock = Clock.fixed(LATER.plus(Duration.ofHours(hours)), ZoneOffset.UTC);
      try (Housekeeping keeper =
          new Housekeeping(
              tasks.capacity(9),
              new FinishedBytes(tasks.retention, 1),
              List.of(),
              retention,
              clock)) {
        keeper.pruneNow();
      }
      for (Map.Entry<String, UUID> one : ids.entrySet()) {
        if (tasks.find(one.getValue()).isEmpty()) {
          goneAfter.putIfAbsent(one.getKey(), hours);
        }
      }
    }

    assertThat(goneAfter)
        .hasToString(
            "{a.b revoked=5, a.b succeeded=1, c revoked=2, c succeeded=2, d revoked=4, d succeeded=3}");
  }

  @Test
  protected void aRunThatWasLostStaysAmongTheAttempts() {
    claim(0, 0);
    claim(0, 1);

    assertThat(tasks.attempts(tasks.find(task).orElseThrow()))
        .extracting("number")
        .containsExactly(1, 2);
  }
}
