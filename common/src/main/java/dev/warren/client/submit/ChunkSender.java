package dev.warren.client.submit;

import dev.warren.TaskRef;
import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.client.result.FutureResult;
import dev.warren.client.result.ItemResults;
import dev.warren.client.result.MapResult;
import dev.warren.client.result.PendingResult;
import dev.warren.concurrent.Threads;
import dev.warren.wire.ChunkMessage;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.RetryBudget;
import dev.warren.wire.TaskIds;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.codec.NumberArrayNode;
import dev.warren.wire.codec.PackedValues;
import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Sends the items of one map or stream in chunks, which it cuts as they go. A chunk is a {@code
 * celery.map} or {@code celery.starmap} message, which Celery's workers also understand. A chunk of
 * one item is the plain task. Thread-safe.
 *
 * <ul>
 *   <li>C1: Each item waits here, is in one {@link SentChunk}, or has ended.
 *   <li>C2: One thread at a time reads the input and sends. It leaves when the window is full, so a
 *       waiting map holds no thread.
 *   <li>C3: A chunk that cannot be encoded is halved, so that only the item at fault fails.
 *   <li>C4: On one machine, a stream has no more chunks on their way than the slots need. Each may
 *       bring a result of any size, which the stream must keep.
 *   <li>C5: While items wait, the buffer of an ended chunk serves a later one. Each collection of
 *       garbage would copy the map's input and results.
 * </ul>
 */
public final class ChunkSender implements MapResult.Sender {
  /** How long a chunk should run, so that its way there and back costs a few percent. */
  private static final Duration LOCAL_TARGET = Duration.ofMillis(5);

  private static final Duration BROKER_TARGET = Duration.ofMillis(25);

  /** While a queue is full, each message on its way to it is published again and again. */
  private static final int MAX_UNACCEPTED = 64;

  private static final int MAX_SPARE_BUFFERS = 8;

  private final PoolTasks tasks;
  private final TaskRef<?> task;
  private final boolean star;
  private final ItemResults results;
  private final Map<String, @Nullable Object> headers;
  private final Runnable pump;
  private final UUID firstId;

  // guarded by this
  private final ChunkSizing sizing;
  private final Queue<Piece> waiting = new PriorityQueue<>(Comparator.comparingLong(Piece::first));
  private final Set<SentChunk> sent = new HashSet<>();
  private List<@Nullable Object> added = new ArrayList<>(); // they wait behind the pieces
  private final Deque<PackedValues> buffers = new ArrayDeque<>(); // C5
  private long waitingItems;
  private long nextIndex;
  private long unread;
  private long bytesOnTheirWay;
  private long ends;
  private int unaccepted;
  private int sentTogether; // chunks of several items, which may come back
  private boolean isPumping;
  private boolean isWatching;
  private @Nullable WarrenException cancelled;

  private volatile @Nullable MapInput input; // set by the caller, and cleared by the pump

  private ChunkSender(
      PoolTasks tasks,
      TaskRef<?> task,
      boolean star,
      @Nullable Integer chunkSize,
      ItemResults results) {
    this.tasks = tasks;
    this.task = task;
    this.star = star;
    this.results = results;
    this.firstId = UUID.fromString(tasks.newId());
    this.headers = tasks.client().interceptors().headers(task);
    this.pump = tasks.client().telemetry().wrap(this::pump);
    this.sizing =
        !tasks.client().measuresChunks()
            ? ChunkSizing.fixed(Objects.requireNonNullElse(chunkSize, 1))
            : ChunkSizing.measuring(tasks.isLocal() ? LOCAL_TARGET : BROKER_TARGET, chunkSize);
  }

  /**
   * Returns the sender of a map, which {@link #send} starts.
   *
   * @param star whether each item is a call's list of arguments instead of its only argument
   * @param chunkSize the most items in a chunk; null for no limit
   */
  public static ChunkSender ofMap(
      PoolTasks tasks,
      TaskRef<?> task,
      boolean star,
      @Nullable Integer chunkSize,
      MapResult<?> map) {
    return new ChunkSender(tasks, task, star, chunkSize, map);
  }

  /** Returns the sender of a stream, which gets its items by {@link #add}. */
  static ChunkSender ofStream(PoolTasks tasks, TaskRef<?> task, int chunkSize, ItemResults stream) {
    return new ChunkSender(tasks, task, false, chunkSize == 1 ? null : chunkSize, stream);
  }

  /**
   * Sends all items of a map in the background.
   *
   * @param isAwaited whether the caller waits for the map, and so changes no item
   */
  public void send(Collection<? extends @Nullable Object> items, int size, boolean isAwaited) {
    input = new MapInput(items, size);
    if (!isAwaited) {
      copyUnread();
    }
    synchronized (this) {
      unread = size;
      wake();
    }
  }

  /** Copies the items of a map that are not read yet, so that its caller may change them. */
  public void copyUnread() {
    MapInput rest = input;
    if (rest != null) {
      Snapshots snapshots = tasks.snapshots();
      rest.copyRest(item -> snapshots.ofItem(task, star, item));
    }
  }

  /** Sends the next items of a stream in the background. Those that wait anyway travel together. */
  synchronized void add(List<@Nullable Object> items) {
    added.addAll(items);
    waitingItems += items.size();
    wake();
  }

  /** Gives the next items their indexes. Call it with the lock held. */
  private void number(List<@Nullable Object> items) {
    waiting.add(new Piece(nextIndex, TaskIds.ofItem(firstId, nextIndex), items, false, null));
    nextIndex += items.size();
  }

  /** Goes on if the results have room again. */
  synchronized void resume() {
    wake();
  }

  @Override
  public synchronized boolean isSending() {
    return isPumping || unaccepted > 0;
  }

  @Override
  public void cancel(WarrenException why) {
    List<PendingResult<?>> handles;
    synchronized (this) {
      cancelled = why;
      waiting.clear();
      added.clear();
      buffers.clear();
      handles = sent.stream().<PendingResult<?>>map(SentChunk::handle).toList();
    }
    tasks.giveUp(handles, why);
  }

  // --- the pump ----------------------------------------------------------------------------------

  private boolean hasItems() {
    return cancelled == null && waitingItems + unread > 0;
  }

  private boolean hasRoom() {
    Piece next = waiting.peek();
    return sent.size() < sizing.window()
        && results.hasRoomFor(next == null ? nextIndex : next.first())
        && unaccepted < MAX_UNACCEPTED
        && bytesOnTheirWay < ItemResults.MAX_BYTES;
  }

  /** Starts the pump if it has work, and else the watch for a stall. Call it with the lock held. */
  private void wake() {
    if (isPumping || !hasItems()) {
      return;
    }
    if (hasRoom()) {
      isPumping = tasks.client().feeders().tryRun(pump); // else the Warren ends the map
    } else if (!isWatching && sent.size() >= sizing.window()) {
      isWatching = true;
      long endsBefore = ends;
      Threads.later(tasks.client().timer(), sizing.patience().toMillis(), () -> watch(endsBefore));
    }
  }

  /** Runs on the timer, which must not wait for a parent or a broker. */
  private void watch(long endsBefore) {
    if (results.isStream() && tasks.isLocal() && isStalled(endsBefore)) { // C4
      var unused = tasks.client().feeders().tryRun(() -> watched(endsBefore, tasks.hasBacklog()));
    } else {
      watched(endsBefore, false);
    }
  }

  private synchronized boolean isStalled(long endsBefore) {
    return ends == endsBefore;
  }

  private synchronized void watched(long endsBefore, boolean hasBacklog) {
    isWatching = false;
    if (isStalled(endsBefore)) {
      sizing.stalled(hasBacklog);
    }
    wake();
  }

  private void pump() {
    for (Piece piece = next(); piece != null; piece = next()) {
      try {
        send(piece);
      } catch (EncodingException e) {
        halve(piece, e);
      } catch (Throwable e) { // else the items would never end
        failAll(piece, FutureResult.failureOf(e));
      }
    }
    acceptIfSafe();
  }

  /** Returns the next chunk; null if the pump has to leave. */
  private @Nullable Piece next() {
    while (true) {
      int size;
      synchronized (this) {
        if (!hasItems() || !hasRoom()) {
          isPumping = false;
          if (!hasItems()) {
            buffers.clear();
          }
          wake();
          return null;
        }
        size = sizing.size(waitingItems + unread);
        if (waiting.isEmpty() && !added.isEmpty()) {
          number(added);
          added = new ArrayList<>();
        }
        if (!waiting.isEmpty()) {
          return cut(size);
        }
      }
      read(size);
    }
  }

  private Piece cut(int size) {
    Piece first = waiting.remove();
    int count = first.isApart() ? 1 : Math.min(size, first.size());
    if (count < first.size()) {
      waiting.add(first.part(count, first.size(), first.isApart()));
    }
    waitingItems -= count;
    return count == first.size() ? first : first.part(0, count, first.isApart());
  }

  /** Moves items from the input of a map to the waiting ones. Runs the user's code. */
  private void read(int count) {
    @Nullable Object[] items;
    try {
      items = Objects.requireNonNull(input).take(count);
    } catch (Throwable e) {
      WarrenException failure = new WarrenException("the input of the map failed: " + e, e);
      long from;
      long to;
      synchronized (this) {
        from = nextIndex;
        to = from + unread;
        unread = 0;
      }
      LongStream.range(from, to).forEach(index -> results.failed(index, failure));
      return;
    }
    synchronized (this) {
      unread -= count;
      waitingItems += count;
      number(Arrays.asList(items));
      if (unread == 0) {
        input = null; // the handle must not keep the input
      }
    }
  }

  private void send(Piece piece) throws InterruptedException {
    tasks.requireSending();
    EncodedCall message = tasks.encode(message(piece), null, buffer());
    results.weighArgument(message.bytes() / piece.size());
    SentChunk chunk = new SentChunk(this, tasks, task, piece, message);
    WarrenException why;
    synchronized (this) {
      sizing.encoded(piece.size(), message.bytes());
      sent.add(chunk);
      sentTogether += piece.size() > 1 ? 1 : 0;
      bytesOnTheirWay += message.bytes();
      unaccepted++;
      why = cancelled;
    }
    chunk.follow();
    if (why != null) {
      chunk.handle().fail(why);
      return;
    }
    tasks.follow(chunk.handle(), false);
    tasks.publish(chunk.handle(), message, true);
  }

  private TaskMessage message(Piece piece) {
    List<? extends @Nullable Object> items = piece.items();
    List<@Nullable Object> written = // a view, so that packing keeps no object for each item
        new AbstractList<>() {
          @Override
          public @Nullable Object get(int index) {
            Object item = items.get(index);
            return star && item instanceof List<?> arguments
                ? Messages.args(task, arguments)
                : Messages.argument(task, 0, item);
          }

          @Override
          public int size() {
            return items.size();
          }
        };
    TaskMessage message =
        ChunkMessage.of(
                piece.size() > 1 ? tasks.newId() : piece.id().toString(),
                task.name(),
                written,
                star)
            .withHeaders(headers);
    if (piece.resumes() != null) {
      return nextAttempt(message, piece.resumes());
    }
    return piece.size() > 1
        ? message.withHeader(ChunkMessage.REPORTS, piece.id().toString())
        : message;
  }

  private TaskMessage nextAttempt(TaskMessage item, ChunkReport.ItemEnd first) {
    if (first.fate() == ChunkReport.Fate.LOST) {
      return item.withLostAttempts(1);
    }
    TaskMessage retry =
        item.retriedTimes(1).notBefore(tasks.client().wire().clock().now().plus(first.pause()));
    return first.fate() == ChunkReport.Fate.SNOOZE
        ? retry.withHeader(RetryBudget.SNOOZES, 1)
        : retry;
  }

  private void halve(Piece piece, EncodingException failure) { // C3
    int half = piece.size() / 2;
    if (half == 0) {
      failAll(piece, failure);
    } else {
      sendAgain(piece.part(half, piece.size(), false));
      sendAgain(piece.part(0, half, false));
    }
  }

  // --- what the sent chunks report ---------------------------------------------------------------

  /** Lets items wait ahead of those that were not sent yet. */
  synchronized void sendAgain(Piece piece) {
    if (piece.size() > 0) {
      waiting.add(piece);
      waitingItems += piece.size();
      wake();
    }
  }

  /** Takes the buffer of a chunk that no slot reads any more. */
  synchronized void reuse(PackedValues buffer) {
    if (hasItems() && buffers.size() < MAX_SPARE_BUFFERS) {
      buffer.clear();
      buffers.push(buffer);
    }
  }

  private synchronized @Nullable PackedValues buffer() {
    return buffers.poll();
  }

  synchronized void keepApart() {
    sizing.keepApart();
  }

  /** Notes that a Celery worker has answered. It fails a whole chunk for one item. */
  synchronized void metCelery() {
    if (results.isStream()) {
      sizing.keepApartUnlessGiven();
    }
  }

  /** Tells a stream the size of its results. A map keeps them all anyway. */
  void weigh(List<JsonNode> values) {
    if (!values.isEmpty() && results.isStream()) {
      long bytes = values instanceof PackedValues packed ? packed.bytes() : weight(values);
      results.weighResult(bytes / values.size());
    }
  }

  private static long weight(Collection<JsonNode> values) {
    long bytes = 0;
    for (JsonNode value : values) {
      bytes +=
          Long.BYTES
              + (value.isString()
                  ? value.stringValue().length()
                  : value.isBinary()
                      ? value.binaryValue().length
                      : value instanceof NumberArrayNode numbers
                          ? numbers.bytes()
                          : value.isContainer() ? weight(value.values()) : 0);
    }
    return bytes;
  }

  void succeeded(long index, List<@Nullable Object> values) {
    if (!values.isEmpty()) {
      results.succeeded(index, values);
    }
  }

  void failAll(Piece piece, WarrenException failure) {
    synchronized (this) {
      if (cancelled != null) {
        return;
      }
    }
    WarrenException named = ItemFailures.of(task.name(), piece.first(), piece.size(), failure);
    for (int i = 0; i < piece.size(); i++) {
      results.failed(piece.first() + i, named);
    }
  }

  /** Notes that a chunk is in its queue, or will never be. */
  void hasLeft() {
    synchronized (this) {
      unaccepted--;
      wake();
    }
    acceptIfSafe();
  }

  /** Notes the end of a chunk, as {@link ChunkSizing#ended}. */
  void ended(SentChunk chunk, int ran, long runNanos, long waitNanos) {
    synchronized (this) {
      sent.remove(chunk);
      sentTogether -= chunk.size() > 1 ? 1 : 0;
      bytesOnTheirWay -= chunk.bytes();
      ends++;
      sizing.ended(chunk.size(), ran, runNanos, waitNanos);
      wake();
    }
    acceptIfSafe();
  }

  private void acceptIfSafe() {
    synchronized (this) {
      if (isPumping || hasItems() || unaccepted + sentTogether > 0) {
        return;
      }
    }
    results.allAccepted();
  }
}
