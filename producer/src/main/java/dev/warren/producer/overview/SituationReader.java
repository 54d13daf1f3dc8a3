package dev.warren.producer.overview;

import dev.warren.engine.db.StoreHealth;
import dev.warren.engine.load.QueueLoad;
import dev.warren.engine.load.QueueLoads;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.producer.overview.Situation.QueueSituation;
import dev.warren.rabbit.Broker;
import java.time.Clock;
import java.time.Duration;

/** Collects what this producer knows. Thread-safe; never blocks. */
record SituationReader(
    Broker broker,
    QueueLoads loads,
    PausedQueues paused,
    boolean knowsWorkers,
    WorkerRegistry workers,
    Producers producers,
    StoreHealth database,
    Clock clock) {

  Situation read() {
    return new Situation(
        clock.instant(),
        broker.state(),
        broker.knownQueues().names().stream().map(this::queue).toList(),
        knowsWorkers,
        workers.all(),
        loads.outbox(),
        producers.latest(),
        database.refusal());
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
