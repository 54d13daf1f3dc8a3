package dev.warren.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.wire.codec.Envelope;
import dev.warren.wire.codec.HintedJson;
import dev.warren.wire.codec.Secrets;
import dev.warren.wire.codec.SubtypeNames;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The key, the limits and the cost that the code of a task declares. Heartbeats carry it as JSON.
 *
 * @param parameter the name of the parameter that is the key; empty if there is none
 * @param position its place among the positional arguments
 * @param secret whether the parameter has a secret, so that the key is a digest of its argument
 * @param sealed whether the parameter is a sealed type, so that the key names its subtype
 * @param cost the name of the parameter that is the cost; empty if there is none
 */
public record TurnRule(
    String parameter,
    int position,
    List<String> limits,
    boolean secret,
    boolean sealed,
    String cost,
    int costPosition) {

  /** The member of a heartbeat that has the rules by the names of their tasks. */
  public static final String MEMBER = "turns";

  private static final Pattern PLAIN =
      Pattern.compile("[^\\p{Cc}\\p{Cs}]{0," + Turn.LONGEST_KEY + "}");

  /** Reads a rule; null if there is none. */
  public static @Nullable TurnRule read(JsonNode rule) {
    return rule.isObject()
        ? new TurnRule(
            rule.path("parameter").asString(""),
            rule.path("position").asInt(-1),
            rule.path("limits").valueStream().map(name -> name.asString("")).toList(),
            rule.path("secret").asBoolean(false),
            rule.path("sealed").asBoolean(false),
            rule.path("cost").asString(""),
            rule.path("costPosition").asInt(-1))
        : null;
  }

  /**
   * Whether the argument that is the key is encoded or secret, so that the caller must name a key.
   */
  public boolean hidesKey(List<JsonNode> args, Map<String, JsonNode> kwargs) {
    JsonNode value = argument(parameter, position, args, kwargs);
    return value != null && isHidden(value);
  }

  private static boolean isHidden(JsonNode value) {
    return Secrets.isMark(HintedJson.plain(value)) || Envelope.isIn(value);
  }

  /** Returns the argument that is the cost; null if there is none. */
  public @Nullable JsonNode costArgument(
      List<? extends @Nullable Object> args, Map<String, ? extends @Nullable Object> kwargs) {
    return argument(cost, costPosition, args, kwargs);
  }

  /** Returns the cost that an argument gives, rounded up and at least 1; 0 if it is no number. */
  public static int cost(JsonNode value) {
    JsonNode plain = HintedJson.plain(value);
    return plain.isNumber()
        ? (int) Math.clamp(Math.ceil(plain.numberValue().doubleValue()), 1, Turn.MAX_COST)
        : 0;
  }

  /** Returns whether an argument is a number below 0, which no cost is. */
  public static boolean isNegative(@Nullable JsonNode value) {
    return value != null
        && HintedJson.plain(value).isNumber()
        && HintedJson.plain(value).numberValue().doubleValue() < 0;
  }

  private static @Nullable JsonNode argument(
      String parameter,
      int position,
      List<? extends @Nullable Object> args,
      Map<String, ? extends @Nullable Object> kwargs) {
    Object given =
        position >= 0 && position < args.size() ? args.get(position) : kwargs.get(parameter);
    return !parameter.isEmpty() && given instanceof JsonNode value ? value : null;
  }

  /** The turn of a call whose arguments are JSON nodes. */
  public Turn of(
      List<? extends @Nullable Object> args, Map<String, ? extends @Nullable Object> kwargs) {
    return of(args, kwargs, UnaryOperator.identity());
  }

  /** As above, for whoever can open an encoded argument. */
  public Turn of(
      List<? extends @Nullable Object> args,
      Map<String, ? extends @Nullable Object> kwargs,
      UnaryOperator<JsonNode> open) {
    JsonNode value = argument(parameter, position, args, kwargs);
    JsonNode amount = costArgument(args, kwargs);
    return new Turn(
        value == null ? "" : key(open.apply(value), secret, sealed),
        limits,
        amount == null ? 0 : cost(open.apply(amount)));
  }

  /** The key that a typed call's argument gives; empty if it is null, encoded or secret. */
  public static String key(JsonNode value) {
    return key(value, false, true);
  }

  private static String key(JsonNode value, boolean secret, boolean sealed) {
    if (HintedJson.plain(value).isNull() || isHidden(value)) {
      return "";
    }
    // A call by name hints at a subtype even if the task declares that very class, and REST does
    // not.
    JsonNode named = sealed ? SubtypeNames.in(value) : SubtypeNames.inParts(value);
    String key = named.isString() ? named.asString() : SubtypeNames.first(named).toString();
    // An argument is not refused for being a poor key.
    return !secret && PLAIN.matcher(key).matches() ? key : digest(key);
  }

  /** Returns the key that stands for a text which must not show. */
  public static String digest(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
  }
}
