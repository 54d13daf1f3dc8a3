package dev.warren.engine.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.WarrenException;
import dev.warren.engine.accept.NewTask;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.accept.TaskReader;
import dev.warren.engine.intake.IntakeRows.Arrival;
import dev.warren.engine.request.RefusalException;
import dev.warren.engine.request.RefusalException.Refusal;
import dev.warren.engine.request.StrictJson;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.KnownQueues;
import dev.warren.rabbit.connection.QueueCounts;
import dev.warren.rabbit.connection.QueueState;
import dev.warren.rabbit.connection.Topology;
import dev.warren.wire.ArrivalCipher;
import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.OneLine;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Applies the rules of all doors to the calls from the intake. Thread-safe. */
final class OfferRules {

  private static final String UNREADABLE = "unreadable";
  private static final int LONGEST_NAME = 255;

  /** The headers and the frame of a message, beside its arguments. */
  private static final int AROUND_ARGUMENTS = 128;

  private final TaskReader reader;
  private final Broker broker;
  private final JsonMapper json;

  OfferRules(TaskReader reader, Broker broker, JsonMapper json) {
    this.reader = reader;
    this.broker = broker;
    this.json = json;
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
    ObjectNode body = null;
    try {
      body =
          StrictJson.read(offer.entry()) instanceof ObjectNode object
              ? object
              : json.createObjectNode();
      if (offer.fault() != null) {
        return refused(offer, body, offer.fault(), now);
      }
      discover(body.path("queue").asString(""), absent);
      discover(body.at("/options/onFailure/queue").asString(""), absent);
      NewTask task = reader.readEntry(body, now);

      Content content =
          new Content(json.writeValueAsString(task.args()), json.writeValueAsString(task.kwargs()));
      requireSmall(content);

      StoredTask stored =
          StoredTask.submitted(offer.id(), task.task(), task.queue(), task.options(), now, null);
      return new Arrival(
          new NewRow(
              stored,
              content.args(),
              content.kwargs(),
              Objects.requireNonNullElse(stored.dueAt(), now),
              true,
              null),
          offer.recipient(),
          null);
    } catch (RefusalException e) {
      return refused(
          offer,
          body,
          Objects.requireNonNullElse(offer.fault(), String.valueOf(e.getMessage())),
          now);
    }
  }

  /** A worker may have declared a queue a moment ago, or send no events. */
  private void discover(String queue, Set<String> absent) {
    KnownQueues known = broker.knownQueues();
    if (known.accepts(queue) || absent.contains(queue) || !KnownQueues.isLearnable(queue)) {
      return;
    }
    QueueState state = broker.queueState(queue);
    QueueCounts counts = state == QueueState.THERE ? broker.counts(queue) : null;
    if (state == QueueState.UNAVAILABLE // its node is down
        || (counts != null
            && (counts.consumers() > 0
                || broker.queueState(Topology.due(queue)) == QueueState.THERE))) {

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
          "the arguments have more bytes than the engine's warren.max-message-bytes allows (%d)"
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
        new NewRow(
            task,
            json.writeValueAsString(args),
            isWhole ? json.writeValueAsString(sealed.path("kwargs")) : "{}",
            now,
            true,
            null),
        offer.recipient(),
        OneLine.of(why));
  }

  /**
   * A call whose queue had no worker yet, or whose limit was missing, can be retried as it was
   * meant.
   */
  private TaskOptions optionsForARetry(JsonNode call, Instant now) {
    if (!(call.deepCopy() instanceof ObjectNode anywhere)) {
      return TaskOptions.NONE;
    }
    anywhere.remove("queue");
    try {
      TaskOptions options = reader.takingAnyLimit().readEntry(anywhere, now).options();
      return Resubmission.untimed(options, options.origin());
    } catch (RefusalException e) {
      return TaskOptions.NONE;
    }
  }

  private static String name(JsonNode given) {
    String name = given.isString() ? given.asString() : "";
    return Json.isName(name) && name.length() <= LONGEST_NAME ? name : UNREADABLE;
  }

  /** Whether a call is the one that the store has under its id, as far as that can be told. */
  boolean isSame(NewRow row, IntakeRows.Known known) {
    Content content = known.content();
    return known.task().equals(row.task().task())
        && (content == null
            || (Envelope.mayBeEqual(json.readTree(content.args()), json.readTree(row.args()))
                && Envelope.mayBeEqual(
                    json.readTree(content.kwargs()), json.readTree(row.kwargs()))));
  }
}
