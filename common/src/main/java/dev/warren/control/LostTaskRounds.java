package dev.warren.control;

import dev.warren.WarrenException;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.concurrent.DeferredInterrupts;
import dev.warren.control.LostTaskDetector.Silent;
import dev.warren.control.LostTaskDetector.Tracked;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.publish.DelayQueues;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.time.Pace;
import dev.warren.transport.QueueCounts;
import dev.warren.wire.ProbeMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlReply;
import dev.warren.wire.celery.ControlRequest.ReplyTo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the rounds of a {@link LostTaskDetector}. A round inspects the queues of the silent tasks,
 * asks the workers, inspects the queues again, and reports the lost tasks. One thread runs the
 * rounds; answers may arrive on any thread. An interrupt waits while the tracked tasks are read or
 * changed, because it would close an engine's H2 file.
 */
final class LostTaskRounds {

  private static final Duration ANSWERS_TIMEOUT = Duration.ofSeconds(3);

  private static final int MOST_SHOWN = 5;

  private static final Logger log = LoggerFactory.getLogger(LostTaskRounds.class);

  private final Broker broker;
  private final Tracked tracked;
  private final ControlSender control;
  private final TaskSender sender;
  private final Duration silence = Pace.of(LostTaskDetector.SILENCE);
  private final WaitingTasksLog waiting;
  private final ConcurrentMap<String, LostTaskSearch> searches = new ConcurrentHashMap<>();

  /** Open questions by their ticket. */
  private final ConcurrentMap<String, WorkerInspection> calls = new ConcurrentHashMap<>();

  private boolean failed; // the rounds' thread only: whether the last round's failure was logged

  LostTaskRounds(Broker broker, WireFormat wire, Tracked tracked, ControlSender control) {
    this.broker = broker;
    this.tracked = tracked;
    this.control = control;
    this.waiting = new WaitingTasksLog(tracked::isPaused, System::nanoTime);
    this.sender = new TaskSender(broker, wire);
  }

  /**
   * Notes the reply to a probe; returns false if the task is not a probe. Any reply counts, because
   * it shows that a worker has taken the probe out of the queue.
   */
  boolean probeAnswered(String taskId) {
    return searches.values().stream().anyMatch(search -> search.probeAnswered(taskId));
  }

  /** Passes a worker's answer to its question, if that is still open. */
  void onControlReply(ControlReply reply) {
    WorkerInspection call = calls.get(reply.ticket());
    if (call != null) {
      call.onReply(reply);
    }
  }

  // --- on the thread -----------------------------------------------------------------------------

  /**
   * Runs one round, and logs its failure. Blocks for the broker and the workers.
   *
   * @param replyQueue the queue on which the workers answer
   */
  void run(String replyQueue) {
    try {
      round(replyQueue);
      failed = false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (AccessRefusedException e) {
      if (!failed) {
        log.warn("Lost tasks cannot be found: {}", e.getMessage());
        failed = true;
      }
      searches.values().forEach(LostTaskSearch::forgetMisses);
    } catch (WarrenException e) {
      log.debug("Skipped a search for lost tasks: {}", e.getMessage());
      searches.values().forEach(LostTaskSearch::forgetMisses);
    } catch (Throwable e) {
      if (!failed) {
        log.error("Failed to search for lost tasks; trying again later", e);
        failed = true;
      }
      searches.values().forEach(LostTaskSearch::forgetMisses);
    } finally {
      calls.clear();
    }
  }

  private void round(String replyQueue) throws Exception {
    Map<String, List<Silent>> silent =
        DeferredInterrupts.deferDuring(() -> tracked.silentFor(silence)).stream()
            .collect(Collectors.groupingBy(Silent::queue));
    searches.keySet().retainAll(silent.keySet());
    List<WorkerInspection> asked = new ArrayList<>();
    if (!silent.isEmpty()) {
      DelayQueues.Counts delays = broker.countDelays();
      for (var queue : silent.entrySet()) {
        asked.addAll(begin(queue.getKey(), queue.getValue(), delays, replyQueue));
      }
    }
    if (asked.isEmpty()) {
      return;
    }
    List<CompletableFuture<Void>> taken = new ArrayList<>();
    for (WorkerInspection call : asked) {
      calls.put(call.ticket(), call);
      taken.add(ask(call, new ReplyTo("", replyQueue, call.ticket())));
    }
    await(taken);
    await(asked.stream().map(WorkerInspection::allHeld).toList());
    Map<String, @Nullable QueueCounts> countsByQueue = new HashMap<>();
    for (WorkerInspection call : asked) {
      if (!countsByQueue.containsKey(call.queue())) {
        countsByQueue.put(call.queue(), counts(call.queue()));
      }
    }
    DelayQueues.Counts delays = broker.countDelays();
    boolean allHeard = !tracked.hasUnheardReplies();
    for (WorkerInspection call : asked) {
      QueueCounts counts = allHeard ? countsByQueue.get(call.queue()) : null;
      DeferredInterrupts.deferDuring(Executors.callable(() -> conclude(call, counts, delays)));
    }
    countsByQueue.keySet().forEach(queue -> probe(queue, replyQueue));
  }

  /**
   * Returns the state of a queue; null if the queue is missing or its state is unknown right now.
   */
  private @Nullable QueueCounts counts(String queue) {
    try {
      return broker.counts(queue);
    } catch (BrokerUnavailableException e) { // for instance because its node is down
      log.debug("Skipped a search for lost tasks: {}", e.getMessage());
      return null;
    }
  }

  private List<WorkerInspection> begin(
      String queue, List<Silent> silent, DelayQueues.Counts delays, String replyQueue) {
    LostTaskSearch search = searches.computeIfAbsent(queue, name -> new LostTaskSearch());
    long now = System.nanoTime();
    QueueCounts counts = counts(queue);
    if (counts == null) {
      broker.redeclare(queue); // found empty in the next round; missing if its node is down
    } else {
      long sinceOutage = System.currentTimeMillis() - broker.consuming().lastOutageMillis();
      waiting.silent(queue, silent.size(), counts, Duration.ofMillis(sinceOutage));
    }
    List<String> ids = search.begin(now, counts, delays, silent);
    probe(queue, replyQueue);
    return WorkerInspection.of(queue, ids);
  }

  private void probe(String queue, String replyQueue) {
    LostTaskSearch search = searches.get(queue);
    String id = search == null ? null : search.probe(System.nanoTime());
    if (search == null || id == null) {
      return;
    }
    TaskMessage probe = ProbeMessage.of(id).replyingTo(replyQueue);
    sender
        .send(queue, probe)
        .whenComplete((outcome, failure) -> {
          if (outcome != PublishOutcome.ACCEPTED && outcome != PublishOutcome.UNKNOWN) {
            search.probeFailed(id); // for instance because the queue is full
          }
        });
  }

  private CompletableFuture<Void> ask(WorkerInspection call, ReplyTo replyTo) {
    return control
        .queryQueues(replyTo)
        .thenCompose(done -> control.queryTasks(call.ids(), replyTo))
        .thenRun(call::heard)
        .exceptionally(failure -> {
          log.debug("Failed to ask the workers for their tasks: {}", failure.toString());
          return null;
        });
  }

  private static void await(List<CompletableFuture<Void>> all) throws InterruptedException {
    try {
      CompletableFuture.allOf(all.toArray(CompletableFuture[]::new))
          .get(ANSWERS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      log.debug("Some answers are missing after {}", ANSWERS_TIMEOUT);
    } catch (ExecutionException e) {
      throw new IllegalStateException("these futures never fail", e);
    }
  }

  private void conclude(
      WorkerInspection call, @Nullable QueueCounts counts, DelayQueues.Counts delays) {
    LostTaskSearch search = searches.get(call.queue());
    if (search == null) {
      return;
    }
    WorkerInspection.Answers answers = call.answers();
    List<String> lost = search.conclude(System.nanoTime(), counts, delays, answers);
    if (!lost.isEmpty()) {
      log.warn("{} tasks of queue '{}' are lost: {}", lost.size(), call.queue(), shown(lost));
      tracked.lost(
          lost,
          "it does not wait in queue '%s', and none of the %d workers that answered holds it; the queue was purged or deleted, or a policy dropped the message. After a partition, a stalled replica may instead deliver it late"
              .formatted(call.queue(), answers.answered().size()));
    }
  }

  private static String shown(List<String> ids) {
    return ids.size() <= MOST_SHOWN
        ? String.join(", ", ids)
        : String.join(", ", ids.subList(0, MOST_SHOWN)) + ", ...";
  }
}
