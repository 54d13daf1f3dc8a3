package dev.warren.client.submit;

import dev.warren.Callbacks;
import dev.warren.TaskRef;
import dev.warren.WarrenException.EncodingException;
import dev.warren.client.result.Chunk;
import dev.warren.client.result.ItemSender;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.codec.WireMessage;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

/**
 * Sends the items of one map or stream in chunks. A chunk is a {@code celery.map} or {@code
 * celery.starmap} message, which Celery workers also understand. A chunk of one item is the plain
 * task.
 */
public final class ChunkSender<R> implements ItemSender<R> {

  private final PoolTasks tasks;
  private final TaskRef<R> task;
  private final boolean star;
  private final boolean partial;
  private final JavaType listType;
  private final Map<String, @Nullable Object> headers;

  /**
   * @param star whether each item is a call's list of arguments instead of its only argument
   * @param partial whether a failed chunk returns the values of the items before the failure
   */
  public ChunkSender(PoolTasks tasks, TaskRef<R> task, boolean star, boolean partial) {
    this.tasks = tasks;
    this.task = task;
    this.star = star;
    this.partial = partial;
    this.headers = tasks.client().interceptors().headers(task);
    TypeFactory types = tasks.client().wire().mapper().getTypeFactory();
    this.listType = types.constructCollectionType(List.class, task.resultType());
  }

  /**
   * Sends the items as one message. If the message is too large, or an item is no JSON, the items
   * are sent in halves, so that only the unsendable item fails.
   */
  @Override
  public void send(List<? extends @Nullable Object> items, Sink<R> sink)
      throws InterruptedException {
    tasks.requireSending();
    TaskMessage message = message(items);
    WireMessage encoded;
    try {
      encoded = tasks.encode(message);
    } catch (EncodingException e) {
      if (items.size() == 1) {
        Chunk<R> unsendable = chunk(items, message);
        sink.accept(unsendable);
        unsendable.handle().fail(e);
      } else {
        int half = items.size() / 2;
        send(items.subList(0, half), sink);
        send(items.subList(half, items.size()), sink);
      }
      return;
    }
    Chunk<R> chunk = chunk(items, message);
    sink.accept(chunk);
    tasks.follow(chunk.handle(), false);
    tasks.publish(chunk.handle(), encoded, null, true);
  }

  private TaskMessage message(List<? extends @Nullable Object> items) {
    TaskMessage chunk =
        ChunkMessage.of(TaskIds.next(), task.name(), written(items), star).withHeaders(headers);
    return partial && items.size() > 1 ? chunk.wantingPartial() : chunk;
  }

  private List<? extends @Nullable Object> written(List<? extends @Nullable Object> items) {
    return star
        ? items.stream()
            .<@Nullable Object>map(
                row -> row instanceof List<?> args ? Messages.args(task, args) : row)
            .toList()
        : Messages.args(task, items);
  }

  private Chunk<R> chunk(List<? extends @Nullable Object> items, TaskMessage message) {
    return items.size() == 1
        ? Chunk.ofOne(items, tasks.<R>handle(message, task.resultType(), Callbacks.none()))
        : Chunk.ofMany(items, tasks.<List<R>>handle(message, listType, Callbacks.none()));
  }
}
