package dev.warren.rabbit;

import dev.warren.rabbit.connection.WorkerTopology;
import dev.warren.time.Deadline;
import dev.warren.wire.TaskIds;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells the other engines of a store which tasks have ended, so that their callers need not wait
 * for a poll. Any of these messages may be lost. Thread-safe; never blocks.
 *
 * <p>An engine with waiting callers asks all others for the ends, every few seconds. So a single
 * engine, or a store whose results nobody awaits, sends no message for a task.
 */
@NullMarked
public final class EngineNews implements AutoCloseable {
  private static final Duration ASK_EVERY = Duration.ofSeconds(10);
  private static final Duration TELL_FOR = ASK_EVERY.multipliedBy(3);

  private final Consumer<List<UUID>> ends;
  private final String exchange;
  private final Subscription subscription;
  private final ControlPublisher toAll;
  private final TaskSender toOne;
  private final Map<String, Deadline> listeners = new ConcurrentHashMap<>(); // by their queues
  private volatile @Nullable String queue; // written by the link's thread
  private volatile Deadline asked = Deadline.in(Duration.ZERO); // a race only asks twice

  /**
   * Begins to listen, in the background.
   *
   * @param ends receives the ids of tasks that have ended, or none if any task may have; must not
   *     block
   */
  public EngineNews(Broker broker, WireFormat wire, String store, Consumer<List<UUID>> ends) {
    this.exchange = "warren.workers.engines." + store;
    this.ends = ends;
    this.toAll = new ControlPublisher(broker);
    this.toOne = new TaskSender(broker, wire);
    this.subscription =
        new Subscription(
                broker,
                "the ends of tasks",
                channel -> WorkerTopology.declareEndsOfTasks(channel, exchange),
                this::heard)
            .whenListening(own -> {
              asked = Deadline.in(Duration.ZERO);
              queue = own;
            })
            .optional(
                "Results that another engine records arrive up to 0.5 s late: this user may not use the names that begin with 'warren.workers.'")
            .start();
  }

  /** Notes that callers of this engine wait for tasks. */
  public void awaited() {
    String own = queue;
    if (own != null && asked.hasPassed()) {
      asked = Deadline.in(ASK_EVERY);
      var _ = toAll.publish(exchange, "", () -> message(own, List.of()));
    }
  }

  /** Tells the engines that have asked. */
  public void ended(List<UUID> tasks) {
    listeners.values().removeIf(Deadline::hasPassed);
    if (!tasks.isEmpty()) {
      listeners.keySet().forEach(listener -> tell(listener, tasks));
    }
  }

  private void tell(String listener, List<UUID> tasks) {
    var _ = toOne.sendTransient(listener, message(null, tasks));
  }

  private static WireMessage message(@Nullable String replyTo, List<UUID> tasks) {
    String lines = tasks.stream().map(UUID::toString).collect(Collectors.joining("\n"));
    return new WireMessage(
        "text/plain", null, null, replyTo, Map.of(), lines.getBytes(StandardCharsets.UTF_8));
  }

  /** Stops listening. Blocks for a call to the broker. */
  @Override
  public void close() {
    subscription.close();
    toAll.close();
  }

  private void heard(WireMessage message) {
    String asking = message.replyTo();
    if (asking == null) {
      // Any user of the broker may send something else.
      List<UUID> ids =
          new String(message.body(), StandardCharsets.UTF_8)
              .lines()
              .flatMap(line -> Stream.ofNullable(TaskIds.parse(line)))
              .toList();
      ends.accept(ids);
    } else if (!asking.equals(queue) && asking.startsWith(WorkerTopology.ENDS_OF_TASKS)) {
      Deadline before = listeners.put(asking, Deadline.in(TELL_FOR));
      if (before == null || before.hasPassed()) {
        tell(asking, List.of()); // its task may have ended a moment ago
      }
    }
  }
}
