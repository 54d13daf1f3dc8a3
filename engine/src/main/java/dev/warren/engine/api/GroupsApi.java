package dev.warren.engine.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.WarrenException.EncodingException;
import dev.warren.engine.accept.OptionsBody;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.group.GroupItems;
import dev.warren.engine.group.GroupLifecycle;
import dev.warren.engine.group.GroupUpload;
import dev.warren.engine.group.Groups;
import dev.warren.engine.group.NewGroup;
import dev.warren.engine.request.ErrorDetail;
import dev.warren.engine.request.FieldErrors;
import dev.warren.engine.result.Cancellations;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskGroup;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskOrigin;
import dev.warren.wire.MapVerb;
import dev.warren.wire.OptionRules;
import dev.warren.wire.RefusalException;
import dev.warren.wire.RefusalException.Refusal;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.AdditionalPropertiesValue;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Accepts, reads and cancels groups. A stored map is a group that a client uploads page by page.
 */
public record GroupsApi(
    GroupHeads heads,
    Groups groups,
    GroupLifecycle lifecycle,
    QueryStore store,
    Cancellations cancellations,
    Clock clock) {

  /** The most items of a group that comes in one piece. */
  public static final int MAX_ITEMS = 100_000;

  private static final int ITEMS_AT_ONCE = 100;
  private static final int MAX_PARTS_AT_ONCE = 32;

  /** The members of a posted group that precede its items. */
  @Schema(
      name = "NewGroupHead",
      description = "the first line; each further line is an item",
      additionalProperties = AdditionalPropertiesValue.FALSE)
  @SuppressWarnings("MultipleNullnessAnnotations") // a refused body is bound too, without its task
  public record GroupHeadBody(
      @NotNull(message = "is required, before the items")
          @Pattern(regexp = OptionRules.NAME)
          @ErrorDetail(OptionRules.NAME_RULE)
          @Schema(example = "text.word_count")
          @Nullable String task,
      @Nullable JsonNode queue,
      @Nullable OptionsBody options,
      @Schema(description = "true: each item is a list of arguments. Default: false") boolean star,
      @Min(1)
          @Max(NewGroup.MAX_CHUNK)
          @ErrorDetail("must be an integer from 1 to " + NewGroup.MAX_CHUNK)
          @Schema(description = "items in one message. Default: " + NewGroup.DEFAULT_CHUNK)
          @Nullable Integer chunkSize,
      @Schema(
              description =
                  "a task that runs if all items succeed; the list of their results is its first argument")
          @Nullable JsonNode then,
      @Schema(description = "as then, without the results") @Nullable JsonNode thenOnly,
      @Schema(description = "a task that runs when all items have ended, if one has failed")
          @Nullable JsonNode onFailure) {

    /** A whole group, for the API's document. */
    @Schema(
        name = "NewGroup",
        description = "items must be the last field",
        additionalProperties = AdditionalPropertiesValue.FALSE)
    public record WithItems(
        @JsonUnwrapped GroupHeadBody head, @NotNull @Size(max = MAX_ITEMS) List<Object> items) {}
  }

  /** Adds what is wrong with a {@link GroupHeadBody} to the errors. Never blocks. */
  public void check(JsonNode head, FieldErrors errors) {
    heads.read(head, errors);
  }

  /**
   * Opens a group with a {@link GroupHeadBody}. The caller adds the items, and seals or closes it.
   */
  public GroupUpload open(JsonNode head) {
    return groups.open(read(head));
  }

  private NewGroup read(JsonNode head) {
    FieldErrors errors = new FieldErrors();
    NewGroup group = heads.read(head, errors);
    errors.raise();
    return group;
  }

  /**
   * Adds a page of items to a map, and opens it with the first. Returns its chunk size.
   *
   * @param trace the caller's, or null
   * @param first the index of the page's first item
   */
  public int addPage(
      UUID id, JsonNode head, @Nullable String trace, int first, List<JsonNode> items) {
    NewGroup group = read(head).tracedBy(trace).fromJava();
    add(id, group, first, items);
    return group.chunkSize();
  }

  private void add(UUID id, NewGroup group, int first, List<JsonNode> items) {
    if (group.star() && !items.stream().allMatch(JsonNode::isArray)) {
      throw new IllegalArgumentException("each item must be a list of arguments");
    }
    try {
      groups.add(id, group, first, items);
    } catch (NotAcceptedException e) {
      throw new IllegalArgumentException(
          e.getMessage() + "; each chunk of a map counts, so give a larger chunk size", e);
    } catch (EncodingException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /**
   * How far the retry of a group is.
   *
   * @param items how many the new group has now
   * @param next the index in the source at which to go on
   * @param id the group that runs the items, which may be an earlier one; null until all are copied
   */
  public record RetryProgress(int items, int next, @Nullable UUID id) {
    static final RetryProgress START = new RetryProgress(0, 0, null);
  }

  /**
   * Copies the next page of a finished group's failed items, and lets them run after the last page.
   * May be repeated. A group is retried once.
   *
   * @param mayBeEmpty whether a group without such items gets an empty retry, and no refusal
   */
  public RetryProgress retryNextPage(
      TaskGroup source, UUID id, RetryProgress at, boolean mayBeEmpty) {
    if (!source.isFinished()) {
      throw new RefusalException(
          Refusal.NOT_TERMINAL, "the group has not finished; await or cancel it first");
    }
    Idempotency key = Idempotency.ofMap(MapVerb.keyOfRetry(source.id().toString()));
    UUID retry = holder(key).orElse(null);
    if (retry == null) {
      GroupItems.Page<JsonNode> page = copyFailed(source, at.next(), id, at.items());
      int items = at.items() + page.items().size();
      if (!page.isLast()) {
        return new RetryProgress(items, page.next(), null);
      }
      if (items == 0 && !mayBeEmpty) {
        lifecycle.drop(id);
        throw new RefusalException(
            Refusal.ALREADY_RETRIED, "each item has succeeded, has run again, or is erased");
      }
      retry = seal(id, items, key);
    } else {
      lifecycle.drop(id); // another caller may have overtaken this one
    }
    markRetried(source.id(), retry);
    return new RetryProgress(at.items(), at.next(), retry);
  }

  private GroupItems.Page<JsonNode> copyFailed(TaskGroup source, int from, UUID id, int first) {
    GroupItems.Failed found = new GroupItems(store).failed(source.id(), from);
    StoredTask part = found.part();
    TaskOptions options =
        part == null ? TaskOptions.NONE : Resubmission.untimed(part.options(), TaskOrigin.CALL);
    NewGroup group =
        new NewGroup(
            source.task(),
            source.queue(),
            options,
            part != null && Objects.requireNonNull(part.part()).star(),
            source.chunkSize(),
            null,
            heads.ofItems(source.task(), options));
    add(id, group, first, found.page().items());
    return found.page();
  }

  /**
   * The group that runs the failed items of another again.
   *
   * @param isEarlier whether an earlier request has made it
   */
  public record Retry(TaskGroup group, boolean isEarlier) {}

  /** Runs the items of a finished group again that have no result, in one call. */
  public Retry retryFailed(TaskGroup source) {
    UUID id = StoreIds.next(clock.millis());
    RetryProgress at = RetryProgress.START;
    try {
      while (at.id() == null) {
        at = retryNextPage(source, id, at, false);
      }
      return new Retry(find(at.id()).orElseThrow(), !at.id().equals(id));
    } catch (IllegalArgumentException e) {
      lifecycle.drop(id);
      if (e.getCause() instanceof NotAcceptedException full) {
        throw full;
      }
      throw new RefusalException(Refusal.ARGUMENTS_REMOVED, String.valueOf(e.getMessage()));
    }
  }

  /** Records that a group runs the failed items of another, whose failures are then not open. */
  private void markRetried(UUID source, UUID retry) {
    // The failure of a strict item stops its key until that item is retried or skipped.
    if (store.parts(source, 0, 1).stream()
        .noneMatch(part -> part.options().flow().order() == Flow.Order.STRICT)) {
      lifecycle.markRetried(source, retry);
    }
  }

  /** Lets a map run. Returns its id, or that of an earlier map with the key. */
  public UUID seal(UUID id, int items, @Nullable Idempotency key) {
    return lifecycle.sealPages(id, items, key, DatabaseTime.micros(clock.instant()));
  }

  /** Returns the map that has a key. */
  public Optional<UUID> holder(Idempotency key) {
    return lifecycle.holder(key);
  }

  public Optional<TaskGroup> find(UUID id) {
    return store.findGroup(id);
  }

  /**
   * Groups, the newest first.
   *
   * @param next the cursor of the next page; null if this is the last one
   */
  public record Page(List<TaskGroup> groups, @Nullable String next) {}

  public Page list(@Nullable String cursor, int size) {
    Cursor.Page<TaskGroup> page =
        Cursor.page(store.listGroups(Cursor.read(cursor), size + 1), size, TaskGroup::id);
    return new Page(page.entries(), page.next());
  }

  /**
   * The outcome of one item of a group.
   *
   * @param index the index of the item in the group
   * @param isDone whether the outcome is final
   * @param json the item as callers see it: {@code {"index": 0, "state": "SUCCEEDED", "result":
   *     …}}, or with {@code error} instead of a result; values are as the worker sent them
   */
  public record Item(int index, boolean isDone, String json) {}

  /** Returns about 100 items in their order, beginning with the part that has an index. */
  public List<Item> items(TaskGroup group, int from) {
    int parts = Math.max(1, Math.min(MAX_PARTS_AT_ONCE, ITEMS_AT_ONCE / group.chunkSize()));
    return store.parts(group.id(), from, parts).stream()
        .flatMap(part -> PartItems.of(part).stream())
        .toList();
  }

  /** Returns outcomes as workers have sent them, for a client that decodes them. */
  public GroupItems.Page<String> outcomes(UUID id, int from) {
    return new GroupItems(store).outcomes(id, from);
  }

  /**
   * Revokes the parts that have not started, and asks workers to stop the others. Returns how many
   * they are.
   */
  public long cancel(ApiCaller by, TaskGroup group) {
    long changed =
        group.isFinished()
            ? 0
            : cancellations.cancelGroup(group.id()).stream()
                .filter(part -> part.ended() || part.requested())
                .count();
    if (changed > 0) {
      by.changed("group.cancel", group.id(), "", changed);
    }
    return changed;
  }
}
