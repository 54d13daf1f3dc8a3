package dev.warren.engine.why;

import dev.warren.QueueStatus;
import dev.warren.engine.load.TaskPlace;
import dev.warren.engine.queue.QueuePause;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.why.Facts.Silence;
import dev.warren.engine.why.Facts.WorkerFacts;
import dev.warren.transport.Queues;
import dev.warren.wire.step.LaterSteps;
import dev.warren.wire.step.PlanFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides why a task waits. All reasons that hold are given, the most important one first. Pure
 * functions.
 */
final class Reasons {

  /** After this time without a sign of a published task, the search for lost tasks has begun. */
  private static final Duration SEARCHED = Duration.ofSeconds(60);

  private static final double MILLIS = 1_000;

  private final Facts facts;
  private final StoredTask task;
  private final List<Reason> reasons = new ArrayList<>();

  private Reasons(Facts facts) {
    this.facts = facts;
    this.task = facts.task();
  }

  static List<Reason> of(Facts facts) {
    return new Reasons(facts).all();
  }

  private List<Reason> all() {
    if (task.state().isFinished()) {
      add("finished", "the task has finished")
          .with("state", task.state())
          .with("finishedAt", task.finishedAt());
    } else if (task.waitsFor() != null && (task.dueAt() == null || isDelayed())) {
      waiting(task.waitsFor());
      unknownName();
    } else if (task.state() == TaskState.STARTED) {
      running();
    } else {
      delayed();
      paused();
      broker();
      if (facts.held() != null && !isDelayed()) {
        reasons.addAll(FlowReasons.of(facts.held()));
      }
      TaskPlace place = facts.place();
      if (place != null && !place.isPublished() && !isDelayed()) {
        outbox(place);
      }
      workers();
      if (place == null ? facts.held() == null : place.isPublished()) {
        published(place);
      }
      if (reasons.isEmpty()) {
        add("unknown", "nothing is known that keeps the task from running");
      }
    }
    return reasons;
  }

  private Reason add(String code, String detail) {
    Reason reason = Reason.of(code, detail);
    reasons.add(reason);
    return reason;
  }

  private boolean has(String code) {
    return reasons.stream().anyMatch(reason -> reason.code().equals(code));
  }

  private static double seconds(Duration time) {
    return time.toMillis() / MILLIS;
  }

  // --- from the task itself ----------------------------------------------------------------------

  private void running() {
    Instant startedAt = task.startedAt();
    Silence silence = facts.workers().silence();
    silentWorker();
    add("running", "the task has started on worker " + task.worker())
        .with("worker", task.worker())
        .with("runningFor", startedAt == null ? null : age(startedAt))
        .with("progress", task.progress())
        .with("workerSilentFor", silence == null ? null : seconds(silence.time()));
    if (facts.workers().asked() == 0) {
      noConsumer();
    }
  }

  private void waiting(StepState.Wait wait) {
    if (task.isHeld()) {
      LaterSteps later = task.undecided();
      add(
              "held",
              later != null
                  ? later.choices()
                  : "the task is held until another build is deployed, or an operator resumes it")
          .with("error", error())
          .with("laterSteps", later == null ? null : later.steps());
    } else if (wait.reason().equals("children")) {
      add("awaits-children", "the task waits for %d more of its children".formatted(wait.open()))
          .with("children", wait.open());
    } else if (wait.awaitedSignals().isEmpty()) {
      add("sleeping", "the task sleeps in step '%s'".formatted(wait.step()))
          .with("step", wait.step())
          .with("dueAt", task.dueAt());
    } else {
      add(
              "awaits-signal",
              "the task waits for the signal '%s'"
                  .formatted(String.join("' or '", wait.awaitedSignals())))
          .with("step", wait.step())
          .with("signal", wait.signal())
          .with("signals", wait.awaitedSignals())
          .with("dueAt", task.dueAt());
    }
  }

  private double age(Instant since) {
    return Math.max(0, seconds(Duration.between(since, facts.now())));
  }

  private boolean isDelayed() {
    Instant dueAt = task.dueAt();
    return dueAt != null && dueAt.isAfter(facts.now());
  }

  private void delayed() {
    if (!isDelayed()) {
      return;
    }
    if (task.state() == TaskState.SCHEDULED) {
      add("scheduled", "the task is not due yet").with("dueAt", task.dueAt());
    } else if (task.isSnoozing()) {
      add("retry-wait", "the task snoozes, which uses no retry. A resume with --now ends the wait")
          .with("dueAt", task.dueAt());
    } else {
      add(
              "retry-wait",
              "the last attempt failed; the next one is not due yet. A resume with --now ends the wait")
          .with("dueAt", task.dueAt())
          .with("error", error());
    }
  }

  private @Nullable String error() {
    return task.error() == null ? null : task.error().type() + ": " + task.error().message();
  }

  private void paused() {
    QueuePause pause = facts.pause();
    if (pause != null) {
      add(
              "paused",
              "queue '%s' is %s"
                  .formatted(task.queue(), pause.isForReview() ? "held for review" : "paused"))
          .with("since", pause.since())
          .with("until", pause.until())
          .with("by", pause.by())
          .with("reason", pause.reason());
    }
  }

  // --- from the broker ---------------------------------------------------------------------------

  private void broker() {
    Queues.State state = facts.broker().state();
    if (state == Queues.State.DOWN) {
      add("broker-unavailable", "the broker is not connected")
          .with("since", facts.broker().since());
    } else if (state == Queues.State.BLOCKED) {
      add("broker-blocked", "the broker takes no messages, because it is short of memory or disk")
          .with("since", facts.broker().since());
    }
  }

  /** Why the task is not published. Another reason may explain that already. */
  private void outbox(TaskPlace place) {
    QueueStatus queue = facts.broker().queue();
    if (facts.broker().state() == Queues.State.UP && queue == null) {
      add("queue-missing", "queue '%s' does not exist on the broker".formatted(task.queue()));
    } else if (queue != null && queue.isFull()) {
      add("queue-full", "the queue is full; the task follows when there is room")
          .with("size", queue.size())
          .with("maxLength", queue.maxLength());
    } else if (reasons.isEmpty()) {
      add("outbox", "the task is about to be published").with("ahead", place.ahead());
    }
  }

  // --- from the workers --------------------------------------------------------------------------

  private void workers() {
    QueueStatus queue = facts.broker().queue();
    if (queue != null && queue.consumers() > 0) {
      silentWorker();
    }
    noConsumer();
    unknownName();
  }

  private void silentWorker() {
    Silence silence = facts.workers().silence();
    if (silence != null && silence.isOverdue()) {
      add(
              "worker-silent",
              "worker %s has not reported for %d s; its tasks go to another worker once the broker has dropped its connection"
                  .formatted(silence.worker(), silence.time().toSeconds()))
          .with("worker", silence.worker())
          .with("workerSilentFor", seconds(silence.time()));
    }
  }

  private void noConsumer() {
    QueueStatus queue = facts.broker().queue();
    boolean isPaused = facts.pause() != null;
    if (queue != null && queue.consumers() == 0 && !isPaused && facts.workers().busy() < 1) {
      add("no-consumer", "no worker listens on queue '%s'".formatted(task.queue()));
    }
  }

  private void unknownName() {
    if (!facts.workers().isKnown() && !PlanFormat.is(task.task())) {
      add("task-unknown", "no worker of the queue knows a task '%s'".formatted(task.task()))
          .with("workersAsked", facts.workers().asked());
    }
  }

  private void published(@Nullable TaskPlace place) {
    QueueStatus queue = facts.broker().queue();
    WorkerFacts workers = facts.workers();
    boolean isQueued = false;
    if (queue != null && queue.size() + queue.due() > 0 && workers.holder() == null) {
      isQueued = true;
      position(queue, place == null ? 0 : place.behind());
    }
    if (workers.slots() > 0 && workers.busy() >= workers.slots()) {
      add("busy", "all slots of the queue are busy")
          .with("busy", workers.busy())
          .with("slots", workers.slots())
          .with("longest", workers.longest());
    }
    if (workers.holder() != null) {
      add(
              "prefetched",
              "a worker has the task"
                  + (workers.isKnown() ? ", and begins it when a slot is free" : ""))
          .with("worker", workers.holder())
          .with("since", place == null ? null : place.since());
    } else if (place != null
        && queue != null
        && !isQueued
        && !isDelayed()
        && !has("worker-silent")) {
      boolean isSearched = age(place.since()) >= seconds(SEARCHED);
      add(
          isSearched ? "searching" : "put-off",
          isSearched
              ? "no queue and no worker has the task; it is published again if it is lost"
              : has("task-unknown")
                  ? "a worker has put the task off, until one that knows its name takes it"
                  : "a worker has put the task off, because of a limit or a delay");
    }
  }

  private void position(QueueStatus queue, long behind) {
    long ahead = Math.max(0, queue.size() + queue.due() - 1 - behind);
    double perSecond = facts.workers().perSecond();
    boolean isStalled = has("paused") || has("no-consumer") || has("task-unknown");
    add("position", "the task waits in the queue")
        .with("ahead", ahead)
        .with("perSecond", perSecond)
        .with(
            "expectedStart",
            perSecond > 0 && !isStalled
                ? facts
                    .now()
                    .plusMillis((long) (ahead / perSecond * MILLIS))
                    .truncatedTo(ChronoUnit.MILLIS)
                : null);
  }
}
