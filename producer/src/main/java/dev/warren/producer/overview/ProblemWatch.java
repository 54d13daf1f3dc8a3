package dev.warren.producer.overview;

import dev.warren.QueueStatus;
import dev.warren.engine.console.ProducerInstance;
import dev.warren.engine.load.Backlog;
import dev.warren.engine.queue.QueuePause;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.producer.overview.OverviewView.ProblemView;
import dev.warren.producer.overview.Situation.QueueSituation;
import dev.warren.rabbit.Broker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds what needs an operator, and remembers since when. Thread-safe.
 *
 * <ul>
 *   <li>W1: A problem is reported once it has lasted for the time that its kind requires. So nobody
 *       investigates a transient problem.
 *   <li>W2: An unknown value is not a problem, but an unavailable broker is.
 *   <li>W3: A single failed read of a queue forgets nothing about it.
 * </ul>
 */
final class ProblemWatch {

  private static final Duration NO_WORKER = Duration.ofSeconds(10);
  private static final Duration FULL = Duration.ofSeconds(30);
  private static final Duration OUTBOX_LAG = Duration.ofSeconds(30);
  private static final Duration LONG_WAIT = Duration.ofMinutes(10);
  private static final Duration RECENT = Duration.ofHours(1);

  /** A reader of dead letters briefly hides them from the count. */
  private static final Duration HIDDEN = Duration.ofMinutes(1);

  private static final double CLOCK_SECONDS = 5;
  private static final double MILLIS = 1_000;

  private static final String QUEUE = "queue";
  private static final String WORKER = "worker";
  private static final String NO_WORKER_CODE = "no-worker";
  private static final String FULL_CODE = "queue-full";
  private static final String EXPIRY_CODE = "delays-expire";
  private static final String DEAD_CODE = "dead-letters";

  private Map<String, Instant> began = new HashMap<>(); // by problem; guarded by this
  private Map<String, Rise> rises = new HashMap<>(); // by what is counted; guarded by this
  private List<ProblemView> latest = List.of(); // guarded by this

  /**
   * A number that should not rise.
   *
   * @param count the number, or a greater one that was seen within {@link #HIDDEN}
   * @param seen when it last had this value
   * @param at when it last rose; null if it has not since this producer began
   */
  private record Rise(long count, Instant seen, @Nullable Instant at) {
    Rise next(long latest, Instant now) {
      return latest < count && now.isBefore(seen.plus(HIDDEN))
          ? this
          : new Rise(latest, now, latest > count ? now : at);
    }
  }

  /** The problems as of the last observation, the worst first. */
  synchronized List<ProblemView> latest() {
    return latest;
  }

  /** Looks for problems. Call it every few seconds. */
  synchronized void observe(Situation situation) {
    latest = new Observation(situation).problems();
  }

  /** One check of the situation. Problems that the check does not find again are forgotten. */
  private final class Observation {
    private final Situation is;
    private final Map<String, Instant> stillThere = new HashMap<>();
    private final Map<String, Rise> counted = new HashMap<>();
    private final List<ProblemView> found = new ArrayList<>();

    Observation(Situation situation) {
      this.is = situation;
    }

    List<ProblemView> problems() {
      if (is.broker() == Broker.State.DOWN) {
        lasting("broker-unavailable", "broker", null, "The broker is away", Duration.ZERO);
      } else if (is.broker() == Broker.State.BLOCKED) {
        lasting("broker-blocked", "broker", null, "The broker is short of memory or disk", FULL);
      }
      String refusal = is.databaseRefusal();
      if (refusal != null) {
        lasting("database-refuses", "database", null, refusal, Duration.ZERO);
      }
      outbox(is.outbox());
      is.queues().forEach(this::queue);
      is.workers().forEach(this::worker);
      producers();
      began = stillThere;
      rises = counted;
      return List.copyOf(found);
    }

    private void outbox(@Nullable Backlog outbox) {
      Instant oldest = outbox == null ? null : outbox.oldest();
      if (outbox != null && oldest != null && oldest.isBefore(is.now().minus(OUTBOX_LAG))) {
        String detail = "%d tasks are due and not published yet".formatted(outbox.due());
        found.add(new ProblemView("outbox-lag", "outbox", null, detail, oldest));
      }
    }

    private void queue(QueueSituation queue) {
      QueueStatus status = queue.status();
      QueuePause pause = queue.pause();
      String name = queue.name();
      if (pause != null) {
        String reason = pause.reason() == null ? "" : ": " + pause.reason();
        found.add(
            new ProblemView("queue-paused", QUEUE, name, "It is paused" + reason, pause.since()));
      }
      if (status == null) {
        keep(name);
      } else {
        long waiting = status.size() + status.due();
        if (pause == null && waiting > 0 && status.consumers() == 0 && is.lacksWorker(name)) {
          String detail = "%d tasks wait, and no worker takes them".formatted(waiting);
          lasting(NO_WORKER_CODE, QUEUE, name, detail, NO_WORKER);
        }
        if (status.isFull() || staysFull(name, status)) {
          lasting(FULL_CODE, QUEUE, name, "It is full and refuses new tasks", FULL);
        }
        String more = "New dead letters arrive: %d in all".formatted(status.dead());
        rising(DEAD_CODE, QUEUE, name, more, status.dead());
      }
      Double oldest = queue.oldestSeconds();
      if (pause == null && oldest != null && oldest >= LONG_WAIT.toSeconds()) {
        Instant since = is.now().minusMillis((long) (oldest * MILLIS));
        found.add(
            new ProblemView("long-wait", QUEUE, name, "Its oldest task waits for long", since));
      }
    }

    /** A quorum queue that was full rejects tasks until it is drained to 80 %. */
    private boolean staysFull(String queue, QueueStatus status) {
      Integer bound = status.maxLength();
      return bound != null
          && status.size() > 0.8 * bound
          && began.containsKey(FULL_CODE + " " + queue);
    }

    /**
     * While the broker is unavailable, workers cannot report either, so the duration of a problem
     * restarts.
     */
    private void keep(String queue) {
      for (String code : List.of(NO_WORKER_CODE, FULL_CODE, DEAD_CODE)) {
        String key = code + " " + queue;
        Instant since = is.broker() == Broker.State.DOWN ? null : began.get(key);
        if (since != null) {
          stillThere.put(key, since);
        }
        Rise rise = rises.get(key);
        if (rise != null) {
          counted.put(key, rise);
        }
      }
    }

    private void worker(KnownWorker worker) {
      if (worker.status() == KnownWorker.Status.OFFLINE) {
        return;
      }
      String name = worker.name();
      if (worker.status() == KnownWorker.Status.SILENT) {
        Instant since = is.now().minus(worker.silence());
        found.add(new ProblemView("worker-silent", WORKER, name, "It does not report", since));
      }
      double skew = worker.event().clockSkew();
      if (Math.abs(skew) >= CLOCK_SECONDS) {
        String detail = "Its clock is %.0f s %s".formatted(Math.abs(skew), side(skew));
        lasting("worker-clock", WORKER, name, detail, Duration.ZERO);
      }
      long expiry = worker.event().warren("delaysExpireSeconds").asLong(0);
      if (expiry > 0 && found.stream().noneMatch(one -> one.code().equals(EXPIRY_CODE))) {
        String detail =
            "A policy with message-ttl deletes delayed tasks within %d s".formatted(expiry);
        lasting(EXPIRY_CODE, "broker", null, detail, Duration.ZERO);
      }
      long dropped = worker.event().warren("eventsDropped").asLong(0);
      rising("events-dropped", WORKER, name, "It has dropped events for monitors", dropped);
    }

    /** The problem begins with the first producer of the second version. */
    private void producers() {
      Map<String, Instant> begin = new LinkedHashMap<>(); // by version
      Map<String, Set<String>> hosts = new LinkedHashMap<>();
      for (ProducerInstance producer : is.producers()) {
        begin.putIfAbsent(producer.version(), producer.startedAt());
        hosts.computeIfAbsent(producer.version(), v -> new TreeSet<>()).add(producer.host());
      }
      if (begin.size() > 1) {
        String versions =
            hosts.entrySet().stream()
                .map(one -> one.getKey() + " on " + String.join(", ", one.getValue()))
                .collect(Collectors.joining("; "));
        Instant second = begin.values().stream().skip(1).findFirst().orElseThrow();
        found.add(
            new ProblemView(
                "producer-versions",
                "producer",
                null,
                "Producers have several versions: " + versions,
                second));
      }
    }

    private String side(double skew) {
      return skew > 0 ? "ahead" : "behind";
    }

    private void lasting(
        String code, String kind, @Nullable String name, String detail, Duration atLeast) {
      String key = code + " " + name;
      Instant since = began.getOrDefault(key, is.now());
      stillThere.put(key, since);
      if (!since.plus(atLeast).isAfter(is.now())) {
        found.add(new ProblemView(code, kind, name, detail, since));
      }
    }

    /** A number that has risen lately, and is not zero again. */
    private void rising(String code, String kind, String name, String detail, long count) {
      String key = code + " " + name;
      Rise before = rises.get(key);
      Rise rise = before == null ? new Rise(count, is.now(), null) : before.next(count, is.now());
      counted.put(key, rise);
      Instant at = rise.at;
      if (count > 0 && at != null && at.plus(RECENT).isAfter(is.now())) {
        found.add(new ProblemView(code, kind, name, detail, at));
      }
    }
  }
}
