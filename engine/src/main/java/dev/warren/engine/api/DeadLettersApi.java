package dev.warren.engine.api;

import dev.warren.engine.bulk.BulkOperations;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.durable.Retries;
import dev.warren.engine.durable.RetryRows;
import dev.warren.engine.search.KnownSecrets;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.transport.DeadLetter;
import dev.warren.wire.SecretCalls;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.Life;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The dead letters of stored tasks that have finished. Such a task runs again only as its retry, so
 * it does so once, and the store has the outcome. Thread-safe; blocks for the database.
 */
@Import(ChangedCall.class)
public record DeadLettersApi(
    ChangedCall changes,
    KnownSecrets known,
    QueryStore store,
    BulkOperations operations,
    Retries retries,
    WireFormat wire) {

  /** What the requeue of a dead letter has to do with its message. */
  public enum Fate {
    /** Publish it, because the store cannot run it again. */
    PUBLISH,
    /** Remove it: a retry runs in its place. */
    RETRIED,
    /** Remove it: its task had run again already, or has succeeded. */
    OUTDATED,
    /** Leave it. */
    SKIPPED
  }

  /**
   * A fate.
   *
   * @param reason why no retry runs, as in a bulk operation; else empty
   */
  public record Verdict(Fate fate, String reason) {}

  /** The members that replace those of the dead letter's call. The result is bound as a task. */
  public record CallBody(
      @Nullable String task,
      @Nullable List<JsonNode> args,
      @Nullable Map<String, JsonNode> kwargs) {}

  /** Returns where the calls in dead letters have secrets. */
  public SecretCalls secrets() {
    return known.calls();
  }

  /** Returns a message with the call of a {@link CallBody}, and all else as it was. */
  public WireMessage change(WireMessage letter, JsonNode change) {
    return changes.of(letter, change, secrets());
  }

  /**
   * Retries the task of a message, if it may.
   *
   * @param changed a message with another call, or null
   */
  public Verdict retry(WireMessage letter, @Nullable WireMessage changed) {
    StoredTask task = finishedTask(letter);
    if (task == null) {
      return new Verdict(Fate.PUBLISH, "");
    }
    if (task.state() == TaskState.SUCCEEDED) {
      return new Verdict(Fate.OUTDATED, "succeeded");
    }
    String skipped =
        operations.retryOnce(
            task,
            (earlier, content) -> retries.row(earlier, Optional.of(content), request(changed)));
    if (skipped == null) {
      return new Verdict(Fate.RETRIED, "");
    }
    return new Verdict(
        switch (skipped) {
          case RetryRows.RETRIED -> Fate.OUTDATED;
          case RetryRows.WITHOUT_ARGUMENTS -> Fate.PUBLISH;
          default -> Fate.SKIPPED;
        },
        skipped);
  }

  /** The messages of direct tasks need no database. Most parts of a group have no retry. */
  private @Nullable StoredTask finishedTask(WireMessage letter) {
    UUID id = TaskIds.parse(String.valueOf(WireFormat.taskId(letter)));
    if (id == null || !String.valueOf(letter.replyTo()).startsWith(WireFormat.STORE_REPLIES)) {
      return null;
    }
    return store
        .find(id)
        .filter(task ->
            task.state() == TaskState.SUCCEEDED
                || task.isFailedStrictItem()
                || (task.state().isFinished() && task.part() == null))
        .filter(task -> task.hasLife(Life.of(letter.headers())))
        .orElse(null);
  }

  private Retries.Request request(@Nullable WireMessage changed) {
    ObjectNode change = null;
    if (changed != null) {
      TaskMessage call = Objects.requireNonNull(wire.readTask(changed).value());
      change =
          wire.mapper()
              .valueToTree(
                  Map.of("task", call.task(), "args", call.args(), "kwargs", call.kwargs()));
    }
    return new Retries.Request(null, change, null, null, true);
  }

  /** One requeue of many messages. Not thread-safe. */
  public static final class Many {
    private final DeadLettersApi letters;
    private final Set<String> settled = new HashSet<>();
    private final Map<String, Integer> skipped = new TreeMap<>();
    private int outdated;

    public Many(DeadLettersApi letters) {
      this.letters = letters;
    }

    /**
     * Retries the task of a message, if it may. Returns whether the message is to leave its queue.
     */
    public boolean take(DeadLetter letter) {
      Verdict verdict = verdict(letter);
      switch (verdict.fate) {
        case PUBLISH -> {}
        case RETRIED, OUTDATED -> settled.add(letter.key());
        case SKIPPED -> skipped.merge(verdict.reason, 1, Integer::sum);
      }
      outdated += verdict.fate == Fate.OUTDATED ? 1 : 0;
      return verdict.fate != Fate.SKIPPED;
    }

    private Verdict verdict(DeadLetter letter) {
      try {
        return letters.retry(letter.message(), null);
      } catch (StoreUnavailableException e) {
        return new Verdict(Fate.SKIPPED, "db-unavailable");
      }
    }

    /** Returns how many messages stay, by the reason. */
    public Map<String, Integer> skipped() {
      return skipped;
    }

    public int outdated() {
      return outdated;
    }

    public boolean needsCopy(DeadLetter letter) {
      return !settled.contains(letter.key());
    }
  }
}
