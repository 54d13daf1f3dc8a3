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
  static void measure(
      Arguments arguments, Report report, String what, String unit, List<Sized> sides)
      throws Exception {
    int rounds = arguments.number("rounds", 5);
    Duration time = Duration.ofSeconds(arguments.number("seconds", 5));
    for (int round = 0; round < rounds; round++) {
      for (Sized one : sides) {
        one.side.measure(one.size, time);
      }
    }
    System.out.printf(
        "%n%s, median (lowest - highest) of %d rounds of %d s, in turns%n%n%s%n",
        what, rounds, time.toSeconds(), SideRounds.head("", unit, "first"));
    Report.Turns turns = new Report.Turns();
    for (Sized one : sides) {
      one.side.print(report, turns, what, unit, "", sides.get(0).side);
    }
  }
}
