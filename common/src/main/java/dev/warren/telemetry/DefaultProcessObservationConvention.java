package dev.warren.telemetry;

import dev.warren.wire.ChunkMessage;
import dev.warren.wire.TaskMessage;
import io.micrometer.common.KeyValue;
import io.micrometer.common.KeyValues;
import java.util.ArrayList;
import java.util.List;

/**
 * Names the span {@code process <queue>}, with the attributes of {@link WarrenObservation#PROCESS}.
 */
public class DefaultProcessObservationConvention implements ProcessObservationConvention {

  @Override
  public String getName() {
    return "warren.process";
  }

  @Override
  public String getContextualName(ProcessContext context) {
    return "process " + context.task().queue();
  }

  @Override
  public KeyValues getHighCardinalityKeyValues(ProcessContext context) {
    if (context.outcome() == null) {
      return KeyValues.empty();
    }
    ProcessedTask processed = context.task();
    TaskMessage task = processed.task();
    List<KeyValue> all = new ArrayList<>();
    TaskAttribute.SYSTEM.addTo(all, "rabbitmq");
    TaskAttribute.OPERATION_NAME.addTo(all, "process");
    TaskAttribute.OPERATION_TYPE.addTo(all, "process");
    TaskAttribute.DESTINATION.addTo(all, processed.queue());
    TaskAttribute.ROUTING_KEY.addTo(all, processed.queue());
    TaskAttribute.MESSAGE_ID.addTo(all, task.id());
    String root = task.canvas().rootId();
    TaskAttribute.CONVERSATION_ID.addTo(all, root == null ? task.id() : root);
    TaskAttribute.BODY_SIZE.addTo(all, processed.bodyBytes());
    int items = ChunkMessage.items(task);
    TaskAttribute.BATCH_SIZE.addTo(all, items == 1 ? null : items);
    TaskAttribute.DELIVERY_TAG.addTo(all, processed.deliveryTag());
    TaskAttribute.addServer(all, context.broker());
    TaskAttribute.ERROR_TYPE.addTo(all, context.errorType());
    TaskAttribute.TASK.addTo(all, task.task());
    TaskAttribute.ATTEMPT.addTo(all, task.attempt());
    TaskAttribute.OUTCOME.addTo(all, context.outcome());
    TaskAttribute.LOST_ATTEMPTS.addTo(all, task.lostAttempts());
    TaskAttribute.ISOLATION.addTo(all, processed.isolation().get());
    TaskAttribute.SCHEDULE.addTo(all, processed.task().headers().get("warren_schedule"));
    return KeyValues.of(all);
  }
}
