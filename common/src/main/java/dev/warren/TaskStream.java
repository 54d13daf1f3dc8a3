package dev.warren;

import java.util.regex.Pattern;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * The name of a stream that a stored task appends to, and the type of its chunks. The task and its
 * readers share this constant. Immutable.
 *
 * <pre>{@code
 * static final TaskStream<String> ANSWER = TaskStream.of("answer", String.class);
 * }</pre>
 *
 * <ul>
 *   <li>A worker sends chunks together, about every 50 ms. The store has them before their step is
 *       recorded, before a {@code once} transaction commits, and before the task ends. A worker
 *       that dies loses those that it has not sent.
 *   <li>A task that publishes or appends needs an engine. If none answers for 30 s, the task runs
 *       again later.
 *   <li>In a direct task, an item of a group or the replacement of a task, {@code publish} and
 *       {@code append} throw {@code DoNotRetry}.
 *   <li>REST and console hide {@code @Secret} components, and each value or chunk that quotes a
 *       whole secret of the task. They cannot detect a secret that is split over chunks. With
 *       encryption, they show envelopes.
 *   <li>With several engines, a reader may get a chunk half a second later. Each engine serves up
 *       to {@code warren.producer.max-waiters} readers.
 *   <li>Values and streams count towards {@code warren.producer.max-finished-bytes}. A reader gets
 *       an error once they are removed.
 * </ul>
 *
 * <p>These bounds hold for values and streams:
 *
 * <ul>
 *   <li>128 KiB for a value or a chunk, as JSON after its codecs: the call throws {@code
 *       EncodingException}.
 *   <li>100 names for a task: a later call, or the end of the step or the task, throws {@code
 *       DoNotRetry}.
 *   <li>1 MiB for the values of a task: the same.
 *   <li>16 MiB for its streams, where a chunk counts 100 bytes more: about 150,000 tokens: the
 *       same.
 * </ul>
 *
 * <p>When code runs again, Warren compares its chunks with those that the same step, or the same
 * task without steps, has appended before.
 *
 * <p>What readers get depends on the new run:
 *
 * <ul>
 *   <li>Appends the same chunks: nothing twice.
 *   <li>Appends more: the new chunks.
 *   <li>Appends other chunks: a retraction of the earlier chunks from the first difference on, and
 *       then the new ones.
 *   <li>Succeeds with fewer chunks: a retraction of the rest.
 *   <li>Appends nothing to that stream: the earlier chunks stay.
 *   <li>A retraction never touches the chunks of another step. Retracted chunks are deleted, so a
 *       later reader does not see them.
 *   <li>When a durable task is replayed, the code before a recorded step sends no chunk, value or
 *       progress. Progress stays while the task waits, backs off or is held.
 *   <li>Chunks from a thread that runs no step belong to the step that is running. If several run,
 *       take {@code c.appender(ANSWER)} inside each.
 *   <li>{@code continueAs} keeps values and streams. {@code tasks.retry(id)} makes a new task with
 *       empty streams; it has the values only if it keeps steps.
 * </ul>
 *
 * <h2>Pass a stream on to a browser</h2>
 *
 * <p>Your own endpoint can check the user, and decrypt. With the offset as the event's id, a
 * browser goes on where it was cut off:
 *
 * <pre>{@code
 * SseEmitter answer(String id, long after) { // after: the header Last-Event-ID, or 0
 *   SseEmitter emitter = new SseEmitter(0L);
 *   executor.execute(() -> {
 *     try {
 *       for (StreamEvent<String> event :
 *           (Iterable<StreamEvent<String>>) tasks.follow(TaskId.of(id), ANSWER, after)::iterator) {
 *         emitter.send(SseEmitter.event().id("" + event.offset()).data(event));    // a retraction has from and to
 *       }
 *       emitter.send(SseEmitter.event().name("end").data("end"));
 *       emitter.complete();
 *     } catch (NoSuchTaskException | TaskRefusedException | EncodingException e) {
 *       emitter.completeWithError(e);   // after an error status, the browser gives up
 *     } catch (IOException | WarrenException e) {
 *       emitter.complete();   // an outage: the browser connects again
 *     }
 *   });
 *   return emitter;
 * }
 * }</pre>
 *
 * <p>A browser also reconnects after the last event, so close it: {@code
 * source.addEventListener("end", () => source.close())}.
 *
 * @see StoredTasks#follow
 */
@SuppressWarnings("UnusedTypeParameter") // ties the reader's chunks to the task's
public final class TaskStream<T> {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");

  private final String name;
  private final JavaType type;

  private TaskStream(String name, JavaType type) {
    this.name = requireName(name);
    this.type = type;
  }

  /**
   * Returns a stream.
   *
   * @param name 1 to 64 letters, digits, '_', '.' and '-'; it begins with a letter or a digit
   * @throws IllegalArgumentException if it is another name
   */
  public static <T> TaskStream<T> of(String name, Class<T> type) {
    return new TaskStream<>(name, TypeFactory.createDefaultInstance().constructType(type));
  }

  /** As above, for a generic type. */
  public static <T> TaskStream<T> of(String name, TypeReference<T> type) {
    return new TaskStream<>(name, TypeFactory.createDefaultInstance().constructType(type));
  }

  /** Returns whether a stream or a {@link TaskValue} can have this name. */
  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  static String requireName(String name) {
    if (!isName(name)) {
      throw new IllegalArgumentException(
          "the name of a value or a stream has 1 to 64 letters, digits, '_', '.' and '-', and begins with a letter or a digit: '"
              + name
              + "'");
    }
    return name;
  }

  /** Returns the name, as in {@code GET /api/v1/tasks/{id}/streams/{name}}. */
  public String name() {
    return name;
  }

  /** Returns the type that a chunk is read as. */
  public JavaType type() {
    return type;
  }

  @Override
  public String toString() {
    return name;
  }
}
