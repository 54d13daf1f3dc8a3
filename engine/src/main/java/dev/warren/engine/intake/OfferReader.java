package dev.warren.engine.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.engine.submit.Arrival;
import dev.warren.engine.task.StoreIds;
import dev.warren.schedule.Hash;
import dev.warren.transport.LocalEngine;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.StrictJson;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.WireMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads the messages of the intake: entries of Warren's clients, and Celery's tasks. Never throws.
 */
record OfferReader(WireFormat wire) {

  /** The namespace of the ids of tasks whose own id the store cannot use. */
  private static final UUID NAMES = UUID.fromString("c1f0a6de-7b35-4c0b-8f6e-2d9b54a3e817");

  /** A client in this JVM, which gets its answer as a return value. */
  private static final Recipient LOCAL = new Recipient("", "", answer -> {});

  List<Offer> read(WireMessage message) {
    String replyTo = message.replyTo();
    Recipient sender =
        replyTo == null || replyTo.isEmpty()
            ? null
            : new Recipient(
                replyTo,
                Objects.toString(
                    message.correlationId(), String.valueOf(WireFormat.taskId(message))));
    if (IntakeFormat.ENTRIES.equals(message.contentType())) {
      UUID mark =
          message.headers().get(IntakeFormat.MARK) instanceof String id ? TaskIds.parse(id) : null;
      if (mark != null) {
        return List.of(Offer.mark(mark));
      }
      return IntakeFormat.entries(message).stream().map(entry -> entry(entry, sender)).toList();
    }
    UUID id = storable(WireFormat.taskId(message));
    Arrival.ReplyTo recipient =
        sender == null || Boolean.TRUE.equals(message.headers().get("ignore_result"))
            ? null
            : new Arrival.ReplyTo(sender.queue(), sender.correlationId());
    try {
      return List.of(new Offer(id, entry(id, message), null, recipient, null, true, null));
    } catch (RuntimeException e) {
      byte[] kept =
          wire.ofAnySize()
              .intake()
              .entry(
                  id,
                  TaskMessage.of(
                      "",
                      Objects.toString(WireFormat.taskName(message), ""),
                      List.of(new String(message.body(), UTF_8).replace('\0', '\uFFFD')),
                      Map.of()),
                  Objects.toString(message.headers().get(IntakeFormat.QUEUE), ""),
                  Map.of());
      return List.of(new Offer(id, kept, null, recipient, String.valueOf(e.getMessage())));
    }
  }

  /** Returns the offer of a client in this JVM. */
  static Offer local(LocalEngine.Call call) {
    return call.parsed() == null
        ? entry(call.entry(), LOCAL)
        : new Offer(call.id(), call.entry(), LOCAL, null, fault(call.id()), false, call.parsed());
  }

  static Offer entry(byte[] entry, @Nullable Recipient sender) {
    UUID id = IntakeFormat.id(entry);
    if (id == null) {
      return new Offer(storable(null), entry, sender, null, "an entry begins with its id, a UUID");
    }
    return new Offer(id, entry, sender, null, fault(id));
  }

  private static @Nullable String fault(UUID id) {
    return StoreIds.isPart(id)
        ? "ids of version 8 belong to the parts of groups; choose another"
        : null;
  }

  /** The id in the store for the id that a Celery client has chosen. */
  static UUID storable(@Nullable String text) {
    if (text == null) {
      return StoreIds.next(System.currentTimeMillis());
    }
    UUID id = TaskIds.parse(text);
    return id == null || StoreIds.isPart(id) ? Hash.uuid(NAMES, text) : id;
  }

  /** A Celery task as an entry. Its arguments keep kombu's marks of their types. */
  private byte[] entry(UUID id, WireMessage message) {
    Decoded<TaskMessage> decoded = wire.readTask(message);
    TaskMessage task = decoded.value();
    if (task == null) {
      throw new IllegalArgumentException(decoded.detail());
    }
    if (!(message.headers().get(IntakeFormat.QUEUE) instanceof String queue)) {
      throw new IllegalArgumentException(
          "the header " + IntakeFormat.QUEUE + " must name the task's queue");
    }
    if (task.canvas().isFollowed()) {
      throw new IllegalArgumentException(
          "a stored task cannot have a link, a chain or a chord; send these to their own queue");
    }
    JsonNode body = wire.intake().body(message).value();
    if (body != null && body.isArray()) {
      Map<String, JsonNode> kwargs = new LinkedHashMap<>();
      body.path(1).forEachEntry(kwargs::put);
      task = task.calling(task.task(), List.copyOf(body.path(0).values()), kwargs);
    }
    return wire.ofAnySize().intake().entry(id, task, queue, options(message));
  }

  private Map<String, JsonNode> options(WireMessage message) {
    Object header = message.headers().get(IntakeFormat.OPTIONS);
    JsonNode given =
        header instanceof String text
            ? StrictJson.read(text.getBytes(UTF_8))
            : wire.mapper().valueToTree(header == null ? Map.of() : header);
    if (!given.isObject()) {
      throw new IllegalArgumentException(
          "the header " + IntakeFormat.OPTIONS + " must be a dictionary");
    }
    Map<String, JsonNode> options = new LinkedHashMap<>();
    given.forEachEntry(options::put);
    return options;
  }
}
