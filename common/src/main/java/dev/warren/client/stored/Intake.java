package dev.warren.client.stored;

import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.WarrenException;
import dev.warren.schedule.Hash;
import dev.warren.wire.IntakeFormat;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The two halves of {@link StoredTasks#enqueue}, for an outbox that keeps a task between them. */
public interface Intake {

  /**
   * A call as it travels to the engine.
   *
   * @param bytes a line of JSON, see {@link IntakeFormat}; not copied
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Entry(UUID id, byte[] bytes) {

    /** Stands for the queue and key within which this entry keeps its order; null for none. */
    public @Nullable UUID order() {
      if (!new String(bytes, StandardCharsets.ISO_8859_1).contains("\"inOrder\"")) {
        return null;
      }
      JsonNode call = JsonMapper.shared().readTree(bytes);
      return call.path("options").has("inOrder")
          ? Hash.uuid(call.path("queue") + " " + call.at("/options/key"))
          : null;
    }
  }

  /** Returns the intake behind the stored tasks of a {@link dev.warren.Warren}. */
  static Intake of(StoredTasks tasks) {
    if (tasks.atOnce() instanceof Intake intake) {
      return intake;
    }
    throw new IllegalArgumentException(
        tasks.getClass().getName() + " has no intake; use Warren.stored()");
  }

  /**
   * Checks a call and writes it, without the broker.
   *
   * @throws WarrenException.EncodingException if the arguments are not JSON, or too large
   * @throws IllegalArgumentException if the call has callbacks
   */
  Entry write(TaskCall<?> call);

  /**
   * Sends an entry. Never blocks. A call that the engine refuses becomes a failed task.
   *
   * @return completes when the store or the broker has the task, on a thread that must not be
   *     blocked. After a failure, sending the entry again is harmless
   */
  CompletableFuture<Void> send(Entry entry);
}
