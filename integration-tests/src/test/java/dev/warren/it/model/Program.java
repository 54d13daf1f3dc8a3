package dev.warren.it.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** What one thread of a user does, line by line. */
record Program(long seed, List<Line> lines) {

  /** The way to the engine. Only a call goes through a transaction; other operations use Java. */
  enum Door {
    JAVA,
    TRANSACTION,
    ROLLBACK,
    REST
  }

  /** The task that a call is for; see {@link ModelTasks}. */
  enum Kind {
    PLAIN,
    ONCE,
    BATCH,
    DURABLE,
    WORKFLOW
  }

  /**
   * One operation.
   *
   * @param number of the call that it makes, or acts on. Only a call has a kind and options
   */
  record Line(Operation operation, int number, Door door, Kind kind, Set<Option> options) {
    Line with(Door otherDoor, Kind otherKind, Set<Option> otherOptions) {
      return new Line(operation, number, otherDoor, otherKind, otherOptions);
    }

    @Override
    public String toString() {
      String call = operation == Operation.CALL ? " " + kind + " " + options : "";
      String way = door == Door.JAVA ? "" : " by " + door;
      return (operation + " #" + number + way + call).toLowerCase(Locale.ROOT);
    }
  }

  /** Weighted by repetition. A program has one theme, so that its calls meet each other. */
  private static final List<Option> THEMES =
      List.of(
          Option.ORDER,
          Option.STRICT,
          Option.LIMIT,
          Option.UNIQUE,
          Option.UNIQUE,
          Option.UNIQUE_UNTIL_STARTED,
          Option.DEBOUNCE,
          Option.DEBOUNCE,
          Option.IDEMPOTENT,
          Option.IDEMPOTENT,
          Option.TIME_LIMIT);

  /** Each program draws from a few options, doors and operations, which makes rare pairs common. */
  static Program of(long seed) {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    Option theme = one(random, THEMES);
    List<Option> others = some(random, Option.values(), 1 + random.nextInt(4));
    if (random.nextBoolean()) {
      others.add(Option.HELD);
    }
    List<Kind> kinds = some(random, Kind.values(), random.nextInt(4) == 0 ? 2 : 1);
    List<Door> doors = some(random, Door.values(), 2 + random.nextInt(2));
    List<Operation> operations = some(random, Operation.values(), 3);
    if (theme == Option.IDEMPOTENT) {
      operations.addAll(List.of(Operation.DELETE, Operation.REPEAT));
    }

    List<Line> lines = new ArrayList<>();
    int calls = 0;
    for (int left = 4 + random.nextInt(5); left > 0; left--) {
      Operation operation =
          calls == 0 || random.nextInt(5) < 2 ? Operation.CALL : one(random, operations);
      Door door = one(random, doors);
      if (operation != Operation.CALL) {
        int number = random.nextBoolean() ? calls : 1 + random.nextInt(calls);
        boolean isRest = door == Door.REST && operation != Operation.REPEAT;
        lines.add(new Line(operation, number, isRest ? door : Door.JAVA, Kind.PLAIN, Set.of()));
        continue;
      }
      Set<Option> options = EnumSet.noneOf(Option.class);
      if (random.nextInt(10) > 0) {
        options.add(theme);
      }
      others.stream().filter(option -> random.nextInt(5) < 3).forEach(options::add);
      Kind kind = one(random, kinds);
      if (kind == Kind.BATCH) {
        options.remove(Option.STREAM); // the calls of a batch have none
      }
      boolean hasNoRoute = kind == Kind.WORKFLOW && door == Door.REST;
      lines.add(new Line(operation, ++calls, hasNoRoute ? Door.JAVA : door, kind, options));
    }
    return new Program(seed, lines);
  }

  private static <T> T one(Random random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static <T> List<T> some(Random random, T[] all, int count) {
    List<T> shuffled = new ArrayList<>(List.of(all));
    Collections.shuffle(shuffled, random);
    return new ArrayList<>(shuffled.subList(0, count));
  }

  /** The programs that are one step simpler, those that lose the most first. */
  List<Program> simpler() {
    List<List<Line>> all = new ArrayList<>();
    for (Line line : lines) {
      List<Line> rest = new ArrayList<>(lines);
      if (line.operation == Operation.CALL) {
        rest.removeIf(other -> other.number == line.number);
      } else {
        rest.remove(line);
      }
      all.add(rest);
    }
    for (Option option : Option.values()) {
      all.add(lines.stream().map(line -> without(line, option)).toList());
    }
    all.add(lines.stream().map(line -> line.with(Door.JAVA, line.kind, line.options)).toList());
    all.add(lines.stream().map(line -> line.with(line.door, Kind.PLAIN, line.options)).toList());
    for (Line line : lines) {
      line.options.forEach(option -> all.add(replacing(line, without(line, option))));
    }
    return all.stream()
        .distinct()
        .filter(other -> !other.isEmpty() && !other.equals(lines))
        .map(other -> new Program(seed, other))
        .toList();
  }

  private List<Line> replacing(Line old, Line other) {
    return lines.stream().map(line -> line.equals(old) ? other : line).toList();
  }

  private static Line without(Line line, Option option) {
    Set<Option> rest = EnumSet.noneOf(Option.class);
    rest.addAll(line.options);
    rest.remove(option);
    return line.with(line.door, line.kind, rest);
  }

  @Override
  public String toString() {
    return lines.stream().map(line -> "    " + line + "\n").collect(Collectors.joining());
  }
}
