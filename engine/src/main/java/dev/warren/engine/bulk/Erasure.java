package dev.warren.engine.bulk;

import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.bulk.BulkBatches.Effect;
import dev.warren.engine.bulk.BulkOperation.Action;
import dev.warren.engine.bulk.Families.Family;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.history.ErrorGroups;
import dev.warren.engine.retention.Retention;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskQuery.Place;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.OrphanedBlobs;
import dev.warren.engine.task.OrphanedBlobs.Orphan;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Handles the batches of an erasure. Thread-safe; blocks for the database and the broker.
 *
 * <ol>
 *   <li><b>I1</b> A task's rows go last: after its dead letters, and in the transaction that tells
 *       the workers. So what a crash has left is found again.
 *   <li><b>I2</b> What stays is counted as a {@link Leftover}.
 * </ol>
 */
record Erasure(
    Database database,
    BulkOperations operations,
    TaskInserts inserts,
    Retention retention,
    BrokerCopies onBroker) {
  private static final int MOST_MATCHES = 100;
  private static final int MAX_ORPHANS = 500;

  /** A batch takes no further family beyond this many tasks, and a statement has no more. */
  private static final int MOST_TASKS = 1000;

  /** The place of an operation that has passed all tasks. */
  private static final Place END = new Place(Instant.EPOCH, new UUID(0, 0));

  /** How long the end of an operation waits for the workers. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** As {@link BulkOperations#advance}. */
  Optional<BulkOperation> advance(BulkOperation operation, TaskFilter filter, Instant now) {
    return operation.progress().next().equals(END)
        ? finish(operation, Mentions.of(filter), now)
        : database.read(() -> next(operation, filter, now));
  }

  private Optional<BulkOperation> next(BulkOperation operation, TaskFilter filter, Instant now) {
    OrphanedBlobs orphaned = new OrphanedBlobs(database);
    List<Orphan> orphans = orphaned.list(MAX_ORPHANS);
    Runnable deleteOrphans =
        () -> {
          orphaned.remove(orphans);
          inserts.insertUnsifted(WorkerCopies.orders(orphans, now));
        };
    if (orphans.size() == MAX_ORPHANS) {
      return commit(operation, new Effect(), operation.progress().next(), now, now, deleteOrphans);
    }
    int rate = operation.order().rate();
    FoundTasks found =
        operations.find(
            Action.ERASE, filter, operation.progress().next(), Math.min(MOST_MATCHES, rate));
    Families families = new Families(database, operations.batches(), filter);
    Effect effect = new Effect();
    effect.skip(Leftover.UNSEARCHABLE.reason(), found.unsearchable());
    List<StoredTask> tasks = new ArrayList<>();
    Set<UUID> parents = new HashSet<>();
    Place next = Objects.requireNonNullElse(found.next(), END);
    for (StoredTask match : found.tasks()) {
      Family family = families.of(match);
      if (family.isUnfinished()) {
        effect.skip(Leftover.UNFINISHED.reason());
      } else {
        tasks.addAll(family.tasks());
        parents.addAll(family.parents());
      }
      if (tasks.size() >= MOST_TASKS) {
        next = Place.of(match);
        break;
      }
    }
    Instant dueAt = now.plus(Duration.ofSeconds(found.tasks().size()).dividedBy(rate));
    if (!onBroker.drop(tasks, effect)) {
      effect.skip(Leftover.BROKER_UNAVAILABLE.reason(), tasks.size());
      return commit(operation, effect, next, dueAt, now, () -> {});
    }
    BulkBatches.ids(tasks).forEach(parents::remove);
    effect.skip(Leftover.PARENT.reason(), parents.size());
    effect.done = tasks.size();
    List<MatchedItems> items = matchedItems(tasks, filter, effect);
    List<NewRow> orders = new WorkerCopies(database).orders(tasks, items, now, effect);
    return commit(
        operation,
        effect,
        next,
        dueAt,
        now,
        () -> {
          SqlValues.slices(tasks, MOST_TASKS).forEach(some -> remove(some, items));
          inserts.insertUnsifted(orders);
          deleteOrphans.run();
        });
  }

  /** Leaves out the parts that go as a whole with their parent. */
  private List<MatchedItems> matchedItems(
      List<StoredTask> tasks, TaskFilter filter, Effect effect) {
    Set<UUID> ids = Set.copyOf(BulkBatches.ids(tasks));
    return tasks.stream()
        .filter(task -> task.part() != null && !filter.ofArguments().isEmpty())
        .filter(
            part -> part.steps().parent() == null || !ids.contains(part.steps().parent().task()))
        .map(part -> MatchedItems.find(database, filter, part, effect))
        .toList();
  }

  private void remove(List<StoredTask> tasks, List<MatchedItems> items) {
    List<UUID> ids = BulkBatches.ids(tasks);
    List<String> errors = new ErrorGroups(database).ofTasks(ids);
    Map<Boolean, List<StoredTask>> isPart =
        tasks.stream().collect(Collectors.partitioningBy(task -> task.part() != null));
    retention.remove(BulkBatches.ids(isPart.getOrDefault(false, List.of())));
    List<UUID> parts = new ArrayList<>(BulkBatches.ids(isPart.getOrDefault(true, List.of())));
    for (MatchedItems some : items) {
      if (!some.isWholePart() && parts.remove(some.part().id())) {
        some.erase(database);
      }
    }
    retention.emptyParts(parts);
    database
        .sql(
            "{deleteFrom idempotency, idempotency_task} where task_id {in :ids}",
            Families.groups(tasks))
        .update();
    database
        .sql("{deleteFrom observed_task, primary} where id {in :ids}", messageIds(tasks))
        .update();
    new ErrorGroups(database).forgetUnused(errors);
  }

  private static List<UUID> messageIds(List<StoredTask> tasks) {
    return tasks.stream()
        .flatMap(task ->
            IntStream.rangeClosed(0, task.generation())
                .mapToObj(generation -> StoreIds.inMessage(task.id(), generation)))
        .toList();
  }

  private Optional<BulkOperation> finish(BulkOperation operation, Mentions mentions, Instant now) {
    List<StoredTask> orders = new WorkerCopies(database).open();
    if (orders.stream()
        .anyMatch(order ->
            !order.state().isFinished() && now.isBefore(order.submittedAt().plus(PATIENCE)))) {
      return Optional.empty();
    }
    Effect effect = new Effect();
    effect.skip(Leftover.WORKERS.reason(), orders.size());
    effect.skip(
        Leftover.SCHEDULE.reason(), mentions.count(database, "schedule", "id", "definition"));
    effect.skip(
        Leftover.KEY_LIMIT.reason(),
        mentions.count(database, "key_limit", "limit_name", "limit_key"));
    onBroker.countLeft(mentions, effect);
    mentions.maskHistory(database);
    return commit(
        operation,
        effect,
        null,
        now,
        now,
        () -> {
          new ErrorGroups(database).forgetOpenWithoutTasks();
          database
              .sql("update bulk_operation {index primary} set task_filter = ? where id = ?")
              .params(mentions.masked(operation.order().filter()), operation.id())
              .update();
        });
  }

  /** Another engine may have handled the same batch meanwhile. */
  private Optional<BulkOperation> commit(
      BulkOperation seen,
      Effect effect,
      @Nullable Place next,
      Instant dueAt,
      Instant now,
      Runnable changes) {
    return operations.advance(
        seen.id(),
        now,
        locked -> {
          if (!locked.progress().equals(seen.progress())) {
            return locked;
          }
          changes.run();
          return operations.batches().advanced(locked, effect, next, dueAt, now);
        });
  }
}
