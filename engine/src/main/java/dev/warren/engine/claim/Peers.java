package dev.warren.engine.claim;

import dev.warren.engine.db.IdleState;
import dev.warren.engine.worker.WorkerEvent;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.engine.worker.WorkerTasks;
import dev.warren.wire.step.Claimer;
import dev.warren.wire.step.OtherWorkers;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What this instance knows of the others on its store. One thread updates it; all may read. */
final class Peers {

  /** The queues and the task names of one worker, and its {@linkplain OtherWorkers answers}. */
  record Served(
      String worker, Set<String> queues, Set<String> names, Map<String, JsonNode> answers) {

    /** No worker lists the built-in names. */
    Map<String, JsonNode> allAnswers() {
      Map<String, JsonNode> all = new HashMap<>(answers);
      all.put(
          "registered",
          JsonMapper.shared()
              .valueToTree(
                  names.stream().filter(name -> !WorkerTasks.isBuiltIn(name)).sorted().toList()));
      return all;
    }
  }

  /**
   * A worker's last event.
   *
   * @param heardAt when its own engine got it, in milliseconds since 1970
   */
  private record Heartbeat(long heardAt, JsonNode event) {}

  private record Known(InstanceRows.Peer row, List<Served> served, List<WorkerEvent> workers) {}

  private final WorkerRegistry registry;
  private final OtherWorkers others;
  private final IdleState idle;
  private final Clock clock;
  private final Map<Long, Known> known = new HashMap<>();
  private final Map<String, Heartbeat> own = new HashMap<>(); // by worker
  private final Set<String> ownNames = new HashSet<>();
  private volatile List<Served> served = List.of();

  Peers(WorkerRegistry registry, OtherWorkers others, IdleState idle, Clock clock) {
    this.others = others;
    this.registry = registry;
    this.idle = idle;
    this.clock = clock;
  }

  /** Returns what other instances are told of these workers' queues and names. */
  String serves(List<Claimer.Offer> offers) {
    offers.forEach(offer -> ownNames.add(offer.worker()));
    return JsonMapper.shared()
        .writeValueAsString(
            offers.stream()
                .map(offer ->
                    new Served(
                        offer.worker(),
                        new TreeSet<>(offer.queues().keySet()),
                        new TreeSet<>(offer.names()),
                        new TreeMap<>(others.sharedBy(offer.worker()))))
                .toList());
  }

  /** Returns the last events of these workers, for the other instances. */
  String heartbeats(List<Claimer.Offer> offers) {
    for (Claimer.Offer offer : offers) {
      registry
          .find(offer.worker())
          .ifPresent(worker ->
              own.merge(
                  worker.name(),
                  new Heartbeat(
                      clock.millis() - worker.silence().toMillis(), worker.event().fields()),
                  (before, now) -> before.event.equals(now.event) ? before : now));
    }
    return JsonMapper.shared().writeValueAsString(own.values());
  }

  void update(List<InstanceRows.Peer> rows) {
    Map<Long, Known> gone = new HashMap<>(known);
    for (InstanceRows.Peer row : rows) {
      known.put(row.id(), read(row, gone.remove(row.id())));
    }
    known.keySet().removeAll(gone.keySet());
    gone.values().forEach(peer -> peer.workers.forEach(registry::end));
    served = known.values().stream().flatMap(peer -> peer.served.stream()).toList();
    Map<String, Map<String, JsonNode>> answers = new HashMap<>();
    served.forEach(other -> answers.put(other.worker, other.allAnswers()));
    others.update(answers, ownNames, clock.instant());
  }

  private Known read(InstanceRows.Peer row, @Nullable Known before) {
    if (before == null || before.row.changes() != row.changes()) {
      idle.changedElsewhere();
    }
    return new Known(
        row,
        before != null && before.row.serves().equals(row.serves())
            ? before.served
            : List.of(JsonMapper.shared().readValue(row.serves(), Served[].class)),
        before != null && before.row.heartbeats().equals(row.heartbeats())
            ? before.workers
            : hear(row));
  }

  /** A dead instance leaves its last heartbeat, which says nothing about now. */
  private List<WorkerEvent> hear(InstanceRows.Peer row) {
    List<WorkerEvent> events =
        Stream.of(JsonMapper.shared().readValue(row.heartbeats(), Heartbeat[].class))
            .filter(beat -> !row.isLapsed())
            .map(beat -> WorkerEvent.read(beat.event, Instant.ofEpochMilli(beat.heardAt)))
            .filter(Objects::nonNull)
            .filter(event -> !own.containsKey(event.worker()))
            .toList();
    events.forEach(registry::add);
    return events;
  }

  boolean exist() {
    return !served.isEmpty();
  }

  /** Returns queue and name, joined by a space, of the tasks that only other workers can run. */
  Set<String> elsewhere(Claimer.Offer mine, List<Claimer.Offer> here) {
    Set<String> tasks = new HashSet<>();
    BiConsumer<Set<String>, Set<String>> add =
        (queues, names) ->
            names.stream()
                .filter(name -> !mine.names().contains(name))
                .forEach(name -> queues.forEach(queue -> tasks.add(queue + " " + name)));
    served.forEach(other -> add.accept(other.queues, other.names));
    here.forEach(other -> add.accept(other.queues().keySet(), other.names()));
    return tasks;
  }
}
