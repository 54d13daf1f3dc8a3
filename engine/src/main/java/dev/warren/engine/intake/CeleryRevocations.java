package dev.warren.engine.intake;

import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.api.TasksApi;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlRequest;
import dev.warren.wire.codec.WireMessage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Cancels the stored tasks that a Celery client revokes. Workers hear that too, but a task that
 * waits in the store is with none of them. Thread-safe.
 */
record CeleryRevocations(
    QueriesApi queries, TasksApi tasks, RequestAudit audit, ExecutorService blockingExecutor) {
  private static final Logger log = LoggerFactory.getLogger(CeleryRevocations.class);

  /** Takes a command to workers. Celery counts its logical clock from 1, and Warren sends 0. */
  void overheard(WireMessage message, WireFormat wire) {
    if (message.headers().get("clock") instanceof Number clock && clock.longValue() > 0) {
      Optional.ofNullable(wire.readControl(message).value()).ifPresent(this::heard);
    }
  }

  /** Never blocks. The revoked task may still be in the intake. */
  private void heard(ControlRequest command) {
    boolean isTerminate = command.method().equals("terminate");
    boolean isForAll = command.destination().isEmpty() && command.pattern() == null;
    if (isForAll && (isTerminate || command.method().equals("revoke"))) {
      List<String> ids = WireFormat.strings(command.arguments().get("task_id"));
      boolean interrupts =
          isTerminate
              || (command.arguments().get("terminate") instanceof JsonNode flag
                  && flag.asBoolean(false));
      var _ =
          queries
              .intakePassed()
              .thenRunAsync(() -> ids.forEach(id -> cancel(id, interrupts)), blockingExecutor)
              .exceptionally(failure -> {
                log.warn(
                    "Failed to cancel {} tasks that Celery has revoked; only the workers know of it: {}",
                    ids.size(),
                    failure.toString());
                return null;
              });
    }
  }

  private void cancel(String id, boolean interrupts) {
    queries
        .find(OfferReader.storable(id))
        .filter(
            task -> !task.state().isFinished() && (interrupts || task.state() != TaskState.STARTED))
        .ifPresent(task -> tasks.cancel(audit.caller(null), task.id(), "revoked by Celery"));
  }
}
