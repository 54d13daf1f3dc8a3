package dev.warren.client.stored;

import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.ConfigurationException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.PoolClosedException;
import dev.warren.WarrenException.StoreFullException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.WarrenSettings;
import dev.warren.concurrent.Gathering;
import dev.warren.logging.OncePerMinute;
import dev.warren.time.Deadline;
import dev.warren.transport.LocalEngine;
import dev.warren.transport.OwnEngine;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.codec.WireMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends new tasks to the intake. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> An entry completes when an engine has answered, or when the broker has confirmed
 *       a persistent message with it. Messages are transient while engines answer. One that has no
 *       answer for {@link #PATIENCE} is sent again as a persistent one. From then until the next
 *       answer, the broker's confirm is enough.
 *   <li><b>I2</b> Entries that arrive while a message is open share the next message; see {@link
 *       Gathering}. A second message is open only for {@value #MANY} entries.
 *   <li><b>I3</b> A task that was sent is never refused for want of room, because its caller may
 *       have returned. So a caller asks for room first, unless a recent answer has told.
 *   <li><b>I4</b> A message with ordered entries is not sent while another one is open, which may
 *       have to be sent again.
 *   <li><b>I5</b> For an entry from an outbox only an engine's answer counts, because the broker
 *       may lose its data. So it is for a given id, which may be that of another call.
 *   <li><b>I6</b> Entries without an order go to the application's own engine, and not through the
 *       intake, where a frozen instance may hold them. If that engine has lately been slow or has
 *       failed, they take both ways at once, and the first answer counts. Without an own engine,
 *       they also take the {@link IntakeBypass} while the intake is silent.
 *   <li><b>I7</b> Such entries have a {@link Lane} of their own, so they never wait for a message
 *       that needs the broker. I2 holds for each lane.
 * </ol>
 */
final class IntakeSender implements EngineLine.Sender {

  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final Duration LONGEST_COMMIT = Duration.ofSeconds(10);
  private static final Duration ROOM_HOLDS = Duration.ofSeconds(1);
  private static final int MOST_IN_FLIGHT = 2;
  private static final int MANY = 100;
  private static final int MOST_ENTRIES = 500;
  private static final int MOST_BYTES = 256 * 1024;

  private static final Logger log = LoggerFactory.getLogger(IntakeSender.class);

  /** Where an entry comes from. */
  enum Origin {
    /** A call outside a transaction. */
    CALLER,
    /** A transaction that has just committed. */
    TRANSACTION,
    OUTBOX
  }

  private record Waiting(
      Intake.Entry entry,
      boolean isOrdered,
      boolean needsCommit,
      Deadline deadline,
      CompletableFuture<Void> sent) {}

  /** Entries that share messages. The sender's lock guards it. */
  private static final class Lane {
    final Gathering gathering = new Gathering(Gathering.FOR_CALLERS);
    final Deque<Waiting> waiting = new ArrayDeque<>();
    int inFlight;
    boolean isOrderOpen;
  }

  private final RabbitEngineLine line;
  private final OwnEngine own;
  private final WarrenSettings settings;
  private final OncePerMinute logLimit = new OncePerMinute();
  private final AtomicLong left = new AtomicLong(); // with the broker, since the last answer
  private final IntakeBypass bypass;
  private final Lane common = new Lane();
  private final Lane overtaking = new Lane();
  private volatile long room = Long.MAX_VALUE; // written under the lock, which guards the next two
  private Deadline roomKnown = Deadline.in(Duration.ZERO);
  private @Nullable CompletableFuture<?> roomQuestion;
  // Both are written by the timer and by the thread of answers.
  private volatile boolean isSilent;
  private volatile boolean wasAnswered;

  IntakeSender(RabbitEngineLine line, OwnEngine own, WarrenSettings settings) {
    this.line = line;
    this.own = own;
    this.settings = settings;
    this.bypass = new IntakeBypass(line, () -> isSilent);
    line.onLateAnswer(this::heardLate);
  }

  /**
   * Blocks for an engine's answer, unless one is recent or engines are silent.
   *
   * @throws StoreFullException if an engine has said so
   */
  @Override
  public void requireRoom() throws InterruptedException {
    CompletableFuture<?> question = askForRoom();
    try {
      if (question != null && !isSilent) {
        question.get(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
      }
    } catch (TimeoutException e) {
      fallSilent();
    } catch (ExecutionException e) {
      log.debug("Failed to ask for room; sending the task shows why", e);
    }
    requireRoom(room);
  }

  static void requireRoom(long room) {
    if (room <= 0) {
      throw new StoreFullException(
          "the store has as many unfinished tasks as warren.producer.max-tasks allows: nothing was added; try again later, add workers, or raise the bound");
    }
  }

  @Override
  public long room() {
    return room;
  }

  @Override
  public long unanswered() {
    return isSilent ? left.get() : 0;
  }

  @Override
  public void close() {
    sendWaiting(common);
    sendWaiting(overtaking);
  }

  /** Whether a caller's entry that has failed so will certainly not run. */
  static boolean isCertain(@Nullable Throwable failure) {
    return failure instanceof TaskRefusedException
        || failure instanceof ConfigurationException
        || failure instanceof StoreFullException
        || failure instanceof EngineUnavailableException
        || failure instanceof BrokerUnavailableException
        || failure instanceof AccessRefusedException;
  }

  private synchronized @Nullable CompletableFuture<?> askForRoom() {
    if (roomKnown.hasPassed() && (roomQuestion == null || roomQuestion.isDone())) {
      roomQuestion =
          line.ask(Operation.ROOM, Map.of()).whenComplete((answer, failure) -> noteRoom(answer));
    }
    return roomKnown.hasPassed() ? roomQuestion : null;
  }

  private synchronized void noteRoom(@Nullable JsonNode answer) {
    room = answer == null ? Long.MAX_VALUE : answer.path("room").asLong(Long.MAX_VALUE);
    roomKnown = Deadline.in(ROOM_HOLDS);
  }

  /** The own engine gets the change of a schedule from within, so it needs no permission. */
  @Override
  public CompletableFuture<Void> send(Intake.Entry entry, Origin origin, boolean mayBlock) {
    if (entry.changesSchedule() && own.exists()) {
      String text = new String(entry.bytes(), StandardCharsets.UTF_8);
      return line.askWithin(Operation.TAKE, Map.of("id", entry.id(), "entry", text))
          .thenAccept(answer -> {});
    }
    boolean mayOvertake = own.exists() && !entry.hasOrder();
    Waiting one =
        new Waiting(
            entry,
            !mayOvertake && !entry.order().series().isEmpty(),
            origin == Origin.OUTBOX || entry.hasGivenId(),
            Deadline.in(settings.publishTimeout()),
            new CompletableFuture<>());
    Lane lane = mayOvertake ? overtaking : common;
    synchronized (this) {
      int waiting = common.waiting.size() + overtaking.waiting.size();
      if (waiting >= settings.maxPending()) {
        return CompletableFuture.failedFuture(
            new StoreFullException(
                "%d tasks wait for the broker in this process (warren.max-pending): nothing was added"
                    .formatted(waiting)));
      }
      lane.waiting.add(one);
    }
    sendWaiting(lane);
    return one.sent;
  }

  private void sendWaiting(Lane lane) {
    for (List<Waiting> batch = nextBatch(lane); !batch.isEmpty(); batch = nextBatch(lane)) {
      publish(lane, batch);
    }
  }

  private synchronized List<Waiting> nextBatch(Lane lane) {
    Deque<Waiting> waiting = lane.waiting;
    if (waiting.isEmpty()
        || lane.inFlight >= (waiting.size() < MANY ? 1 : MOST_IN_FLIGHT)
        || (lane.isOrderOpen && waiting.element().isOrdered)
        || !(line.isClosed()
            || lane.gathering.isEnough(waiting.size(), line.timer(), () -> sendWaiting(lane)))) {
      return List.of();
    }
    lane.inFlight++;
    List<Waiting> batch = new ArrayList<>(List.of(waiting.remove()));
    long bytes = batch.get(0).entry.bytes().length;
    while (!waiting.isEmpty() && batch.size() < MOST_ENTRIES) {
      bytes += waiting.element().entry.bytes().length;
      if (bytes > MOST_BYTES || (lane.isOrderOpen && waiting.element().isOrdered)) {
        break;
      }
      batch.add(waiting.remove());
    }
    lane.isOrderOpen |= batch.stream().anyMatch(Waiting::isOrdered);
    return List.copyOf(batch);
  }

  private void publish(Lane lane, List<Waiting> batch) {
    try {
      CompletableFuture<JsonNode> answer = line.future();
      CompletableFuture<JsonNode> commit = line.future();
      Consumer<JsonNode> heard =
          value -> {
            noteRoom(value);
            answer.complete(value);
            commit.complete(value);
          };
      WireMessage message =
          IntakeFormat.message(
              batch.stream().map(one -> one.entry.bytes()).toList(),
              line.listen(
                  reply -> {
                    intakeAnswered();
                    heard.accept(EngineLine.value(reply));
                  },
                  commit),
              line.replies().queue());
      Deadline deadline = batch.get(0).deadline;
      Runnable toDisk = () -> sendToDisk(message, deadline, answer);
      if (lane == common || !offered(batch, answer, heard, toDisk)) {
        boolean isPersistent = isSilent || !wasAnswered;
        Runnable unanswered =
            isPersistent ? () -> answer.complete(MissingNode.getInstance()) : toDisk;
        line.publish(
            settings.intake(),
            message,
            isPersistent,
            deadline.left(),
            answer,
            () -> confirmed(answer, unanswered));
      }
      var _ =
          answer.whenComplete((value, failure) -> {
            ended(lane, batch);
            if (failure == null && value.isMissingNode()) {
              left.addAndGet(batch.stream().filter(one -> !one.needsCommit).count());
              batch.stream()
                  .filter(one -> !own.exists() && !one.entry.hasOrder())
                  .forEach(one -> bypass.add(one.entry, one.sent));
            }
            settle(batch, false, value, failure);
            if (failure != null) {
              commit.completeExceptionally(failure);
            } else if (!value.isMissingNode() || batch.stream().noneMatch(Waiting::needsCommit)) {
              commit.complete(value);
            } else {
              line.after(LONGEST_COMMIT, commit, () -> giveUp(batch, commit));
            }
            sendWaiting(lane);
          });
      var _ = commit.whenComplete((value, failure) -> settle(batch, true, value, failure));
    } catch (RuntimeException e) {
      ended(lane, batch);
      batch.forEach(one -> one.sent.completeExceptionally(e));
    }
  }

  /** The broker has the entries, so for a caller the silence of engines leaves the outcome open. */
  private void giveUp(List<Waiting> batch, CompletableFuture<JsonNode> commit) {
    for (Waiting one : batch) {
      if (one.entry.hasGivenId()) {
        one.sent.completeExceptionally(
            new OutcomeUnknownException(one.entry.id().toString(), line.silent()));
      }
    }
    commit.completeExceptionally(line.silent());
  }

  /** Hands a message to the own engine. Returns false if it has to take the broker now (I6). */
  private boolean offered(
      List<Waiting> batch,
      CompletableFuture<JsonNode> answer,
      Consumer<JsonNode> heard,
      Runnable unanswered) {
    LocalEngine engine = own.forClients();
    if (engine == null) {
      return false;
    }
    boolean isTrusted = line.trustsOwnEngine();
    AtomicBoolean isOpen = new AtomicBoolean(isTrusted);
    Deadline inTime = Deadline.in(PATIENCE);
    Runnable giveUp =
        () -> {
          if (isOpen.getAndSet(false)) {
            own.failed();
            fallSilent();
            unanswered.run();
          }
        };
    line.after(PATIENCE, answer, giveUp);
    var _ =
        engine
            .accept(batch.stream().map(one -> one.entry.call()).toList(), false)
            .whenComplete((refusals, failure) -> {
              if (failure == null) {
                if (!inTime.hasPassed()) {
                  own.recovered();
                }
                heard.accept(asAnswer(refusals, engine.room()));
              } else {
                line.after(Duration.ZERO, answer, giveUp); // not on the engine's thread
              }
            });
    return isTrusted;
  }

  private static JsonNode asAnswer(List<Optional<String>> refusals, long room) {
    ObjectNode answer = JsonNodeFactory.instance.objectNode().put("room", room);
    ObjectNode refused = answer.putObject("refused");
    for (int i = 0; i < refusals.size(); i++) {
      String place = String.valueOf(i);
      refusals.get(i).ifPresent(why -> refused.put(place, why));
    }
    return answer;
  }

  private void intakeAnswered() {
    isSilent = false;
    left.set(0);
    wasAnswered = true;
  }

  /** An engine that answers to earlier tasks stores them again. */
  private void heardLate(JsonNode answer) {
    if (answer.has("refused")) {
      isSilent = false;
      left.set(0);
    }
  }

  private void confirmed(CompletableFuture<JsonNode> answer, Runnable unanswered) {
    if (isSilent) {
      unanswered.run();
    } else if (!answer.isDone()) {
      line.after(
          PATIENCE,
          answer,
          () -> {
            fallSilent();
            unanswered.run();
          });
    }
  }

  /** An engine may still store the first copy, so no failure of this one is certain. */
  private void sendToDisk(
      WireMessage message, Deadline deadline, CompletableFuture<JsonNode> answer) {
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    var _ =
        sent.handle((done, failure) ->
            failure == null
                ? answer.complete(MissingNode.getInstance())
                : answer.completeExceptionally(
                    new OutcomeUnknownException(
                        "the broker has not taken a persistent copy", "", failure)));
    line.publish(
        settings.intake(), message, true, deadline.left(), sent, () -> sent.complete(true));
  }

  private void fallSilent() {
    isSilent = true;
    if (logLimit.tryAcquire("silent")) {
      log.warn(
          "No engine has answered within {} s; new tasks wait in queue '{}' until one stores them",
          PATIENCE.toSeconds(),
          settings.intake());
    }
  }

  private synchronized void ended(Lane lane, List<Waiting> batch) {
    lane.inFlight--;

    lane.gathering.ended(batch.size(), lane.waiting.size());
    lane.isOrderOpen &= batch.stream().noneMatch(Waiting::isOrdered);
  }

  /** Completes either the entries that need a commit, or the others. */
  private static void settle(
      List<Waiting> batch,
      boolean ofCommit,
      @Nullable JsonNode answer,
      @Nullable Throwable failure) {
    for (int place = 0; place < batch.size(); place++) {
      Waiting one = batch.get(place);
      if (one.needsCommit != ofCommit) {
        continue;
      }
      String id = one.entry.id().toString();
      JsonNode refusal = answer == null ? null : answer.path("refused").get(String.valueOf(place));
      if (failure != null) {
        one.sent.completeExceptionally(copy(failure, id));
      } else if (refusal != null) {
        one.sent.completeExceptionally(new TaskRefusedException(id, refusal.asString("")));
      } else {
        one.sent.complete(null);
      }
    }
  }

  /** The entries of a message have different callers, and each caller adds to its exception. */
  private static Throwable copy(Throwable failure, String id) {
    String message = String.valueOf(failure.getMessage());
    return switch (failure) {
      case OutcomeUnknownException _ -> new OutcomeUnknownException(id, failure);
      case BrokerUnavailableException away when away.isBlocked() ->
          new BrokerUnavailableException(message, true);
      case BrokerUnavailableException _ ->
          new BrokerUnavailableException(message, failure.getCause());
      case StoreFullException _ -> new StoreFullException(message);
      case EngineUnavailableException _ -> new EngineUnavailableException(message);
      case AccessRefusedException _ -> new AccessRefusedException(message, failure.getCause());
      case PoolClosedException _ -> new PoolClosedException(message);
      default -> failure;
    };
  }
}
