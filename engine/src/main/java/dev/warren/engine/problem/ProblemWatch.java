package dev.warren.engine.problem;

import static dev.warren.engine.problem.FoundProblem.counted;
import static dev.warren.engine.problem.FoundProblem.waiting;

import dev.warren.QueueStatus;
import dev.warren.concurrent.FailingJobs;
import dev.warren.engine.console.ProducerInstance;
import dev.warren.engine.load.Backlog;
import dev.warren.engine.problem.Situation.QueueSituation;
import dev.warren.engine.queue.QueuePause;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerTasks;
import dev.warren.transport.QueueCounts;
import dev.warren.transport.Queues;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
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

  /** The names that no worker lists, and the census's name for all others. */
  private static final Pattern BUILT_IN = Pattern.compile("(celery|warren)\\..*|");

  private static final double CLOCK_SECONDS = 5;
  private static final double MILLIS = 1_000;

  private final QueueStalls stalls = new QueueStalls(); // guarded by this
  private Map<String, Instant> began = new HashMap<>(); // by problem; guarded by this
  private Map<String, Rise> rises = new HashMap<>(); // by what is counted; guarded by this

  /**
   * A number that should not rise.
   *
   * @param count the number, or a greater one that was seen within {@link #HIDDEN}
   * @param seen when it last had this value
   * @param at when it last rose; null if it has not since this engine began
   */
  private record Rise(long count, Instant seen, @Nullable Instant at) {
    Rise next(long latest, Instant now) {
      return latest < count && now.isBefore(seen.plus(HIDDEN))
          ? this
          : new Rise(latest, now, latest > count ? now : at);
    }
  }

  /** Returns the problems, the worst first. Call it every few seconds. */
  synchronized List<FoundProblem> observe(Situation situation) {
    return new Observation(situation).problems();
  }

  /** One check of the situation. Problems that the check does not find again are forgotten. */
  private final class Observation {
    private final Situation is;
    private final Map<String, Instant> stillThere = new HashMap<>();
    private final Map<String, Rise> counted = new HashMap<>();
    private final List<FoundProblem> found = new ArrayList<>();

    Observation(Situation situation) {
      this.is = situation;
    }

    List<FoundProblem> problems() {
      if (is.broker() == Queues.State.DOWN) {
        present(Cause.BROKER_UNAVAILABLE, null, 1, "The broker is away");
      } else if (is.broker() == Queues.State.BLOCKED) {
        lasting(Cause.BROKER_BLOCKED, null, 1, "The broker is short of memory or disk", FULL);
      }
      String refusal = is.store().refusal();
      if (refusal != null) {
        present(Cause.DATABASE_REFUSES, null, 1, refusal);
      }
      intake(is.intake());
      outbox(is.store().outbox());
      is.queues().forEach(this::queue);
      found.addAll(stalls.observe(is));
      is.workers().all().forEach(this::worker);
      workers();
      unfinished(is.store().census());
      is.store().problems().forEach(problem -> add(problem, Duration.ZERO));
      producers();
      began = stillThere;
      rises = counted;
      return found.stream().sorted(Comparator.comparing(FoundProblem::cause)).toList();
    }

    private void intake(@Nullable QueueCounts intake) {
      if (intake == null || intake.ready() == 0) {
        return;
      }
      String detail =
          counted(intake.ready(), "message with new tasks waits", "messages with new tasks wait")
              + " in the intake";
      if (intake.consumers() == 0) {
        detail += ", and no engine takes them";
        lasting(Cause.INTAKE_UNREAD, null, intake.ready(), detail, NO_WORKER);
      } else {
        lasting(Cause.INTAKE_BACKLOG, null, intake.ready(), detail, FULL);
      }
    }

    private void outbox(@Nullable Backlog outbox) {
      Instant oldest = outbox == null ? null : outbox.oldest();
      if (outbox != null && oldest != null && oldest.isBefore(is.now().minus(OUTBOX_LAG))) {
        String detail =
            counted(outbox.due(), "task is", "tasks are") + " due and not published yet";
        found.add(new FoundProblem(Cause.OUTBOX_LAG, null, outbox.due(), detail, oldest));
      }
    }

    private void queue(QueueSituation queue) {
      QueueStatus status = queue.status();
      QueuePause pause = queue.pause();
      String name = queue.name();
      if (pause != null && pause.isForReview()) {
        String detail = "Its tasks are held for review";
        found.add(new FoundProblem(Cause.QUEUE_IN_REVIEW, name, 1, detail, pause.since()));
      } else if (pause != null) {
        String detail =
            "It is paused"
                + (pause.by() == null ? "" : " by " + pause.by())
                + (pause.reason() == null ? "" : ": " + pause.reason());
        found.add(new FoundProblem(Cause.QUEUE_PAUSED, name, 1, detail, pause.since()));
      }
      if (status == null) {
        keep(name);
      } else {
        long waiting = status.size() + status.due();
        if (pause == null && waiting > 0 && status.consumers() == 0 && lacksWorker(name)) {
          String detail =
              counted(
                  waiting,
                  "task waits, and no worker takes it",
                  "tasks wait, and no worker takes them");
          lasting(Cause.NO_WORKER, name, waiting, detail, NO_WORKER);
        }
        if (status.isFull() || staysFull(name, status)) {
          lasting(Cause.QUEUE_FULL, name, 1, "It is full and refuses new tasks", FULL);
        }
        String more = "New dead letters arrive: %d in all".formatted(status.dead());
        rising(Cause.DEAD_LETTERS, name, more, status.dead());
      }
      Double oldest = queue.oldestSeconds();
      if (pause == null && oldest != null && oldest >= LONG_WAIT.toSeconds()) {
        Instant since = is.now().minusMillis((long) (oldest * MILLIS));
        found.add(
            new FoundProblem(Cause.LONG_WAIT, name, 1, "Its oldest task waits for long", since));
      }
    }

    private boolean lacksWorker(String queue) {
      return is.workers().areHeard() && is.workers().of(queue).isEmpty();
    }

    /** A quorum queue that was full rejects tasks until it is drained to 80 %. */
    private boolean staysFull(String queue, QueueStatus status) {
      Integer bound = status.maxLength();
      return bound != null
          && status.size() > 0.8 * bound
          && began.containsKey(key(Cause.QUEUE_FULL, queue));
    }

    /**
     * While the broker is unavailable, workers cannot report either, so the duration of a problem
     * restarts.
     */
    private void keep(String queue) {
      for (Cause cause : List.of(Cause.NO_WORKER, Cause.QUEUE_FULL, Cause.DEAD_LETTERS)) {
        String key = key(cause, queue);
        Instant since = is.broker() == Queues.State.DOWN ? null : began.get(key);
        if (since != null) {
          stillThere.put(key, since);
        }
        Rise rise = rises.get(key);
        if (rise != null) {
          counted.put(key, rise);
        }
      }
    }

    private void unfinished(@Nullable Census census) {
      if (census == null) {
        return;
      }
      Map<String, Map<String, Long>> waiting = new HashMap<>(); // by queue and task
      census
          .counts()
          .forEach((kind, count) -> {
            if (count.waiting() > 0 && !BUILT_IN.matcher(kind.task()).matches()) {
              waiting
                  .computeIfAbsent(kind.queue(), first -> new TreeMap<>())
                  .merge(kind.task(), count.waiting(), Long::sum);
            }
          });
      Map<String, Census.Turns> turns = census.turns();
      for (QueueSituation queue : is.queues()) {
        if (queue.pause() == null) {
          turns(queue.name(), turns.get(queue.name()));
        }
        if (is.broker() == Queues.State.UP && waiting.containsKey(queue.name())) {
          names(queue, waiting.get(queue.name()));
        }
      }
    }

    private void turns(String queue, Census.@Nullable Turns turns) {
      Instant oldest = turns == null ? null : turns.oldest();
      if (turns != null && oldest != null && oldest.isBefore(is.now().minus(LONG_WAIT))) {
        String detail = waiting(turns.tasks()) + " behind a limit or a key";
        found.add(new FoundProblem(Cause.LONG_TURN, queue, turns.tasks(), detail, oldest));
      }
    }

    private void names(QueueSituation queue, Map<String, Long> waiting) {
      String name = queue.name();
      if (lacksWorker(name)) {
        QueueStatus status = queue.status();
        boolean isUnserved = queue.pause() == null && status != null && status.consumers() == 0;
        if (isUnserved && !stillThere.containsKey(key(Cause.NO_WORKER, name))) {
          long tasks = waiting.values().stream().mapToLong(Long::longValue).sum();
          String detail =
              counted(tasks, "task is", "tasks are") + " unfinished, and it has no worker";
          lasting(Cause.QUEUE_UNSERVED, name, tasks, detail, NO_WORKER);
        }
        return;
      }
      waiting.forEach((task, tasks) -> {
        if (WorkerTasks.isUnknown(task, name, is.workers().all(), is.workers().tasks())) {
          String detail =
              "%s, and no worker of queue %s has this name"
                  .formatted(counted(tasks, "task sleeps or waits", "tasks sleep or wait"), name);
          present(Cause.TASK_UNKNOWN, task, tasks, detail);
        }
      });
    }

    private void workers() {
      List<KnownWorker> online = is.workers().online();
      if (online.isEmpty() && is.workers().areHeard() && is.broker() == Queues.State.UP) {
        // After an outage of the broker, workers need a moment to connect again.
        lasting(Cause.WORKERS_ABSENT, null, 1, "No worker reports", NO_WORKER);
      }
      Set<String> versions =
          online.stream()
              .filter(KnownWorker::isWarren)
              .map(one -> one.event().fields().path("sw_ver").asString("unknown"))
              .collect(Collectors.toCollection(TreeSet::new));
      if (versions.size() > 1) {
        String detail = "Workers have several versions of Warren: " + String.join(", ", versions);
        present(Cause.WORKER_VERSIONS, null, 1, detail);
      }
    }

    private void worker(KnownWorker worker) {
      if (worker.status() == KnownWorker.Status.OFFLINE) {
        return;
      }
      String name = worker.name();
      if (worker.status() == KnownWorker.Status.SILENT) {
        Instant since = is.now().minus(worker.silence());
        found.add(new FoundProblem(Cause.WORKER_SILENT, name, 1, "It does not report", since));
      }
      double skew = worker.event().clockSkew();
      if (Math.abs(skew) >= CLOCK_SECONDS) {
        String detail = "Its clock is %.0f s %s".formatted(Math.abs(skew), side(skew));
        present(Cause.WORKER_CLOCK, name, 1, detail);
      }
      long expiry = worker.event().warren("delaysExpireSeconds").asLong(0);
      if (expiry > 0 && found.stream().noneMatch(one -> one.cause() == Cause.DELAYS_EXPIRE)) {
        String detail =
            "A policy with message-ttl deletes delayed tasks within %d s".formatted(expiry);
        present(Cause.DELAYS_EXPIRE, null, 1, detail);
      }
      worker
          .event()
          .warren(FailingJobs.ANNOUNCED)
          .forEachEntry((job, why) -> {
            if (!stillThere.containsKey(key(Cause.JOB_STALLED, job))) {
              present(
                  Cause.JOB_STALLED,
                  job,
                  1,
                  "It does not advance on worker %s: %s".formatted(name, why.asString("")));
            }
          });
      long dropped = worker.event().warren("eventsDropped").asLong(0);
      rising(Cause.EVENTS_DROPPED, name, "It has dropped events for monitors", dropped);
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
        String detail = "Producers have several versions: " + versions;
        found.add(new FoundProblem(Cause.PRODUCER_VERSIONS, null, 1, detail, second));
      }
    }

    private String side(double skew) {
      return skew > 0 ? "ahead" : "behind";
    }

    private String key(Cause cause, @Nullable String name) {
      return cause + " " + name;
    }

    private void present(Cause cause, @Nullable String name, long count, String detail) {
      lasting(cause, name, count, detail, Duration.ZERO);
    }

    private void lasting(
        Cause cause, @Nullable String name, long count, String detail, Duration atLeast) {
      add(new FoundProblem(cause, name, count, detail, is.now()), atLeast);
    }

    /** A problem that was there before keeps its beginning. */
    private void add(FoundProblem problem, Duration atLeast) {
      String key = key(problem.cause(), problem.name());
      Instant since = began.getOrDefault(key, problem.since());
      stillThere.put(key, since);
      if (atLeast.isZero() || !since.plus(atLeast).isAfter(is.now())) {
        found.add(problem.since(since));
      }
    }

    /** A number that has risen lately, and is not zero again. */
    private void rising(Cause cause, String name, String detail, long count) {
      String key = key(cause, name);
      Rise before = rises.get(key);
      Rise rise = before == null ? new Rise(count, is.now(), null) : before.next(count, is.now());
      counted.put(key, rise);
      Instant at = rise.at;
      if (count > 0 && at != null && at.plus(RECENT).isAfter(is.now())) {
        found.add(new FoundProblem(cause, name, count, detail, at));
      }
    }
  }
}
