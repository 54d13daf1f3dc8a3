package dev.warren.wire.celery;

import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Life;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A remote control command to workers, as {@link WireFormat} writes and reads it. The fields are
 * those of kombu's pidbox.
 *
 * @param method the command, for instance {@code revoke}
 * @param arguments named arguments: any objects that Jackson can write; {@code JsonNode}s when read
 * @param destination names of the addressed workers; empty means all workers
 * @param pattern selects workers by name if there is no destination; null for none
 * @param replyTo where answers go, or null if no answer is wanted
 * @param expires when the command expires, or null (header {@code expires})
 * @param clock the sender's logical clock (header {@code clock})
 */
public record ControlRequest(
    String method,
    Map<String, ? extends @Nullable Object> arguments,
    List<String> destination,
    @Nullable NamePattern pattern,
    @Nullable ReplyTo replyTo,
    @Nullable Instant expires,
    long clock) {

  private static final String EVERY_WARREN_WORKER = "*@warren";

  /**
   * Where answers go.
   *
   * @param exchange the exchange; empty for the default exchange, whose routing keys are queue
   *     names
   * @param routingKey the routing key
   * @param ticket identifies the request in its answers
   */
  public record ReplyTo(String exchange, String routingKey, String ticket) {}

  /** Returns a command to all workers. */
  public static ControlRequest toAll(
      String method, Map<String, ? extends @Nullable Object> arguments, @Nullable ReplyTo replyTo) {
    return new ControlRequest(method, arguments, List.of(), null, replyTo, null, 0);
  }

  /**
   * Returns a command that all workers of Warren obey without an answer. Celery's workers ignore
   * it, while they would log a command to all as an error if they do not know it.
   */
  public static ControlRequest toWarren(
      String method, Map<String, ? extends @Nullable Object> arguments) {
    return new ControlRequest(method, arguments, List.of(EVERY_WARREN_WORKER), null, null, null, 0);
  }

  /** Returns whether {@link #toWarren} has made the command. */
  public boolean isToWarren() {
    return destination.contains(EVERY_WARREN_WORKER);
  }

  /** Returns whether the command addresses a worker. */
  public boolean isFor(String worker) {
    if (!destination.isEmpty()) {
      return destination.contains(worker) || isToWarren();
    }
    return pattern == null || pattern.matches(worker);
  }

  /** Returns the command that cancels tasks. An id may come from {@link Life#ofRevoked}. */
  public static ControlRequest revocation(List<String> ids) {
    Map<String, Object> arguments = new LinkedHashMap<>();
    Map<String, String> lives = new LinkedHashMap<>();
    List<String> plain = new ArrayList<>(ids.size());
    for (String id : ids) {
      int end = id.indexOf('\0');
      plain.add(end < 0 ? id : id.substring(0, end));
      if (end >= 0) {
        lives.put(id.substring(0, end), id.substring(end + 1));
      }
    }
    arguments.put("task_id", plain);
    if (!lives.isEmpty()) {
      arguments.put(Life.OF_REVOKED, lives);
    }
    arguments.put("terminate", true);
    arguments.put("signal", "SIGTERM");
    return toAll("revoke", arguments, null);
  }
}
