package dev.warren.engine.problem;

import dev.warren.engine.ObserveProperties;
import dev.warren.engine.ObserveProperties.Observe;
import dev.warren.engine.console.ProducerInstances;
import dev.warren.engine.load.QueueLoad;
import dev.warren.engine.load.QueueLoads;
import dev.warren.engine.problem.Situation.QueueSituation;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.engine.worker.WorkerTasks;
import dev.warren.transport.Queues;
import java.time.Duration;
import java.time.Instant;

/** Collects what this engine knows. Thread-safe; never blocks. */
record SituationReader(
    Queues broker,
    QueueLoads loads,
    PausedQueues paused,
    ObserveProperties observe,
    WorkerRegistry workers,
    WorkerTasks tasks,
    ProducerInstances producers) {

  Situation read(Instant now, Situation.Store store) {
    return new Situation(
        now,
        broker.state(),
        loads.intake(),
        broker.knownQueues().names().stream().map(this::queue).toList(),
        new Situation.Workers(observe.observe() != Observe.OFF, workers.all(), tasks.latest()),
        store,
        producers.latest());
  }

  private QueueSituation queue(String name) {
    QueueLoad load = loads.latest(name, Duration.ofMinutes(1), 1);
    return new QueueSituation(
        name,
        loads.status(name),
        load == null ? null : load.waiting().oldestSeconds(),
        paused.find(name).orElse(null));
  }
}
