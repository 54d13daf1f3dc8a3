package dev.warren.worker.runtime;

import dev.warren.concurrent.SerialScheduler;
import dev.warren.control.RabbitControlBus;
import dev.warren.memory.LocalTransport;
import dev.warren.rabbit.Broker;
import dev.warren.transport.ControlBus;
import dev.warren.transport.Transport;
import dev.warren.wire.WireFormat;
import dev.warren.worker.claim.EmbeddedSource;
import dev.warren.worker.consume.RabbitSource;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.Source;
import dev.warren.worker.job.WorkerQueues;
import dev.warren.worker.local.MemoryHub;
import dev.warren.worker.slot.Revocations;

/**
 * What differs between a worker on RabbitMQ and one without.
 *
 * @param revocations in memory, shared with the callers
 */
record Wiring(ControlBus bus, Revocations revocations, SourceFactory sources) {

  interface SourceFactory {
    Source create(JobLifecycle lifecycle, WorkerQueues queues, SerialScheduler upkeep);
  }

  static Wiring of(Transport transport, WireFormat wire) {
    if (transport instanceof Broker broker) {
      return new Wiring(
          new RabbitControlBus(broker, wire),
          new Revocations(),
          (lifecycle, queues, upkeep) -> new RabbitSource(broker, wire, lifecycle, queues, upkeep));
    }
    LocalTransport memory = (LocalTransport) transport;
    return new Wiring(
        memory.openBus(),
        ((MemoryHub) memory.workers()).revocations(),
        (lifecycle, queues, upkeep) -> new EmbeddedSource(memory, wire, lifecycle, queues, upkeep));
  }
}
