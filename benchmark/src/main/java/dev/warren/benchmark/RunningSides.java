package dev.warren.benchmark;

import java.io.IOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Gives one {@link Side} at a time the machine. A side starts at its first turn, and keeps its warm
 * JVMs until {@link #stopAll}. Sides with stored tasks poll, so they are frozen between their
 * turns.
 */
final class RunningSides {
  /** A side that has failed gets new processes for the next table, but only once. */
  private static final int MAX_FAILURES = 2;

  private static final String OPEN_TRANSACTIONS =
      "select 1 from pg_stat_activity where xact_start > ? and backend_type = 'client backend' and pid <> pg_backend_pid()";

  private final Arguments arguments;
  private final JdbcTemplate jdbc;
  private final Map<Side, Program> programs = new EnumMap<>(Side.class);
  private final List<Side> failures = new ArrayList<>();
  private boolean freezes = true;

  /** What a side does in its turn. */
  interface Turn {
    void run(Program program) throws Exception;
  }

  RunningSides(Arguments arguments, JdbcTemplate jdbc) {
    this.arguments = arguments;
    this.jdbc = jdbc;
  }

  /** Runs a turn, and returns whether it has succeeded. */
  boolean take(Side side, Turn turn) {
    if (Collections.frequency(failures, side) == MAX_FAILURES) {
      return false;
    }
    Side owner = side.owner();
    try {
      Program program = program(owner);
      program.processes().signal("CONT");
      turn.run(program);
      freeze(program);
      return true;
    } catch (Exception e) {
      System.out.println("FAILED: " + side.title + ": " + e + "; logs: " + RunFolder.PATH);
      failures.add(side);
      Stream.ofNullable(programs.remove(owner)).forEach(program -> program.processes().kill());
      return false;
    }
  }

  private Program program(Side side) throws Exception {
    Program program = programs.get(side);
    if (program == null) {
      String like =
          switch (side) {
            case FLOOR, FLOOR_BROKER -> program(Side.ONE).name();
            case FLOOR_REST -> program(Side.JAVA).name();
            default -> "";
          };
      String name = side.name().toLowerCase(Locale.ROOT) + "_" + Instant.now().getEpochSecond();
      program = new Program(arguments, side, name, like);
      programs.put(side, program);
      freeze(program);
    }
    return program;
  }

  /** Freezes between transactions, because an open one would keep the dead rows of all sides. */
  private void freeze(Program program) throws IOException, InterruptedException {
    if (!freezes || !program.isStored()) {
      return;
    }
    OffsetDateTime began =
        OffsetDateTime.now(ZoneOffset.UTC).minusSeconds(2); // older ones are not its own
    for (int tries = 0; tries < 20; tries++) {
      program.processes().signal("STOP");
      Thread.sleep(10);
      if (jdbc.queryForList(OPEN_TRANSACTIONS, began).isEmpty()) {
        return;
      }
      program.processes().signal("CONT");
      Thread.sleep(50);
    }
    program.processes().signal("STOP");
    System.out.println(program.name() + " is frozen while a transaction is open");
  }

  /** Sets whether idle sides are frozen. Two builds of Warren idle alike, and need not be. */
  void freezes(boolean idleSides) {
    freezes = idleSides;
  }

  boolean freezes() {
    return freezes;
  }

  List<Side> failures() {
    return failures;
  }

  void stopAll() {
    programs.values().forEach(program -> program.processes().kill());
    programs.clear();
  }
}
