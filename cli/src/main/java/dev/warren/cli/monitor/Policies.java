package dev.warren.cli.monitor;

import dev.warren.cli.monitor.Finding.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Finds policies of the broker that delete messages from the queues that Warren keeps for itself.
 */
public final class Policies {

  private Policies() {}

  /**
   * Checks the policies that the broker applies.
   *
   * @param queues the queues of a virtual host, as the broker's management API lists them
   */
  public static List<Finding> of(JsonNode queues) {
    Set<String> names =
        queues.valueStream().map(one -> one.path("name").asString()).collect(Collectors.toSet());
    Map<String, List<String>> harmed = new TreeMap<>(); // by cause
    for (JsonNode queue : queues) {
      String name = queue.path("name").asString();
      if (isOwn(name, names)) {
        for (String key : deleting(name, queue)) {
          harmed
              .computeIfAbsent(
                  "policy %s sets %s".formatted(policies(queue), key), cause -> new ArrayList<>())
              .add(name);
        }
      }
    }
    List<Finding> findings = new ArrayList<>();
    harmed.forEach((cause, some) ->
        findings.add(
            new Finding(
                Level.FAIL,
                "%s on %d of Warren's own queues, such as %s, and so deletes tasks or results"
                    .formatted(cause, some.size(), some.get(0)),
                "Let its pattern spare warren.* and the queues beside a task queue")));
    return findings.isEmpty()
        ? List.of(new Finding(Level.OK, "no policy harms Warren's own queues", ""))
        : findings;
  }

  /** The queues of commands, events and probes may lose messages. */
  private static boolean isOwn(String name, Set<String> all) {
    String beside = name.replaceFirst("\\.(due|dead|delay|wait\\.\\d+ms)$", "");
    return name.matches("warren\\.(delay\\.(?!probe\\.)|chord\\.|repl|results\\.|running\\.).*")
        || (!beside.equals(name) && all.contains(beside + ".due"));
  }

  private static List<String> deleting(String name, JsonNode queue) {
    JsonNode policy = queue.path("effective_policy_definition");
    List<String> keys = new ArrayList<>(List.of("message-ttl", "expires"));
    if (!policy.path("overflow").asString("").startsWith("reject-publish")) {
      keys.addAll(List.of("max-length", "max-length-bytes"));
    }
    boolean isCopied =
        name.startsWith("warren.delay.") || name.endsWith(".dead") || name.endsWith(".due");
    if (!isCopied
        && policy.path("delivery-limit").asLong(-1) >= 0
        && queue.path("type").asString("").equals("quorum")) {
      keys.add("delivery-limit");
    }
    return keys.stream().filter(policy::has).toList();
  }

  private static String policies(JsonNode queue) {
    return Stream.of("policy", "operator_policy")
        .map(field -> queue.path(field).asString(""))
        .filter(name -> !name.isEmpty())
        .collect(Collectors.joining("' or '", "'", "'"));
  }
}
