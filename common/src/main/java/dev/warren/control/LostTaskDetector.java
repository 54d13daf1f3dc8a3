package dev.warren.control;

import dev.warren.concurrent.Threads;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.reply.ReplyListener;
import dev.warren.time.Pace;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlReply;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds lost tasks and reports them. A task is lost if its queue was deleted or purged, or if a
 * policy dropped its message. Runs on its own thread.
 *
 * <p>A task that the broker has accepted is in its queue or with a worker, or its reply is on its
 * way. Passive declares show the queue, and a question to all workers shows the tasks that they
 * hold. Replies leave no gap: a worker settles a delivery only after the broker has confirmed the
 * reply. So the reply is in its queue before the worker can answer that it does not hold the task.
 * If the answers arrive on the same queue as the replies, the reply is handled first. Otherwise
 * {@link Tracked#hasUnheardReplies} reports replies that are not handled yet. {@link
 * LostTaskRounds} asks the broker and the workers, and {@link LostTaskSearch} decides which tasks
 * are lost.
 *
 * <p>A lost task is reported after about 30 s if its queue is empty by then. Otherwise it is
 * reported once the messages before it have left the queue. A round covers at most 50,000 tasks of
 * a queue. Nothing is concluded while some workers do not answer. No question is sent while every
 * task is answered within {@link #SILENCE}.
 */
public final class LostTaskDetector implements AutoCloseable {

  /**
   * A task that the broker has accepted and that has been silent for a while.
   *
   * @param id the task's id in its messages
   * @param queue the queue that accepted the task
   * @param since the later of two timestamps of {@link System#nanoTime()}: when the task was
   *     accepted or last heard of, and when it was allowed to begin
   * @param delayed whether the task has a delay or is retried; its message may then be anywhere in
   *     the delay levels
   */
  public record Silent(String id, String queue, long since, boolean delayed) {}

  /** Keeps track of tasks. Called on one thread, which it may block. */
  public interface Tracked {

    /**
     * Returns the tasks that a queue has accepted and that have been silent for this long. If it
     * throws, nothing is concluded, and the next round calls it again.
     */
    Collection<Silent> silentFor(Duration time);

    /**
     * Whether the broker or a handler may still have replies that {@link #silentFor} does not know
     * of. Nothing is concluded while that is so. Called after the workers have answered.
     *
     * @return false by default, which is right if the answers and the replies arrive on one queue
     *     and are handled in order
     */
    default boolean hasUnheardReplies() {
      return false;
    }

    /** Whether a queue is known to be paused, so that its lack of consumers needs no warning. */
    default boolean isPaused(String queue) {
      return false;
    }

    /**
     * Reports lost tasks. A reply to one of them may have arrived since {@link #silentFor} returned
     * it.
     *
     * @param ids tasks of one queue; a task is reported once, unless it is silent again
     * @param why for people: where the search looked
     */
    void lost(List<String> ids, String why);
  }

  /** How long a task must have been silent. */
  public static final Duration SILENCE = Duration.ofSeconds(10);

  private static final Duration PAUSE = Duration.ofSeconds(5);

  private static final Logger log = LoggerFactory.getLogger(LostTaskDetector.class);

  private final Broker broker;
  private final WireFormat wire;
  private final LostTaskRounds rounds;
  private final ScheduledExecutorService thread = Threads.scheduler("warren-lost-tasks");

  private volatile @Nullable ReplyListener ownReplies; // written by start()

  /** Creates a search that is not started. */
  public LostTaskDetector(Broker broker, WireFormat wire, Tracked tracked, ControlSender control) {
    this.broker = broker;
    this.wire = wire;
    this.rounds = new LostTaskRounds(broker, wire, tracked, control);
  }

  /**
   * Searches at regular intervals until closed. The workers' answers arrive on a reply queue of
   * this search. Call it once.
   */
  public void start() {
    ReplyListener.Handler late = reply -> log.debug("The answer to a probe came too late; ignored");
    ReplyListener own = new ReplyListener(broker, wire, listeningFor(late));
    ownReplies = own;
    start(own::queue);
  }

  /**
   * Starts as {@link #start()}, but the answers arrive on this queue. The handler of that queue's
   * listener must be the result of {@link #listeningFor}.
   */
  public void start(Supplier<String> replyQueue) {
    long pause = Pace.of(PAUSE).toMillis();
    thread.scheduleWithFixedDelay(
        () -> rounds.run(replyQueue.get()), pause, pause, TimeUnit.MILLISECONDS);
  }

  /** Returns a handler that keeps the answers for this search and passes on all other replies. */
  public ReplyListener.Handler listeningFor(ReplyListener.Handler others) {
    return new ReplyListener.Handler() {
      @Override
      public void onReply(ReplyMessage reply) {
        if (!rounds.probeAnswered(reply.taskId())) {
          others.onReply(reply);
        }
      }

      @Override
      public void onControlReply(ControlReply reply) {
        rounds.onControlReply(reply);
      }

      @Override
      public void onRepliesLost(String queue, String why) {
        others.onRepliesLost(queue, why);
      }
    };
  }

  /** Stops searching, and interrupts a round that is under way. */
  @Override
  public void close() {
    thread.shutdownNow();
    ReplyListener own = ownReplies;
    if (own != null) {
      own.close();
    }
  }
}
