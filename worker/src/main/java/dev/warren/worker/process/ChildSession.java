package dev.warren.worker.process;

import dev.warren.QueueSettings;
import dev.warren.QueueStatus;
import dev.warren.WarrenException;
import dev.warren.concurrent.Threads;
import dev.warren.process.TaskPort;
import dev.warren.process.TaskPorts;
import dev.warren.queue.ItemPort;
import dev.warren.queue.MemoryQueue;
import dev.warren.queue.MemoryQueues;
import dev.warren.wire.ChunkReport;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the {@link LinkRequest}s of one child. Thread-safe.
 *
 * <ul>
 *   <li>D1: One thread reads the requests in their order. It hands those that may wait to others.
 *   <li>D2: The session ends only behind the last frame of the child. So an item whose put has
 *       returned arrives, also if the child is killed.
 *   <li>D3: At its end, all handles are closed. That frees their credits, and returns the items
 *       that the child has not confirmed.
 * </ul>
 */
@SuppressWarnings("EnumOrdinal") // both sides run the same code
final class ChildSession implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(ChildSession.class);

  /** The work of a request, which returns the fields of its answer. */
  private interface Work {
    List<? extends @Nullable Object> run() throws InterruptedException, IOException;
  }

  private final Frames socket;
  private final Path creditsFile;
  private final TaskPorts tasks;
  private final MemoryQueues items;
  private final WireFormat wire;
  private final FieldFrames frames;
  private final Executor threads;

  /** Writes the replies, so that a child that does not read holds up no slot. */
  private final ExecutorService replies =
      Executors.newSingleThreadExecutor(Threads.named("warren-child-replies"));

  private volatile long pid = -1; // written by the reading thread
  private final Map<Integer, Waiting> waiting = new ConcurrentHashMap<>();

  // Only the reading thread uses these.
  private final Map<Integer, MemoryQueue.Handle> handles = new HashMap<>();

  private @Nullable TaskPort port;
  private @Nullable ByteBuffer credits;

  ChildSession(
      Frames socket,
      Path creditsFile,
      TaskPorts tasks,
      MemoryQueues items,
      WireFormat wire,
      Executor threads) {
    this.socket = socket;
    this.creditsFile = creditsFile;
    this.tasks = tasks;
    this.items = items;
    this.wire = wire.ofAnySize();
    this.frames = new FieldFrames(wire);
    this.threads = threads;
  }

  @Override
  public void run() {
    try (socket) {
      while (true) {
        serve(frames.read(socket.read()));
      }
    } catch (IOException | InterruptedException | RejectedExecutionException ended) {
      log.trace("The link to a child has ended", ended);
    } finally {
      handles.values().forEach(MemoryQueue.Handle::close); // D3
      waiting.values().forEach(Waiting::interrupt);
      replies.shutdownNow();
      int maps = OpenMaps.drop(pid);
      if (maps > 0) {
        log.warn(
            "A child has ended with {} unfinished maps, whose remaining items are dropped; let a task wait for the maps that it begins",
            maps);
      }
      if (port != null) {
        port.close();
      }
    }
  }

  boolean hasOpenMaps() {
    return OpenMaps.has(pid);
  }

  private void serve(FieldFrames.Fields fields) {
    int number = fields.count();
    LinkRequest request = LinkRequest.values()[fields.count()];
    switch (request) {
      case HELLO -> answer(number, this::hello);
      case SUBMIT -> submit(number, fields);
      case MAP_BEGINS -> {
        pid = fields.number();
        OpenMaps.begin(pid);

        answer(number, List::of);
      }
      case MAP_ENDS -> OpenMaps.end(pid);
      case REVOKE -> Objects.requireNonNull(port).revoke(fields.rest());
      case STATUS -> answer(number, () -> status(fields.text()));
      case OPEN -> answer(number, () -> open(fields));
      case INTERRUPT ->
          Optional.ofNullable(waiting.get(fields.count())).ifPresent(Waiting::interrupt);
      default -> serve(number, request, fields.count(), fields);
    }
  }

  private void serve(int number, LinkRequest request, int id, FieldFrames.Fields fields) {
    MemoryQueue.Handle handle = Objects.requireNonNull(handles.get(id));
    switch (request) {
      case PUT_ON_CREDIT -> handle.putOnCredit(fields.bytes());
      case PUT -> put(number, handle, fields.number(), fields.bytes());
      case TAKE -> take(number, handle, fields.number());
      case DONE -> handle.done(fields.number());
      case GIVE_BACK -> {
        handle.giveBack(fields.number());
        answer(number, List::of);
      }
      case JOIN -> answerLater(number, () -> List.of(handle.join(fields.number()) ? 1 : 0));
      case SIZE -> answer(number, () -> List.of(handle.size()));
      default -> {
        handles.remove(id);
        if (request == LinkRequest.DELETE) {
          handle.delete();
        }
        handle.close();
        answer(number, List::of);
      }
    }
  }

  private List<Object> hello() throws IOException {
    TaskPort opened = tasks.open(this::forward);
    port = opened;
    credits = SharedMemory.create(creditsFile, SharedCredits.BYTES);
    return List.of(opened.replyQueue(), creditsFile.toString());
  }

  private void forward(ReplyMessage reply) {
    ReplyMessage sent =
        reply.result() instanceof ChunkReport report ? reply.withResult(report.json()) : reply;
    try {
      replies.execute(() ->
          send(new Frame(Frame.Type.REPLY, wire.writeReplyOrFailure(sent, sent.taskId()).body())));
    } catch (RejectedExecutionException gone) {
      log.trace("The caller of task {} has ended", reply.taskId());
    }
  }

  private void submit(int number, FieldFrames.Fields fields) {
    TaskPort way = Objects.requireNonNull(port);
    answerLater(
        number,
        () -> {
          String queue = fields.text();
          boolean waitsForRoom = fields.count() == 1;
          String replyTo = fields.textOrNull();
          Integer priority = fields.countOrNull();
          WireMessage message =
              new WireMessage(
                  Json.CONTENT_TYPE,
                  "utf-8",
                  null,
                  replyTo,
                  fields.headers(),
                  fields.bytes(),
                  priority);
          Decoded<TaskMessage> task = wire.readTask(message);
          if (task.value() == null) {
            throw new WarrenException("the task cannot be read: " + task.detail());
          }
          way.submit(queue, task.value(), message.body().length, waitsForRoom);
          return List.of();
        });
  }

  private List<@Nullable Object> status(String queue) {
    QueueStatus status = Objects.requireNonNull(port).status(queue);
    return Arrays.asList(status.size(), status.maxLength(), status.consumers(), status.due());
  }

  private List<Object> open(FieldFrames.Fields fields) {
    String name = fields.text();
    QueueSettings settings = new QueueSettings(fields.countOrNull(), null, null, fields.duration());
    MemoryQueue.Handle handle = items.open(name, settings);
    int id = 0;
    while (handles.putIfAbsent(id, handle) != null) {
      id++;
    }
    handle.belongsToChild(SharedCredits.of(Objects.requireNonNull(credits), id));
    return List.of(id);
  }

  private void put(int number, MemoryQueue.Handle handle, long nanos, byte[] item) {
    answerLater(number, () -> List.of(handle.put(item, nanos) ? 1 : 0));
  }

  private void take(int number, MemoryQueue.Handle handle, long nanos) {
    ItemPort.Taken waited = handle.takeNow();
    if (waited != null) {
      answer(number, () -> fieldsOf(waited));
    } else {
      answerLater(number, () -> fieldsOf(handle.take(nanos)));
    }
  }

  private static List<Object> fieldsOf(ItemPort.@Nullable Taken taken) {
    return taken == null ? List.of(-1) : List.of(taken.receipt(), taken.item());
  }

  private void answerLater(int number, Work work) {
    Waiting request = new Waiting();
    waiting.put(number, request);
    threads.execute(() -> {
      request.begin();
      answer(number, work);
      waiting.remove(number);
      request.end();
    });
  }

  private void answer(int number, Work work) {
    List<@Nullable Object> fields =
        new ArrayList<>(List.of(number, LinkRequest.Status.OK.ordinal()));
    try {
      fields.addAll(work.run());
    } catch (InterruptedException | IOException | RuntimeException e) {
      fields.set(1, LinkRequest.Status.of(e).ordinal());
      fields.add(String.valueOf(e.getMessage()));
    }
    send(frames.of(Frame.Type.ANSWER, fields, null));
  }

  private void send(Frame frame) {
    try {
      socket.write(frame);
    } catch (IOException e) {
      log.trace("Failed to write to a child, whose end the reader will notice", e);
    }
  }

  /** A request that may wait. Its thread is interrupted only while it works on it. */
  private static final class Waiting {
    private @Nullable Thread thread; // guarded by this, as is the next
    private boolean isInterrupted;

    synchronized void begin() {
      thread = Thread.currentThread();
      if (isInterrupted) {
        thread.interrupt();
      }
    }

    synchronized void interrupt() {
      isInterrupted = true;
      if (thread != null) {
        thread.interrupt();
      }
    }

    synchronized void end() {
      thread = null;
      Thread.interrupted();
    }
  }
}
