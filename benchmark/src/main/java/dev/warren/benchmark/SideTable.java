package dev.warren.benchmark;

import java.time.Duration;
import java.util.List;

/** Measures sides in turns, and prints a table that compares each with the first. */
final class SideTable {

  /** A side, and how many tasks or items it sends at a time. */
  record Sized(SideRounds side, int size) {

    void warmUp(Duration time) throws Exception {
      side.warmUp(size, time);
    }
  }

  private SideTable() {}

  /** Runs as many rounds as the arguments {@code rounds} and {@code seconds} say. */
  static void takeTurns(Arguments arguments, List<Sized> sides) throws Exception {
    Duration time = Duration.ofSeconds(arguments.number("seconds", 5));
    for (int round = 0; round < arguments.number("rounds", 5); round++) {
      for (Sized one : sides) {
        one.side.measure(one.size, time);
      }
    }
  }

  /** As the method below, for sides that all send as many tasks at a time. */
  static void measure(
      Arguments arguments, Report report, String what, List<SideRounds> sides, int size)
      throws Exception {
    measure(
        arguments,
        report,
        what,
        "tasks/s",
        sides.stream().map(side -> new Sized(side, size)).toList());
  }

  /** Lets the sides take turns, and prints their table. */
  static void measure(
      Arguments arguments, Report report, String what, String unit, List<Sized> sides)
      throws Exception {
    takeTurns(arguments, sides);
    System.out.printf(
        "%n%s, median (lowest - highest) of %d rounds of %d s, in turns%n%n%s%n",
        what,
        arguments.number("rounds", 5),
        arguments.number("seconds", 5),
        SideRounds.head("", unit, "first"));
    Report.Turns turns = new Report.Turns();
    for (Sized one : sides) {
      one.side.print(report, turns, what, unit, "", sides.get(0).side);
    }
  }
}
