package dev.warren.engine.group;

import dev.warren.engine.accept.TaskInserts;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.accept.TaskInserts.EarlierGroup;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.flow.TurnRequests;
import dev.warren.engine.flow.TurnRequests.Kind;
import dev.warren.engine.flow.TurnRequests.Request;
import dev.warren.engine.flow.UniqueKeys;
import dev.warren.engine.retention.Retention;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.CallerContext;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.GroupRows;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskOutcome;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.task.TaskRows;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, seals, releases and drops groups. A group may have 100,000 parts, so each step works in
 * batches, and any producer can complete it.
 *
 * <ol>
 *   <li><b>I1</b> One statement accepts a group: OPEN → SEALED. Then its parts are put into the
 *       outbox, by the producer that sealed it or, if that one died, by any other.
 *   <li><b>I2</b> No part of a group is in the outbox before the group is SEALED.
 *   <li><b>I3</b> A DROPPED group is invisible, and its parts are in no outbox. Pruning removes
 *       them.
 * </ol>
 */
public record GroupLifecycle(
    Database database, AfterCommit after, TaskInserts intake, Retention retention) {

  private static final Logger log = LoggerFactory.getLogger(GroupLifecycle.class);

  private static final int RELEASED_AT_ONCE = 500; // on H2, other writers wait meanwhile
  private static final String NOT_OPEN =
      "the store has given up the map, because no item came for an hour; none of it runs";

  /** A running producer puts the parts of a group into the outbox in less time. */
  private static final Duration SEALER_IS_DEAD = Duration.ofSeconds(3);

  /** A part with flow control may stay parked, so it is accepted only by its release. */
  private static final String UNRELEASED =
      "group_id = :group and {filter publish_at is null and heard_at is null"
          + " and state in ('SCHEDULED', 'QUEUED') and (flow is null or accepted = false)}";

  /** Opens a group. Its parts are added with {@link #add}, and wait until the group is sealed. */
  public void open(UUID id, String task, String queue, int chunkSize, Instant now) {
    database
        .standalone(
            "insert into task_group (id, task, queue, stage, items, chunk_size, submitted_at)"
                + " values (:id, :task, :queue, 'OPEN', 0, :chunkSize, :now) {ifAbsent id}")
        .param("id", id)
        .param("task", task)
        .param("queue", queue)
        .param("chunkSize", chunkSize)
        .param("now", SqlValues.time(now))
        .update();
  }

  /**
   * Accepts a group with all its parts, which are published from now on.
   *
   * @param follower the task that waits for the group, or null
   * @return the earlier group with this key, in which case this group is removed; null if this
   *     group is sealed
   * @throws NotAcceptedException if a group of another context holds its unique key
   */
  public @Nullable EarlierGroup seal(
      UUID id, int items, @Nullable Idempotency key, @Nullable NewRow follower, Instant now) {
    EarlierGroup earlier =
        database.write(() -> {
          EarlierGroup known = key == null ? null : intake.claim(key, id);
          known = known == null ? duplicated(id) : known;
          if (known == null) {
            int sealed =
                database
                    .sql(
                        "update task_group {index primary} set stage = 'SEALED', items = :items,"
                            + " submitted_at = :now where id = :id and stage = 'OPEN'")
                    .param("items", items)
                    .param("now", SqlValues.time(now))
                    .param("id", id)
                    .update();
            if (sealed == 0) {
              throw new IllegalStateException("group " + id + " is not open");
            }
            if (follower != null) {
              intake.insert(List.of(follower));
            }
          }
          return known;
        });
    if (earlier == null) {
      releaseSealed(id, now);
    } else {
      drop(id);
    }
    return earlier;
  }

  private @Nullable EarlierGroup duplicated(UUID id) {
    UUID holder = new UniqueKeys(database, new TaskReads(database)).earlierGroup(id);
    return holder == null ? null : new EarlierGroup(Earlier.DUPLICATE, holder);
  }

  /** The group is accepted, even if this fails. */
  private void releaseSealed(UUID id, Instant now) {
    try {
      release(id, now);
    } catch (StoreUnavailableException e) {
      log.warn("Failed to release group {}; retrying later", id, e);
    }
  }

  /** Runs what adds the parts of a page in one transaction, unless the group has them. */
  void addPage(UUID id, NewGroup group, int first, int count, Instant now, Runnable adding) {
    database.write(() -> {
      if (first == 0) {
        open(id, group.task(), group.queue(), group.chunkSize(), now);
      }
      Integer stored = openItems(id);
      if (stored == null || stored < first) {
        throw new IllegalArgumentException(NOT_OPEN);
      }
      if (stored == first) {
        database
            .sql("update task_group {index primary} set items = ?, submitted_at = ? where id = ?")
            .params(Math.addExact(first, count), SqlValues.time(now), id)
            .update();
        adding.run();
      }
    });
  }

  /**
   * Locks an open group, and returns how many items its pages have added; null if there is none.
   */
  private @Nullable Integer openItems(UUID id) {
    return database
        .sql(
            "select items from task_group {index primary} where id = ? and stage = 'OPEN' for update")
        .param(id)
        .query((row, index) -> row.getInt(1))
        .optional()
        .orElse(null);
  }

  /**
   * As {@link #seal}, for a group of pages. May be repeated.
   *
   * @return the id of the group that runs: this one, or the earlier one with its key
   * @throws IllegalArgumentException if the store lacks some of its items
   */
  public UUID sealPages(UUID id, int items, @Nullable Idempotency key, Instant now) {
    Integer stored = database.<@Nullable Integer>write(() -> openItems(id));
    if (stored != null && stored == items) {
      try {
        EarlierGroup earlier = seal(id, items, key, null, now);
        return earlier == null
            ? id
            : Optional.ofNullable(key).flatMap(this::holder).orElse(earlier.id());
      } catch (NotAcceptedException e) {
        drop(id);
        throw e;
      }
    }
    return Optional.ofNullable(key)
        .flatMap(this::holder)
        .or(() -> database.read(() -> new GroupRows(database).find(id)).map(TaskGroup::id))
        .orElseThrow(() -> new IllegalArgumentException(NOT_OPEN));
  }

  /**
   * Returns the group that has a key.
   *
   * @throws NotAcceptedException if that group is of another call, or has other items
   */
  public Optional<UUID> holder(Idempotency key) {
    return database
        .standalone("select task_id, fingerprint, context from idempotency where request_key = ?")
        .param(key.key())
        .query((row, index) -> {
          UUID map = TaskRows.uuid(row, "task_id");
          if (key.hasOtherContext(row.getString("context"))
              || key.hasOtherArguments(TaskRows.text(row, "fingerprint"))) {
            throw new NotAcceptedException(
                NotAcceptedException.Reason.IDEMPOTENCY_MISMATCH,
                "its idempotency key is that of a map with other arguments, or else "
                    + CallerContext.refusal("key"));
          }
          if (key.hasOtherItems(TaskRows.text(row, "fingerprint"))) {
            throw new NotAcceptedException(
                NotAcceptedException.Reason.IDEMPOTENCY_MISMATCH,
                "its idempotency key is that of map %s, which has other items; give these a key of their own, or get that map with findMap"
                    .formatted(map));
          }
          return map;
        })
        .optional();
  }

  /** Adds parts to an open group. */
  public void add(List<NewRow> parts) {
    database.write(() -> intake.addNow(parts));
  }

  /** Releases groups that were sealed by a producer that died. */
  public void releaseForgotten(Instant now) {
    if (database.idle().isIdle()) {
      return;
    }
    List<UUID> sealed =
        database
            .standalone(
                "select id from task_group where stage = 'SEALED'" + " and submitted_at < :before")
            .param("before", SqlValues.time(now.minus(SEALER_IS_DEAD)))
            .query(UUID.class)
            .list();
    sealed.forEach(id -> release(id, now));
  }

  private void release(UUID group, Instant now) {
    for (int next = 0; next >= 0; ) {
      int from = next;
      next = database.write(() -> releaseSome(group, from, now));
    }
    database
        .standalone(
            "update task_group {index primary} set stage = 'RELEASED' where id = :group"
                + " and stage = 'SEALED' and not exists (select 1 from task where "
                + UNRELEASED
                + ")")
        .param("group", group)
        .update();
  }

  /** Releases the next parts from an item on. Returns where to go on, or -1 if none was left. */
  private int releaseSome(UUID group, int from, Instant now) {
    List<UUID> inTurn = new ArrayList<>();
    List<UUID> parts =
        database
            .sql(
                "select id, flow from task {onlyIndex task_part} where "
                    + UNRELEASED
                    + " and first_item >= :from {indexOrder first_item} limit :limit for update")
            .param("group", group)
            .param("from", from)
            .param("limit", RELEASED_AT_ONCE)
            .query((row, index) -> {
              UUID id = TaskRows.uuid(row, "id");
              if (Flow.read(row.getString("flow")).takesTurns()) {
                inTurn.add(id);
              }
              return id;
            })
            .list();
    if (parts.isEmpty()) {
      return -1;
    }
    after.count(new TaskReads(database).counted(parts, TaskOutcome.SUBMITTED));
    after.wakeRelay();
    StoredTask last = new TaskReads(database).find(parts.get(parts.size() - 1)).orElseThrow();
    int next = Objects.requireNonNull(last.part()).first() + 1;
    if (!inTurn.isEmpty()) {
      TurnRequests.add(
          database, after, inTurn.stream().map(part -> Request.of(part, Kind.TURN, null)).toList());
      database
          .sql("update task {index primary} set accepted = true where id {in :ids}")
          .param("ids", SqlValues.ids(inTurn))
          .update();
    }
    database
        .sql(
            "update task {index primary} set publish_at = greatest(coalesce(due_at, :now), :now), accepted = true"
                + " where id {in :ids}")
        .param("now", SqlValues.time(now))
        .param("ids", SqlValues.ids(parts.stream().filter(part -> !inTurn.contains(part)).toList()))
        .update();
    return next;
  }

  /**
   * Marks the parts of a group that have not succeeded as run again, by the first part of another.
   */
  public void markRetried(UUID source, UUID retry) {
    database
        .standalone(
"""
update task {index task_part} set retried_as = (select id from
                (select id from task where group_id = :retry and first_item = 0 limit 1) first_part)
where group_id = :source and state <> 'SUCCEEDED' and retried_as is null
""")
        .param("retry", retry)
        .param("source", source)
        .update();
  }

  /** Removes an open group. Pruning removes what remains. */
  public void drop(UUID group) {
    int dropped =
        database
            .standalone(
                "update task_group {index primary} set stage = 'DROPPED'"
                    + " where id = :id and stage = 'OPEN'")
            .param("id", group)
            .update();
    if (dropped > 0) {
      retention.removeGroup(group);
    }
  }
}
