package dev.warren.autoconfigure;

import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.client.stored.Intake;
import dev.warren.logging.ErrorText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Tasks that wait in memory for the commit of a transaction. A failure is logged and not thrown:
 * the caller would take it for a rollback. Used by the transaction's thread only.
 */
final class SendAfterCommit implements TransactionSynchronization {
  private static final int AT_A_TIME = 500;
  private static final Logger log = LoggerFactory.getLogger(SendAfterCommit.class);

  private final Intake intake;
  private final Predicate<Intake.Entry> latecomers;
  private final Runnable releaseIds;
  private final List<Intake.Entry> entries = new ArrayList<>();
  private final Set<Object> laterSavepoints = new HashSet<>();

  private SendAfterCommit(Intake intake, Predicate<Intake.Entry> latecomers, Runnable releaseIds) {
    this.releaseIds = releaseIds;
    this.latecomers = latecomers;
    this.intake = intake;
  }

  /** Checks the calls now, and sends them after this thread's transaction has committed. */
  static <R> List<TaskId<R>> register(
      Intake intake, Predicate<Intake.Entry> latecomers, Iterable<? extends TaskCall<R>> calls) {
    List<Intake.Entry> written = new ArrayList<>();
    List<TaskId<R>> ids = new ArrayList<>();
    for (TaskCall<R> call : calls) {
      Intake.Entry entry = intake.write(call);
      written.add(entry);
      ids.add(TaskId.of(entry.id().toString(), call.task()));
    }
    SendAfterCommit waiting = new SendAfterCommit(intake, latecomers, intake.reserveIds(written));
    for (Intake.Entry entry : written) { // a reserved id needs no second answer
      waiting.entries.add(new Intake.Entry(entry.id(), entry.bytes(), entry.parsed(), false));
    }
    TransactionSynchronizationManager.registerSynchronization(waiting);
    return ids;
  }

  @Override
  public void savepoint(Object savepoint) {
    laterSavepoints.add(savepoint);
  }

  @Override
  public void savepointRollback(Object savepoint) {
    if (!laterSavepoints.contains(savepoint)) {
      entries.clear();
    }
  }

  @Override
  public void afterCompletion(int status) {
    if (status != STATUS_COMMITTED || entries.isEmpty()) {
      releaseIds.run();
    }
    if (status == STATUS_UNKNOWN) {
      entries.forEach(entry ->
          log.error("Task {} is not sent: the outcome of its commit is unknown", entry.id()));
    }
    for (int from = 0; status == STATUS_COMMITTED && from < entries.size(); from += AT_A_TIME) {
      CompletableFuture.allOf(
              entries.subList(from, Math.min(from + AT_A_TIME, entries.size())).stream()
                  .map(this::send)
                  .toArray(CompletableFuture<?>[]::new))
          .join(); // each send ends within the publish timeout
    }
  }

  private CompletableFuture<?> send(Intake.Entry entry) {
    return CompletableFuture.completedFuture(entry)
        .thenCompose(one ->
            latecomers.test(one) ? CompletableFuture.completedFuture(null) : intake.send(one))
        .handle((nothing, failure) -> {
          if (failure != null) {
            log.error(
                "Task {} may be lost: its transaction has committed, but {}",
                entry.id(),
                ErrorText.of(failure));
          }
          return entry;
        });
  }
}
