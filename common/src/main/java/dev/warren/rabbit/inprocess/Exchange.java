package dev.warren.rabbit.inprocess;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A fanout or a topic exchange, with its bindings. Callers hold the broker's lock. */
final class Exchange {
  private record Binding(MessageQueue queue, List<String> pattern) {}

  private final String type;
  private final Set<Binding> bindings = new LinkedHashSet<>();

  Exchange(String type) {
    if (!type.equals("fanout") && !type.equals("topic")) {
      throw Refusal.unsupported("exchanges of the type " + type);
    }
    this.type = type;
  }

  String type() {
    return type;
  }

  void bind(MessageQueue queue, String pattern) {
    bindings.add(new Binding(queue, type.equals("fanout") ? List.of("#") : words(pattern)));
  }

  void unbind(MessageQueue queue) {
    bindings.removeIf(binding -> binding.queue.equals(queue));
  }

  List<MessageQueue> route(String key) {
    List<String> words = words(key);
    return bindings.stream()
        .filter(binding -> matches(binding.pattern, words))
        .map(Binding::queue)
        .distinct()
        .toList();
  }

  private static List<String> words(String key) {
    return key.isEmpty() ? List.of() : List.of(key.split("\\.", -1));
  }

  /** In a pattern, {@code *} stands for one word and {@code #} for any number of them. */
  private static boolean matches(List<String> pattern, List<String> words) {
    if (pattern.isEmpty()) {
      return words.isEmpty();
    }
    String first = pattern.get(0);
    if (first.equals("#")) {
      return matches(rest(pattern), words) || (!words.isEmpty() && matches(pattern, rest(words)));
    }
    return !words.isEmpty()
        && (first.equals("*") || first.equals(words.get(0)))
        && matches(rest(pattern), rest(words));
  }

  private static List<String> rest(List<String> words) {
    return words.subList(1, words.size());
  }
}
