package dev.warren.wire.step;

import dev.warren.WarrenSettings;
import dev.warren.wire.codec.WireMessage;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The rank of a claimed task's message among all that the task has had. Only the highest may run.
 *
 * @param dispatch raised by the store whenever it sends the task anew
 * @param turn raised by each loss of a worker, and by each other copy of a message that has claimed
 */
public record Ticket(int dispatch, int turn) {
  /** The header with the dispatch; left out for 0. */
  public static final String DISPATCH = "warren_dispatch";

  /**
   * The header of a task whose runs must claim it. With an order or a limit, its value is the
   * message's lineage: a random text for each publication by an engine, which each copy extends. So
   * a message's lineage begins with those of its ancestors.
   */
  public static final String CLAIM = "warren_claim";

  /**
   * The header with the epoch of the task's store; left out for 0. A store begins an epoch when the
   * broker may have messages that it has given up: after a restore, or a time in one process. A
   * message of an earlier epoch must claim its task.
   *
   * <p>The epoch is kept and announced as the version of a resume of the store's result queue. So
   * workers have it before their first task.
   */
  public static final String EPOCH = "warren_epoch";

  /** The header that names the intake of the task's store; left out for the default. */
  public static final String INTAKE = "warren_intake";

  /** The header that counts the copies that are no losses. */
  public static final String COPIES = "warren_copies";

  private static final int MAX_LINEAGE = 512;

  /** Returns the lineage of a copy. Beyond 64 copies, only their turns tell them apart. */
  public static String descendant(String lineage) {
    return lineage.length() > MAX_LINEAGE
        ? lineage
        : lineage + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
  }

  /** Returns the ticket of a message that has lost this many workers. */
  public static Ticket of(Map<String, ? extends @Nullable Object> headers, int losses) {
    long turn = (long) losses + WireMessage.count(headers, COPIES);
    return new Ticket(
        WireMessage.count(headers, DISPATCH), (int) Math.min(Integer.MAX_VALUE, turn));
  }

  /** Reads what {@link #number} has written. */
  public static Ticket of(long number) {
    return new Ticket((int) (number >>> Integer.SIZE), (int) number);
  }

  /** Returns the ticket as a reply carries it. */
  public long number() {
    return ((long) dispatch << Integer.SIZE) | turn;
  }

  /** Returns the intake of the store that has sent a task; null for a direct task. */
  public static @Nullable String intake(Map<String, @Nullable Object> headers) {
    if (headers.get(INTAKE) instanceof String named) {
      return named;
    }
    return Life.of(headers) == null ? null : WarrenSettings.DEFAULT_INTAKE;
  }
}
