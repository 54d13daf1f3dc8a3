package dev.warren.engine.schedule;

import dev.warren.concurrent.SerialScheduler;
import dev.warren.control.RemoteControl;
import dev.warren.engine.SchedulesProperties;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.schedule.CodeDeclarations.Build;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.logging.OncePerMinute;
import dev.warren.schedule.DurationText;
import dev.warren.time.Deadline;
import dev.warren.transport.Transport;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.step.Claimers;
import dev.warren.wire.step.OtherWorkers;
import jakarta.annotation.PostConstruct;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Finds the schedules in the code of workers. Heartbeats have a hash of them. This class asks a
 * worker for its schedules if the hash is new, and hands each schedule's newest declaration to
 * {@link CodeDeclarations}. It also notices a build that lacks a schedule. One thread.
 */
public final class WorkerDeclarations implements AutoCloseable {

  private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
  private static final Duration ANSWER = Duration.ofSeconds(2);

  /** Within this time after its start, an engine has heard of each running worker. */
  private static final Duration DISCOVERY = Duration.ofSeconds(15);

  /** The longest time that ticks wait for the worker of the engine's own application. */
  private static final Duration MAX_OWN_START = Duration.ofMinutes(5);

  private static final String COMMAND = "declared_schedules";
  private static final Logger log = LoggerFactory.getLogger(WorkerDeclarations.class);

  private final WorkerRegistry workers;
  private final RemoteControl commands;
  private final CodeDeclarations declarations;
  private final boolean isEnabled;
  private final OtherWorkers others;
  private final String intake;

  private final Deadline discovery = Deadline.in(DISCOVERY);
  private final Deadline ownStart = Deadline.in(MAX_OWN_START);
  private volatile boolean awaitsOwnWorker; // cleared by the thread
  private final OncePerMinute logLimit = new OncePerMinute();
  private final SerialScheduler thread = new SerialScheduler("warren-declarations");

  /** The answers of workers by hash. Written by the thread. */
  private final Map<String, Declared> answers = new ConcurrentHashMap<>();

  /** By the id of their schedule. Written by the thread. */
  private final Map<String, Fault> faults = new ConcurrentHashMap<>();

  /** When each schedule was declared last, on nanoTime's clock. The thread's. */
  private final Map<String, Noted> noted = new HashMap<>();

  /**
   * What was running at the last search for removed schedules, and when to repeat it. The thread's.
   */
  private List<Object> searched = List.of();

  private Deadline nextSearch = Deadline.in(Duration.ZERO);

  /** What the code of some workers declares. */
  private record Declared(String hash, Build build, JsonNode schedules, JsonNode answer) {}

  private record Noted(Declared declared, List<String> queues, long at) {}

  /**
   * Why a schedule in code cannot work.
   *
   * @param detail one sentence for people
   */
  public record Fault(String detail, Instant since) {}

  public WorkerDeclarations(
      WorkerRegistry workers,
      RemoteControl commands,
      CodeDeclarations declarations,
      SchedulesProperties properties,
      Transport broker,
      Claimers claimers) {
    this.workers = workers;
    this.commands = commands;
    this.declarations = declarations;
    this.isEnabled = properties.fromCode();
    this.intake = broker.settings().intake();
    this.others = claimers.others();
    this.awaitsOwnWorker =
        isEnabled && broker.ownEngine().exists() && !broker.ownEngine().lacksWorker();
  }

  /** Starts the thread, unless {@code warren.producer.schedules.from-code} is false. */
  @PostConstruct
  public void start() {
    if (isEnabled) {
      thread.every(LOOK_EVERY, this::check);
    }
  }

  @Override
  public void close() {
    thread.close();
  }

  /** Returns whether the engine's own application may be about to switch a schedule off. */
  boolean awaitsOwnWorker() {
    return awaitsOwnWorker && !ownStart.hasPassed();
  }

  /** The schedules in the code of running workers that cannot work, by id. Never blocks. */
  public Map<String, Fault> faults() {
    return new TreeMap<>(faults);
  }

  /**
   * Checks that a schedule would stay deleted. Never blocks.
   *
   * @throws RefusalException {@code managed-by-code} if a running worker declares it
   */
  public void requireUndeclared(String id) {
    for (KnownWorker worker : workers.online()) {
      Declared declared = answers.get(hash(worker));
      if (declared != null && declared.schedules.has(id) && !isOff(declared.schedules.path(id))) {
        throw new RefusalException(
            Refusal.MANAGED_BY_CODE,
            "the code of worker %s declares this schedule, so it would return; pause it, or remove its @Schedule first"
                .formatted(OneLine.of(worker.name())));
      }
    }
  }

  private static String hash(KnownWorker worker) {
    return worker.event().warren("schedules").path("hash").asString("");
  }

  private static boolean isOff(JsonNode schedule) {
    return schedule.path("off").asBoolean(false);
  }

  /**
   * Takes over all declarations anew, on this thread. Returns whether all workers have answered.
   */
  public synchronized boolean declareNow() {
    if (!isEnabled) {
      return true;
    }
    noted.clear();
    check();
    return haveAnswered(workers.live().stream().filter(this::isOfThisStore).toList());
  }

  private boolean isOfThisStore(KnownWorker worker) {
    return worker.event().warren("schedules").path("intake").asString(intake).equals(intake);
  }

  private boolean haveAnswered(List<KnownWorker> live) {
    return live.stream()
        .map(WorkerDeclarations::hash)
        .allMatch(hash -> hash.isEmpty() || answers.containsKey(hash));
  }

  private synchronized void check() {
    // Read before the workers, so that none is missed that was in the store by then.
    Instant knownUntil = others.readAt();
    Map<String, Set<String>> live = new HashMap<>(); // the queues of the workers with each hash
    List<KnownWorker> online = workers.online().stream().filter(this::isOfThisStore).toList();
    for (KnownWorker worker : online) {
      String hash = hash(worker);
      if (!hash.isEmpty()) {
        live.computeIfAbsent(hash, any -> new TreeSet<>()).addAll(worker.event().queues().keySet());
        if (!answers.containsKey(hash)) {
          ask(worker.name(), hash);
        }
        share(worker.name(), answers.get(hash));
      }
    }
    answers.keySet().retainAll(live.keySet());
    Map<String, Declared> newest = new HashMap<>();
    for (Declared declared : answers.values()) {
      for (String id : declared.schedules.propertyNames()) {
        newest.merge(id, declared, WorkerDeclarations::newer);
      }
    }
    noted.keySet().retainAll(newest.keySet());
    faults.keySet().retainAll(newest.keySet());
    newest.forEach((id, declared) ->
        note(id, declared, List.copyOf(live.getOrDefault(declared.hash, Set.of()))));
    if (online.isEmpty() || knownUntil.equals(Instant.MIN)) {
      return;
    }
    List<String> names = online.stream().map(KnownWorker::name).toList();
    List<KnownWorker> own = online.stream().filter(one -> commands.reaches(one.name())).toList();
    try {
      if (haveAnswered(online) && names.containsAll(others.answers().keySet())) {
        pauseRemoved(online, newest.keySet(), knownUntil);
      }
      if (!own.isEmpty() && haveAnswered(own)) {
        awaitsOwnWorker = false;
      }
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; removed schedules are paused later", e);
    }
  }

  private void pauseRemoved(List<KnownWorker> online, Set<String> declared, Instant knownUntil) {
    boolean isAlone = !others.haveExisted();
    Set<Build> builds = new HashSet<>();
    online.forEach(worker -> builds.add(build(worker.event().warren("schedules"))));
    builds.removeIf(build -> build.application().isEmpty());
    List<Object> running = List.of(builds, declared);
    if ((isAlone || discovery.hasPassed())
        && (!running.equals(searched) || nextSearch.hasPassed())) {
      builds.forEach(build -> declarations.pauseRemoved(build, declared, isAlone, knownUntil));
      searched = running;
      nextSearch = Deadline.in(CodeDeclarations.ROLLBACK);
    }
  }

  /** Reads the build in a heartbeat or an answer; that of no application if it is not valid. */
  private static Build build(JsonNode json) {
    try {
      return new Build(
          json.path("application").asString(""), Instant.parse(json.path("build").asString("")));
    } catch (DateTimeException e) {
      return new Build("", Instant.EPOCH);
    }
  }

  private static Declared newer(Declared one, Declared other) {
    int order = one.build.time().compareTo(other.build.time());
    return order > 0 || (order == 0 && one.hash.compareTo(other.hash) > 0) ? one : other;
  }

  private void share(String worker, @Nullable Declared declared) {
    if (declared != null && commands.reaches(worker)) {
      others.share(worker, COMMAND, declared.answer);
    }
  }

  private void ask(String worker, String hash) {
    try {
      JsonNode answer = commands.ask(worker, COMMAND, Map.of(), ANSWER).join();
      if (answer.path("hash").asString("").equals(hash)) {
        answers.put(hash, new Declared(hash, build(answer), answer.path("schedules"), answer));
      }
    } catch (CompletionException e) {
      log.debug("Worker {} does not answer with its schedules", OneLine.of(worker), e);
    }
  }

  private void note(String id, Declared declared, List<String> queues) {
    Noted last = noted.get(id);
    long now = System.nanoTime();
    if (last != null
        && last.declared.equals(declared)
        && last.queues.equals(queues)
        && now - last.at < CodeDeclarations.NOTED_EVERY.toNanos()) {
      return;
    }
    JsonNode schedule = declared.schedules.path(id);
    try {
      JsonNode definition =
          isOff(schedule) ? null : declarations.withQueue(id, schedule.path("definition"), queues);
      declarations.declare(
          id,
          definition,
          DurationText.parse(schedule.path("initialDelay").asString("")),
          declared.build,
          schedule.path("override").asBoolean(false));
      noted.put(id, new Noted(declared, queues, now));
      fault(id, definition == null ? null : declarations.unreachable(id, definition, queues));
    } catch (RefusalException | NotAcceptedException e) {
      fault(id, "The producer refuses its @Schedule: " + e.getMessage());
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; schedules in code are noted later", e);
    }
  }

  private void fault(String id, @Nullable String detail) {
    if (detail == null) {
      faults.remove(id);
      return;
    }
    faults.merge(
        id, new Fault(detail, declarations.now()), (before, is) -> new Fault(detail, before.since));
    if (logLimit.tryAcquire(id)) {
      log.warn("Schedule {} in the code of workers cannot work. {}", OneLine.of(id), detail);
    }
  }
}
