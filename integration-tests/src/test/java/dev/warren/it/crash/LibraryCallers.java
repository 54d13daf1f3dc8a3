package dev.warren.it.crash;

import dev.warren.it.crash.Event.Kind;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.ClientProcess;
import dev.warren.it.kit.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The processes that are a {@link LibraryCaller}: they are killed, frozen and replaced. */
final class LibraryCallers implements AutoCloseable {

  private static final long KEYS_EACH = 1_000_000_000L;
  private static final JsonMapper JSON = new JsonMapper();

  private final Path folder;
  private final String brokers;
  private final String queue;
  private final int maxLength;
  private final String journal;
  private final Duration quiet;
  private final List<Caller> running = new ArrayList<>(); // the campaign's thread's
  private final List<Caller> all = new ArrayList<>(); // likewise

  /**
   * @param quiet how long handles may need after the last submission
   */
  LibraryCallers(
      Path folder, String brokers, String queue, int maxLength, String journal, Duration quiet) {
    this.folder = folder;
    this.brokers = brokers;
    this.queue = queue;
    this.maxLength = maxLength;
    this.journal = journal;
    this.quiet = quiet;
  }

  private static final class Caller {
    private final Path events;
    private final ClientProcess process;
    private boolean isKilled;

    Caller(Path events, ClientProcess process) {
      this.events = events;
      this.process = process;
    }
  }

  /** Starts one more, and waits until it submits. */
  void startOne() {
    int number = all.size() + 1;
    Path events = folder.resolve("caller-" + number + ".jsonl");
    ClientProcess process =
        ClientProcess.startPackaged(
            LibraryCaller.class,
            brokers,
            queue,
            String.valueOf(maxLength),
            journal,
            events.toString(),
            String.valueOf(number * KEYS_EACH),
            String.valueOf(quiet.toSeconds()),
            String.valueOf(Ci.count(60, 20)));
    Caller caller = new Caller(events, process);
    all.add(caller);
    running.add(caller);
    process.awaitLine("submitting");
  }

  /** Kills the oldest; another one takes its place. */
  void killOne() {
    Caller victim = running.remove(0);
    victim.isKilled = true;
    victim.process.kill9();
    startOne();
  }

  /** The oldest one's process. */
  ClientProcess first() {
    return running.get(0).process;
  }

  /** How many tasks were accepted so far, over all of them. */
  long accepted() {
    return all.stream()
        .mapToLong(caller -> events(caller).stream().filter(e -> e.kind() == Kind.ACCEPTED).count())
        .sum();
  }

  /** Waits until each caller has the result of a task that it has submitted from now on. */
  void awaitFreshResults() {
    for (Caller caller : running) {
      Set<String> earlier = new HashSet<>();
      events(caller).forEach(event -> earlier.add(event.key()));
      Deadline.await(
          "a new result in " + caller.events,
          Deadline.HEALED,
          () ->
              events(caller).stream()
                  .anyMatch(e -> e.value().startsWith("SUCCEEDED") && !earlier.contains(e.key())));
    }
  }

  /** Those that run. */
  List<Long> pids() {
    return running.stream().map(caller -> caller.process.pid()).toList();
  }

  /** Ends all submissions, and waits until each has waited for its handles. */
  void stop() {
    for (Caller caller : running) {
      try {
        Files.createFile(LibraryCaller.stopFile(caller.events));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    for (Caller caller : running) {
      int exit = caller.process.awaitExit(quiet.plusSeconds(60));
      if (exit != 0) {
        throw new AssertionError("a caller ended with " + exit + "\n" + caller.process.log());
      }
    }
  }

  /**
   * Adds to a history what all of them have seen. Of one that was killed nobody knows what became
   * of a task whose handle had not ended, not even whether it was accepted.
   */
  void tell(History history) {
    for (Caller caller : all) {
      List<Event> events = events(caller);
      Set<String> ended = new HashSet<>();
      events.stream().filter(e -> e.kind() == Kind.READ).forEach(e -> ended.add(e.key()));
      events.stream()
          .filter(e -> !caller.isKilled || e.kind() != Kind.ACCEPTED || ended.contains(e.key()))
          .forEach(history::add);
    }
  }

  private static List<Event> events(Caller caller) {
    List<Event> events = new ArrayList<>();
    try {
      for (String line : Files.readAllLines(caller.events)) {
        events.add(JSON.readValue(line, Event.class));
      }
    } catch (JacksonException e) {
      // the last line of one that was killed, or that is being written
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return events;
  }

  @Override
  public void close() {
    all.forEach(caller -> caller.process.close());
  }
}
