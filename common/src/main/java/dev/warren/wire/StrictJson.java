package dev.warren.wire;

import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.codec.JsonLimits;
import java.math.BigDecimal;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads JSON (RFC 8259) without loss: numbers keep all their digits. It refuses input that a later
 * reader may interpret differently or may not survive: duplicate keys, lone surrogates, NUL
 * characters, trailing content, deep nesting and huge numbers. Not thread-safe.
 */
public final class StrictJson {

  /** What to do about bytes that cannot be decoded. */
  public static final String UNDECODABLE =
      "name the charset in Content-Type (as in application/json;charset=windows-1252), because this is not UTF-8";

  public static final int MAX_DEPTH = 64;
  public static final int MAX_TOKENS = 100_000;
  public static final int MAX_DIGITS = 400; // each double has fewer

  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxTokenCount(MAX_TOKENS)
                  .maxNumberLength(MAX_DIGITS)
                  .build())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final JsonParser parser;
  private final long maxChars;
  private int tokens;
  private long begin;

  private StrictJson(JsonParser parser, long maxChars) {
    this.parser = parser;
    this.maxChars = maxChars;
  }

  /**
   * Reads single values from a parser, which the caller moves from one value to the next. The
   * limits apply to each value. The parser has to detect duplicate keys.
   *
   * @param maxChars the longest value
   */
  public static StrictJson over(JsonParser parser, int maxChars) {
    return new StrictJson(parser, maxChars);
  }

  /**
   * The value that begins at the parser's current token.
   *
   * @throws RefusalException {@code malformed-json}, {@code json-limits} or {@code
   *     payload-too-large}, with line and column
   */
  public JsonNode next() {
    tokens = 0;
    begin = offset(parser.currentTokenLocation());
    return value(parser.currentToken());
  }

  /**
   * The value in a text.
   *
   * @throws RefusalException {@code malformed-json} or {@code json-limits}, with line and column
   */
  public static JsonNode read(byte[] text) {
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
      return new StrictJson(parser, Long.MAX_VALUE).document();
    } catch (JacksonException e) { // of the first bytes
      throw malformed(e);
    }
  }

  /** Whether Jackson takes the bytes of this charset as they are. */
  public static boolean isUnicode(Charset charset) {
    return charset.name().startsWith("UTF-");
  }

  private JsonNode document() {
    try {
      JsonToken first = parser.nextToken();
      if (first == null) {
        throw malformed("empty", 1, 1);
      }
      JsonNode value = value(first);
      if (parser.nextToken() != null) {
        throw malformed("unexpected content after the value", here());
      }
      return value;
    } catch (StreamConstraintsException e) {
      throw limits(parser.currentLocation()); // the exception has no location
    } catch (JacksonException e) {
      throw malformed(e);
    }
  }

  private JsonNode value(JsonToken token) {
    requireSmall();
    return switch (token) {
      case START_OBJECT -> object();
      case START_ARRAY -> array();
      case VALUE_STRING -> NODES.stringNode(checked(parser.getString()));
      case VALUE_NUMBER_INT -> integer();
      case VALUE_NUMBER_FLOAT -> decimal();
      case VALUE_TRUE -> NODES.booleanNode(true);
      case VALUE_FALSE -> NODES.booleanNode(false);
      case VALUE_NULL -> NODES.nullNode();
      default -> throw malformed("not JSON", here());
    };
  }

  private void requireSmall() {
    if (++tokens > MAX_TOKENS) {
      throw limits(here());
    }
    if (isTooLong()) {
      throw tooLong(here());
    }
  }

  /** Whether the current value is too long. */
  public boolean isTooLong() {
    return maxChars < Long.MAX_VALUE && offset(parser.currentLocation()) - begin > maxChars;
  }

  /** A parser counts either bytes or characters. */
  private static long offset(TokenStreamLocation at) {
    return Math.max(at.getByteOffset(), at.getCharOffset());
  }

  public RefusalException tooLong(TokenStreamLocation at) {
    return located(
            Refusal.PAYLOAD_TOO_LARGE,
            "a value of more than %d characters (warren.max-message-bytes; send less, or raise it in all processes)"
                .formatted(maxChars),
            at.getLineNr(),
            at.getColumnNr())
        .with("maxBytes", maxChars);
  }

  private ObjectNode object() {
    ObjectNode object = NODES.objectNode();
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      requireSmall();
      checked(name);

      object.set(name, value(parser.nextToken()));
    }
    return object;
  }

  private ArrayNode array() {
    ArrayNode array = NODES.arrayNode();
    for (JsonToken token = parser.nextToken();
        token != JsonToken.END_ARRAY;
        token = parser.nextToken()) {
      array.add(value(token));
    }
    return array;
  }

  private JsonNode integer() {
    return switch (parser.getNumberType()) {
      case INT -> NODES.numberNode(parser.getIntValue());
      case LONG -> NODES.numberNode(parser.getLongValue());
      default -> NODES.numberNode(parser.getBigIntegerValue());
    };
  }

  /** A decimal. Without its exponent it may have as many digits as an integer. */
  private JsonNode decimal() {
    String text = parser.getString();
    int exponent = Math.max(text.indexOf('e'), text.indexOf('E'));
    if (exponent >= 0 && !text.substring(exponent + 1).matches("[+-]?0*[0-9]{1,3}")) {
      throw limits(here());
    }
    BigDecimal number = new BigDecimal(text);
    if (!JsonLimits.allow(number, MAX_DIGITS)) {
      throw limits(here());
    }
    if (number.signum() == 0 && text.startsWith("-")) {
      return NODES.numberNode(-0.0); // a BigDecimal has no negative zero
    }
    return NODES.numberNode(number);
  }

  private String checked(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == 0) {
        throw malformed("a NUL character", here());
      }
      if (Character.isSurrogate(c)) {
        boolean pair =
            Character.isHighSurrogate(c)
                && i + 1 < text.length()
                && Character.isLowSurrogate(text.charAt(i + 1));
        if (!pair) {
          throw malformed("half of a surrogate pair", here());
        }
        i++;
      }
    }
    return text;
  }

  public TokenStreamLocation here() {
    return parser.currentTokenLocation();
  }

  /** Returns the refusal of a text that Jackson cannot parse, without a quote from it. */
  public static RefusalException malformed(JacksonException e) {
    String cause = String.valueOf(e.getOriginalMessage());
    boolean isUndecodable =
        cause.startsWith("Invalid UTF-") || e.getCause() instanceof CharacterCodingException;
    return malformed(
        isUndecodable ? UNDECODABLE : cause.startsWith("Duplicate") ? "duplicate key" : "not JSON",
        e.getLocation() == null ? TokenStreamLocation.NA : e.getLocation());
  }

  public static RefusalException limits(TokenStreamLocation at) {
    return located(
        Refusal.JSON_LIMITS,
        "more than %d levels of nesting, %d tokens, or %d digits of a number"
            .formatted(MAX_DEPTH, MAX_TOKENS, MAX_DIGITS),
        at.getLineNr(),
        at.getColumnNr());
  }

  public static RefusalException malformed(String what, TokenStreamLocation at) {
    return malformed(what, at.getLineNr(), at.getColumnNr());
  }

  private static RefusalException malformed(String what, int line, int column) {
    return located(Refusal.MALFORMED_JSON, what, line, column);
  }

  private static RefusalException located(Refusal problem, String what, int line, int column) {
    return new RefusalException(problem, "%s, at line %d, column %d".formatted(what, line, column))
        .with("line", line)
        .with("column", column);
  }
}
