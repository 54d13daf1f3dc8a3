package dev.warren.client.result;

import dev.warren.Callbacks;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Chunks of integers that were sent to nowhere; the test says how each ends. */
public final class SentChunks implements ItemSender<Integer> {

  private final JsonMapper mapper = new WireFormat(10_000).mapper();
  private final CallbackRunner runner;
  private final List<Chunk<Integer>> chunks = new CopyOnWriteArrayList<>();

  public SentChunks(CallbackRunner runner) {
    this.runner = runner;
  }

  @Override
  public void send(List<? extends @Nullable Object> items, Sink<Integer> sink)
      throws InterruptedException {
    List<@Nullable Object> copy = new ArrayList<>(items);
    Chunk<Integer> chunk =
        items.size() == 1
            ? Chunk.ofOne(copy, this.<Integer>handle(false))
            : Chunk.ofMany(copy, this.<List<Integer>>handle(true));
    chunks.add(chunk);
    sink.accept(chunk);
    chunk.handle().acceptedBy("queue");
  }

  private <R> PendingResult<R> handle(boolean isList) {
    var types = mapper.getTypeFactory();
    return new PendingResult<>(
        "chunk-" + chunks.size(),
        "task",
        isList
            ? types.constructCollectionType(List.class, Integer.class)
            : types.constructType(Integer.class),
        new ResultReader(new WireFormat(10_000)),
        Callbacks.none(),
        runner,
        ids -> {});
  }

  /** The items of each chunk, in the order in which they were sent. */
  public List<List<? extends @Nullable Object>> items() {
    List<List<? extends @Nullable Object>> items = new ArrayList<>();
    chunks.forEach(chunk -> items.add(chunk.items()));
    return items;
  }

  public void succeeds(int chunk, String json) {
    replies(chunk, TaskStatus.SUCCESS, json, null);
  }

  /**
   * A chunk fails.
   *
   * @param partial the values of the items before the failing one, as JSON; null if there are none
   */
  public void fails(int chunk, String message, @Nullable String partial) {
    replies(chunk, TaskStatus.FAILURE, partial, new TaskError("ValueError", message, null));
  }

  private void replies(
      int chunk, TaskStatus status, @Nullable String json, @Nullable TaskError error) {
    Object result = json == null ? null : mapper.readTree(json);
    PendingResult<?> handle = chunks.get(chunk).handle();
    handle.onReply(new ReplyMessage(handle.id(), status, result, error, "w", 1, null, null));
  }
}
