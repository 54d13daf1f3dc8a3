package dev.warren.engine.runtime;

import dev.warren.engine.db.Database;
import dev.warren.engine.history.AttemptLogs;
import dev.warren.engine.search.FoundTasks;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.search.TaskListing;
import dev.warren.engine.search.TaskQuery;
import dev.warren.engine.search.TaskWalk;
import dev.warren.engine.task.Attempt;
import dev.warren.engine.task.Content;
import dev.warren.engine.task.GroupRows;
import dev.warren.engine.task.Identity;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads tasks and groups from the store. Thread-safe. */
public final class TaskQueries implements QueryStore {
  private final Database database;
  private final TaskReads reads;
  private final Identity identity;
  private final TaskListing listing;
  private final AttemptLogs logs;
  private final GroupRows groups;

  public TaskQueries(Database database) {
    this.database = database;
    this.reads = new TaskReads(database);
    this.identity = new Identity(database);
    this.listing = new TaskListing(new TaskWalk(database));
    this.logs = new AttemptLogs(database);
    this.groups = new GroupRows(database);
  }

  @Override
  public Optional<StoredTask> find(UUID id) {
    return database.read(() -> reads.find(id).or(() -> reads.find(identity.own(id))));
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
  public boolean isRetried(UUID id) {
    return database.read(() -> !identity.retries(List.of(id)).isEmpty());
  }

  @Override
  public boolean isCancelRequested(UUID id) {
    return database.read(() -> reads.isCancelRequested(id).orElse(false));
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
  public Map<UUID, UUID> aliases(Collection<UUID> ids) {
    return database.read(() -> identity.aliases(ids));
  }
}
