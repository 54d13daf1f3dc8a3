package dev.warren.jdbc;

import dev.warren.AsyncResult;
import dev.warren.StoredTasks;
import dev.warren.StreamPage;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskStatus;
import dev.warren.TaskStep;
import dev.warren.TaskStream;
import dev.warren.WarrenException;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.client.stored.ForwardingTasks;
import dev.warren.client.stored.Intake;
import dev.warren.client.stored.ReportedStatus;
import dev.warren.jdbc.OutboxRows.RowKey;
import dev.warren.logging.ErrorText;
import dev.warren.rabbit.connection.IntakeTopology;
import dev.warren.wire.IntakeFormat;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Stored tasks that enqueue into the outbox, and know the tasks that still wait there. */
final class OutboxTasks extends ForwardingTasks {
  private static final Logger log = LoggerFactory.getLogger(OutboxTasks.class);

  private static final Duration FOR_A_QUESTION = Duration.ofMillis(300);

  private final Outbox outbox;
  private final CallersTransaction transaction;

  OutboxTasks(Outbox outbox, CallersTransaction transaction) {
    this.outbox = outbox;
    this.transaction = transaction;
  }

  @Override
  protected StoredTasks others() {
    return outbox.direct();
  }

  @Override
  protected boolean hasOpenTransaction() {
    try {
      return transaction.isOpen();
    } catch (SQLException e) {
      throw Outbox.unreadable(e);
    }
  }

  /** A question gets its answer also while the broker is away. A change must not miss a task. */
  @Override
  protected void catchUp(boolean isForChange) {
    if (!outbox.recent().await(isForChange ? IntakeTopology.REQUEST_TIMEOUT : FOR_A_QUESTION)
        && isForChange) {
      throw new EngineUnavailableException(
          "what this thread has committed still waits in warren_outbox, and nothing was changed; see that the broker and an engine run, and try again");
    }
  }

  @Override
  public StoredTasks on(Connection connection) {
    return outbox.on(connection);
  }

  /** Checks all calls first, so that a wrong one leaves no row of the others. */
  @Override
  public <R> List<TaskId<R>> enqueueAll(Iterable<? extends TaskCall<R>> calls) {
    Intake intake = Intake.of(others());
    List<Intake.Entry> entries = new ArrayList<>();
    List<TaskId<R>> ids = new ArrayList<>();
    for (TaskCall<R> call : calls) {
      Intake.Entry entry = intake.write(call);
      entries.add(entry);
      ids.add(TaskId.of(entry.id().toString(), call.task()));
    }
    try {
      transaction.write(dueIn ->
          connection -> {
            outbox.requireKeepsTasks(connection);
            if (entries.stream().anyMatch(Intake.Entry::hasGivenId)) {
              transaction.onRollback(intake.reserveIds(entries));
            }
            long dueAt = System.currentTimeMillis() + dueIn.toMillis();
            return outbox
                .recent()
                .add(OutboxRows.insert(connection, entries, outbox.series(), dueAt));
          });
    } catch (SQLException e) {
      throw new WarrenException(
          "the task cannot be written to warren_outbox: %s; roll the transaction back"
              .formatted(ErrorText.of(e)),
          e);
    }
    return ids;
  }

  /** Reads the outbox first: a task leaves it only after the engine has the task. */
  @Override
  public <R> Optional<TaskStatus<R>> find(TaskId<R> id) {
    Optional<TaskStatus<R>> waiting =
        message(id)
            .map(message ->
                new ReportedStatus<>(
                    id, status(id, message), JsonMapper.shared(), result -> result));
    try {
      return super.find(id).or(() -> waiting);
    } catch (EngineUnavailableException | BrokerUnavailableException e) {
      if (waiting.isEmpty()) {
        throw e;
      }
      log.debug("No engine answers; task {} is in the outbox", id, e);
      return waiting;
    }
  }

  private static JsonNode status(TaskId<?> id, byte[] message) {
    JsonNode call = JsonMapper.shared().readTree(message);
    ObjectNode status = JsonMapper.shared().createObjectNode();
    String eta = call.at("/options/eta").asString(null);
    boolean isLater = eta != null && Instant.parse(eta).isAfter(Instant.now());
    status.put("state", (isLater ? TaskStatus.State.SCHEDULED : TaskStatus.State.QUEUED).name());
    status.put("dueAt", isLater ? eta : null);
    status.put("task", call.path("task").asString(""));
    status.put("queue", call.path("queue").asString(""));
    status.put("submittedAt", enqueuedAt(id.uuid()).toString());
    if (call.at("/options/labels").isObject()) {
      status.set("labels", call.at("/options/labels"));
    }
    return status;
  }

  /** An id that Warren has chosen begins with its time. With any other, the store will set one. */
  private static Instant enqueuedAt(UUID id) {
    return id.version() == 7
        ? Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16)
        : Instant.now();
  }

  @Override
  public <R> AsyncResult<R> result(TaskId<R> id) {
    if (outbox.recent().hasBypassed(id.uuid())) {
      return super.result(id);
    }
    // A row that this thread has just written needs no read, unless it may still be uncommitted.
    List<RowKey> rows = outbox.recent().latest(id.uuid());
    if (rows.isEmpty() || hasOpenTransaction()) {
      rows = committedRows(id);
    }
    outbox.sender().announce(rows);
    return rows.isEmpty()
        ? super.result(id)
        : guarded(Intake.of(others()).result(id, () -> outbox.has(id.uuid())));
  }

  @Override
  public <R> CompletableFuture<TaskStatus<R>> watch(
      TaskId<R> id, Consumer<? super TaskStatus<R>> listener) {
    List<RowKey> rows = committedRows(id);
    outbox.sender().announce(rows);
    return Intake.of(others())
        .watch(id, listener, () -> !rows.isEmpty() && !outbox.committed(rows).isEmpty());
  }

  @Override
  public List<TaskStep> steps(TaskId<?> id) {
    return committedRows(id).isEmpty() || super.find(id).isPresent() ? super.steps(id) : List.of();
  }

  @Override
  protected void requireStored(TaskId<?> id) {
    outbox.deliver(committedRows(id));
  }

  @Override
  public <T> StreamPage<T> read(TaskId<?> id, TaskStream<T> stream, long after, Duration wait) {
    if (after == 0) {
      requireStored(id);
    }
    return super.read(id, stream, after, wait);
  }

  private List<RowKey> committedRows(TaskId<?> id) {
    try {
      List<RowKey> rows = transaction.rows(id.uuid());
      // An old snapshot also shows a row that others no longer see, but the engine has that task.
      if (!rows.isEmpty() && transaction.mayHold(id.uuid()) && others().find(id).isEmpty()) {
        throw uncommitted(id);
      }
      return rows;
    } catch (SQLException e) {
      throw Outbox.unreadable(e);
    }
  }

  private Optional<byte[]> message(TaskId<?> id) {
    try {
      return outbox.committed(transaction.rows(id.uuid())).values().stream()
          .filter(message -> id.uuid().equals(IntakeFormat.id(message)))
          .findFirst();
    } catch (SQLException e) {
      throw Outbox.unreadable(e);
    }
  }
}
