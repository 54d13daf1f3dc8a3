package dev.warren.worker.execute;

import dev.warren.wire.codec.Secrets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The secrets of the task that a thread runs, so that its error and its captured log do not quote
 * them. That thread writes; any thread may read.
 */
final class SecretTexts {

  /** A shorter text occurs by chance, and its gaps in known words would give it away. */
  private static final int SHORTEST = 4;

  /** Bounds the time that one line of a log takes. */
  private static final int MOST = 1_000;

  private static final ThreadLocal<SecretTexts> OF_THREADS =
      ThreadLocal.withInitial(SecretTexts::new);

  private volatile List<String> texts = List.of();

  private SecretTexts() {}

  static SecretTexts ofThisThread() {
    return OF_THREADS.get();
  }

  /** Replaces the secrets by the texts and numbers in some values. */
  void set(List<JsonNode> secrets) {
    Set<String> found = new HashSet<>();
    secrets.forEach(secret -> collect(secret, found));
    texts = found.stream().sorted(Comparator.comparing(String::length).reversed()).toList();
  }

  private static void collect(JsonNode value, Set<String> found) {
    if (value.isContainer()) {
      value.forEach(part -> collect(part, found));
    } else if ((value.isString() || value.isNumber())
        && value.asString().length() >= SHORTEST
        && found.size() < MOST) {
      found.add(value.asString());
    }
  }

  void clear() {
    if (!texts.isEmpty()) {
      texts = List.of();
    }
  }

  String hideIn(String text) {
    String hidden = text;
    for (String secret : texts) {
      hidden = hidden.replace(secret, Secrets.HIDDEN);
    }
    return hidden;
  }
}
