package dev.warren.wire.celery;

import dev.warren.wire.TaskFormat;
import dev.warren.wire.TraceHeaders;
import dev.warren.wire.codec.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The headers that a caller adds to a task, apart from those of the protocol, and Celery's stamps.
 */
public final class CustomHeaders {

  private static final String STAMPED_HEADERS = "stamped_headers";

  /** Headers that {@link TaskFormat} reads and writes, or that only describe a task. */
  private static final Set<String> PROTOCOL =
      Set.of(
          "lang",
          "task",
          "id",
          "eta",
          "expires",
          "group",
          "group_index",
          "retries",
          "timelimit",
          "root_id",
          "parent_id",
          "argsrepr",
          "kwargsrepr",
          "origin",
          "ignore_result",
          "replaced_task_nesting",
          "shadow",
          "compression");

  /** Headers that the broker adds to a message that it moves. */
  private static final Pattern BROKERS =
      Pattern.compile("x-death|x-(first|last)-death-.*|x-(delivery|acquired)-count");

  // Warren's own headers that tasks may read. The package above says what each means.
  public static final String SCHEDULE = "warren_schedule";
  public static final String SCHEDULED_FOR = "warren_scheduled_for";
  public static final String WANTS_LOG = "warren_wants_log";
  public static final String RETRY_BUDGET = "warren_retries";
  public static final String EARLIER_ATTEMPTS = "warren_earlier_attempts";
  public static final String ITEM_PLACE = "warren_items";
  public static final String LIFE = "warren_life";
  public static final String SNOOZES = "warren_snoozes";

  /** Marks a stored call that a Java program has made. */
  public static final String FROM_JAVA = "warren_from_java";

  /** How many of a chunk's first items run one by one, and not as a batch. */
  public static final String REPORTS = "warren_reports";

  private static final Set<String> READABLE =
      Set.of(
          SCHEDULE,
          SCHEDULED_FOR,
          WANTS_LOG,
          RETRY_BUDGET,
          EARLIER_ATTEMPTS,
          ITEM_PLACE,
          LIFE,
          SNOOZES,
          FROM_JAVA,
          REPORTS,
          TraceHeaders.PREVIOUS);

  /** Headers by which the broker sends copies of a message to other queues. */
  private static final Set<String> ROUTING = Set.of("CC", "BCC");

  private CustomHeaders() {}

  /** Returns the caller's headers of a message, without empty values. */
  public static Map<String, @Nullable Object> of(Map<String, @Nullable Object> all) {
    Map<String, @Nullable Object> own = null;
    for (Map.Entry<String, @Nullable Object> header : all.entrySet()) {
      if (!isEmpty(header.getValue()) && isOwn(header.getKey())) {
        own = own == null ? new LinkedHashMap<>() : own;
        own.put(header.getKey(), header.getValue());
      }
    }
    return own == null ? Map.of() : own;
  }

  /** Returns whether a caller may give a header this name. */
  public static boolean isFree(String name) {
    return Json.isName(name) && isOwn(name) && !READABLE.contains(name) && !ROUTING.contains(name);
  }

  private static boolean isOwn(String name) {
    return !PROTOCOL.contains(name)
        && (!name.startsWith("warren_") || READABLE.contains(name))
        && !name.startsWith("x-warren-")
        && !(name.startsWith("x-") && BROKERS.matcher(name).matches());
  }

  private static boolean isEmpty(@Nullable Object value) {
    return value == null
        || value instanceof Map<?, ?> map && map.isEmpty()
        || value instanceof List<?> list && list.isEmpty();
  }

  /**
   * Returns the caller's headers in the options of a signature. A stamp is an option that
   * "stamped_headers" names. A missing option is a missing node.
   */
  public static Map<String, @Nullable Object> of(
      JsonNode headers, JsonNode stamped, Function<String, JsonNode> options) {
    Map<String, @Nullable Object> own = new LinkedHashMap<>();
    headers.properties().forEach(header -> own.put(header.getKey(), plain(header.getValue())));
    own.keySet().removeIf(name -> !isOwn(name));
    if (!stamped.isEmpty()) {
      Map<String, @Nullable Object> stamps = new LinkedHashMap<>();
      for (JsonNode name : stamped) {
        stamps.put(name.asString(""), plain(options.apply(name.asString(""))));
      }
      own.put(STAMPED_HEADERS, plain(stamped));
      own.put("stamps", stamps);
    }
    if (options.apply("shadow").isString()) { // the name that Celery's tools show for the task
      own.put("shadow", options.apply("shadow").asString());
    }
    return own.isEmpty() ? Map.of() : own;
  }

  /** Converts a value to AMQP's types. */
  public static @Nullable Object plain(JsonNode node) {
    if (node.isArray()) {
      List<@Nullable Object> list = new ArrayList<>(node.size());
      node.forEach(element -> list.add(plain(element)));
      return list;
    }
    if (node.isObject()) {
      Map<String, @Nullable Object> table = new LinkedHashMap<>();
      node.properties().forEach(entry -> table.put(entry.getKey(), plain(entry.getValue())));
      return table;
    }
    if (node.isIntegralNumber()) {
      return node.canConvertToInt()
          ? (Object) node.asInt()
          : node.canConvertToLong() ? (Object) node.asLong() : node.toString();
    }
    if (node.isNumber()) {
      return node.doubleValue();
    }
    return node.isBoolean() ? (Object) node.asBoolean() : node.asString(null);
  }
}
