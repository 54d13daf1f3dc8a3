package dev.warren.engine.durable;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.dispatch.TaskPublisher;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.PlanFormat;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Keeps the tasks of {@link PlanFormat} from the broker, and runs them here. They go through the
 * outbox as all tasks do, so its lease covers a crash. Thread-safe; never blocks.
 */
public record PlanSender(
    TaskPublisher.Sender broker, Supplier<DurableTasks> plans, Executor blocking)
    implements TaskPublisher.Sender {
  private static final Logger log = LoggerFactory.getLogger(PlanSender.class);

  @Override
  public CompletableFuture<PublishOutcome> send(String queue, WireMessage message) {
    if (!PlanFormat.is(WireFormat.taskName(message))) {
      return broker.send(queue, message);
    }
    UUID id = UUID.fromString(String.valueOf(WireFormat.taskId(message)));
    return CompletableFuture.supplyAsync(() -> advance(id, message), blocking);
  }

  private PublishOutcome advance(UUID id, WireMessage message) {
    try {
      plans.get().advance(id, JsonMapper.shared().readTree(message.body()).path(0));
      return PublishOutcome.ACCEPTED;
    } catch (StoreUnavailableException | BrokerUnavailableException e) {
      log.debug("Failed to advance workflow {}; retrying later", id, e);
    } catch (RuntimeException e) {
      log.error("Failed to advance workflow {}; retrying later", id, e);
    }
    return PublishOutcome.UNKNOWN;
  }
}
