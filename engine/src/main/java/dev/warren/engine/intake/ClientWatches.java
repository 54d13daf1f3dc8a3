package dev.warren.engine.intake;

import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.result.TaskWatch;
import dev.warren.engine.result.Watch;
import dev.warren.engine.task.StoredTask;
import dev.warren.schedule.Hash;
import dev.warren.wire.IntakeFormat;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reports the changes of tasks to a client for {@link IntakeFormat#WATCH_FOR}. Thread-safe; blocks
 * for the database. A task that finds no place among the watchers is reported by the next request.
 */
record ClientWatches(
    QueriesApi store,
    StatusReports reports,
    TaskWatch watch,
    Answers answers,
    ExecutorService blockingExecutor) {

  /** Each may be as large as a message. */
  private static final int RESULTS_AT_ONCE = 50;

  /**
   * Answers a request.
   *
   * @param seen by id, the revisions that the client has of the tasks whose every change it wants
   */
  void watch(Recipient to, List<UUID> ids, JsonNode seen) {
    Set<UUID> unknown = watch(to, ids, UnaryOperator.identity(), seen);
    store
        .aliases(unknown)
        .forEach((alias, task) -> {
          unknown.remove(alias);
          watch(to, List.of(task), own -> alias, seen);
        });
    answers.answer(to, Map.of("watched", ids));
    if (!unknown.isEmpty()) {
      var _ =
          store
              .intakePassed()
              .thenAcceptAsync(
                  hasPassed -> {
                    if (hasPassed) {
                      store.findAll(unknown).forEach(task -> unknown.remove(task.id()));
                      unknown.removeAll(store.aliases(unknown).keySet());
                      answers.answer(to, Map.of("unknown", unknown));
                    }
                  },
                  blockingExecutor);
    }
  }

  /** Returns the ids that no task has. */
  private Set<UUID> watch(
      Recipient to, List<UUID> ids, UnaryOperator<UUID> askedAs, JsonNode seen) {
    Map<UUID, Consumer<StoredTask>> offers = new HashMap<>();
    for (UUID id : ids) {
      UUID asked = askedAs.apply(id);
      Reporter reporter = new Reporter(to, asked, seen.path(asked.toString()).stringValue(null));
      Watch<StoredTask>.Registration place =
          watch.registerIfFree(id, IntakeFormat.WATCH_FOR, reporter.revision != null, reporter);

      Consumer<StoredTask> offer =
          place == null ? task -> reporter.onChange(task, task.state().isFinished()) : place::offer;
      offers.put(
          id,
          task -> {
            if (reporter.revision != null && task.state().isFinished()) {
              reporter.report(reports.of(task), true);
            }
            offer.accept(task);
          });
    }

    for (List<UUID> some : SqlValues.slices(ids, RESULTS_AT_ONCE)) {
      for (StoredTask task : store.findAll(some)) {
        Optional.ofNullable(offers.remove(task.id())).ifPresent(offer -> offer.accept(task));
      }
    }
    return new HashSet<>(offers.keySet());
  }

  private final class Reporter implements Watch.Listener<StoredTask> {
    private final Recipient to;
    private final UUID id;

    /**
     * What the client has; null if it only wants the progress and the end. Written under this lock.
     */
    private volatile @Nullable String revision;

    private boolean isOver; // guarded by this

    Reporter(Recipient to, UUID id, @Nullable String revision) {
      this.to = to;
      this.id = id;
      this.revision = revision;
    }

    @Override
    public void onChange(StoredTask task, boolean isLast) {
      if (isLast || task.progress() != null || revision != null) {
        report(reports.brief(task), isLast);
      }
    }

    synchronized void report(ObjectNode report, boolean isLast) {
      report.put("id", id.toString());
      if (revision != null) {
        String now = isLast ? "last" : Hash.uuid(report.toString()).toString();
        if (now.equals(revision) && !isLast) {
          return;
        }
        revision = now;
        report.put("revision", now);
      }
      if (!isOver) {
        answers.answer(to, report);
      }
      isOver |= isLast;
    }

    @Override
    public void onEnd() {
      // The client asks again.
    }
  }
}
