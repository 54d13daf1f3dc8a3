package dev.warren.engine.submit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenSettings;
import dev.warren.engine.TaskStore;
import dev.warren.engine.accept.NewTask;
import dev.warren.engine.accept.Submitted;
import dev.warren.engine.dispatch.OutboxClaims;
import dev.warren.engine.dispatch.PublishedMarker;
import dev.warren.engine.dispatch.TaskMessages;
import dev.warren.engine.dispatch.TaskPublisher;
import dev.warren.engine.history.TaskCounts;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskQuery;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.NotAcceptedException.Reason;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

@Tag("slow")
class StoredSubmissionsTest {

  private static final int LIMIT = 20;
  private static final int MAX_BYTES = 1000;
  private static final NewTask TASK = task(TaskOptions.NONE);

  private final TaskStore store = StoreFixture.memory();
  private final Clock clock = Clock.systemUTC();
  private final WireFormat wire = new WireFormat(MAX_BYTES);
  private final List<String> missing = new CopyOnWriteArrayList<>();
  private final BlockingQueue<CompletableFuture<PublishOutcome>> sent = new LinkedBlockingQueue<>();
  private volatile Broker.State broker = Broker.State.UP;
  private volatile @Nullable String trace;
  private final TaskPublisher publisher =
      new TaskPublisher(
          this::send,
          new TaskMessages(
              wire, () -> "results", WarrenSettings.DEFAULT_INTAKE, clock, clock, () -> 0),
          store.outbox,
          clock);
  private final PublishedMarker marker = new PublishedMarker(store.outbox, clock);
  private final TaskCapacity capacity = store.capacity(2);
  private final Acceptor acceptor =
      new Acceptor(
          new ArrivalRows(store.database, store.inserts, store.results, store.retention),
          new FirstDispatch(mock(), mock()),
          clock);
  private final Set<String> paused = ConcurrentHashMap.newKeySet();
  private final StoredSubmissions submissions = submissions(true);

  private StoredSubmissions submissions(boolean sendsMessages) {
    return new StoredSubmissions(
        new StoredSubmissions.Route(
            () -> broker, queue -> !sendsMessages || paused.contains(queue), sendsMessages),
        publisher,
        new FirstPublish(publisher, marker, store.inserts, missing::add, new TaskCounts()),
        new StoredSubmissions.Store(
            acceptor, store.inserts, store, capacity, mock(), ForkJoinPool.commonPool()),
        wire.mapper(),
        clock,
        () -> trace);
  }

  @AfterEach
  void stop() {
    submissions.close();
    marker.close();
  }

  @Test
  void aTaskOfAPausedQueueIsAcceptedWithoutTheBroker() {
    paused.add(TASK.queue());
    broker = Broker.State.DOWN;

    StoredTask task = submit(TASK, null).join().task();

    assertThat(sent).isEmpty();
    assertThat(store.find(task.id())).get().returns(TaskState.QUEUED, StoredTask::state);
    assertThat(store.claimDue(clock.instant(), clock.instant().plusSeconds(1), 10, Set.of()))
        .as("the relay publishes it once the queue is resumed")
        .hasSize(1);
  }

  @Test
  void aTaskIsCommittedBeforeItIsSent() throws Exception {
    CompletableFuture<Submitted> submitted = submit(TASK, null);

    CompletableFuture<PublishOutcome> publish = nextSent();

    assertThat(submitted).isNotDone();
    assertThat(all()).singleElement().returns(TaskState.QUEUED, StoredTask::state);
    publish.complete(PublishOutcome.ACCEPTED);
    assertThat(get(submitted).task().id()).isEqualTo(all().get(0).id());
  }

  @Test
  void aTaskIsKeptWithTheTraceOfItsCaller() throws Exception {
    trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    CompletableFuture<Submitted> submitted = submit(TASK, null);
    nextSent().complete(PublishOutcome.ACCEPTED);

    assertThat(get(submitted).task().options().origin().traceParent()).isEqualTo(trace);
  }

  @Test
  void whatTheBrokerHasIsNotPublishedAgain() throws Exception {
    CompletableFuture<Submitted> submitted = submit(TASK, null);
    nextSent().complete(PublishOutcome.ACCEPTED);
    get(submitted);

    marker.close(); // writes what waits

    assertThat(claimLater()).isEmpty();
  }

  @Test
  void aTaskThatDidNotFitIsGoneWhenItsCallerIsTold() throws Exception {
    CompletableFuture<Submitted> submitted = submit(TASK, null);
    nextSent().complete(PublishOutcome.FULL);

    assertThat(refusal(submitted)).isEqualTo(Reason.QUEUE_FULL);
    assertThat(all()).isEmpty();
  }

  @Test
  void aTaskWhoseQueueIsMissingIsGoneAndTheQueueIsDeclaredAgain() throws Exception {
    CompletableFuture<Submitted> submitted = submit(TASK, null);
    nextSent().complete(PublishOutcome.UNROUTABLE);

    assertThat(refusal(submitted)).isEqualTo(Reason.NO_SUCH_QUEUE);
    assertThat(missing).containsExactly("tasks");
    assertThat(all()).isEmpty();
  }

  @Test
  void aTaskThatWasNotWrittenIsGone() throws Exception {
    CompletableFuture<Submitted> submitted = submit(TASK, null);
    nextSent().completeExceptionally(new BrokerUnavailableException("blocked", true));

    assertThatThrownBy(() -> get(submitted)).hasCauseInstanceOf(BrokerUnavailableException.class);
    assertThat(all()).isEmpty();
  }

  @Test
  void aTaskOfWhichTheBrokerSaysNothingIsAcceptedAndPublishedAgain() throws Exception {
    CompletableFuture<Submitted> submitted = submit(TASK, null);
    nextSent().complete(PublishOutcome.UNKNOWN);

    StoredTask task = get(submitted).task();

    assertThat(claimLater()).extracting(claim -> claim.task().id()).containsExactly(task.id());
  }

  @Test
  void aCallerWaitsForTheBrokerOnlyForAMoment() throws Exception {
    CompletableFuture<Submitted> submitted = submit(TASK, null);
    CompletableFuture<PublishOutcome> silent = nextSent();

    StoredTask task = get(submitted).task();

    silent.complete(PublishOutcome.FULL); // too late: it was accepted
    assertThat(store.find(task.id())).isPresent();
    assertThat(claimLater()).hasSize(1);
  }

  @Test
  void aTaskThatAnotherProducerTookOverIsNotRefused() throws Exception {
    CompletableFuture<Submitted> submitted = submit(TASK, null);
    CompletableFuture<PublishOutcome> publish = nextSent();
    assertThat(claimLater()).hasSize(1);

    publish.complete(PublishOutcome.FULL);

    assertThat(get(submitted).task().state()).isEqualTo(TaskState.QUEUED);
    assertThat(all()).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(
      value = Broker.State.class,
      names = {"DOWN", "BLOCKED"})
  void nothingIsStoredWhileTheBrokerTakesNothing(Broker.State state) {
    broker = state;

    assertThatThrownBy(() -> get(submit(TASK, null)))
        .hasCauseInstanceOf(BrokerUnavailableException.class);
    assertThat(all()).isEmpty();
  }

  @Test
  void aTaskForLaterIsAcceptedWithoutTheBrokerAndWaits() throws Exception {
    broker = Broker.State.DOWN;
    Instant eta = clock.instant().plusSeconds(60);

    Submitted submitted = get(submit(task(new TaskOptions(null, eta, null, null, null, 0)), null));

    assertThat(submitted.task().state()).isEqualTo(TaskState.SCHEDULED);
    assertThat(sent).isEmpty();
    assertThat(store.claimDue(eta.minusSeconds(1), eta, LIMIT, Set.of())).isEmpty();
    assertThat(store.claimDue(eta.plusSeconds(1), eta.plusSeconds(9), LIMIT, Set.of())).hasSize(1);
  }

  @Test
  void aTaskThatIsTooLargeForItsMessageIsStoredOnlyWhereItNeedsNone() throws Exception {
    NewTask large =
        new NewTask(
            "demo.sleep",
            List.of(JsonNodeFactory.instance.stringNode("x".repeat(MAX_BYTES))),
            Map.of(),
            "tasks",
            TaskOptions.NONE);

    assertThatThrownBy(() -> get(submit(large, null))).hasCauseInstanceOf(EncodingException.class);
    assertThat(all()).isEmpty();

    try (StoredSubmissions withoutBroker = submissions(false)) {
      get(withoutBroker.submit(large, null, id -> {}));
    }
    assertThat(all()).hasSize(1);
  }

  @Test
  void aRepeatedRequestIsTheSameTask() throws Exception {
    Idempotency key = new Idempotency("key", "a");
    CompletableFuture<Submitted> first = submit(TASK, key);
    nextSent().complete(PublishOutcome.ACCEPTED);
    StoredTask task = get(first).task();

    Submitted again = get(submit(TASK, key));

    assertThat(again.repeated()).isTrue();
    assertThat(again.task().id()).isEqualTo(task.id());
    assertThat(refusal(submit(TASK, new Idempotency("key", "b"))))
        .isEqualTo(Reason.IDEMPOTENCY_MISMATCH);
  }

  @Test
  void aRepeatedRequestHasNoOutcomeWhileTheFirstHasNone() throws Exception {
    Idempotency key = new Idempotency("key", "a");
    submit(TASK, key);
    nextSent();

    assertThat(refusal(submit(TASK, key))).isEqualTo(Reason.IN_PROGRESS);
  }

  @Test
  void aRequestThatWasRefusedMayBeRepeated() throws Exception {
    Idempotency key = new Idempotency("key", "a");
    CompletableFuture<Submitted> first = submit(TASK, key);
    nextSent().complete(PublishOutcome.FULL);
    assertThat(refusal(first)).isEqualTo(Reason.QUEUE_FULL);

    CompletableFuture<Submitted> second = submit(TASK, key);
    nextSent().complete(PublishOutcome.ACCEPTED);

    assertThat(get(second).repeated()).isFalse();
  }

  @Test
  void aFullStoreRefuses() throws Exception {
    for (int i = 0; i < 2; i++) {
      CompletableFuture<Submitted> one = submit(TASK, null);
      nextSent().complete(PublishOutcome.ACCEPTED);
      get(one);
    }

    assertThat(refusal(submit(TASK, null))).isEqualTo(Reason.STORE_FULL);
  }

  @Test
  void aProducerThatDrainsRefuses() {
    submissions.drain();

    assertThat(refusal(submit(TASK, null))).isEqualTo(Reason.DRAINING);
  }

  private CompletableFuture<PublishOutcome> send(String queue, WireMessage message) {
    CompletableFuture<PublishOutcome> outcome = new CompletableFuture<>();
    sent.add(outcome);
    return outcome;
  }

  private CompletableFuture<PublishOutcome> nextSent() throws InterruptedException {
    CompletableFuture<PublishOutcome> next = sent.poll(LIMIT, TimeUnit.SECONDS);
    assertThat(next).as("a message that was sent").isNotNull();
    return next;
  }

  /** What a relay would publish once this producer's leases have ended. */
  private List<Claim> claimLater() {
    Instant later = clock.instant().plus(Duration.ofMinutes(1));
    return new OutboxClaims(store.database, store.after, store.steps)
        .claimDue(later, later.plusSeconds(4), LIMIT, Set.of());
  }

  private List<StoredTask> all() {
    return store
        .list(new TaskQuery(Set.of(), null, null, null, TaskFilter.ALL, null, LIMIT))
        .tasks();
  }

  private static Submitted get(CompletableFuture<Submitted> submitted) throws Exception {
    return submitted.get(LIMIT, TimeUnit.SECONDS);
  }

  private static Reason refusal(CompletableFuture<Submitted> submitted) {
    try {
      throw new AssertionError("it was accepted: " + get(submitted));
    } catch (ExecutionException e) {
      return ((NotAcceptedException) e.getCause()).reason();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static NewTask task(TaskOptions options) {
    List<JsonNode> args = List.of(JsonNodeFactory.instance.numberNode(1));
    return new NewTask("demo.sleep", args, Map.of(), "tasks", options);
  }

  private CompletableFuture<Submitted> submit(NewTask task, @Nullable Idempotency key) {
    return submissions.submit(task, key, id -> {});
  }
}
