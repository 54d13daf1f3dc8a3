package dev.warren.wire.codec;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Lists the causes of a throwable of any class. The chain of causes may be circular or endless, and
 * {@code getCause} may throw.
 */
public final class Causes {

  /** How many causes are listed. Deeper causes carry no useful information. */
  private static final int MOST = 100;

  private Causes() {}

  /**
   * Returns the throwable and its causes, the outermost first. Each appears once, and at most
   * {@value #MOST} appear.
   */
  public static List<Throwable> of(Throwable outermost) {
    List<Throwable> chain = new ArrayList<>();
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    @Nullable Throwable next = outermost;
    while (next != null && chain.size() < MOST && seen.add(next)) {
      chain.add(next);
      next = causeOf(next);
    }
    return chain;
  }

  /** Returns the failure of a future without the wrapper that a dependent stage adds. */
  public static Throwable unwrap(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  /** Returns the last element of {@link #of}. */
  public static Throwable innermost(Throwable outermost) {
    List<Throwable> chain = of(outermost);
    return chain.get(chain.size() - 1);
  }

  private static @Nullable Throwable causeOf(Throwable thrown) {
    try {
      return thrown.getCause();
    } catch (Throwable broken) { // an exception's own methods are foreign code
      return null;
    }
  }
}
