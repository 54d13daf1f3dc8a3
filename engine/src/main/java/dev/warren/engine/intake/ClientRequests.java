package dev.warren.engine.intake;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.engine.accept.IntakeBarrier;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.durable.UnfinishedTasks;
import dev.warren.engine.retention.BlobOwners;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.time.Deadline;
import dev.warren.wire.CoalescedReplies;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.IntakeFormat.Operation;
import dev.warren.wire.RefusalException;
import dev.warren.wire.TaskIds;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.RunRequest;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepFormat;
import dev.warren.wire.step.StepRequestReader;
import dev.warren.wire.step.Unfinished;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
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
record ClientRequests(
    Runs runs,
    Handlers helpers,
    IntakeBarrier barrier,
    RequestThreads threads,
    ExecutorService blockingExecutor,
    Answers answers,
    WireFormat wire) {

  static final String UNAVAILABLE = "Unavailable";

  private static final Set<String> SLOW =
      Set.of(
          Operation.MANAGE.name(),
          Operation.MAP.name(),
          Operation.RESERVE_IDS.name(),
          Operation.STORE.name());
  private static final Logger log = LoggerFactory.getLogger(ClientRequests.class);

  ClientRequests {
    wire = wire.ofAnySize();
  }

  /** A request, and who waits for its answer. */
  public record Request(Recipient from, JsonNode body) {}

  /** What the requests of workers act on. */
  record Runs(StepRequests steps, UnfinishedTasks unfinished, BlobOwners blobs) {}

  /** What answers the requests of clients. */
  record Handlers(
      TaskActions tasks,
      ClientWatches watches,
      ClientActions actions,
      OutputRequests outputs,
      MapRequests maps,
      IntakeWriter writer,
      TaskCapacity capacity) {}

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
    runs.steps.answer(requests.stream().filter(StepRequests::is).toList());
    for (Request request : requests) {
      if (request.body.path("operation").asString("").equals(Operation.REHEARSE.name())) {
        blockingExecutor.execute(() -> guarded(request, wanted, false));
      } else if (SLOW.contains(request.body.path("operation").asString(""))) {
        threads.run(request.from, () -> answer(request, wanted));
      } else if (!StepRequests.is(request)) {
        answer(request, wanted);
      }
    }
  }

  /** Answers a request of the engine's own application on another thread. Never blocks. */
  void answerApart(Request request) {
    Deadline wanted = Deadline.in(IntakeTopology.REQUEST_TIMEOUT);
    threads.run(request.from, () -> answer(request, wanted));
  }

  private void answer(Request request, Deadline wanted) {
    if (!guarded(request, wanted, false)) {
      var _ =
          barrier
              .passed()
              .thenAcceptAsync(
                  hasPassed -> {
                    if (hasPassed) {
                      guarded(request, wanted, true);
                    } else {
                      answers.fail(request.from, UNAVAILABLE, IntakeBarrier.UNSURE);
                    }
                  },
                  blockingExecutor);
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
    } catch (RefusalException e) {
      answers.fail(request.from, IntakeFormat.REFUSED, e.inWords());
    } catch (IllegalArgumentException | NotAcceptedException e) {
      answers.fail(request.from, IntakeFormat.REFUSED, String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      log.error("Failed to answer a client's request", e);
      answers.fail(request.from, UNAVAILABLE, "the engine has failed; see its log");
    }
    return true;
  }

  private boolean answer(Request request, boolean isBehindIntake) {
    Recipient to = request.from;
    Operation operation = known(Operation.class, request.body.path("operation"));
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
          case ROOM -> Optional.of(Map.of("room", helpers.capacity.room()));
          case REHEARSE -> Optional.of(rehearse(request));
          case FIND, CANCEL, RETRY, RETRY_UNLESS_RETRIED, SIGNAL, RESUME, FAIL ->
              helpers.tasks.answer(to, operation, request.body);
          case STEP, WATCH -> throw new IllegalStateException(operation + " is answered elsewhere");

          case MANAGE -> helpers.actions.answer(to, request.body);
          case MAP -> helpers.maps.answer(to, request.body);
          case RESERVE_IDS ->
              Optional.of(Map.of("token", helpers.writer.reserveIds(offers(request))));
          case RELEASE_IDS -> Optional.of(releaseIds(request.body));
          case STORE -> Optional.of(store(offers(request)));
          case TAKE -> Optional.of(take(to, request.body));
          case BLOBS -> isBehindIntake ? Optional.of(unneeded(request.body)) : Optional.empty();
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
    if (request.from.within() == null && !request.from.queue().startsWith(StepAnswer.QUEUES)) {
      throw new IllegalArgumentException("only a worker can rehearse");
    }
    JsonNode body = request.body;
    if (body.has("request")) {
      RunRequest asked = StepRequestReader.read(body.path("request"));
      return new RawValue(StepFormat.write(runs.unfinished.read(asked)));
    }
    List<String> queues = body.path("queues").valueStream().map(one -> one.asString("")).toList();
    Unfinished page = runs.unfinished.page(queues, body.path("cursor").asString(""));
    return new RawValue(JsonMapper.shared().writeValueAsString(page));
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

  private static List<Offer> offers(Request request) {
    return request
        .body
        .path("entries")
        .valueStream()
        .map(entry -> entry.asString("").getBytes(StandardCharsets.UTF_8))
        .map(entry -> OfferReader.entry(entry, request.from))
        .toList();
  }

  private Object releaseIds(JsonNode request) {
    helpers.writer.reservations().release(id(request.path("id")));
    return Map.of();
  }

  private Object store(List<Offer> offers) {
    if (offers.stream().anyMatch(Offer::changesSchedule)) {
      throw new IllegalArgumentException("send the changes of schedules to the intake");
    }
    List<Optional<String>> refused = helpers.writer.store(offers);
    Map<String, String> refusals = new HashMap<>();
    for (int i = 0; i < refused.size(); i++) {
      String place = String.valueOf(i);
      refused.get(i).ifPresent(why -> refusals.put(place, why));
    }
    return Map.of("refusals", refusals);
  }

  /** An answer with a cursor is not final. */
  private Map<String, Object> unneeded(JsonNode request) {
    Set<UUID> ids =
        new HashSet<>(request.path("ids").valueStream().map(ClientRequests::id).toList());
    BlobOwners.Found found =
        runs.blobs.search(ids, id(request.path("cursor")), Deadline.in(Duration.ofSeconds(1)));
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

  /** Returns the constant that a request names. */
  static <E extends Enum<E>> E known(Class<E> type, JsonNode name) {
    try {
      return Enum.valueOf(type, name.asString(""));
    } catch (IllegalArgumentException e) {
      String shown = OneLine.of(name.asString(""));
      throw new IllegalArgumentException(
          "this engine does not know the request '%s'; upgrade it".formatted(shown), e);
    }
  }
}
