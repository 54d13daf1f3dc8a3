package dev.warren.engine.claim;

import dev.warren.concurrent.SerialScheduler;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.IdleState;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.time.Deadline;
import dev.warren.wire.step.Claimer;
import dev.warren.wire.step.Claimers;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lease under which this process owns rows. One statement a second renews it, reads the other
 * instances, and asks whether anything is due. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> The lease is {@linkplain #isValid valid} here until shortly before another
 *       instance may end it.
 *   <li><b>I2</b> An instance ends another's lease only after it has reached the database itself
 *       for a while. So an outage expires no lease: all owners first get time to renew.
 *   <li><b>I3</b> A lease that has ended is never renewed. Its process takes one with a new id.
 * </ol>
 */
public final class InstanceLease implements AutoCloseable {
  private static final Duration RENEW_EVERY = Duration.ofSeconds(1);

  /** The lease is valid here for so much less than its length (I1). */
  private static final Duration MARGIN = Duration.ofSeconds(2);

  private static final Duration GRACE_AFTER_OUTAGE = Duration.ofSeconds(10);

  /** A longer time without a renewal is an outage, or a freeze. */
  private static final Duration MAX_GAP = Duration.ofSeconds(3);

  /** The start of a JVM has given the others time, too. */
  private static final Duration GRACE_AFTER_START = Duration.ofSeconds(4);

  /** The upper half of each lease's id in this JVM. */
  private static final long THIS_JVM = new SecureRandom().nextInt() & 0x7FFF_FFFFL;

  private static final AtomicInteger LEASES = new AtomicInteger();
  private static final Logger log = LoggerFactory.getLogger(InstanceLease.class);

  /** What follows from a renewal. The methods run on the lease's thread. */
  interface Listener {
    /** The lease is renewed, or is a new one. */
    void renewed();

    /** The lease of this or another instance has ended, so rows may lack an owner. */
    void ended();

    /** This instance's workers have other queues or names than before. */
    void serves(Set<String> names);
  }

  private final Duration length;
  private final InstanceRows rows;
  private final Peers peers;
  private final IdleState idle;
  private final Claimers claimers;
  private final boolean isOnlyProcess;
  private final SerialScheduler thread = new SerialScheduler("warren-instance-lease");
  private final AtomicLong runs = new AtomicLong();

  // All are written under this object's lock.
  private volatile long id;
  private volatile Deadline valid = Deadline.in(Duration.ZERO);
  private @Nullable Listener listener;
  private String serves = "";
  private Deadline inTouch = Deadline.NEVER;
  private Deadline grace = Deadline.in(GRACE_AFTER_START);

  InstanceLease(
      Database database, Claimers claimers, WorkerRegistry workers, Duration length, Clock clock) {
    this.length = length;
    this.rows = new InstanceRows(database, length);
    this.idle = database.idle();
    this.peers = new Peers(workers, claimers.others(), idle, clock);
    this.claimers = claimers;
    this.isOnlyProcess = database.isOfThisProcess();
  }

  synchronized void start(Listener follower) {
    listener = follower;
    var _ =
        thread.scheduleAtFixedRate(this::tick, 0, RENEW_EVERY.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Takes the lease, and renews it no more. For a store that no other process reaches. */
  synchronized void keepForGood() {
    tick();
    listener = null;
    valid = Deadline.NEVER;
  }

  /** Renews the lease soon, because the workers have changed. Never blocks. */
  void renewNow() {
    thread.now(this::tick);
  }

  /** Returns the id of the current lease; 0 before the first. */
  long id() {
    return id;
  }

  /** Returns whether no other instance can have ended a lease (I1). Never blocks. */
  boolean isValid(long lease) {
    return lease == id && lease != 0 && (!valid.hasPassed() || (isOnlyProcess && !peers.exist()));
  }

  /** Returns the id of a new run, which begins with that of its lease. */
  UUID nextRun(long lease) {
    return new UUID(lease, runs.incrementAndGet());
  }

  /** Returns for how long a renewal keeps the lease valid here. */
  Duration validFor() {
    return length.minus(MARGIN);
  }

  Peers peers() {
    return peers;
  }

  private synchronized void tick() {
    if (listener == null) {
      return;
    }
    try {
      renew(listener);
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; renewing the lease later", e);
    }
  }

  private void renew(Listener follower) {
    List<Claimer.Offer> offers = claimers.all().stream().map(Claimer::offer).toList();
    String now = peers.serves(offers);
    if (id == 0) {
      join(now, follower);
    } else if (!now.equals(serves)) {
      rows.setServes(id, now);
    }
    Deadline end = Deadline.in(validFor());
    String heartbeats = peers.heartbeats(offers);
    InstanceRows.Renewal renewal =
        idle.probe(
            isIdle -> rows.renew(id, idle.changes(), heartbeats, isIdle),
            InstanceRows.Renewal::idle);
    if (!renewal.isRenewed()) { // I3
      log.warn(
          "Another instance has taken over this one's tasks, because it has not reached the database for {} s. Their runs here are interrupted, and record nothing",
          length.toSeconds());
      id = 0;
      renewNow();
      return;
    }
    valid = end;
    if (inTouch.hasPassed()) { // I2
      grace = Deadline.in(GRACE_AFTER_OUTAGE);
    }
    inTouch = Deadline.in(MAX_GAP);
    peers.update(renewal.peers().stream().filter(peer -> !end(peer, follower)).toList());
    if (!now.equals(serves)) {
      follower.serves(
          offers.stream().flatMap(offer -> offer.names().stream()).collect(Collectors.toSet()));
      serves = now;
    }
    follower.renewed();
  }

  private void join(String served, Listener follower) {
    long next = THIS_JVM << Integer.SIZE | LEASES.incrementAndGet();
    Deadline end = Deadline.in(validFor());
    rows.add(next, served);
    valid = end;
    id = next;
    follower.ended();
  }

  /** Ends the lease of an instance that is gone. Returns whether it has. */
  private boolean end(InstanceRows.Peer peer, Listener follower) {
    if (isOnlyProcess && peer.id() >>> Integer.SIZE != THIS_JVM) {
      rows.remove(peer.id());
    } else if (peer.isLapsed() && grace.hasPassed() && rows.removeLapsed(peer.id())) {
      log.warn("An instance has not renewed its lease in time; its tasks are due again");
    } else {
      return false;
    }
    follower.ended();
    return true;
  }

  @Override
  public synchronized void close() {
    listener = null;
    thread.close();
    try {
      rows.remove(id);
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; the lease ends by itself", e);
    }
    id = 0;
  }
}
