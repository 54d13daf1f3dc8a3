package dev.warren.producer.queue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The tasks that the connected workers know.
 *
 * @param workers how many workers have answered
 * @param tasks the known tasks, by name
 */
public record TaskNamesView(int workers, List<KnownTask> tasks) {

  /** What the workers are asked about each task, by Celery's names. */
  static final List<String> LIMITS =
      List.of("rate_limit", "soft_time_limit", "time_limit", "max_retries");

  /** A worker adds the limits to a name: {@code add [rate_limit=10/m time_limit=30.0]}. */
  private static final Pattern LIMIT =
      Pattern.compile("\\b(" + String.join("|", LIMITS) + ")=([^ \\]]+)");

  /**
   * A task.
   *
   * @param name its registered name
   * @param workers how many workers know it
   * @param limits the values of each limit that workers report; several if the workers differ
   */
  public record KnownTask(String name, int workers, Map<String, Set<String>> limits) {}

  /** Creates the view from the answers of the workers, each of which is a list of names. */
  static TaskNamesView of(Map<String, JsonNode> byWorker) {
    Map<String, List<String>> described = new TreeMap<>();
    for (JsonNode answer : byWorker.values()) {
      Map<String, String> ofWorker = new HashMap<>();
      for (JsonNode entry : answer) {
        String text = entry.asString("");
        String name = text.replaceFirst(" \\[.*", "");
        ofWorker.put(name, text.substring(name.length()));
      }
      ofWorker.forEach(
          (name, limits) -> described.computeIfAbsent(name, any -> new ArrayList<>()).add(limits));
    }
    return new TaskNamesView(
        byWorker.size(),
        described.entrySet().stream()
            .map(task ->
                new KnownTask(task.getKey(), task.getValue().size(), limits(task.getValue())))
            .toList());
  }

  private static Map<String, Set<String>> limits(List<String> texts) {
    Map<String, Set<String>> limits = new TreeMap<>();
    texts.stream()
        .flatMap(text -> LIMIT.matcher(text).results())
        .forEach(found ->
            limits.computeIfAbsent(found.group(1), any -> new TreeSet<>()).add(found.group(2)));
    return limits;
  }
}
