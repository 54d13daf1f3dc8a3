package dev.warren.worker.claim;

import dev.warren.client.stored.StepClient;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.memory.LocalTransport;
import dev.warren.wire.WireFormat;
import dev.warren.wire.step.Claimer;
import dev.warren.worker.ConsumedQueue;
import dev.warren.worker.job.JobLifecycle;
import dev.warren.worker.job.Source;
import dev.warren.worker.job.WorkerQueues;
import dev.warren.worker.local.MemoryHub;
import dev.warren.worker.local.MemorySource;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The jobs of an application without RabbitMQ: direct tasks from memory, and stored ones from the
 * store. Thread-safe; never blocks.
 */
public final class EmbeddedSource implements Source {

  private static final Duration SWEEP = Duration.ofMillis(250);
  private static final Logger log = LoggerFactory.getLogger(EmbeddedSource.class);

  private final LocalTransport transport;
  private final JobLifecycle lifecycle;
  private final WorkerQueues queues;
  private final SerialScheduler upkeep;
  private final MemorySource direct;
  private final StoreSource stored;

  // guarded by this
  private Claimer claimer;
  private boolean isTaking;

  public EmbeddedSource(
      LocalTransport transport,
      WireFormat wire,
      JobLifecycle lifecycle,
      WorkerQueues queues,
      SerialScheduler upkeep) {
    this.transport = transport;
    this.lifecycle = lifecycle;
    this.queues = queues;
    this.upkeep = upkeep;
    this.direct = new MemorySource((MemoryHub) transport.workers(), lifecycle, true);

    StepClient engine = new StepClient(transport, wire, lifecycle.slots().timer());
    this.stored = new StoreSource(transport.claimers(), lifecycle, queues, engine, direct);
    this.claimer = stored;
    if (lifecycle.properties().celery().delayedDelivery() != null) {
      log.warn(
          "warren.worker.celery.delayed-delivery has no effect, because no Celery client can reach a worker without RabbitMQ; remove the setting, or use RabbitMQ");
    }
  }

  public MemorySource direct() {
    return direct;
  }

  public StoreSource stored() {
    return stored;
  }

  /**
   * Lets a test decide when tasks begin. The engine claims for this claimer. Call it before the
   * start.
   */
  public synchronized void stepByHand(Claimer test) {
    direct.stepByHand();
    claimer = test;
  }

  @Override
  public void declare() {
    queues.served().forEach(transport::declare);
  }

  @Override
  public synchronized void start() {
    isTaking = true;
    changed();
    stored.start(claimer);
    upkeep.every(SWEEP, stored::giveBackOverdue);
  }

  private void changed() {
    direct.serve(
        queues.all().stream().filter(queue -> isTaking && queues.isServed(queue.name())).toList());
  }

  @Override
  public synchronized void stop() {
    isTaking = false;
    changed();
    stored.stop();
  }

  @Override
  public int giveBackWaiting() {
    return stored.giveBackWaiting();
  }

  @Override
  public void close() {
    stored.engine.close();
  }

  @Override
  public synchronized boolean add(ConsumedQueue queue) {
    boolean isNew = !queues.contains(queue.name());
    if (isNew) {
      transport.declare(queue.name());
      queues.add(queue);
      changed();
    }
    return isNew;
  }

  @Override
  public synchronized boolean cancel(String queue) {
    boolean hadIt = queues.remove(queue);
    changed();
    return hadIt;
  }

  @Override
  public synchronized void pause(String queue) {
    queues.pause(queue);
    changed();
  }

  @Override
  public synchronized void resume(String queue) {
    queues.resume(queue);
    changed();
  }

  @Override
  public int resize(int more) {
    return lifecycle.slots().resize(more);
  }

  @Override
  public synchronized Map<String, Integer> consuming() {
    return queues.served().stream()
        .collect(
            Collectors.toMap(
                name -> name, name -> isTaking ? lifecycle.slots().threads().count() : 0));
  }

  @Override
  public Set<String> heldOf(Set<String> ids) {
    return lifecycle.unsettled().heldOf(ids);
  }
}
