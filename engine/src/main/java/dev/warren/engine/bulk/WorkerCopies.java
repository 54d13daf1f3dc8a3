package dev.warren.engine.bulk;

import dev.warren.Schedules;
import dev.warren.engine.bulk.BulkBatches.Effect;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.retention.BlobOwners;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.OrphanedBlobs.Orphan;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskRows;
import dev.warren.wire.TaskIds;
import dev.warren.wire.codec.BlobName;
import dev.warren.wire.step.FailedStep;
import dev.warren.wire.step.PlanFormat;
import dev.warren.wire.step.StepRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * What only workers can delete of erased tasks: blobs, and results of {@code once}. Stored tasks
 * {@link PlanFormat#ERASE} tell them, so that neither a crash nor an absent worker loses the order.
 * Thread-safe.
 */
record WorkerCopies(Database database) {
  private static final String LABEL = "warren.erasure";
  private static final int IDS_OF_A_TASK = 2_000;
  private static final int RETRIES = 5;

  private static final String TEXTS =
      Stream.of(
              "task_id as id, args || kwargs as content from task_content where task_id",
              "id, concat_ws('', result, on_failure) from task where id",
              "task_id, step_value from task_step where task_id",
              "task_id, concat_ws('', signal_value, declined_value) from task_signal where task_id",
              "task_id, output_value from task_output where task_id",
              "task_id, chunk from task_chunk where task_id")
          .collect(
              Collectors.joining(
                  " {in :ids} union all select ",
                  "select * from (select ",
                  " {in :ids}) as texts where content like :blob or content like :wrapped"));

  /** Returns the orders for tasks that still have their rows, and counts the blobs that stay. */
  List<NewRow> orders(
      List<StoredTask> tasks, List<MatchedItems> items, Instant now, Effect effect) {
    // These also own the blobs of items that stay, so their blobs are deleted by name.
    Set<UUID> spared =
        new HashSet<>(Families.groups(items.stream().map(MatchedItems::part).toList()));
    items.stream()
        .filter(some -> !some.isWholePart())
        .forEach(some -> spared.add(some.part().id()));
    List<UUID> ids = BulkBatches.ids(tasks);
    Set<UUID> owners = new HashSet<>(ids);
    owners.addAll(Families.groups(tasks));
    List<UUID> duplicates = // no row tells whether they had blobs
        database
            .sql("select id from task_alias where task_id {in :ids}", ids)
            .query(UUID.class)
            .list();
    owners.addAll(duplicates);
    Set<UUID> withBlobs = new HashSet<>();
    Set<BlobName> blobs = new HashSet<>();
    database
        .sql(TEXTS, ids.stream().filter(id -> !spared.contains(id)).toList())
        .param("blob", "%" + BlobName.PREFIX + "%")
        .param("wrapped", BlobOwners.LIKE_WRAPPED)
        .query(row -> {
          List<BlobName> mentioned = BlobName.mentionedIn(TaskRows.text(row, "content"));
          blobs.addAll(mentioned);
          if (mentioned.stream().anyMatch(blob -> !BlobName.isShareOwner(blob.storedTask()))) {
            withBlobs.add(TaskRows.uuid(row, "id"));
          }
        });
    items.forEach(some -> blobs.addAll(some.blobs()));
    List<StoredTask> ofWorkers = tasks.stream().filter(WorkerCopies::hasWorkers).toList();
    // A workflow has no worker, and its blobs are where those of its members are.
    boolean isInPlan =
        tasks.stream().anyMatch(task -> !hasWorkers(task) && withBlobs.contains(task.id()));
    effect.skip(
        Leftover.BLOB.reason(),
        blobs.stream()
            .filter(blob -> ofWorkers.isEmpty() || !owners.contains(blob.storedTask()))
            .count());

    owners.removeAll(spared);
    List<NewRow> orders = new ArrayList<>();
    ofWorkers.stream()
        .collect(Collectors.groupingBy(StoredTask::queue))
        .forEach((queue, its) -> {
          boolean hasBlobs =
              isInPlan || its.stream().anyMatch(task -> withBlobs.contains(task.id()));
          if (hasBlobs
              || !duplicates.isEmpty()
              || its.stream().anyMatch(WorkerCopies::hasContinued)) {
            SqlValues.slices(List.copyOf(owners), IDS_OF_A_TASK)
                .forEach(some -> orders.add(order(queue, now, some, List.of(), hasBlobs)));
          }
          List<String> names =
              items.stream()
                  .filter(some -> some.part().queue().equals(queue))
                  .flatMap(some -> some.blobs().stream())
                  .filter(blob -> spared.contains(blob.storedTask()))
                  .map(BlobName::text)
                  .toList();
          SqlValues.slices(names, IDS_OF_A_TASK)
              .forEach(some -> orders.add(order(queue, now, List.of(), List.of(), true, some)));
          SqlValues.slices(markers(its), IDS_OF_A_TASK)
              .forEach(some -> orders.add(order(queue, now, List.of(), some, false)));
        });
    return orders;
  }

  /** Returns the orders that delete these blobs. */
  static List<NewRow> orders(List<Orphan> orphans, Instant now) {
    return orphans.stream()
        .collect(
            Collectors.groupingBy(
                Orphan::queue, Collectors.mapping(Orphan::blob, Collectors.toList())))
        .entrySet()
        .stream()
        .map(queue -> order(queue.getKey(), now, List.of(), List.of(), true, queue.getValue()))
        .toList();
  }

  private static boolean hasWorkers(StoredTask task) {
    return !PlanFormat.is(task.task()) && !task.task().equals(Schedules.TASK);
  }

  /** Returns whether {@code continueAs} has deleted steps, which may have had blobs and markers. */
  private static boolean hasContinued(StoredTask task) {
    return task.steps().durable().round() > 0;
  }

  /**
   * The store does not know which tasks have {@code once}. All of those claim their runs, or are
   * parts.
   */
  private List<UUID> markers(List<StoredTask> tasks) {
    List<UUID> markers = new ArrayList<>();
    Map<UUID, UUID> scopes = new HashMap<>();
    for (StoredTask task : tasks) {
      if (task.steps().isDurable()) {
        scopes.put(task.id(), task.scope());
        if (hasContinued(task)) {
          markers.add(task.id()); // under it, the workers have listed the markers of earlier rounds
        }
      } else if (task.steps().isClaimed() || task.part() != null) {
        markers.add(task.id());
      }
    }
    database
        .sql(
            "select task_id, name, child_id, case when error_type is not null then step_value end as failure"
                + " from task_step where task_id {in :ids} and kind in ('STEP', 'ATTEMPT')",
            scopes.keySet())
        .query(row -> {
          markers.add(
              StepRecord.idempotencyKey(
                  TaskRows.present(scopes.get(TaskRows.uuid(row, "task_id"))),
                  TaskRows.text(row, "name")));
          // A renamed step has the marker of its first name.
          Stream.of(row.getString("child_id"), FailedStep.read(row.getString("failure")).marker())
              .filter(Objects::nonNull)
              .flatMap(marker -> Stream.ofNullable(TaskIds.parse(marker)))
              .forEach(markers::add);
        });
    return markers;
  }

  /**
   * @param args the owners of blobs, the markers, whether there are blobs, and optionally names of
   *     blobs. A worker that knows no names fails that order, which the report counts
   */
  private static NewRow order(String queue, Instant now, Object... args) {
    TaskOptions options =
        new TaskOptions(null, null, null, null, null, RETRIES)
            .with(draft -> draft.labels = new TreeMap<>(Map.of(LABEL, "true")));
    return NewRow.due(
        StoredTask.submitted(
            StoreIds.next(now.toEpochMilli()),
            PlanFormat.ERASE,
            queue,
            options,
            DatabaseTime.micros(now),
            null),
        JsonMapper.shared().writeValueAsString(args),
        "{}");
  }

  /** The orders of any erasure that workers have not carried out. */
  List<StoredTask> open() {
    return database
        .standalone(
            "select "
                + TaskRows.BRIEF
                + " from task where id in (select task_id from task_label where name = ?) and state <> 'SUCCEEDED' and retried_as is null")
        .param(LABEL)
        .query(TaskRows::task)
        .list();
  }
}
