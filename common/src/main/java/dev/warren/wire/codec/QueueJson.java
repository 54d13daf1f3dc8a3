package dev.warren.wire.codec;

import dev.warren.BoundedQueue;
import dev.warren.JoinableQueue;
import dev.warren.QueueSettings;
import dev.warren.Warren;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * Lets a {@link BoundedQueue} travel by its name and settings. The reader gets a handle of its own
 * from {@link ReceivedQueues}. Thread-safe.
 */
@NullMarked
public final class QueueJson extends SimpleModule {
  private static final long serialVersionUID = 1L;
  private static final String MARK = "__warren_queue__";

  /** What a receiver needs to open the same queue. */
  public record Address(
      String name, QueueSettings settings, boolean isJoinable, boolean isInMemory) {}

  /** A handle that can travel. */
  public interface Addressable {
    Address address();

    /** Returns the mapper of the Warren that has opened it. */
    JsonMapper mapper();
  }

  private final transient ReceivedQueues received = new ReceivedQueues();

  QueueJson(Supplier<JsonMapper> mapper) {
    super("warren-queues");
    addSerializer(BoundedQueue.class, new Writer(mapper));
    addDeserializer(BoundedQueue.class, new Reader(received, mapper, null));
    addDeserializer(JoinableQueue.class, new Reader(received, mapper, null));
  }

  /** Returns the module of one of Warren's mappers. */
  public static QueueJson of(JsonMapper mapper) {
    return mapper.registeredModules().stream()
        .filter(QueueJson.class::isInstance)
        .map(QueueJson.class::cast)
        .findFirst()
        .orElseThrow();
  }

  /** Sets the Warren that opens the queues which this mapper reads. */
  public void openWith(Supplier<Warren> warren) {
    received.openWith(warren);
  }

  private static final class Writer extends ValueSerializer<Object> {
    private final Supplier<JsonMapper> mapper;

    Writer(Supplier<JsonMapper> mapper) {
      this.mapper = mapper;
    }

    @Override
    public void serialize(Object queue, JsonGenerator json, SerializationContext context) {
      if (queue instanceof Addressable own
          && (!own.address().isInMemory() || own.mapper().equals(mapper.get()))) {
        json.writeStartObject().writePOJOProperty(MARK, own.address()).writeEndObject();
      } else {
        context.reportBadDefinition(
            queue.getClass(),
            "a queue travels by its name, but this one belongs to another Warren; open it with warren.queue(name, …) of the Warren that makes the call");
      }
    }
  }

  private static final class Reader extends ValueDeserializer<JoinableQueue<?>> {
    private final ReceivedQueues received;
    private final Supplier<JsonMapper> mapper;
    private final @Nullable JavaType type; // null until Jackson knows what is declared

    Reader(ReceivedQueues received, Supplier<JsonMapper> mapper, @Nullable JavaType type) {
      this.received = received;
      this.mapper = mapper;
      this.type = type;
    }

    @Override
    public ValueDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property) {
      return new Reader(received, mapper, context.getContextualType());
    }

    @Override
    public JoinableQueue<?> deserialize(JsonParser parser, DeserializationContext context) {
      JsonNode json = context.readTree(parser).path(MARK);
      if (type == null || !json.path("name").isString() || !json.path("settings").isObject()) {
        throw new ValueReader.Explained(
            parser, "a queue must be what warren.queue(name, …) has returned");
      }
      Address address = context.readTreeAsValue(json, Address.class);
      if (type.hasRawClass(JoinableQueue.class) && !address.isJoinable()) {
        throw new ValueReader.Explained(
            parser, "its caller must open it with warren.joinableQueue(name, …)");
      }
      return received.handle(address, type.containedTypeOrUnknown(0), mapper.get());
    }
  }
}
