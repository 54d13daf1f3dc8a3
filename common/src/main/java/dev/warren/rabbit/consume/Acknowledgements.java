package dev.warren.rabbit.consume;

import com.rabbitmq.client.AlreadyClosedException;
import com.rabbitmq.client.Channel;
import dev.warren.concurrent.BackgroundLoop;
import dev.warren.rabbit.connection.FrameGuard;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acknowledges deliveries soon, with as few frames as their order allows and one write for all
 * channels. Thread-safe; never blocks its callers.
 *
 * <ul>
 *   <li>A1: A delivery is acknowledged only after {@link Ledger#ack}: an acknowledgement of several
 *       never covers a delivery that is not done.
 *   <li>A2: An acknowledgement is written within about {@link #MAX_DELAY}. It is written at once
 *       when a quarter of the channel's prefetch is done, because the broker may be waiting for it.
 *   <li>A3: {@link #close} writes the remaining acknowledgements; later ones are written at once.
 *   <li>A4: A ledger that is held writes none until it is released, so that no further delivery
 *       comes meanwhile.
 * </ul>
 */
public final class Acknowledgements implements AutoCloseable {

  /** How long an acknowledgement may wait for others. */
  static final Duration MAX_DELAY = Duration.ofMillis(2);

  private static final Logger log = LoggerFactory.getLogger(Acknowledgements.class);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The channel of a quorum queue holds acknowledgements back while some 30 before them are not
   * replicated, and forgets them if the channel closes. After this time it holds none.
   */
  private static final Duration TAKEN_AFTER = Duration.ofSeconds(1);

  private static final int FEW_FRAMES = 16;

  /** Channels with acknowledgements to write, each once. */
  private final BlockingQueue<Ledger> due = new LinkedBlockingQueue<>();

  private final Duration maxDelay;
  private final BackgroundLoop writer;
  private volatile boolean closed;

  /** By {@link System#nanoTime}. */
  private volatile long lastWrite = System.nanoTime();

  /** Acknowledgements that the broker may not have processed yet. */
  private final AtomicInteger frames = new AtomicInteger();

  /**
   * @param name of the thread that writes
   */
  public Acknowledgements(String name) {
    this(name, MAX_DELAY);
  }

  /** As above, with another delay than {@link #MAX_DELAY}. */
  public Acknowledgements(String name, Duration maxDelay) {
    this.maxDelay = maxDelay;
    this.writer = new BackgroundLoop(name, this::writeNext, this::writeRest);
    writer.start();
  }

  /**
   * Acknowledges the deliveries of a channel. Report every delivery to the ledger, in order.
   *
   * @param prefetch the channel's prefetch
   */
  public Ledger of(Channel channel, int prefetch) {
    Ledger ledger = new Ledger(channel);
    ledger.prefetch(prefetch);
    return ledger;
  }

  /**
   * Writes the remaining acknowledgements, for two seconds at most, and waits until the broker has
   * processed them. The connection may be closed then.
   */
  @Override
  public void close() {
    closed = true;
    writer.interrupt();
    writer.join(CLOSE_TIMEOUT);
    long left = lastWrite + TAKEN_AFTER.toNanos() - System.nanoTime();
    if (frames.get() >= FEW_FRAMES && left > 0) {
      LockSupport.parkNanos(left);
    }
  }

  private void wrote(int count) {
    long now = System.nanoTime();
    if (now - lastWrite > TAKEN_AFTER.toNanos()) {
      frames.set(0);
    }
    lastWrite = now;
    frames.addAndGet(count);
  }

  private void writeNext() throws InterruptedException {
    Ledger first = writer.poll(due);
    if (first == null) {
      return;
    }
    if (!first.isUrgent()) {
      LockSupport.parkNanos(maxDelay.toNanos()); // ends early if one becomes urgent
    }
    write(first);
  }

  private void writeRest() {
    Ledger left = due.poll();
    if (left != null) {
      write(left);
    }
  }

  private void write(Ledger first) {
    try {
      FrameGuard.cork(
          first.channel.getConnection(),
          () -> {
            for (Ledger next = first; next != null; next = due.poll()) {
              next.flush();
            }
          });
    } catch (IOException | AlreadyClosedException e) {
      log.debug(
          "The connection closed before its acknowledgements were written; the broker redelivers");
    }
  }

  /** The deliveries of one channel. */
  public final class Ledger {

    private final Channel channel;
    private volatile int eager;
    private final Object writing = new Object(); // locked before this
    private final SortedSet<Long> open = new TreeSet<>(); // guarded by this
    private final SortedSet<Long> done = new TreeSet<>(); // guarded by this
    private final Map<Long, Object> marked =
        new HashMap<>(); // guarded by this; without those that are written
    private boolean isDue; // guarded by this
    private boolean held; // guarded by this

    private Ledger(Channel channel) {
      this.channel = channel;
    }

    /** Sets the prefetch of the channel. */
    public void prefetch(int count) {
      eager = Math.max(1, count / 4);
    }

    /** Reports a delivery; called in the order of the tags. */
    public synchronized void delivered(long tag) {
      open.add(tag);
    }

    /** Reports a delivery that {@link #unacked(Object)} counts by its mark. */
    public synchronized void delivered(long tag, Object mark) {
      open.add(tag);
      marked.put(tag, mark);
    }

    /**
     * Writes all acknowledgements that are due, and then none until {@link #release}. Blocks while
     * others write.
     */
    public void hold() {
      synchronized (writing) {
        if (!isHeld()) {
          flush(takeDone());
          synchronized (this) {
            held = true; // what was done since the flush is not written either
          }
        }
      }
    }

    /** Writes acknowledgements again, first those that were held. */
    public void release() {
      synchronized (this) {
        held = false;
      }
      flush();
    }

    /** Deliveries whose acknowledgement was not written. */
    public synchronized int unacked() {
      return open.size() + done.size();
    }

    /** Deliveries with a mark whose acknowledgement was not written. */
    public synchronized int unacked(Object mark) {
      return (int) marked.values().stream().filter(mark::equals).count();
    }

    /** Acknowledges a delivery soon. */
    public void ack(long tag) {
      boolean becomesDue;
      boolean urgent;
      synchronized (this) {
        open.remove(tag);
        done.add(tag);
        becomesDue = !isDue;
        isDue = true;
        urgent = done.size() >= eager;
      }

      if (becomesDue) {
        due.add(this);
        writer.wake();
      }
      if (closed) {
        flush(); // the writer may have ended before it could see this
      } else if (urgent) {
        writer.unpark();
      }
    }

    /** Whether an acknowledgement still has to be written. */
    public synchronized boolean isPending(long tag) {
      return done.contains(tag);
    }

    /** Requeues a delivery at once. */
    public void requeue(long tag) throws IOException {
      channel.basicNack(tag, false, true);
      synchronized (this) { // not before: an open tag is not acknowledged with others
        open.remove(tag);
        marked.remove(tag);
      }
    }

    private synchronized boolean isUrgent() {
      return done.size() >= eager;
    }

    /** Writes all acknowledgements that are due now. */
    public void flush() {
      synchronized (writing) { // a later acknowledgement must not overtake an earlier one
        if (!isHeld()) {
          flush(takeDone());
        }
      }
    }

    private synchronized boolean isHeld() {
      isDue = isDue && !held; // held ones are due again with the next one, or the release
      return held;
    }

    /** Takes the tags that are done: all up to one tag, and then single ones. */
    private synchronized Done takeDone() {
      done.forEach(marked::remove);
      SortedSet<Long> together = open.isEmpty() ? done : done.headSet(open.first());
      long upTo = together.isEmpty() ? 0 : together.last();
      together.clear();
      List<Long> single = List.copyOf(done);
      done.clear();
      isDue = false;
      return new Done(upTo, single);
    }

    private void flush(Done taken) {
      try {
        if (taken.upTo() > 0) {
          channel.basicAck(taken.upTo(), true);
        }
        for (long tag : taken.single()) {
          channel.basicAck(tag, false);
        }
        wrote(1 + taken.single().size());
      } catch (IOException | AlreadyClosedException e) {
        log.debug(
            "The channel closed before its acknowledgements were written; the broker redelivers");
      }
    }
  }

  /** Tags to acknowledge: all up to one tag, unless that is 0, and single ones. */
  private record Done(long upTo, List<Long> single) {}
}
