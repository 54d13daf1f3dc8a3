package dev.warren.worker.process;

import dev.warren.QueueSettings;
import dev.warren.QueueStatus;
import dev.warren.WarrenException;
import dev.warren.concurrent.Threads;
import dev.warren.process.LocalWorkers;
import dev.warren.process.TaskPort;
import dev.warren.queue.ItemPort;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.Json;
import dev.warren.wire.codec.WireMessage;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The way from a child to the tasks and queues of its parent, as {@link LinkRequest}s. It connects
 * with the first request. Thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // both sides run the same code
public final class ParentLink implements LocalWorkers.Parent {
  /** The open socket, and what the parent has said about it. */
  private record Session(String replyQueue, ByteBuffer credits) {}

  /** A request on its way. */
  record Question(int number, CompletableFuture<FieldFrames.Fields> answer) {}

  private final String path;
  private final WireFormat wire;
  private final FieldFrames frames;
  private final AtomicInteger numbers = new AtomicInteger();
  private final Map<Integer, CompletableFuture<FieldFrames.Fields>> asked =
      new ConcurrentHashMap<>();
  private final List<Consumer<ReplyMessage>> listeners = new CopyOnWriteArrayList<>();
  private volatile @Nullable Frames socket; // set once, under this lock, as is the next
  private volatile @Nullable Session session;
  private volatile boolean isLost; // written by the reader

  private ParentLink(String path, WireFormat wire) {
    this.path = path;
    this.wire = wire;
    this.frames = new FieldFrames(wire);
  }

  /** Returns a link to the parent of this process; null if it has none that serves it. */
  public static @Nullable ParentLink of(WireFormat wire) {
    String path = System.getProperty(LocalWorkers.PARENT);
    return path == null ? null : new ParentLink(path, wire);
  }

  private Session session() {
    Session open = session;
    return open == null ? connect() : open;
  }

  private synchronized Session connect() {
    Session open = session;
    boolean isInterrupted = Thread.interrupted(); // it would close the channels
    try {
      if (open == null) {
        Frames connected =
            new Frames(SocketChannel.open(UnixDomainSocketAddress.of(path)), Integer.MAX_VALUE);
        socket = connected;
        Threads.named("warren-parent-link").newThread(() -> read(connected)).start();
        FieldFrames.Fields hello = askBriefly("", LinkRequest.HELLO);
        open = new Session(hello.text(), SharedMemory.open(Path.of(hello.text())));
        session = open;
      }
      return open;
    } catch (IOException e) {
      throw lost(e);
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static WarrenException lost(@Nullable Exception cause) {
    return new WarrenException("the Warren of this child's parent is closed", cause);
  }

  private void read(Frames from) {
    WireFormat replies = wire.ofAnySize();
    try {
      while (true) {
        Frame frame = from.read();
        if (frame.type() == Frame.Type.REPLY) {
          WireMessage message =
              new WireMessage(Json.CONTENT_TYPE, "utf-8", null, null, Map.of(), frame.content());
          ReplyMessage reply = Objects.requireNonNull(replies.readReply(message).value());
          listeners.forEach(listener -> listener.accept(reply));
        } else {
          FieldFrames.Fields answer = frames.read(frame);
          Objects.requireNonNull(asked.remove(answer.count())).complete(answer);
        }
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      isLost = true;
      asked.values().forEach(answer -> answer.completeExceptionally(e));
    }
  }

  // --- requests ----------------------------------------------------------------------------------

  /** Sends a request that gets no answer. Returns once it has left this process. */
  void tell(LinkRequest request, @Nullable Object... fields) {
    send(0, request, fields);
  }

  private void send(int number, LinkRequest request, @Nullable Object[] fields) {
    List<@Nullable Object> all = new ArrayList<>(2 + fields.length);
    all.add(number);
    all.add(request.ordinal());
    Collections.addAll(all, fields);
    try {
      Objects.requireNonNull(socket).write(frames.of(Frame.Type.ASK, all, null));
    } catch (IOException e) {
      throw lost(e);
    }
  }

  /**
   * Sends a request, and waits for its answer. An interrupt ends the parent's wait. If the request
   * has had its effect by then, it returns, and the interrupt stays set.
   *
   * @param queue names the queue in an exception
   */
  FieldFrames.Fields ask(String queue, LinkRequest request, @Nullable Object... fields)
      throws InterruptedException {
    return await(queue, begin(request, fields));
  }

  /** The first half of {@link #ask}, which sends the request. */
  Question begin(LinkRequest request, @Nullable Object... fields) {
    int number = numbers.updateAndGet(last -> last == Integer.MAX_VALUE ? 1 : last + 1);
    Question question = new Question(number, new CompletableFuture<>());
    asked.put(number, question.answer);
    if (isLost) {
      throw lost(null);
    }
    send(number, request, fields);
    return question;
  }

  /** The second half of {@link #ask}. */
  FieldFrames.Fields await(String queue, Question question) throws InterruptedException {
    FieldFrames.Fields answered = await(question.number, question.answer);
    LinkRequest.Status status = LinkRequest.Status.values()[answered.count()];
    if (status == LinkRequest.Status.INTERRUPTED) {
      Thread.interrupted();
      throw new InterruptedException();
    } else if (status != LinkRequest.Status.OK) {
      throw status.exception(queue, answered.text());
    }
    return answered;
  }

  private FieldFrames.Fields await(int number, CompletableFuture<FieldFrames.Fields> answer) {
    boolean isInterrupted = false;
    try {
      while (true) {
        try {
          return answer.get();
        } catch (InterruptedException e) {
          isInterrupted = true;
          tell(LinkRequest.INTERRUPT, number);
        } catch (ExecutionException e) {
          throw lost(e);
        }
      }
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** As {@link #ask}, for a request that the parent answers without a wait. */
  FieldFrames.Fields askBriefly(String queue, LinkRequest request, @Nullable Object... fields) {
    try {
      return ask(queue, request, fields);
    } catch (InterruptedException e) {
      throw new IllegalStateException("only a request that waits is interrupted", e);
    }
  }

  // --- tasks and queues --------------------------------------------------------------------------

  @Override
  public ItemPort.End open(String name, QueueSettings settings) {
    ByteBuffer credits = session().credits;
    int handle =
        askBriefly(
                name,
                LinkRequest.OPEN,
                name,
                settings.maxLength(),
                FieldFrames.nanos(settings.expiry()))
            .count();
    return new ParentQueue(this, name, handle, SharedCredits.of(credits, handle));
  }

  @Override
  public TaskPort open(Consumer<ReplyMessage> replies) {
    listeners.add(replies);
    return new Port(replies);
  }

  private final class Port implements TaskPort {
    private final Consumer<ReplyMessage> replies;

    Port(Consumer<ReplyMessage> replies) {
      this.replies = replies;
    }

    @Override
    public String replyQueue() {
      return session().replyQueue;
    }

    @Override
    public void submit(String queue, TaskMessage task, int bytes, boolean waitsForRoom)
        throws InterruptedException {
      WireMessage message = wire.writeAttempt(task);
      var _ = session();
      ask(
          queue,
          LinkRequest.SUBMIT,
          queue,
          waitsForRoom ? 1 : 0,
          message.replyTo(),
          message.priority(),
          message.headers(),
          message.body());
    }

    @Override
    public void submitsUntil(CompletableFuture<?> end) {
      var _ = session();
      askBriefly("", LinkRequest.MAP_BEGINS, ProcessHandle.current().pid());
      var ignored = end.whenComplete((value, failure) -> tell(LinkRequest.MAP_ENDS));
    }

    @Override
    public void revoke(Collection<String> ids) {
      if (session != null && !isLost) {
        tell(LinkRequest.REVOKE, ids.toArray());
      }
    }

    @Override
    public QueueStatus status(String queue) {
      var _ = session();
      FieldFrames.Fields status = askBriefly(queue, LinkRequest.STATUS, queue);
      return new QueueStatus(
          queue, status.number(), status.countOrNull(), status.count(), status.number(), 0);
    }

    @Override
    public void close() {
      listeners.remove(replies);
    }
  }
}
