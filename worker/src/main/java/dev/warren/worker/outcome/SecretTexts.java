package dev.warren.worker.outcome;

import dev.warren.wire.codec.Secrets;
import java.util.BitSet;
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

  /**
   * A shorter secret counts only where it is not a part of a longer word or number. There it occurs
   * by chance, and its gaps in known words would give it away.
   */
  private static final int MIN_LENGTH_IN_WORDS = 3;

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
        && !value.asString().isBlank()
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
    return !hideIn(text).equals(text);
  }

  public String hideIn(String text) {
    List<String> secrets = texts;
    String hidden = text;
    int shortOnes = 0;
    for (String secret : secrets) {
      if (secret.length() >= MIN_LENGTH_IN_WORDS) {
        hidden = hidden.replace(secret, Secrets.HIDDEN);
      } else {
        shortOnes++;
      }
    }
    return shortOnes == 0
        ? hidden
        : hideShort(hidden, secrets.subList(secrets.size() - shortOnes, secrets.size()));
  }

  /** Hides each run of short secrets that neither begins nor ends within a word or a number. */
  private static String hideShort(String text, List<String> secrets) {
    Set<String> all = new HashSet<>(secrets);
    StringBuilder hidden = new StringBuilder(text.length());
    int at = 0;
    while (at < text.length()) {
      int end = at;
      if (text.startsWith(Secrets.HIDDEN, at)) {
        end += Secrets.HIDDEN.length();
      } else if (isBoundary(text, at)) {
        end = endOfRun(text, at, all);
      }
      if (end > at) {
        hidden.append(Secrets.HIDDEN);
        at = end;
      } else {
        hidden.append(text.charAt(at++));
      }
    }
    return hidden.toString();
  }

  /** Returns the last boundary that secrets reach from an index; that index if they reach none. */
  private static int endOfRun(String text, int start, Set<String> secrets) {
    BitSet reached = new BitSet(); // relative to the start
    reached.set(0);
    int end = start;
    for (int i = 0; i >= 0; i = reached.nextSetBit(i + 1)) {
      int from = start + i;
      end = isBoundary(text, from) ? from : end;
      for (int to = from + 1; to < from + MIN_LENGTH_IN_WORDS && to <= text.length(); to++) {
        if (secrets.contains(text.substring(from, to))) {
          reached.set(to - start);
        }
      }
    }
    return end;
  }

  /** Scripts without spaces, such as Chinese, have no cased letters, and a boundary everywhere. */
  private static boolean isBoundary(String text, int index) {
    if (index == 0 || index == text.length()) {
      return true;
    }
    char before = text.charAt(index - 1);
    char after = text.charAt(index);
    return !(Character.isDigit(before) && Character.isDigit(after))
        && !(isCased(before) && isCased(after));
  }

  private static boolean isCased(char letter) {
    return Character.isLowerCase(letter) || Character.isUpperCase(letter);
  }
}
