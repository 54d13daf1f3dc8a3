package dev.warren.wire.codec;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.warren.Shared;
import dev.warren.Warren;
import dev.warren.WarrenException.EncodingException;
import dev.warren.wire.codec.Decoded.Reason;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.util.ByteArrayBuilder;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.util.ClassUtil;

/**
 * Writes and reads bodies as JSON, within limits on their size, their depth and the length of
 * numbers. Immutable and thread-safe.
 */
public final class Json {

  public static final String CONTENT_TYPE = "application/json";

  private static final JsonNodeFactory NODES = JsonLimits.NODES;

  /**
   * The maximum length of a short string in AMQP, in bytes. Names, ids and other properties are
   * short strings.
   */
  private static final int LONGEST_NAME = 255;

  private final int maxBytes;
  private final JsonMapper mapper;
  private final ObjectReader values;
  private final ValueCheck check;

  /**
   * @param modules of the application, for its own types
   */
  public Json(int maxBytes, List<? extends JacksonModule> modules) {
    JacksonVersion.require(Objects.requireNonNull(JsonMapper.class.getClassLoader()));
    this.maxBytes = maxBytes;
    JsonFactory settings =
        JsonFactory.builder()
            .streamReadConstraints(JsonLimits.READ)
            .streamWriteConstraints(JsonLimits.WRITE)
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS) // Python writes NaN and Infinity
            .build();
    this.mapper =
        Coercions.refuse(JsonMapper.builder(new BodyJsonFactory(settings)))
            .nodeFactory(JsonLimits.NODES)
            .annotationIntrospector(new EnumNames())
            .disable(
                EnumFeature.READ_ENUMS_USING_TO_STRING, EnumFeature.WRITE_ENUMS_USING_TO_STRING)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT) // 2.5 must not silently become 2
            .enable(SerializationFeature.FAIL_ON_EMPTY_BEANS) // a pool must not become {}
            // Numbers keep all their digits until they are bound to their final type.
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE) // an offset decides the day
            // Without a shape, Jackson ignores the pattern of a property when it writes zones.
            .withConfigOverride(
                ZonedDateTime.class,
                type -> type.setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.STRING)))
            .addHandler(new DroppedFields())
            .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
            .addModule(
                new SimpleModule("warren-final-fields").setDeserializerModifier(new FinalFields()))
            .addModule(
                new SimpleModule("warren-sets")
                    .addAbstractTypeMapping(Set.class, LinkedHashSet.class))
            // Jackson applies the modifiers of earlier modules last, so this one is outermost.
            .addModule(HintedReading.module())
            .findAndAddModules()
            .addModules(modules)
            .addModule(new CommonSpellings())
            .addModule(new SecretModule())
            .addModule(TaskIdJson.module())
            .addModule(new QueueJson(this::mapper))
            .addModule(new SimpleModule("warren-type-ids").setSerializerModifier(new TypeIds()))
            .addModule(
                new SimpleModule("warren-styles")
                    .addSerializer(StyledValue.class, new StyledValue.Writer(this::mapper))
                    .addSerializer(CheckedValue.class, new CheckedValue.Writer(this::check))
                    .setSerializerModifier(new SortedContainers()))
            .addModule(
                new SimpleModule("warren")
                    .addDeserializer(Shared.class, new SharedJson(null))
                    .addDeserializer(JsonNode.class, new NegativeZero())
                    .setSerializerModifier(new CodeIsNoData())
                    .setDeserializerModifier(new NumberReading()))
            .build();
    this.check = new ValueCheck(mapper);
    // Reads a value inside a body. The reader of the body checks that nothing follows the body.
    this.values =
        mapper.readerFor(JsonNode.class).without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  }

  private Json(int maxBytes, Json other) {
    this.maxBytes = maxBytes;
    this.mapper = other.mapper;
    this.values = other.values;
    this.check = other.check;
  }

  /** Returns a mapper without an application's modules, which reads and writes trees exactly. */
  public static JsonMapper forTrees() {
    return ForTrees.MAPPER;
  }

  /** Its creation takes a while, and most programs never need it. */
  private static final class ForTrees {
    static final JsonMapper MAPPER = new Json(0, List.of()).mapper;
  }

  /** Returns the same format without a size limit. */
  public Json ofAnySize() {
    return limitedTo(Integer.MAX_VALUE);
  }

  /** Returns the same format with another size limit. */
  public Json limitedTo(int bytes) {
    return new Json(bytes, this);
  }

  /**
   * Refuses lambdas. They have no properties, but Jackson treats them as intentionally empty beans.
   * Also refuses iterators, and the part of a Hibernate proxy that loads its entity.
   */
  private static final class CodeIsNoData extends ValueSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public ValueSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription.Supplier bean, ValueSerializer<?> serializer) {
      if (bean.getBeanClass().getName().startsWith("org.hibernate.proxy.")) {
        return new RefusingProxy();
      }
      if (Iterator.class.isAssignableFrom(bean.getBeanClass())) {
        return new Refusing("an Iterator can be read only once; collect its elements in a List");
      }
      if (Warren.class.isAssignableFrom(bean.getBeanClass())) {
        return new Refusing(
            "a Warren does not travel; let the task's class take one in its constructor");
      }
      return bean.getBeanClass().isHidden() || bean.getBeanClass().isSynthetic()
          ? new Refusing("a lambda or method reference is code, which does not travel")
          : serializer;
    }
  }

  private static final class RefusingProxy extends ValueSerializer<Object> {
    @Override
    public void serialize(Object loader, JsonGenerator json, SerializationContext context) {
      context.reportBadDefinition(
          loader.getClass(),
          ClassUtil.classNameOf(json.currentValue())
              + " is a lazy proxy of an entity; pass its id, and load it in the task");
    }
  }

  private static final class Refusing extends ValueSerializer<Object> {
    private final String why;

    Refusing(String why) {
      this.why = why;
    }

    @Override
    public void serialize(Object code, JsonGenerator json, SerializationContext context) {
      context.reportBadDefinition(code.getClass(), why);
    }
  }

  public ValueCheck check() {
    return check;
  }

  public JsonMapper mapper() {
    return mapper;
  }

  /** Returns whether a text is valid as a message property and as part of a log line. */
  public static boolean isName(String text) {
    boolean isBlank = true;
    for (int i = 0; i < text.length(); i++) {
      char letter = text.charAt(i);
      if (letter < ' ' || letter > '~') {
        return isForeignName(text);
      }
      isBlank &= letter == ' ';
    }
    return !isBlank && text.length() <= LONGEST_NAME;
  }

  private static boolean isForeignName(String text) {
    return !text.isBlank()
        && text.getBytes(StandardCharsets.UTF_8).length <= LONGEST_NAME
        && text.indexOf('\t') < 0
        && OneLine.isClean(text);
  }

  /**
   * Returns whether a message's properties show plain JSON: of an allowed size, not compressed and
   * without {@link TypedJson}.
   */
  public boolean isPlain(WireMessage message) {
    return message.body().length <= maxBytes
        && CONTENT_TYPE.equals(message.contentType())
        && (message.contentEncoding() == null || message.contentEncoding().equals("utf-8"))
        && message.headers().get("compression") == null
        && !TypedJson.isIn(message.body());
  }

  /**
   * Reads the value at the parser's current token. Afterwards, the parser is at the value's last
   * token.
   */
  public JsonNode value(JsonParser parser) {
    return switch (parser.currentToken()) {
      case VALUE_STRING -> NODES.stringNode(parser.getString());
      case VALUE_NULL -> NODES.nullNode();
      case VALUE_TRUE -> NODES.booleanNode(true);
      case VALUE_FALSE -> NODES.booleanNode(false);
      case START_ARRAY -> array(parser);
      case VALUE_NUMBER_INT ->
          switch (parser.getNumberType()) {
            case INT -> NODES.numberNode(parser.getIntValue());
            case LONG -> NODES.numberNode(parser.getLongValue());
            default -> values.readValue(parser);
          };
      default -> values.readValue(parser);
    };
  }

  private JsonNode array(JsonParser parser) {
    parser.nextToken();
    List<JsonNode> elements = new ArrayList<>();
    for (; parser.currentToken() != JsonToken.END_ARRAY; parser.nextToken()) {
      elements.add(value(parser));
    }
    return new ArrayNode(NODES, elements);
  }

  /** Returns the JSON in a message, or the reason why there is none. */
  public Decoded<JsonNode> read(WireMessage message) {
    return read(message, false);
  }

  /** Like {@link #read}, for messages that may contain kombu's {@link TypedJson}. */
  public Decoded<JsonNode> readTyped(WireMessage message) {
    return read(message, true);
  }

  private Decoded<JsonNode> read(WireMessage message, boolean isTyped) {
    if (message.body().length > maxBytes) {
      return Decoded.failed(
          Reason.TOO_LARGE,
          "the body has %d bytes, more than warren.max-message-bytes allows (%d)"
              .formatted(message.body().length, maxBytes));
    }
    String type = message.contentType();
    if (type == null || !type.split(";", 2)[0].strip().equalsIgnoreCase(CONTENT_TYPE)) {
      return Decoded.failed(
          Reason.UNSUPPORTED_CONTENT_TYPE, "the content type is not " + CONTENT_TYPE + ": " + type);
    }
    String encoding = message.contentEncoding();
    if (encoding != null
        && !encoding.isEmpty()
        && !encoding.equalsIgnoreCase("utf-8")
        && !encoding.equalsIgnoreCase("utf8")) {
      return Decoded.failed(
          Reason.UNSUPPORTED_ENCODING, "the content encoding is not utf-8: " + encoding);
    }
    try {
      byte[] body =
          Compression.expand(message.body(), message.headers().get("compression"), maxBytes);
      JsonNode tree = mapper.readTree(body);
      return Decoded.of(isTyped ? TypedJson.plain(body, tree) : tree);
    } catch (MalformedException e) {
      return e.decoded();
    } catch (StreamConstraintsException e) {
      return Decoded.failed(Reason.TOO_DEEP, e.getOriginalMessage());
    } catch (JacksonException e) {
      return Decoded.failed(Reason.NOT_JSON, "the body is not JSON: " + e.getOriginalMessage());
    } catch (NumberFormatException e) { // an exponent that is out of range
      return Decoded.failed(Reason.NOT_JSON, "the body is not JSON: " + e.getMessage());
    }
  }

  /**
   * Returns a value as the reader of its message would get it, whatever its size.
   *
   * @param isTyped as for {@link #readTyped}
   */
  public JsonNode tree(@Nullable Object value, boolean isTyped) {
    byte[] text = mapper.writeValueAsBytes(value); // which may have raw JSON in it
    JsonNode tree = mapper.readTree(text);
    return isTyped ? TypedJson.plain(text, tree) : tree;
  }

  /**
   * Writes a body.
   *
   * @param what names the content in the exception
   * @throws EncodingException if the content cannot be written as JSON or is too large
   */
  public byte[] write(String what, Consumer<JsonGenerator> content) {
    try (ByteArrayBuilder bytes = new ByteArrayBuilder(256);
        BoundedOutput bounded = new BoundedOutput(bytes, maxBytes)) {
      try (JsonGenerator json = mapper.createGenerator(bounded)) {
        content.accept(json);
      } catch (RuntimeException | Error e) { // a value's own getters may throw anything
        throw bounded.isExceeded() ? tooLarge(what) : unwritable(what, e);
      }
      return bytes.toByteArray();
    }
  }

  EncodingException tooLarge(String what) {
    return new EncodingException(
        "%s, once encoded, would have more bytes than warren.max-message-bytes allows (%d); send less, or raise it in all processes (in Java: WarrenSettings.withMaxMessageBytes)"
            .formatted(what, maxBytes),
        null);
  }

  private static EncodingException unwritable(String what, Throwable why) {
    String reason = why instanceof JacksonException e ? e.getOriginalMessage() : why.toString();
    // Jackson's advice is about a setting that a user of Warren does not have.
    String remedied =
        String.valueOf(reason)
            .replaceFirst(
                " \\(to avoid exception, disable .*FAIL_ON_EMPTY_BEANS.*\\)",
                "; give it getters" + ValueCheck.OR_A_RECORD);
    return new EncodingException(what + " cannot be written as JSON: " + remedied, why);
  }

  public int maxBytes() {
    return maxBytes;
  }

  /** Returns the members of an object in their order, or none for any other node. */
  public static Map<String, JsonNode> members(JsonNode object) {
    Map<String, JsonNode> members = new LinkedHashMap<>();
    object.forEachEntry(members::put);
    return members;
  }

  /** Returns a copy of an array or an object with each part changed; any other node as it is. */
  public static JsonNode mapParts(
      JsonNode node,
      BiFunction<Integer, JsonNode, JsonNode> ofElement,
      BiFunction<String, JsonNode, JsonNode> ofMember) {
    if (node instanceof ArrayNode array) {
      ArrayNode copy = array.arrayNode(array.size());
      array.forEach(part -> copy.add(ofElement.apply(copy.size(), part)));
      return copy;
    }
    if (node instanceof ObjectNode object) {
      ObjectNode copy = object.objectNode();
      object.forEachEntry((name, part) -> copy.set(name, ofMember.apply(name, part)));
      return copy;
    }
    return node;
  }
}
