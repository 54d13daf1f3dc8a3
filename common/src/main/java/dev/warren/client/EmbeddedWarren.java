package dev.warren.client;

import dev.warren.ProcessPoolSettings;
import dev.warren.QueueStatus;
import dev.warren.StoredTasks;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.client.result.Revoker;
import dev.warren.client.stored.ClientStoredTasks;
import dev.warren.event.SentEvents;
import dev.warren.memory.LocalTransport;
import dev.warren.process.LocalWorkers;
import dev.warren.process.TaskPort;
import dev.warren.queue.ItemQueues;
import dev.warren.rabbit.connection.Topology;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.wire.WireFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The {@link Warren} of an application without RabbitMQ. */
public final class EmbeddedWarren extends WarrenClient {

  private final LocalTransport transport;
  private final ClientStoredTasks stored;
  private final StoredTasks storedForCallers;
  private volatile @Nullable TaskPort port; // set once, under this lock

  /**
   * @param around makes stored tasks that know the transactions of a framework
   */
  public EmbeddedWarren(
      LocalTransport transport,
      WireFormat wire,
      WarrenTelemetry telemetry,
      UnaryOperator<StoredTasks> around) {
    super(
        transport.settings(),
        wire,
        telemetry.on(transport::node),
        new SentEvents(transport.settings(), wire, () -> transport.openBus().eventOutlet()),
        ItemQueues.on(transport::items, LocalWorkers.format(wire)));
    this.transport = transport;
    this.stored = new ClientStoredTasks(this, transport);
    this.storedForCallers = around.apply(stored);
  }

  @Override
  public TaskPort portTo(String queue) {
    TaskPort open = port;
    return open == null ? openPort() : open;
  }

  private synchronized TaskPort openPort() {
    requireOpen();
    if (port == null) {
      port = transport.openPort(pending()::onReply);
    }
    return port;
  }

  /** Only what stays with a pool's own processes may be larger than a message. */
  @Override
  public WireFormat wireOf(String queue) {
    return Topology.isPoolQueue(queue) ? localWire() : wire();
  }

  @Override
  public WorkerPool pool(String queue) {
    requireOpen();
    WarrenSettings.requireQueueName("a pool's queue", queue);
    if (!Topology.isPoolQueue(queue)) {
      transport.declare(queue);
    }
    return new QueuePool(this, queue, portTo(queue)::replyQueue, null);
  }

  @Override
  QueuePool ownPool(String queue, ProcessPoolSettings processes) {
    return localPool(transport.workers(), portTo(queue), queue, processes);
  }

  @Override
  public StoredTasks stored() {
    return storedForCallers;
  }

  @Override
  public Revoker revoker() {
    return ids -> Optional.ofNullable(port).ifPresent(open -> open.revoke(ids));
  }

  @Override
  QueueStatus status(String queue) {
    return transport.isInChild() || Topology.isPoolQueue(queue)
        ? portTo(queue).status(queue)
        : transport.queueStatus(queue);
  }

  @Override
  public void close() {
    if (markClosed()) {
      queues.close();
      stored.close();
      endCalls(transport.isInChild() ? "it may still run" : "it is dropped");
      Objects.requireNonNull(events()).close();
      Optional.ofNullable(port).ifPresent(TaskPort::close);
    }
  }
}
