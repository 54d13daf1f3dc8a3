package dev.warren.engine;

import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.accept.TaskInserts.EarlierGroup;
import dev.warren.engine.db.Database;
import dev.warren.engine.dispatch.OutboxClaims;
import dev.warren.engine.dispatch.OutboxClaims.Silent;
import dev.warren.engine.durable.StepStore;
import dev.warren.engine.group.GroupLifecycle;
import dev.warren.engine.result.CancelStatements;
import dev.warren.engine.result.Cancellations.Cancelled;
import dev.warren.engine.result.ResultUpdates;
import dev.warren.engine.result.ResultUpdates.Applied;
import dev.warren.engine.retention.Retention;
import dev.warren.engine.retention.Retention.Removed;
import dev.warren.engine.runtime.TaskQueries;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.search.TaskQuery;
import dev.warren.engine.submit.Arrival;
import dev.warren.engine.submit.ArrivalRows;
import dev.warren.engine.submit.Verdict;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.Attempt;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.Claim.Lease;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskState;
import dev.warren.engine.task.TaskUpdate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The classes of one engine's store behind one front, for tests. */
public final class TaskStore implements QueryStore {
  public final AfterCommit after = new AfterCommit();
  public final Database database;
  public final StepStore steps;
  public final TaskReads reads;
  public final TaskInserts inserts;
  public final OutboxClaims outbox;
  public final ResultUpdates results;
  public final CancelStatements cancels;
  public final Retention retention;
  public final GroupLifecycle groups;
  private final TaskQueries queries;

  public TaskStore(DataSource source) {
    database = new Database(source);
    steps = new StepStore(database, after);
    reads = new TaskReads(database);
    inserts = new TaskInserts(database, after, steps);
    outbox = new OutboxClaims(database, after, steps);
    results = new ResultUpdates(database, after, steps);
    cancels = new CancelStatements(database, after, steps);
    retention = new Retention(database, after);
    groups = new GroupLifecycle(database, after, inserts, retention);
    queries = new TaskQueries(database);
  }

  public TaskCapacity capacity(long most) {
    return new TaskCapacity(reads, after, most);
  }

  public UUID identity() {
    return reads.storeId();
  }

  public long countUnfinished() {
    return reads.countUnfinished();
  }

  public List<Claim> claimDue(Instant now, Instant leaseUntil, int limit, Set<String> except) {
    groups.releaseForgotten(now);
    return outbox.claimDue(now, leaseUntil, limit, except);
  }

  public List<Silent> silent(String queue, Instant before, int limit) {
    return outbox.silent(queue, before, limit);
  }

  public @Nullable EarlierGroup sealGroup(
      UUID id, int items, @Nullable Idempotency key, Instant now) {
    return groups.seal(id, items, key, null, now);
  }

  public long finishedBytes() {
    return retention.finishedBytes();
  }

  public Removed removeContents(long bytes, int limit) {
    return retention.removeContents(bytes, limit);
  }

  public List<@Nullable Earlier> add(List<NewRow> rows) {
    return new ArrivalRows(database, inserts, results, retention)
        .add(rows.stream().map(Arrival::of).toList(), Instant.now()).stream()
            .map(Verdict::earlier)
            .toList();
  }

  public Set<UUID> withdraw(Collection<UUID> ids) {
    return inserts.withdraw(ids);
  }

  public void accept(Collection<UUID> ids) {
    inserts.accept(ids);
  }

  public List<Claim> claimDueOf(String queue, Instant now, Instant leaseUntil, int limit) {
    return outbox.claimDueOf(queue, now, leaseUntil, limit);
  }

  public List<Lease> renew(Collection<Lease> leases, Instant leaseUntil) {
    return outbox.renew(leases, leaseUntil);
  }

  public void sent(Collection<Lease> leases, Instant now) {
    outbox.sent(leases, now);
  }

  public void postpone(Collection<Lease> leases, Instant until) {
    outbox.postpone(leases, until);
  }

  public Set<UUID> republish(Collection<Silent> lost, Instant now) {
    return outbox.republish(lost, now);
  }

  public Applied apply(List<TaskUpdate> updates, Instant now) {
    return results.apply(updates, now);
  }

  public Optional<Cancelled> cancel(UUID id, Instant now) {
    return cancels.cancel(id, now);
  }

  public List<Cancelled> cancelGroup(UUID group, Instant now) {
    return cancels.cancelGroup(group, now);
  }

  public void openGroup(UUID id, String task, String queue, int chunkSize, Instant now) {
    groups.open(id, task, queue, chunkSize, now);
  }

  public @Nullable EarlierGroup sealGroup(
      UUID id,
      int items,
      @Nullable Idempotency idempotency,
      @Nullable NewRow follower,
      Instant now) {
    return groups.seal(id, items, idempotency, follower, now);
  }

  public void dropGroup(UUID id) {
    groups.drop(id);
  }

  public int prune(Instant finishedBefore, Instant openBefore, int limit) {
    return retention.prune(finishedBefore, finishedBefore, openBefore, finishedBefore, limit);
  }

  @Override
  public Optional<StoredTask> find(UUID id) {
    return queries.find(id);
  }

  @Override
  public List<StoredTask> findAll(Collection<UUID> ids) {
    return queries.findAll(ids);
  }

  @Override
  public Optional<Content> content(UUID id) {
    return queries.content(id);
  }

  @Override
  public FoundTasks list(TaskQuery query) {
    return queries.list(query);
  }

  @Override
  public Map<TaskState, Integer> counts(int limit) {
    return queries.counts(limit);
  }

  @Override
  public List<Attempt> attempts(StoredTask task) {
    return queries.attempts(task);
  }

  @Override
  public Optional<String> log(StoredTask task, int attempt) {
    return queries.log(task, attempt);
  }

  @Override
  public Optional<TaskGroup> findGroup(UUID id) {
    return queries.findGroup(id);
  }

  @Override
  public List<TaskGroup> listGroups(@Nullable UUID before, int limit) {
    return queries.listGroups(before, limit);
  }

  @Override
  public List<StoredTask> parts(UUID group, int from, int limit) {
    return queries.parts(group, from, limit);
  }

  @Override
  public Map<UUID, UUID> aliases(Collection<UUID> ids) {
    return queries.aliases(ids);
  }
}
