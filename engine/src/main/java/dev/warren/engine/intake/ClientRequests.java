package dev.warren.engine.intake;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.dispatch.EngineLease;
import dev.warren.engine.durable.DurableTasks;
import dev.warren.engine.durable.Repairs;
import dev.warren.engine.durable.Retries;
import dev.warren.engine.durable.StepMachine;
import dev.warren.engine.durable.UnfinishedTasks;
import dev.warren.engine.result.Cancellations;
import dev.warren.engine.retention.BlobOwners;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.ExactJson;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.rabbit.connection.Deadline;
import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.wire.CoalescedReplies;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.RefusalException;
import dev.warren.wire.TaskIds;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepRequestReader;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.util.RawValue;

/**
 * Answers the requests of clients, see {@link IntakeFormat.Operation}. Blocks for the database.
 *
 * <p>One thread reads all requests, and answers those of runs. What would delay them goes on
 * elsewhere: a question about an unknown id, which first waits for the {@link IntakeBarrier}, one
 * about blobs, a rehearsal, a search, and all that the engine's own application asks.
 */
final class ClientRequests {

  static final String UNAVAILABLE = "Unavailable";

  private static final Set<String> SLOW = Set.of(Operation.MANAGE.name(), Operation.MAP.name());
  private static final Logger log = LoggerFactory.getLogger(ClientRequests.class);

  /** A request, and who waits for its answer. */
  public record Request(Recipient from, JsonNode body) {}

  /** What the requests act on. */
  record Parts(
      QueryStore store,
      Retries retries,
      Cancellations cancellations,
      TaskCapacity capacity,
      StatusReports reports,
      IntakeBarrier barrier,
      EngineLease lease,
      ExecutorService blockingExecutor) {}

  private final Parts parts;
  private final DurableTasks durable;
  private final Repairs repairs;
  private final UnfinishedTasks unfinished;
  private final BlobOwners blobs;
  private final Helpers helpers;
  private final Answers answers;
  private final RequestAudit audit;
  private final WireFormat wire;
  private final Clock clock;

  /** What answers the requests that have a class of their own. */
  record Helpers(
      ClientWatches watches,
      ClientActions actions,
      OutputRequests outputs,
      MapRequests maps,
      IntakeWriter writer,
      OfferRules rules,
      RequestThreads threads) {}

  /** What the requests about durable tasks act on. */
  record DurableParts(DurableTasks tasks, Repairs repairs, UnfinishedTasks unfinished) {}

  ClientRequests(
      Parts parts,
      DurableParts durable,
      BlobOwners blobs,
      Helpers helpers,
      Answers answers,
      RequestAudit audit,
      WireFormat wire,
      Clock clock) {
    this.audit = audit;
    this.parts = parts;
    this.durable = durable.tasks;
    this.repairs = durable.repairs;
    this.unfinished = durable.unfinished;
    this.blobs = blobs;
    this.helpers = helpers;
    this.answers = answers;
    this.wire = wire.ofAnySize();
    this.clock = clock;
  }

  /** The requests in a message; none if nobody could be answered. */
  List<Request> read(WireMessage message) {
    String replyTo = message.replyTo();
    List<Request> requests = new ArrayList<>();
    for (WireMessage one : CoalescedReplies.parts(message)) {
      if (replyTo != null && one.correlationId() != null) {
        JsonNode body = wire.intake().body(one).value();
        requests.add(
            new Request(
                new Recipient(replyTo, one.correlationId()),
                body == null ? MissingNode.getInstance() : body));
      }
    }
    return requests;
  }

  void answer(List<Request> requests) {
    Deadline wanted = Deadline.in(IntakeTopology.REQUEST_TIMEOUT);
    new StepRequests(durable, answers, parts.lease)
        .answer(requests.stream().filter(StepRequests::is).toList());
    for (Request request : requests) {
      if (request.body.path("operation").asString("").equals(Operation.REHEARSE.name())) {
        parts.blockingExecutor.execute(() -> guarded(request, wanted, false));
      } else if (SLOW.contains(request.body.path("operation").asString(""))) {
        helpers.threads.run(request.from, () -> answer(request, wanted));
      } else if (!StepRequests.is(request)) {
        answer(request, wanted);
      }
    }
  }

  /** Answers a request of the engine's own application on another thread. Never blocks. */
  void answerApart(Request request) {
    Deadline wanted = Deadline.in(IntakeTopology.REQUEST_TIMEOUT);
    helpers.threads.run(request.from, () -> answer(request, wanted));
  }

  private void answer(Request request, Deadline wanted) {
    if (!guarded(request, wanted, false)) {
      var unused =
          parts
              .barrier
              .passed()
              .thenAcceptAsync(
                  hasPassed -> {
                    if (hasPassed) {
                      guarded(request, wanted, true);
                    } else {
                      answers.fail(request.from, UNAVAILABLE, IntakeBarrier.UNSURE);
                    }
                  },
                  parts.blockingExecutor);
    }
  }

  /** Returns false if the request has to come again behind the intake's calls. */
  private boolean guarded(Request request, Deadline wanted, boolean isBehindIntake) {
    try {
      return wanted.hasPassed() // its caller has given up
          || answer(request, isBehindIntake);
    } catch (StoreUnavailableException e) {
      answers.fail(
          request.from,
          UNAVAILABLE,
          "the engine's database does not answer, or refuses; try again later");
    } catch (BrokerUnavailableException e) {
      answers.fail(request.from, UNAVAILABLE, "the engine has lost the broker; try again later");
    } catch (IllegalArgumentException | NotAcceptedException | RefusalException e) {
      answers.fail(request.from, IntakeFormat.REFUSED, String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      log.error("Failed to answer a client's request", e);
      answers.fail(request.from, UNAVAILABLE, "the engine has failed; see its log");
    }
    return true;
  }

  private boolean answer(Request request, boolean isBehindIntake) {
    Recipient to = request.from;
    String name = request.body.path("operation").asString("");
    Operation operation =
        Arrays.stream(Operation.values())
            .filter(known -> known.name().equals(name))
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "this engine does not know the request '%s'; upgrade it"
                            .formatted(OneLine.of(name))));
    if (operation == Operation.WATCH) {
      helpers.watches.watch(
          to,
          request.body.path("ids").valueStream().map(ClientRequests::id).toList(),
          request.body.path("seen"));
      return true;
    }
    if (operation == Operation.OUTPUT
        && helpers.outputs.answer(to, id(request.body.path("id")), request.body)) {
      return true;
    }
    Optional<?> value =
        switch (operation) {
          case OUTPUT -> Optional.empty();
          case ROOM -> Optional.of(Map.of("room", parts.capacity.room()));
          case REHEARSE -> Optional.of(rehearse(request));
          case RESUME ->
              parts
                  .store
                  .find(id(request.body.path("id")))
                  .map(
                      task ->
                          repaired(
                              to,
                              "task.resume",
                              task,
                              repairs.resume(List.of(task.id()), clock.instant())));
          case FAIL ->
              parts
                  .store
                  .find(id(request.body.path("id")))
                  .map(
                      task ->
                          repaired(
                              to,
                              "task.fail",
                              task,
                              repairs.fail(
                                  List.of(task.id()),
                                  request.body.path("undo").asBoolean(false),
                                  clock.instant())));
          case STEP, STRICT_STEP, WATCH ->
              throw new IllegalStateException(operation + " is answered elsewhere");
          case SIGNAL -> signal(to, request.body);
          case MANAGE -> helpers.actions.answer(to, request.body);
          case MAP -> helpers.maps.answer(to, request.body);
          case TAKE -> Optional.of(take(to, request.body));
          case BLOBS -> isBehindIntake ? Optional.of(unneeded(request.body)) : Optional.empty();
          case FIND -> parts.store.find(id(request.body.path("id"))).map(parts.reports::of);
          case CANCEL ->
              parts
                  .cancellations
                  .cancel(id(request.body.path("id")))
                  .map(done -> cancelled(to, done));
          case RETRY, RETRY_UNLESS_RETRIED ->
              parts
                  .store
                  .find(id(request.body.path("id")))
                  .map(
                      task ->
                          retry(
                              to, task, id(request.body.path("as")), operation != Operation.RETRY));
        };
    if (value.isPresent()) {
      answers.answer(to, value.get());
    } else if (isBehindIntake) {
      answers.fail(to, IntakeFormat.NO_SUCH_TASK, "");
    }
    return value.isPresent();
  }

  /**
   * The answers have the arguments and steps of all tasks, so they go only where no client reads.
   */
  private Object rehearse(Request request) {
    if (!request.from.queue().startsWith(StepAnswer.QUEUES)) {
      throw new IllegalArgumentException("only a worker can rehearse");
    }
    JsonNode body = request.body;
    return new RawValue(
        JsonMapper.shared()
            .writeValueAsString(
                body.has("request")
                    ? unfinished.read(StepRequestReader.read(body.path("request")))
                    : unfinished.page(
                        body.path("queues").valueStream().map(queue -> queue.asString("")).toList(),
                        body.path("cursor").asString(""))));
  }

  private Object take(Recipient from, JsonNode request) {
    if (from.within() == null) {
      throw new IllegalArgumentException("send entries to the intake");
    }
    helpers.writer.take(
        new Offer(
            id(request.path("id")),
            request.path("entry").asString("").getBytes(StandardCharsets.UTF_8),
            from,
            null,
            null));
    return Map.of();
  }

  private Object repaired(Recipient by, String action, StoredTask task, int changed) {
    if (changed > 0) {
      audit.changed(by, action, task.id(), "");
    }
    return Map.of("held", changed > 0);
  }

  /**
   * An answer with a cursor is not final. Workers of earlier releases know no cursor, and get none.
   */
  private Map<String, Object> unneeded(JsonNode request) {
    Set<UUID> ids =
        new HashSet<>(request.path("ids").valueStream().map(ClientRequests::id).toList());
    BlobOwners.Found found =
        request.has("cursor")
            ? blobs.search(ids, id(request.path("cursor")), Deadline.in(Duration.ofSeconds(1)))
            : new BlobOwners.Found(blobs.needed(ids), null);
    ids.removeAll(found.needed());
    UUID next = found.next();
    return next == null ? Map.of("unneeded", ids) : Map.of("unneeded", ids, "cursor", next);
  }

  static UUID id(JsonNode text) {
    UUID id = TaskIds.parse(text.asString(""));
    if (id == null) {
      throw new IllegalArgumentException("an id is a UUID");
    }
    return id;
  }

  private Object cancelled(Recipient by, Cancellations.Cancelled done) {
    boolean wasUnfinished = done.ended() || !done.task().state().isFinished();
    if (wasUnfinished) {
      audit.changed(by, "task.cancel", done.task().id(), "");
    }
    return Map.of("unfinished", wasUnfinished);
  }

  private Optional<Object> signal(Recipient by, JsonNode request) {
    String value = request.path("value").asString("");
    StepMachine.Signalled outcome =
        durable.signal(
            id(request.path("id")),
            id(request.path("key")),
            request.path("name").asString(""),
            value,
            value.isEmpty() ? MissingNode.getInstance() : ExactJson.read(value));
    if (outcome == StepMachine.Signalled.NO_SUCH_TASK) {
      return Optional.empty();
    }
    String refusal = StepMachine.refusal(outcome);
    if (refusal != null) {
      throw new IllegalArgumentException(refusal);
    }
    if (outcome == StepMachine.Signalled.ACCEPTED) {
      audit.changed(by, "task.signal", id(request.path("id")), request.path("name").asString(""));
    }
    return Optional.of(Map.of());
  }

  private Object retry(Recipient by, StoredTask task, UUID as, boolean unlessRetried) {
    if (task.wasRefused()) { // its queue may have got a worker a moment ago
      helpers.rules.discover(task.queue(), new HashSet<>());
    }
    try {
      if (!parts
          .retries
          .store(task, new Retries.Request(as, null, null, null, unlessRetried))
          .repeated()) {
        audit.changed(by, "task.retry", task.id(), "task " + as);
      }
      return Map.of("retried", true);
    } catch (RefusalException e) {
      if (e.refusal() != RefusalException.Refusal.ALREADY_RETRIED) {
        throw e;
      }
      return Map.of("retried", false);
    }
  }
}
