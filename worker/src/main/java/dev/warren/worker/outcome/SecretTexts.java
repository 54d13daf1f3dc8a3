package dev.warren.worker.outcome;

import dev.warren.wire.codec.Secrets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The secrets of one run of a task, so that its errors and its captured log do not quote them. The
 * task's thread finds them by {@link #ofThisThread}, and hands them to what other threads use.
 * Thread-safe.
 */
public final class SecretTexts {

  /** A shorter text occurs by chance, and its gaps in known words would give it away. */
  private static final int SHORTEST = 4;

  /** Of arguments, and again of steps. Bounds the time that one line of a log takes. */
  private static final int MOST = 1_000;

  private static final ThreadLocal<SecretTexts> OF_THREADS =
      ThreadLocal.withInitial(SecretTexts::new);

  private final Set<String> ofArguments = new HashSet<>(); // guarded by this
  private final Set<String> ofSteps = new LinkedHashSet<>(); // guarded by this; the oldest first
  private volatile List<String> texts = List.of(); // written under this lock

  private SecretTexts() {}

  public static SecretTexts ofThisThread() {
    return OF_THREADS.get();
  }

  /** Ends the run of this thread. Threads that outlive it keep its secrets. */
  public static void endRun() {
    OF_THREADS.remove();
  }

  /** Takes the texts and numbers in secret arguments, in place of those of the item before. */
  public synchronized void set(List<JsonNode> secrets) {
    ofArguments.clear();
    secrets.forEach(secret -> collect(secret, ofArguments));
    sort();
  }

  /** Keeps the secrets of the last arguments beside those of the next, for the calls of a batch. */
  public synchronized void keep() {
    ofSteps.addAll(ofArguments);
  }

  /** Adds a secret from the value of a step. Beyond the limit, the oldest ones yield. */
  public synchronized void add(JsonNode secret) {
    Set<String> found = new HashSet<>();
    collect(secret, found);
    ofSteps.removeAll(found);
    ofSteps.addAll(found);
    while (ofSteps.size() > MOST) {
      ofSteps.remove(ofSteps.iterator().next());
    }
    sort();
  }

  private void sort() {
    texts =
        Stream.concat(ofArguments.stream(), ofSteps.stream())
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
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

  public boolean isEmpty() {
    return texts.isEmpty();
  }

  /** Returns whether a text, a number or a member's name quotes a secret outside a mark. */
  public boolean areQuotedIn(JsonNode value) {
    if (!value.isContainer()) {
      return (value.isString() || value.isNumber()) && areQuotedIn(value.asString());
    }
    return !Secrets.isMark(value)
        && (value.propertyNames().stream().anyMatch(this::areQuotedIn)
            || value.valueStream().anyMatch(this::areQuotedIn));
  }

  private boolean areQuotedIn(String text) {
    return texts.stream().anyMatch(text::contains);
  }

  public String hideIn(String text) {
    String hidden = text;
    for (String secret : texts) {
      hidden = hidden.replace(secret, Secrets.HIDDEN);
    }
    return hidden;
  }
}
