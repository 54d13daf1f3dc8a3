package dev.warren.engine.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.Signal;
import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.engine.accept.NewTask;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.durable.StepMachine;
import dev.warren.engine.submit.Arrival;
import dev.warren.engine.task.CallerContext;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.transport.KnownQueues;
import dev.warren.transport.Transport;
import dev.warren.wire.ArrivalCipher;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.TaskIds;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.step.PlanFormat;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Applies the rules of all doors to the calls from the intake. Thread-safe. */
final class OfferRules implements StepMachine.CallRules {

  private static final int LONGEST_NAME = 255;

  /** The headers and the frame of a message, beside its arguments. */
  private static final int AROUND_ARGUMENTS = 128;

  /** Reading it loads the classes of the validator, and of the constraints of most calls. */
  private static final String WARM_UP =
      "{\"task\":\"warm-up\",\"args\":[],\"kwargs\":{},\"options\":{\"priority\":0}}";

  private static final Logger log = LoggerFactory.getLogger(OfferRules.class);

  private final TaskReader reader;
  private final Transport broker;
  private final JsonMapper json;
  private volatile boolean isWarm;

  OfferRules(TaskReader reader, Transport broker, WireFormat wire) {
    this.reader = reader;
    this.broker = broker;
    this.json = wire.mapper();
  }

  /**
   * Returns the task of a call, which is due at once or at its eta; or the failed task of a
   * refusal.
   *
   * @param absent the queues that the broker was asked about in vain; receives more
   * @throws WarrenException.BrokerUnavailableException if the broker cannot be asked about its
   *     queue
   */
  Arrival judge(Offer offer, Instant now, Set<String> absent) {
    try {
      return judge(offer, now, queue -> discover(queue, absent));
    } catch (StoreUnavailableException | BrokerUnavailableException e) {
      throw e;
    } catch (RuntimeException e) {
      log.error("Failed to read task {}; it is refused", offer.id(), e);
      return refused(offer, null, "the engine cannot read this call; see its log", now);
    }
  }

  /**
   * A child passes the same rules. Its transaction holds locks, so the broker is not asked here.
   */
  @Override
  public NewRow read(UUID id, ObjectNode entry, Instant now) {
    Arrival arrival =
        judge(new Offer(id, json.writeValueAsBytes(entry), null, null, null), now, queue -> {});
    if (arrival.refusal() != null) {
      throw new IllegalArgumentException(arrival.refusal());
    }
    return arrival.row();
  }

  @Override
  public void prepare(JsonNode calls) {
    if (!isWarm) { // on a busy machine, loading classes outlasts the limit of an idle transaction
      Offer offer = new Offer(new UUID(0, 0), WARM_UP.getBytes(UTF_8), null, null, null);
      judge(offer, Instant.EPOCH, queue -> {});
      isWarm = true;
    }
    Set<String> absent = new HashSet<>();
    queuesOf(calls, queue -> discover(queue, absent));
  }

  /** Finds the queues of a call, of its follow-up and of its members; or those of a plan. */
  private static void queuesOf(JsonNode node, Consumer<String> found) {
    if (node.isArray()) {
      node.forEach(one -> queuesOf(one, found));
    } else if (node.isObject()) {
      found.accept(node.path("queue").asString(""));
      JsonNode members =
          PlanFormat.is(node.path("task").asString("")) ? node.path("args") : node.path("calls");
      Stream.of(members, node.path("call"), node.at("/options/onFailure"))
          .forEach(one -> queuesOf(one, found));
    }
  }

  private Arrival judge(Offer offer, Instant now, Consumer<String> discovery) {
    ObjectNode body = null;
    try {
      body = offer.read() instanceof ObjectNode object ? object : json.createObjectNode();
      if (offer.fault() != null) {
        return refused(offer, body, offer.fault(), now);
      }
      queuesOf(body, discovery);
      NewTask task = reader.readEntry(body, now);

      NewRow row =
          (offer.fromCelery() ? task : task.withOptions(task.options().fromJava()))
              .row(offer.id(), now, json);
      requireSmall(row.content());
      UUID keyId = TaskIds.parse(body.path(IntakeFormat.KEY_ID).asString(""));
      UUID key = Objects.requireNonNullElse(keyId, offer.id());
      return noteGivenId(new Arrival(row, true, offer.recipient(), null, key, null), body);
    } catch (RefusalException e) {
      String why = Objects.requireNonNullElse(offer.fault(), e.inWords());
      return noteGivenId(refused(offer, body, why, now), body);
    }
  }

  private static Arrival noteGivenId(Arrival call, @Nullable JsonNode entry) {
    return entry != null
            && call.id().toString().equals(entry.path(IntakeFormat.KEY_ID).asString(""))
        ? call.withIdGivenBy(CallerContext.of(entry.path("options")))
        : call;
  }

  /** A worker may have declared a queue a moment ago, or send no events. */
  private void discover(String queue, Set<String> absent) {
    KnownQueues known = broker.knownQueues();
    if (known.accepts(queue)
        || queue.equals(Signal.QUEUE)
        || absent.contains(queue)
        || !KnownQueues.isLearnable(queue)) {
      return;
    }
    if (broker.isTaskQueue(queue)) {

      known.learn(queue);
    } else {
      absent.add(queue);
    }
  }

  private void requireSmall(Content content) {
    int most = broker.settings().maxMessageBytes();
    if (content.args().getBytes(UTF_8).length
            + content.kwargs().getBytes(UTF_8).length
            + AROUND_ARGUMENTS
        > most) {
      throw new RefusalException(
          Refusal.PAYLOAD_TOO_LARGE,
          "the arguments have more bytes than the engine's warren.max-message-bytes allows (%d); send less, or raise it in all processes"
              .formatted(most));
    }
  }

  /** Returns a failed task that keeps as much of the call as can be read. */
  Arrival refused(Offer offer, @Nullable JsonNode body, String why, Instant now) {
    ArrivalCipher cipher = reader.cipher(offer.id().toString());
    JsonNode call = body == null ? MissingNode.getInstance() : body;
    JsonNode sealed = cipher.call(call);
    boolean isWhole = call.path("args").isArray() && call.path("kwargs").isObject();
    StoredTask task =
        StoredTask.submitted(
            StoreIds.isPart(offer.id()) ? StoreIds.next(now.toEpochMilli()) : offer.id(),
            name(call.path("task")),
            name(call.path("queue")),
            optionsForARetry(call, now),
            now,
            null);
    Object args =
        isWhole
            ? sealed.path("args")
            : List.of(
                cipher.value(
                    StringNode.valueOf(new String(offer.entry(), UTF_8).replace('\0', '\uFFFD'))));
    return new Arrival(
        NewRow.due(
            task,
            json.writeValueAsString(args),
            isWhole ? json.writeValueAsString(sealed.path("kwargs")) : "{}"),
        true,
        offer.recipient(),
        OneLine.of(why));
  }

  /**
   * A refused call keeps its labels, headers and key, so that it is found, and retried as it was
   * meant.
   */
  private TaskOptions optionsForARetry(JsonNode call, Instant now) {
    TaskOptions options =
        call instanceof ObjectNode entry ? reader.validOptions(entry, now) : TaskOptions.NONE;
    return Resubmission.untimed(options, options.origin());
  }

  private static String name(JsonNode given) {
    String name = given.isString() ? given.asString() : "";
    return Json.isName(name) && name.length() <= LONGEST_NAME ? name : Arrival.UNREADABLE;
  }
}
