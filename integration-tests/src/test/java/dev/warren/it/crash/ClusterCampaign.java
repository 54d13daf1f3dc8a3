package dev.warren.it.crash;

import dev.warren.it.crash.ClusterFaults.Fault;
import dev.warren.it.crash.Event.Kind;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ProjectFiles;
import dev.warren.it.kit.Turn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * One run on three brokers: callers of the library and of the REST interface, a quorum queue, each
 * fault in turn; then quiet, and the checker.
 *
 * <p>{@code -Dwarren.cluster.seconds=900} and {@code -Dwarren.cluster.tasks=10000} make it long: it
 * ends after a round of faults when both are reached. {@code -Dwarren.cluster.seed=…} chooses the
 * nodes, {@code -Dwarren.cluster.faults=…} (a regular expression) the faults. History and report
 * are under {@code integration-tests/target/crash}.
 */
final class ClusterCampaign {

  private static final int SECONDS = Integer.getInteger("warren.cluster.seconds", 0);
  private static final int TASKS = Integer.getInteger("warren.cluster.tasks", 500);
  private static final long SEED = Turn.seed("warren.cluster.seed");

  private static final int MAX_LENGTH = 100;
  private static final int CALLERS = 2;
  private static final int SUBMITTERS = 2;

  /** So many tasks of callers of the library are accepted between two faults. */
  private static final int BETWEEN = 100;

  /** After the last fault is over, so long may a task need to come to its end. */
  private static final Duration QUIET = Duration.ofSeconds(120);

  /** A process may have so many more threads, and so many more descriptors, than at first. */
  private static final int MORE = 40;

  private final List<String> report = new ArrayList<>();

  /** Runs it; fails with what the checker found. */
  void run() throws IOException, InterruptedException {
    Path folder =
        Files.createDirectories(
            ProjectFiles.module(
                "integration-tests/target/crash/cluster-%d-%d"
                    .formatted(SEED, System.currentTimeMillis())));
    say("campaign on a cluster: seed %d", SEED);
    try (History history = new History(folder.resolve("history.jsonl"))) {
      try (Deployment site = new Deployment(MAX_LENGTH);
          JournalTail journal = new JournalTail(history, folder.resolve("executions"))) {
        breakAndSettle(folder, site, history, journal);
      }
      Verdict verdict = Checker.check(history.events());
      say("%n%s", verdict.report());
      Files.write(folder.resolve("report.md"), report);
      Campaign.require(verdict, "the history is in " + folder);
    }
  }

  private void breakAndSettle(Path folder, Deployment site, History history, JournalTail journal)
      throws IOException, InterruptedException {
    site.start();
    try (LibraryCallers callers =
            new LibraryCallers(
                folder,
                site.brokers().uri(),
                site.queue(),
                site.maxLength(),
                journal.file(),
                QUIET);
        Load load = new Load(history, site, journal.file(), SUBMITTERS)) {
      for (int i = 0; i < CALLERS; i++) {
        callers.startOne();
      }
      load.start();
      ClusterFaults faults =
          new ClusterFaults(site, callers, history, journal, load, new Random(SEED));
      breakAll(site, callers, faults, load);
      load.stop();
      callers.stop();
      say("%nAnswers of the REST interface: %s", load.answers());
      settle(site, history, load);
      callers.tell(history);
    }
  }

  private void breakAll(Deployment site, LibraryCallers callers, ClusterFaults faults, Load load)
      throws InterruptedException {
    long began = System.nanoTime();
    awaitMore(callers);
    Map<Long, Use> first = uses(site);
    Map<String, List<Double>> healed = new LinkedHashMap<>();
    List<Fault> round = Turn.faults("warren.cluster.faults", faults.all(), 4);
    do {
      for (Fault fault : round) {
        healed.computeIfAbsent(fault.name(), n -> new ArrayList<>()).add(faults.inject(fault));
        awaitMore(callers);
      }
    } while (seconds(began) < SECONDS || callers.accepted() + load.accepted() < TASKS);
    say(
        "%d accepted by the library's callers, %d over REST, in %.0f s%n",
        callers.accepted(), load.accepted(), seconds(began));
    say("| fault | times | all ready again after, s |");
    say("| --- | --- | --- |");
    healed.forEach((fault, times) ->
        say(
            "| %s | %d | %s |",
            fault, times.size(), times.stream().map("%.1f"::formatted).toList()));
    compare(first, uses(site));
  }

  private static void awaitMore(LibraryCallers callers) {
    long target = callers.accepted() + BETWEEN;
    Deadline.await(
        target + " tasks of the library's callers are accepted",
        Deadline.HEALED,
        () -> callers.accepted() >= target);
  }

  private void settle(Deployment site, History history, Load load)
      throws IOException, InterruptedException {
    FinalReads reads = new FinalReads(history, site.addresses());
    reads.read(load.acceptedIds(), QUIET);
    reads.list(site.queue());
    site.leftover().forEach(left -> history.add(Kind.LEFT, "broker", "", "", left));
  }

  // --- threads and descriptors -------------------------------------------------------------------

  private record Use(String name, long threads, long descriptors) {}

  /** Of the processes that may live from the beginning to the end. */
  private static Map<Long, Use> uses(Deployment site) {
    Map<Long, Use> uses = new LinkedHashMap<>();
    uses.put(site.producer().pid(), use("producer", site.producer().pid()));
    site.workers().forEach(worker -> uses.put(worker.pid(), use(worker.name(), worker.pid())));
    return uses;
  }

  private static Use use(String name, long pid) {
    return new Use(name, entries(pid, "task"), entries(pid, "fd"));
  }

  private static long entries(long pid, String folder) {
    try (Stream<Path> all = Files.list(Path.of("/proc", String.valueOf(pid), folder))) {
      return all.count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void compare(Map<Long, Use> first, Map<Long, Use> last) {
    last.forEach((pid, now) -> {
      Use before = first.get(pid);
      if (before == null) {
        return; // it has replaced another
      }
      say(
          "%s: %d threads, at first %d; %d descriptors, at first %d",
          now.name, now.threads, before.threads, now.descriptors, before.descriptors);
      if (now.threads > before.threads + MORE || now.descriptors > before.descriptors + MORE) {
        throw new AssertionError(now + " keeps more and more: at first " + before);
      }
    });
  }

  private static double seconds(long since) {
    return (System.nanoTime() - since) / 1e9;
  }

  private void say(String format, Object... values) {
    String line = format.formatted(values);
    System.out.println("[cluster] " + line);
    report.add(line);
  }
}
