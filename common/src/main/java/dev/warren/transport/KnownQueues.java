package dev.warren.transport;

import dev.warren.WarrenSettings;
import java.nio.charset.StandardCharsets;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.Spliterator;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The task queues that a process knows: those of its settings, and those that an engine has learned
 * from workers. Thread-safe; never blocks.
 */
public final class KnownQueues {

  /**
   * How many queues are learned at most. Each costs the broker three questions every few seconds.
   */
  public static final int MOST = 500;

  /** A name that can stand in the path of a URL, and is none of Warren's own. */
  private static final Pattern LEARNABLE =
      Pattern.compile(
          "(?!warren\\.|amq\\.|\\.\\.?$)(?!.*\\.(due|dead|delay|held)$)[^/\\\\;%\\p{Cc}\\p{Cs}]+");

  private final Set<String> configured;
  private final Set<String> learned = ConcurrentHashMap.newKeySet();
  private volatile Set<String> present; // written by the thread that looks for queues

  /** Knows the queues of the settings. */
  public KnownQueues(WarrenSettings settings) {
    this.configured = settings.queues().keySet();
    this.present = configured;
  }

  /** Whether a queue may be learned. */
  public static boolean isLearnable(String queue) {
    return (queue + ".delay").getBytes(StandardCharsets.UTF_8).length <= 255 // the limit of AMQP
        && !queue.isBlank()
        && LEARNABLE.matcher(queue).matches();
  }

  /** Notes that a worker consumes a queue. */
  public void learn(String queue) {
    if (!accepts(queue) && learned.size() < MOST && isLearnable(queue)) {
      learned.add(queue);
    }
  }

  /** Whether tasks may be sent to a queue. */
  public boolean accepts(String queue) {
    return configured.contains(queue) || learned.contains(queue);
  }

  /** The learned queues. Removing one from this set forgets it. */
  public Set<String> learned() {
    return learned;
  }

  /** Sets the learned queues that exist on the broker, and that this user may ask about. */
  public void found(Collection<String> queues) {
    Set<String> all = new LinkedHashSet<>(configured);
    all.addAll(new TreeSet<>(queues));
    present = Collections.unmodifiableSet(all);
  }

  /**
   * The queues to show and to measure, the configured ones first. The set follows later changes.
   */
  public Set<String> names() {
    return new AbstractSet<>() {
      @Override
      public Iterator<String> iterator() {
        return present.iterator();
      }

      @Override
      public Spliterator<String> spliterator() {
        return present.spliterator();
      }

      @Override
      public boolean contains(Object queue) {
        return present.contains(queue);
      }

      @Override
      public int size() {
        return present.size();
      }
    };
  }
}
