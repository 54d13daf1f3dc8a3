package dev.warren.control;

import dev.warren.WarrenException;
import dev.warren.WarrenException.AccessRefusedException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.concurrent.DeferredInterrupts;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.TaskSender;
import dev.warren.rabbit.publish.DelayQueues;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.rabbit.reply.ReplyListener;
import dev.warren.time.Pace;
import dev.warren.transport.QueueCounts;
import dev.warren.wire.ProbeMessage;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlReply;
import dev.warren.wire.celery.ControlRequest;
import dev.warren.wire.celery.ControlRequest.ReplyTo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds lost tasks and reports them. A task is lost if its queue was deleted or purged, or if a
 * policy dropped its message. Runs on its own thread.
 *
 * <p>A task that the broker has accepted is in its queue or with a worker, or its reply is on its
 * way. Passive declares show the queue, and a question to all workers shows the tasks that they
 * hold. Replies leave no gap: a worker settles a delivery only after the broker has confirmed the
 * reply. So the reply is in its queue before the worker can answer that it does not hold the task.
 * If the answers arrive on the same queue as the replies, the reply is handled first. Otherwise
 * {@link Tracked#hasUnheardReplies} reports replies that are not handled yet.
 *
 * <p>A round inspects the queues of the silent tasks, asks the workers, inspects the queues again,
 * and reports the tasks that {@link LostTaskSearch} finds lost. One thread runs the rounds; answers
 * may arrive on any thread. An interrupt waits while the tracked tasks are read or changed, because
 * it would close an engine's H2 file.
 *
 * <p>A lost task is reported after about 30 s if its queue is empty by then. Otherwise it is
 * reported once the messages before it have left the queue. A round covers at most 50,000 tasks of
 * a queue. Nothing is concluded while some workers do not answer. No question is sent while every
 * task is answered within {@link #SILENCE}.
 */
public final class LostTaskDetector implements AutoCloseable {

  /**
   * A task that the broker has accepted and that has been silent for a while.
   *
   * @param id the task's id in its messages
   * @param queue the queue that accepted the task
   * @param since the later of two timestamps of {@link System#nanoTime()}: when the task was
   *     accepted or last heard of, and when it was allowed to begin
   * @param delayed whether the task has a delay or is retried; its message may then be anywhere in
   *     the delay levels
   */
  public record Silent(String id, String queue, long since, boolean delayed) {}

  /** Keeps track of tasks. Called on one thread, which it may block. */
  public interface Tracked {

    /**
     * Returns the tasks that a queue has accepted and that have been silent for this long. If it
     * throws, nothing is concluded, and the next round calls it again.
     */
    Collection<Silent> silentFor(Duration time);

    /**
     * Whether the broker or a handler may still have replies that {@link #silentFor} does not know
     * of. Nothing is concluded while that is so. Called after the workers have answered.
     *
     * @return false by default, which is right if the answers and the replies arrive on one queue
     *     and are handled in order
     */
    default boolean hasUnheardReplies() {
      return false;
    }

    /** Whether a queue is known to be paused, so that its lack of consumers needs no warning. */
    default boolean isPaused(String queue) {
      return false;
    }

    /**
     * Reports lost tasks. A reply to one of them may have arrived since {@link #silentFor} returned
     * it.
     *
     * @param ids tasks of one queue; a task is reported once, unless it is silent again
     * @param why for people: where the search looked
     */
    void lost(List<String> ids, String why);
  }

  /** How long a task must have been silent. */
  public static final Duration SILENCE = Duration.ofSeconds(10);

  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final Duration ANSWERS_TIMEOUT = Duration.ofSeconds(3);
  private static final int MOST_SHOWN = 5;

  private static final Logger log = LoggerFactory.getLogger(LostTaskDetector.class);

  private final Broker broker;
  private final WireFormat wire;
  private final Tracked tracked;
  private final ControlSender control;
  private final TaskSender sender;
  private final Duration silence = Pace.of(SILENCE);
  private final WaitingTasksLog waiting;
  private final ConcurrentMap<String, LostTaskSearch> searches = new ConcurrentHashMap<>();

  /** Open questions by their ticket. */
  private final ConcurrentMap<String, WorkerInspection> calls = new ConcurrentHashMap<>();

  private boolean failed; // the rounds' thread only: whether the last round's failure was logged
  private final ScheduledExecutorService thread = Threads.scheduler("warren-lost-tasks");

  private volatile @Nullable ReplyListener ownReplies; // written by start()

  /** Creates a search that is not started. */
  public LostTaskDetector(Broker broker, WireFormat wire, Tracked tracked, ControlSender control) {
    this.broker = broker;
    this.wire = wire;
    this.tracked = tracked;
    this.control = control;
    this.waiting = new WaitingTasksLog(tracked::isPaused, System::nanoTime);
    this.sender = new TaskSender(broker, wire);
  }

  /**
   * Searches at regular intervals until closed. The workers' answers arrive on a reply queue of
   * this search. Call it once.
   */
  public void start() {
    ReplyListener.Handler late = reply -> log.debug("The answer to a probe came too late; ignored");
    ReplyListener own = new ReplyListener(broker, wire, listeningFor(late));
    ownReplies = own;
    start(own::queue);
  }

  /**
   * Starts as {@link #start()}, but the answers arrive on this queue. The handler of that queue's
   * listener must be the result of {@link #listeningFor}.
   */
  public void start(Supplier<String> replyQueue) {
    long pause = Pace.of(PAUSE).toMillis();
    thread.scheduleWithFixedDelay(() -> run(replyQueue.get()), pause, pause, TimeUnit.MILLISECONDS);
  }

  /** Returns a handler that keeps the answers for this search and passes on all other replies. */
  public ReplyListener.Handler listeningFor(ReplyListener.Handler others) {
    return new ReplyListener.Handler() {
      @Override
      public void onReply(ReplyMessage reply) {
        if (!probeAnswered(reply.taskId())) {
          others.onReply(reply);
        }
      }

      @Override
      public void onControlReply(ControlReply reply) {
        WorkerInspection call = calls.get(reply.ticket());
        if (call != null) { // else the question is no longer open
          call.onReply(reply);
        }
      }

      @Override
      public void onRepliesLost(String queue, String why) {
        others.onRepliesLost(queue, why);
      }
    };
  }

  /** Stops searching, and interrupts a round that is under way. */
  @Override
  public void close() {
    thread.shutdownNow();
    ReplyListener own = ownReplies;
    if (own != null) {
      own.close();
    }
  }

  /**
   * Notes the reply to a probe; returns false if the task is not a probe. Any reply counts, because
   * it shows that a worker has taken the probe out of the queue.
   */
  private boolean probeAnswered(String taskId) {
    return searches.values().stream().anyMatch(search -> search.probeAnswered(taskId));
  }

  // --- on the thread -----------------------------------------------------------------------------

  /**
   * Runs one round, and logs its failure. Blocks for the broker and the workers.
   *
   * @param replyQueue the queue on which the workers answer
   */
  private void run(String replyQueue) {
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

  /**
   * Asks all workers which queues they consume, and which of the tasks they hold. Celery's workers
   * answer, too.
   */
  private CompletableFuture<Void> ask(WorkerInspection call, ReplyTo replyTo) {
    Map<String, Object> tasks = Map.of("ids", call.ids(), WorkerInspection.WORKER, true);
    return control
        .send(ControlRequest.toAll("active_queues", Map.of(), replyTo))
        .thenCompose(done -> control.send(ControlRequest.toAll("query_task", tasks, replyTo)))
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
