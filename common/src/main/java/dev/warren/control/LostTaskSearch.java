package dev.warren.control;

import dev.warren.collection.BoundedMaps;
import dev.warren.control.LostTaskDetector.Silent;
import dev.warren.rabbit.publish.DelayQueues;
import dev.warren.time.Backoff;
import dev.warren.time.Pace;
import dev.warren.transport.QueueCounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which silent tasks of one queue are lost. This class uses neither broker nor clock:
 * callers report what they saw, with timestamps of {@link System#nanoTime()}. Thread-safe.
 *
 * <ul>
 *   <li>S1: Workers are asked for a task only once the task is known not to wait in its queue. That
 *       is known if the queue was empty after it accepted the task. It is also known if a worker
 *       has answered a probe that was published behind the task.
 *   <li>S2: A task is lost after two conclusive questions in a row in which no worker held it.
 *       Between the two, the search must find again that the task does not wait in its queue. A
 *       worker that died may have returned the task.
 *   <li>S3: A question is conclusive if the workers that answered have at least as many consumers
 *       as the broker counts, before and after the question. The broker counts a frozen worker,
 *       which does not answer, until its heartbeats fail.
 *   <li>S4: A worker that held a task and no longer answers still holds the task for {@link
 *       #MISSING_HOLDER}. It may have no consumers any more because it drains.
 *   <li>S5: Nothing is concluded while tasks wait in {@code .due} or {@code .delay}, or while the
 *       queue is missing. The same holds while tasks wait in a queue without a consumer.
 *   <li>S6: Nothing is concluded about a delayed task while messages wait in the delay levels, or
 *       while a worker that moves them does not answer. For other tasks only the short levels
 *       count. If workers move the messages, the levels hold nothing that has been due for {@link
 *       #OVERDUE}.
 * </ul>
 */
final class LostTaskSearch {

  /** How long the search does not ask again for a task that a worker holds. */
  static final Duration HELD = Duration.ofSeconds(15);

  /** The time within which the broker notices that a worker's connection is lost. */
  static final Duration MISSING_HOLDER = Duration.ofSeconds(60);

  /**
   * How long the search waits for the answer to a probe before it sends another; doubled each time.
   */
  static final Duration FIRST_TIMEOUT = Duration.ofSeconds(30);

  /**
   * The time within which a due message has left the delay levels, if workers move the messages.
   */
  static final Duration OVERDUE = Duration.ofMinutes(15);

  private static final int MOST_PROBES = 16;

  /** The largest number of tasks in one round: some 2 MB to each worker. */
  static final int MOST_ASKED = 50_000;

  /** The results of earlier questions about a task. */
  private static final class Trace {
    @Nullable Long missedAt;
    @Nullable Long heldAt;
    @Nullable String holder;
  }

  private final Duration held = Pace.of(HELD);
  private final Backoff probeTimeout = new Backoff(Pace.of(FIRST_TIMEOUT), Duration.ofMinutes(10));

  /**
   * Messages published before this timestamp are no longer in the queue; null if that is unknown.
   */
  private @Nullable Long goneBefore;

  /** When each unanswered probe was made, the oldest first. */
  private final Map<String, Long> probes = BoundedMaps.fifo(MOST_PROBES);

  private int timeouts; // of probes in a row
  private final Map<String, Trace> traces = new HashMap<>();
  private List<Silent> silent = List.of();
  private DelayQueues.Counts delays = new DelayQueues.Counts(0, 0, 0);
  private @Nullable QueueCounts before;

  /**
   * Begins a round.
   *
   * @param now a timestamp before the queue was inspected
   * @param look the state of the queue; null if there is none
   * @param levels the state of the delay levels
   * @param tasks the queue's silent tasks
   * @return ids of the tasks to ask the workers for, at most {@link #MOST_ASKED}
   */
  synchronized List<String> begin(
      long now, @Nullable QueueCounts counts, DelayQueues.Counts levels, List<Silent> tasks) {
    delays = levels;
    silent = tasks.stream().filter(task -> !mayBeDelayed(now, task, levels)).toList();
    before = counts;
    traces.keySet().retainAll(silent.stream().map(Silent::id).collect(Collectors.toSet()));
    if (counts == null || isInconclusive(counts)) {
      forgetMisses();
      return List.of();
    }
    if (counts.ready() == 0) {
      goneBefore = now;
      probes.clear();
      timeouts = 0;
    }
    return asked(now)
        .filter(this::isGone)
        .sorted(Comparator.comparing(task -> !isMissed(task)))
        .limit(MOST_ASKED)
        .map(Silent::id)
        .toList();
  }

  /** Whether tasks may wait where no question finds them. */
  private static boolean isInconclusive(QueueCounts counts) {
    return counts.delayed() > 0 || (counts.ready() > 0 && counts.consumers() == 0);
  }

  /** Whether the task's message may wait in the delay levels. */
  private static boolean mayBeDelayed(long now, Silent task, DelayQueues.Counts levels) {
    boolean isLongDue = levels.movers() > 0 && now - task.since() >= OVERDUE.toNanos();
    return !isLongDue && (task.delayed() ? levels.ready() : levels.readyShort()) > 0;
  }

  /** Forgets that tasks were missed, because a question had no conclusion. */
  synchronized void forgetMisses() {
    traces.values().forEach(trace -> trace.missedAt = null);
  }

  private Stream<Silent> asked(long now) {
    return silent.stream()
        .filter(task -> {
          Trace trace = traces.get(task.id());
          return trace == null || trace.heldAt == null || now - trace.heldAt >= held.toNanos();
        });
  }

  private boolean isMissed(Silent task) {
    Trace trace = traces.get(task.id());
    return trace != null && trace.missedAt != null;
  }

  /** Whether the task is known not to wait in its queue since workers were last asked for it. */
  private boolean isGone(Silent task) {
    Long gone = goneBefore;
    if (gone == null || gone - task.since() <= 0) {
      return false;
    }
    Trace trace = traces.get(task.id());
    return trace == null || (isAfter(gone, trace.missedAt) && isAfter(gone, trace.heldAt));
  }

  private static boolean isAfter(long timestamp, @Nullable Long other) {
    return other == null || timestamp - other > 0;
  }

  /**
   * Returns the id of a probe to publish now. Returns null if no silent task can wait in the queue,
   * or if nothing can be concluded now. Also returns null while the last probe may still be
   * answered.
   */
  synchronized @Nullable String probe(long now) {
    QueueCounts counts = before;
    if (counts == null || isInconclusive(counts) || counts.ready() == 0) {
      return null;
    }
    if (asked(now).allMatch(this::isGone)) {
      return null;
    }
    if (!probes.isEmpty()) {
      long newest = probes.values().stream().reduce((first, second) -> second).orElse(now);
      if (now - newest < probeTimeout.after(timeouts + 1L).toNanos()) {
        return null;
      }
      timeouts++; // the probe itself may have been purged
    }
    String id = UUID.randomUUID().toString();
    probes.put(id, now);
    return id;
  }

  /** Forgets a probe that was not published. */
  synchronized void probeFailed(String id) {
    probes.remove(id);
  }

  /** Reports that a worker has answered this task; returns whether the task is a probe. */
  synchronized boolean probeAnswered(String id) {
    Long made = probes.get(id);
    if (made == null) {
      return false;
    }
    if (isAfter(made, goneBefore)) {
      goneBefore = made;
    }
    probes.values().removeIf(other -> other - made <= 0);
    timeouts = 0;
    return true;
  }

  /**
   * Ends a round.
   *
   * @param now a timestamp after the answers
   * @param after the state of the queue now; null if there is none
   * @param levels the state of the delay levels now
   * @return ids of the tasks that are lost
   */
  synchronized List<String> conclude(
      long now,
      @Nullable QueueCounts after,
      DelayQueues.Counts levels,
      WorkerInspection.Answers answers) {
    boolean conclusive = isConclusive(after, answers);
    boolean moversHeard = answers.movers() >= Math.max(delays.movers(), levels.movers());
    Set<String> hidden = new HashSet<>();
    for (Silent task : silent) {
      if (mayBeDelayed(now, task, levels) || (task.delayed() && !moversHeard)) {
        hidden.add(task.id());
      }
    }
    List<String> lost = new ArrayList<>();
    for (String id : answers.ids()) {
      Trace trace = traces.computeIfAbsent(id, unknown -> new Trace());
      String holder = answers.holders().get(id);
      if (holder != null) {
        trace.holder = holder;
        trace.heldAt = now;
        trace.missedAt = null;
      } else if (!conclusive
          || hidden.contains(id)
          || holderIsMissing(now, trace, answers.answered())) {
        trace.missedAt = null;
      } else if (trace.missedAt == null) {
        trace.missedAt = now;
      } else {
        traces.remove(id);
        lost.add(id);
      }
    }
    return lost;
  }

  private boolean isConclusive(@Nullable QueueCounts after, WorkerInspection.Answers answers) {
    QueueCounts counts = before;
    return answers.heard()
        && counts != null
        && after != null
        && !isInconclusive(after)
        && answers.consumers() >= Math.max(counts.consumers(), after.consumers());
  }

  private static boolean holderIsMissing(long now, Trace trace, Set<String> answered) {
    return trace.heldAt != null
        && trace.holder != null
        && !answered.contains(trace.holder)
        && now - trace.heldAt < MISSING_HOLDER.toNanos();
  }
}
