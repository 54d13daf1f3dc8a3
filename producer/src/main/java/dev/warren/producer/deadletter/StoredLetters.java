package dev.warren.producer.deadletter;

import dev.warren.engine.bulk.BulkOperations;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.durable.Retries;
import dev.warren.engine.search.QueryStore;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskState;
import dev.warren.rabbit.deadletter.DeadLetter;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import dev.warren.wire.step.Life;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * The dead letters of stored tasks that have finished. Such a task runs again only as its retry, so
 * it does so once, and the store has the outcome. Thread-safe; blocks for the database.
 */
@Component
record StoredLetters(
    QueryStore store, BulkOperations operations, Retries retries, WireFormat wire) {

  /** What the requeue of a dead letter has to do with its message. */
  enum Fate {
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
  record Verdict(Fate fate, String reason) {}

  /**
   * Retries the task of a message, if it may.
   *
   * @param changed a message with another call, or null
   */
  Verdict retry(WireMessage letter, @Nullable WireMessage changed) {
    StoredTask task = finishedTask(letter);
    if (task == null) {
      return new Verdict(Fate.PUBLISH, "");
    }
    if (task.state() == TaskState.SUCCEEDED) {
      return new Verdict(Fate.OUTDATED, "succeeded");
    }
    String skipped =
        operations.retryOnce(task, (earlier, content) -> retries.row(earlier, request(changed)));
    if (skipped == null) {
      return new Verdict(Fate.RETRIED, "");
    }
    return new Verdict(
        switch (skipped) {
          case BulkOperations.RETRIED -> Fate.OUTDATED;
          case BulkOperations.WITHOUT_ARGUMENTS -> Fate.PUBLISH;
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
        .filter(
            task ->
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
  static final class Many {
    private final StoredLetters letters;
    private final Set<String> settled = new HashSet<>();
    final Map<String, Integer> skipped = new TreeMap<>();
    int outdated;

    Many(StoredLetters letters) {
      this.letters = letters;
    }

    /**
     * Retries the task of a message, if it may. Returns whether the message is to leave its queue.
     */
    boolean take(DeadLetter letter) {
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

    boolean needsCopy(DeadLetter letter) {
      return !settled.contains(letter.key());
    }
  }
}
