package dev.warren.wire.step;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The order in which a task's code reaches its steps. Their numbers give the order of recording,
 * which differs once a resume or a retry has run steps ahead of those that it has kept. The text
 * lists only the differences: {@code 7-8<3} means that the code reaches steps 7 and 8 before step
 * 3. Kept steps that the code has not reached since then come last, as in {@code 4-5<999999}.
 */
@NullMarked
public final class StepOrder {
  private static final Pattern MOVE = Pattern.compile("([0-9]{1,9})-([0-9]{1,9})<([0-9]{1,9})");

  /** Above the numbers of a task's own steps, and below that of its undo. */
  private static final int END = 999_999;

  /** Steps that belong ahead of another one, and behind the moves of a lower rank. */
  private record Move(int from, int to, int before, int rank) {}

  private static final Comparator<Move> BY_PLACE =
      Comparator.comparingInt(Move::before).thenComparingInt(Move::rank);

  private final NavigableMap<Integer, Move> byFrom = new TreeMap<>();

  private StepOrder() {}

  /** Returns the text for the numbers of steps in the order of the code; empty if they ascend. */
  public static String text(List<Integer> numbers) {
    return text(numbers, numbers.size());
  }

  /** As above, if the code has reached only the first so many of them. */
  public static String text(List<Integer> numbers, int reached) {
    Deque<Move> moves = new ArrayDeque<>();
    int lowest = END;
    for (int i = numbers.size() - 1; i >= 0; i--) {
      int number = numbers.get(i);
      lowest = i < reached ? Math.min(lowest, number) : END;
      if (number != lowest) {
        Move next = moves.peek();
        boolean joins = next != null && next.before == lowest && next.from == number + 1;
        moves.push(new Move(number, joins ? moves.pop().to : number, lowest, 0));
      }
    }
    return moves.stream()
        .map(move -> move.from + "-" + move.to + "<" + move.before)
        .collect(Collectors.joining(" "));
  }

  /**
   * Reads a {@link #text}.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static StepOrder parse(String text) {
    StepOrder order = new StepOrder();
    for (String part : text.isEmpty() ? List.<String>of() : List.of(text.split(" ", -1))) {
      Matcher move = MOVE.matcher(part);
      if (!move.matches()) {
        throw new IllegalArgumentException("not an order of steps");
      }
      int from = Integer.parseInt(move.group(1));
      int to = Integer.parseInt(move.group(2));
      int before = Integer.parseInt(move.group(3));
      order.byFrom.put(from, new Move(from, to, before, order.byFrom.size()));
    }
    return order;
  }

  /** Returns steps in the order of the code. */
  public List<StepRecord> sort(Collection<StepRecord> steps) {
    return steps.stream().sorted((one, other) -> compare(one.number(), other.number())).toList();
  }

  /** Compares the steps with these numbers, which need not exist. */
  public int compare(int one, int other) {
    int order = BY_PLACE.compare(moveOf(one), moveOf(other));
    return order != 0 ? order : Integer.compare(one, other);
  }

  /** Returns false for a kept step that no run has got to since a repair. */
  public boolean isReached(StepRecord step) {
    return moveOf(step.number()).before != END;
  }

  private Move moveOf(int number) {
    Map.Entry<Integer, Move> below = byFrom.floorEntry(number);
    return below != null && below.getValue().to >= number
        ? below.getValue()
        : new Move(number, number, number, Integer.MAX_VALUE);
  }
}
