package dev.warren.engine.queue;

import dev.warren.WarrenException;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.control.RemoteControl;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.transport.ControlBus;
import dev.warren.wire.Precondition;
import dev.warren.wire.celery.ControlRequest;
import jakarta.annotation.PostConstruct;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Pauses and resumes queues. Thread-safe; blocks for the database and up to 2 s for workers.
 *
 * <ol>
 *   <li><b>Q1</b> A change is committed first. From then on every producer keeps the queue's tasks
 *       in the database, within a second.
 *   <li><b>Q2</b> The change then goes into a stream, which workers read before they take tasks.
 *       Until the broker has it, each producer tries again every 5 s.
 *   <li><b>Q3</b> Connected workers receive the change as a command.
 *   <li><b>Q4</b> Once an hour each pause is written again, because the stream has a bound.
 *   <li><b>Q5</b> A worker may miss a command, or be unknown here. So all workers get the latest
 *       change of each queue every {@link ControlBus#PAUSES_REPEATED_EVERY}. Celery's workers,
 *       which know no pause, get their command every 5 s until they obey.
 * </ol>
 */
public final class QueuePauses implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(QueuePauses.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration REFRESH = Duration.ofSeconds(1);
  private static final Duration UPKEEP = Duration.ofSeconds(5);
  private static final Duration REPEAT = Duration.ofHours(1);

  private final Pauses store;
  private final PausedQueues paused;
  private final WorkerRegistry workers;
  private final RemoteControl commands;
  private final ControlBus control;
  private volatile List<QueuePause> latest = List.of(); // outlasts an outage of the database
  private final SerialScheduler repeating = new SerialScheduler("warren-pauses-repeat");
  private final Clock clock;
  private final SerialScheduler thread = new SerialScheduler("warren-pauses");

  QueuePauses(
      Pauses store,
      PausedQueues paused,
      WorkerRegistry workers,
      RemoteControl commands,
      ControlBus control,
      Clock clock) {
    this.control = control;
    this.store = store;
    this.paused = paused;
    this.workers = workers;
    this.commands = commands;
    this.clock = clock;
  }

  /** Reads the pauses once a second, and announces them until the broker has them. */
  @PostConstruct
  void start() {
    thread.nowAndEvery(REFRESH, this::refresh);
    thread.nowAndEvery(UPKEEP, this::announceMissing);
    repeating.nowAndEvery(ControlBus.PAUSES_REPEATED_EVERY, () -> latest.forEach(this::broadcast));
    thread.nowAndEvery(
        REPEAT, () -> store.all().stream().filter(QueuePause::paused).forEach(this::write));
  }

  /**
   * The effect of a change.
   *
   * @param workers the answers of the workers; null if the broker does not have the change yet
   */
  public record Done(QueuePause pause, @Nullable WorkersView workers) {}

  /**
   * The answers of the workers.
   *
   * @param asked connected Warren workers
   * @param confirmed those that obey
   * @param refused those that do not allow the command
   * @param celery Celery workers that have answered
   */
  public record WorkersView(int asked, int confirmed, int refused, int celery) {}

  /** Pauses a queue. */
  public Done pause(
      String queue,
      @Nullable String reason,
      String by,
      @Nullable Instant until,
      Precondition expected) {
    return announce(store.change(queue, expected, true, reason, by, until, clock.instant()));
  }

  /** Resumes a queue. */
  public Done resume(String queue, String by, Precondition expected) {
    return announce(store.change(queue, expected, false, null, by, null, clock.instant()));
  }

  /** One at a time, so that an earlier reading never replaces a later one. */
  private synchronized void refresh() {
    latest = store.all();
    paused.set(latest);
  }

  /** A failure needs no handling: the next round sends the change again. */
  private void broadcast(QueuePause pause) {
    control.send(ControlRequest.toWarren(command(pause), arguments(pause)));
  }

  /** Also ends the pauses whose time has come, for Celery's workers. */
  void announceMissing() {
    Instant now = clock.instant();
    for (QueuePause pause : store.all()) {
      if (pause.paused() && !pause.pausesAt(now)) {
        store.expire(pause, "the end of the pause", now); // the next round announces it
      } else if (!pause.isAnnounced()) {
        announce(pause);
      } else {
        askCelery(pause).exceptionally(failure -> Map.of()).join();
      }
    }
  }

  private Done announce(QueuePause pause) {
    refresh();
    if (!write(pause)) {
      return new Done(pause, null);
    }
    broadcast(pause);
    List<String> ofWarren = names(KnownWorker::isWarren);
    CompletableFuture<Map<String, JsonNode>> warren =
        ask(ofWarren, command(pause), arguments(pause));
    CompletableFuture<Map<String, JsonNode>> celery = askCelery(pause);
    try {
      Map<String, JsonNode> answers = warren.join();
      int refused = (int) answers.values().stream().filter(answer -> answer.has("error")).count();
      // Other instances without a broker read the pause from the store, within a second.
      int reading = names(worker -> worker.isOnline() && !commands.reaches(worker.name())).size();
      return new Done(
          pause,
          new WorkersView(
              ofWarren.size(), answers.size() - refused + reading, refused, celery.join().size()));
    } catch (CompletionException e) {
      log.debug("Failed to notify the workers; they read the change from the stream", e);
      return new Done(pause, null);
    }
  }

  private CompletableFuture<Map<String, JsonNode>> askCelery(QueuePause pause) {
    String command = pause.paused() ? "cancel_consumer" : "add_consumer";
    CompletableFuture<Map<String, JsonNode>> answers =
        ask(celeryWorkers(pause), command, Map.of("queue", pause.queue()));
    if (!pause.paused()) {
      store.removeCeleryWorkers(
          pause.queue(), answers.exceptionally(failure -> Map.of()).join().keySet());
    }
    return answers;
  }

  /**
   * The Celery workers of a queue. A paused queue is no longer theirs, so the database has their
   * names.
   */
  private List<String> celeryWorkers(QueuePause pause) {
    if (!pause.paused()) {
      List<String> stopped = store.celeryWorkers(pause.queue());
      return names(worker -> stopped.contains(worker.name()));
    }
    List<String> listening = names(worker -> !worker.isWarren() && worker.consumes(pause.queue()));
    store.addCeleryWorkers(pause.queue(), listening);
    return listening;
  }

  /** Writes a change for workers that are not connected; returns whether the broker has it. */
  boolean write(QueuePause pause) {
    try {
      control.keepPause(ControlRequest.toAll(command(pause), arguments(pause), null), TIMEOUT);
      store.announced(pause);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (WarrenException e) {
      log.debug("Failed to announce a change of queue {}; trying again later", pause.queue(), e);
      return false;
    }
  }

  private CompletableFuture<Map<String, JsonNode>> ask(
      List<String> names, String command, Map<String, ?> arguments) {
    return names.isEmpty()
        ? CompletableFuture.completedFuture(Map.of()) // without names it would go to all workers
        : commands.askEach(names, command, arguments, TIMEOUT);
  }

  private List<String> names(Predicate<KnownWorker> whom) {
    return workers.live().stream().filter(whom).map(KnownWorker::name).toList();
  }

  private static String command(QueuePause pause) {
    return pause.paused() ? "pause_queue" : "resume_queue";
  }

  private static Map<String, Object> arguments(QueuePause pause) {
    Map<String, Object> arguments = new LinkedHashMap<>();
    arguments.put("queue", pause.queue());
    arguments.put("version", pause.version());
    arguments.put("since", pause.since().toString());
    put(arguments, "until", pause.until());
    put(arguments, "reason", pause.reason());
    put(arguments, "by", pause.by());
    return arguments;
  }

  private static void put(Map<String, Object> arguments, String name, @Nullable Object value) {
    if (value != null) {
      arguments.put(name, value.toString());
    }
  }

  @Override
  public void close() {
    thread.close();
    repeating.close();
  }
}
