package dev.warren.engine.store.jdbc;

import dev.warren.engine.store.Attempt;
import dev.warren.engine.store.Claim;
import dev.warren.engine.store.Claim.Lease;
import dev.warren.engine.store.FoundTasks;
import dev.warren.engine.store.Idempotency;
import dev.warren.engine.store.NewRow;
import dev.warren.engine.store.OutboxStore.Silent;
import dev.warren.engine.store.ResultStore.Applied;
import dev.warren.engine.store.ResultStore.Cancelled;
import dev.warren.engine.store.ResultStore.Removed;
import dev.warren.engine.store.StoreUnavailableException;
import dev.warren.engine.store.StoredTask;
import dev.warren.engine.store.SubmissionStore.Content;
import dev.warren.engine.store.SubmissionStore.Earlier;
import dev.warren.engine.store.SubmissionStore.EarlierGroup;
import dev.warren.engine.store.TaskGroup;
import dev.warren.engine.store.TaskQuery;
import dev.warren.engine.store.TaskState;
import dev.warren.engine.store.TaskStore;
import dev.warren.engine.store.TaskUpdate;
import dev.warren.engine.store.series.TaskCounts;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store in H2 or PostgreSQL. Thread-safe.
 *
 * <p>{@link TaskInserts} inserts tasks, {@link OutboxClaims} provides them for publishing, {@link
 * ResultUpdates} applies replies, and {@link Retention} deletes old tasks. Operations on all parts
 * of a group, and pruning, take several transactions. Any producer can continue after each of them.
 */
final class JdbcTaskStore implements TaskStore {

  private static final Logger log = LoggerFactory.getLogger(JdbcTaskStore.class);

  private final Database database;
  private final TaskReads reads;
  private final TaskListing listing;
  private final TaskInserts intake;
  private final OutboxClaims outbox;
  private final ResultUpdates update;
  private final CancelStatements cancels;
  private final AttemptLogs logs;
  private final Retention retention;
  private final GroupRows groups;
  private final GroupLifecycle groupLife;

  JdbcTaskStore(DataSource source, TaskCounts counts) {
    this.database = new Database(source, counts);
    this.reads = new TaskReads(database);
    this.listing = new TaskListing(database, "task", TaskRows.BRIEF, Set.of(), TaskRows::task);
    this.intake = new TaskInserts(database, reads);
    this.outbox = new OutboxClaims(database);
    this.update = new ResultUpdates(database, reads);
    this.cancels = new CancelStatements(database, reads);
    this.logs = new AttemptLogs(database);
    this.retention = new Retention(database);
    this.groups = new GroupRows(database);
    this.groupLife = new GroupLifecycle(database, intake, retention);
  }

  @Override
  public UUID identity() {
    return database.write(
        () -> {
          database
              .sql("insert into store_identity (one, id) values (1, :id) on conflict do nothing")
              .param("id", UUID.randomUUID())
              .update();
          return database.sql("select id from store_identity").query(UUID.class).single();
        });
  }

  @Override
  public List<@Nullable Earlier> add(List<NewRow> rows) {
    return intake.add(rows);
  }

  @Override
  public Set<UUID> withdraw(Collection<UUID> ids) {
    return intake.withdraw(ids);
  }

  @Override
  public void accept(Collection<UUID> ids) {
    intake.accept(ids);
  }

  @Override
  public long countUnfinished() {
    return database.read(reads::countUnfinished);
  }

  @Override
  public List<Claim> claimDue(Instant now, Instant leaseUntil, int limit, Set<String> except) {
    releaseForgotten(now);
    return outbox.claimDue(now, leaseUntil, limit, except);
  }

  /** A failure to release groups does not delay other tasks. */
  private void releaseForgotten(Instant now) {
    try {
      groupLife.releaseForgotten(now);
    } catch (StoreUnavailableException e) {
      log.debug("Failed to release groups; retrying later", e);
    }
  }

  @Override
  public List<Claim> claimDueOf(String queue, Instant now, Instant leaseUntil, int limit) {
    return outbox.claimDueOf(queue, now, leaseUntil, limit);
  }

  @Override
  public List<Lease> renew(Collection<Lease> leases, Instant leaseUntil) {
    return outbox.renew(leases, leaseUntil);
  }

  @Override
  public void sent(Collection<Lease> leases, Instant now) {
    outbox.sent(leases, now);
  }

  @Override
  public void postpone(Collection<Lease> leases, Instant until) {
    outbox.postpone(leases, until);
  }

  @Override
  public List<Silent> silent(String queue, Instant before, int limit) {
    return database.read(() -> outbox.silent(queue, before, limit));
  }

  @Override
  public Set<UUID> republish(Collection<Silent> lost, Instant now) {
    return outbox.republish(lost, now);
  }

  @Override
  public Applied apply(List<TaskUpdate> updates, Instant now) {
    return update.apply(updates, now);
  }

  @Override
  public Optional<Cancelled> cancel(UUID id, Instant now) {
    return cancels.cancel(id, now);
  }

  @Override
  public List<Cancelled> cancelGroup(UUID group, Instant now) {
    return cancels.cancelGroup(group, now);
  }

  @Override
  public Optional<StoredTask> find(UUID id) {
    return database.read(() -> reads.find(id));
  }

  @Override
  public List<StoredTask> findAll(Collection<UUID> ids) {
    return database.read(() -> reads.findAll(ids));
  }

  @Override
  public Optional<Content> content(UUID id) {
    return database.read(() -> reads.content(id));
  }

  @Override
  public FoundTasks list(TaskQuery query) {
    return database.read(() -> listing.list(query));
  }

  @Override
  public Map<TaskState, Integer> counts(int limit) {
    return database.read(() -> listing.counts(limit));
  }

  @Override
  public List<Attempt> attempts(StoredTask task) {
    return database.read(() -> reads.attempts(task));
  }

  @Override
  public Optional<String> log(StoredTask task, int attempt) {
    return database.read(() -> logs.find(task, attempt));
  }

  @Override
  public void openGroup(UUID id, String task, String queue, int chunkSize, Instant now) {
    groupLife.open(id, task, queue, chunkSize, now);
  }

  @Override
  public @Nullable EarlierGroup sealGroup(
      UUID id,
      int items,
      @Nullable Idempotency idempotency,
      @Nullable NewRow follower,
      Instant now) {
    return groupLife.seal(id, items, idempotency, follower, now);
  }

  @Override
  public void dropGroup(UUID id) {
    groupLife.drop(id);
  }

  @Override
  public Optional<TaskGroup> findGroup(UUID id) {
    return database.read(() -> groups.find(id));
  }

  @Override
  public List<TaskGroup> listGroups(@Nullable UUID before, int limit) {
    return database.read(() -> groups.list(before, limit));
  }

  @Override
  public List<StoredTask> parts(UUID group, int from, int limit) {
    return database.read(() -> reads.parts(group, from, limit));
  }

  @Override
  public int prune(Instant finishedBefore, Instant openBefore, int limit) {
    return retention.prune(finishedBefore, openBefore, limit);
  }

  @Override
  public long finishedBytes() {
    return database.read(retention::finishedBytes);
  }

  @Override
  public Removed removeContents(long bytes, int limit) {
    return database.write(() -> retention.removeContents(bytes, limit));
  }

  @Override
  public Map<UUID, UUID> aliases(Collection<UUID> ids) {
    return database.read(() -> reads.aliases(ids));
  }
}
