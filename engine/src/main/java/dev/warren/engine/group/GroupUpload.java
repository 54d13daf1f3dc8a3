package dev.warren.engine.group;

import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.accept.TaskInserts.EarlierGroup;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.durable.GroupEnd;
import dev.warren.engine.durable.StepEnds;
import dev.warren.engine.durable.StepMachine;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.NotAcceptedException.Reason;
import dev.warren.engine.task.StepState;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.wire.Payloads;
import dev.warren.wire.step.PlanFormat;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A group whose items are arriving. Not thread-safe; blocks for the database.
 *
 * <ol>
 *   <li><b>I1</b> No part is published before {@link #seal} has committed; after that, every part
 *       will be (G1, G2).
 *   <li><b>I2</b> An unsealed group is removed by {@link #close}, or later by the retention.
 *   <li><b>I3</b> Memory does not grow with the number of items. It holds one part, and a batch of
 *       parts of at most {@value #BATCH_BYTES} bytes or one message.
 * </ol>
 */
public final class GroupUpload implements AutoCloseable {

  private static final int BATCH = 50;
  private static final int BATCH_BYTES = 1024 * 1024;
  private static final String NO_KWARGS = "{}";
  private static final Logger log = LoggerFactory.getLogger(GroupUpload.class);

  private final UUID id;
  private final int first;
  private final NewGroup group;
  private final Groups groups;
  private final JsonMapper json;
  private final Payloads payloads;
  private final Instant now;
  private final Chunker cutter;
  private final List<NewRow> batch = new ArrayList<>(BATCH);
  private Flow flow; // of the items that the cutter holds
  private int batchBytes;
  private int items;
  private int parts; // that are stored
  private boolean finished;

  /** Adds items to a group that is open, from the index {@code first} on. */
  GroupUpload(Groups groups, NewGroup group, UUID id, int first, Instant now) {
    this.id = id;
    this.first = first;
    this.items = first;
    this.group = group;
    this.flow = group.options().flow();
    this.groups = groups;
    this.json = groups.wire().mapper();
    this.payloads = groups.wire().payloads();
    this.now = now;
    this.cutter = new Chunker(group, groups.maxMessageBytes(), groups.wire(), this::store);
  }

  /** How many items have arrived, which is the index of the next one. */
  public int items() {
    return items;
  }

  /**
   * Adds the next item.
   *
   * @throws EncodingException if it is too large for a message
   * @throws NotAcceptedException if the store has no room for its part
   * @throws StoreUnavailableException if the database is unavailable
   */
  public void add(JsonNode item) {
    Flow its = group.ofItem().apply(group.star() ? item.valueStream().toList() : List.of(item));
    if (!its.equals(flow)) { // a part has one key and one cost
      cutter.end();
      flow = its;
    }
    cutter.add(json.writeValueAsString(payloads.cipher(id + " " + items).item(item, group.star())));
    items++;
  }

  /**
   * Accepts the group, whose items are complete.
   *
   * @param idempotency identifies a repeated request, or null
   * @return the accepted group, or the earlier one with this key
   * @throws NotAcceptedException if the key was used with another request
   * @throws StoreUnavailableException if the database is unavailable, and the group is not accepted
   * @throws OutcomeUnknownException if it is unknown whether the group is accepted
   */
  public Taken seal(@Nullable Idempotency idempotency) {
    storeRest();
    EarlierGroup earlier;
    try {
      earlier = groups.store().seal(id, items, idempotency, follower(), now);
    } catch (StoreUnavailableException e) {
      return e.isCertain() ? notTaken(e) : taken(e);
    }
    finished = true;
    if (earlier != null) {
      groups.capacity().added(-parts);
      return repeated(earlier, idempotency);
    }

    return accepted(sealed(), false);
  }

  /** Stores the items that have arrived. */
  void storeRest() {
    cutter.end();
    flush();
  }

  /** The workflow that waits for all parts; null if nothing follows the group. */
  private @Nullable NewRow follower() {
    GroupEnd end = group.end();
    if (end == null) {
      return null;
    }
    String names = json.createObjectNode().put(GroupEnd.GROUP, id.toString()).toString();
    TaskOptions options = group.options();
    ObjectNode headers =
        options.headers() == null
            ? json.createObjectNode()
            : (ObjectNode) json.readTree(options.headers());
    StoredTask task =
        StoredTask.submitted(
            GroupEnd.idFor(id),
            PlanFormat.WORKFLOW,
            group.queue(),
            options.inherited(headers.put(GroupEnd.GROUP, id.toString()).toString()),
            now,
            null);
    String stages = payloads.cipher(id.toString()).stages(end.stages()).toString();
    return parts == 0
        ? new NewRow(task, stages, names, now, true, null)
        : new NewRow(
            StepMachine.waiting(task, new StepState.Wait(null, null, null, parts), null),
            stages,
            names,
            null,
            true,
            null);
  }

  /** Removes the group if it is not sealed. */
  @Override
  public void close() {
    if (finished) {
      return;
    }
    finished = true;
    groups.capacity().added(-parts);
    try {
      groups.store().drop(id);
    } catch (RuntimeException e) {
      log.debug("Group {} was not accepted; the retention deletes it", id, e);
    }
  }

  // --- parts -----------------------------------------------------------------------------------

  private void store(Chunker.Part part) {
    GroupPart place = new GroupPart(id, first + part.first(), part.items(), 0, 0, 0, group.star());
    StoredTask task =
        StoredTask.submitted(
            StoreIds.nextPart(now.toEpochMilli()),
            group.task(),
            group.queue(),
            group.options().withFlow(flow),
            now,
            place);
    NewRow row = new NewRow(task, part.args(), NO_KWARGS, null, flow.equals(Flow.NONE), null);
    batch.add(group.end() == null ? row : StepEnds.childOf(GroupEnd.idFor(id), "", row));
    batchBytes += part.bytes();
    if (batch.size() >= BATCH || batchBytes >= BATCH_BYTES) {
      flush();
    }
  }

  private void flush() {
    if (batch.isEmpty()) {
      return;
    }
    groups.capacity().require(batch.size());
    try {
      groups.store().add(batch);
    } catch (StoreUnavailableException e) {
      notTaken(e); // whether or not these are stored, the group is not sealed
    }

    parts += batch.size();
    batch.clear();
    batchBytes = 0;
  }

  // --- outcomes --------------------------------------------------------------------------------

  private static Taken notTaken(StoreUnavailableException e) {
    throw new StoreUnavailableException("the group is not accepted: " + e.getMessage(), e, true);
  }

  /**
   * It is unknown whether the group was sealed. Only an unsealed group can be dropped, so a group
   * that still exists after that is sealed.
   */
  private Taken taken(StoreUnavailableException unknown) {
    try {
      groups.store().drop(id);
      boolean isSealed = groups.queries().findGroup(id).isPresent();
      finished = true;
      if (isSealed) {

        return accepted(sealed(), false);
      }
      groups.capacity().added(-parts);
    } catch (StoreUnavailableException e) {
      finished = true; // it may be sealed, so close() must not drop it
      throw new OutcomeUnknownException(id.toString(), e);
    }
    return notTaken(unknown);
  }

  private Taken repeated(EarlierGroup earlier, @Nullable Idempotency idempotency) {
    if (idempotency != null
        && !earlier.fingerprint().equals(Earlier.DUPLICATE)
        && !earlier.fingerprint().equals(idempotency.fingerprint())) {
      throw new NotAcceptedException(
          Reason.IDEMPOTENCY_MISMATCH, "this Idempotency-Key was used with another request");
    }
    TaskGroup group =
        groups
            .queries()
            .findGroup(earlier.id())
            .orElseThrow(() ->
                new NotAcceptedException(
                    Reason.IN_PROGRESS,
                    "the group of this Idempotency-Key is being deleted; try again"));
    return accepted(group, true);
  }

  /** The group as the store has it now, without a query. */
  private TaskGroup sealed() {
    boolean isLater = group.options().eta() != null && group.options().eta().isAfter(now);
    TaskState state = isLater ? TaskState.SCHEDULED : TaskState.QUEUED;
    return new TaskGroup(
        id,
        group.task(),
        group.queue(),
        items,
        group.chunkSize(),
        0,
        0,
        0,
        parts == 0 ? Map.of() : Map.of(state, parts),
        now,
        parts == 0 ? now : null);
  }

  /**
   * An accepted group.
   *
   * @param repeated whether an earlier request with the same idempotency key had submitted it
   * @param follower the workflow that waits for it, or null
   */
  public record Taken(TaskGroup group, boolean repeated, @Nullable UUID follower) {}

  private Taken accepted(TaskGroup sealed, boolean repeated) {
    return new Taken(sealed, repeated, group.end() == null ? null : GroupEnd.idFor(sealed.id()));
  }
}
