package dev.warren.worker.runtime;

import dev.warren.rabbit.Broker;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.LamportClock;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.event.Events;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/**
 * The objects that all parts of a worker share.
 *
 * @param queues the task queues that the worker consumes from its start
 * @param timer for short actions that call no broker
 * @param lamport orders the events and answers of this worker, as Celery's clock does
 * @param telemetry records the spans of tasks
 */
record WorkerContext(
    Broker broker,
    WireFormat wire,
    WorkerProperties properties,
    List<ConsumedQueue> queues,
    ScheduledExecutorService timer,
    LamportClock lamport,
    WarrenTelemetry telemetry) {

  static WorkerContext of(
      Broker broker,
      WireFormat wire,
      WorkerProperties properties,
      ScheduledExecutorService timer,
      WarrenTelemetry telemetry) {
    return new WorkerContext(
        broker,
        wire.inZone(properties.celery().timeZone()),
        properties,
        properties.consumed(broker.settings().defaultQueue()),
        timer,
        new LamportClock(),
        telemetry.on(broker.consuming()::node));
  }

  /** Creates the sender of the worker's events, each of which carries these fields. */
  Events events(Supplier<Map<String, Object>> heartbeat) {
    return new Events(broker, wire.mapper(), worker(), lamport, heartbeat);
  }

  /** The broker's time. */
  Clock clock() {
    return broker.clock();
  }

  /** The worker's name. */
  String worker() {
    return properties.name();
  }

  /** The names of the queues. */
  List<String> queueNames() {
    return queues.stream().map(ConsumedQueue::name).toList();
  }
}
