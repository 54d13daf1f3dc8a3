package dev.warren.engine.dispatch;

import dev.warren.concurrent.SerialScheduler;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.task.AfterCommit;
import dev.warren.time.Deadline;
import dev.warren.wire.step.Claimers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this engine runs the store's tasks. They run in one way at a time: through
 * RabbitMQ, or claimed by instances without a broker. All engines of one way share this lease, and
 * an engine of the other way stands by. It accepts, finds, signals and cancels tasks through the
 * store. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> A new holder first makes all tasks due again that the earlier one had handed out.
 *   <li><b>I2</b> An engine without a broker serves only until shortly before the lease would end.
 *   <li><b>I3</b> An engine on RabbitMQ serves unless it has seen another holder. So an outage of
 *       the database changes nothing for it.
 *   <li><b>I4</b> An engine without a broker takes no lease until it has a worker.
 *   <li><b>I5</b> Engines of another release count as another holder, also on the same RabbitMQ.
 *       The messages stay valid then, so this engine refuses no claim, and takes no task back.
 * </ol>
 */
public final class EngineLease implements AutoCloseable {

  /** What this engine may do. */
  public enum Role {
    SERVES,
    /** It cannot tell now whether a task may begin, so a run has to ask again. */
    UNSURE,
    STANDS_BY
  }

  private static final Duration EVERY = Duration.ofSeconds(1);

  private static final Duration LENGTH = Duration.ofSeconds(15);
  static final Duration WHILE_BUSY = Duration.ofSeconds(3);

  private static final Logger log = LoggerFactory.getLogger(EngineLease.class);

  private final LeaseRow row;
  private final Database database;
  private final HandedOutTasks tasks;
  private final AfterCommit after;
  private final LeaseTerms terms;

  private final SerialScheduler job = new SerialScheduler("warren-engine-lease");
  private final AtomicBoolean hasCancelled = new AtomicBoolean();

  // All are written under this object's lock.
  private volatile Deadline serves;
  private volatile @Nullable String whyStandingBy;
  private volatile boolean awaitsOtherRelease; // I5
  private Deadline renewal = Deadline.in(Duration.ZERO);
  private long cancels;
  private boolean isClosed;
  private @Nullable Claimers withoutWorker; // I4

  /**
   * @param withoutWorker where the first worker will come, if the engine needs one; else null
   */
  public EngineLease(
      Database database,
      LeaseTerms terms,
      @Nullable Claimers withoutWorker,
      HandedOutTasks tasks,
      AfterCommit after) {

    this.database = database;
    this.terms = terms;
    this.withoutWorker = withoutWorker;
    this.row = new LeaseRow(database, terms, LENGTH);
    this.tasks = tasks;
    this.after = after;
    this.serves = terms.servesUntil(Duration.ZERO);
  }

  /** Tries for the lease now, and then every second. */
  public void start() {
    try {
      keep();
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; asking for the lease later", e);
    }
    job.every(EVERY, this::keep);
  }

  public LeaseTerms terms() {
    return terms;
  }

  /** Ends the renewals. A test's store has no other engine, and a debugger may hold the test. */
  public synchronized void keepForGood() {
    renewal = Deadline.NEVER;
    serves = Deadline.NEVER;
    job.close();
  }

  /** Never blocks. */
  public Role role() {
    if (awaitsOtherRelease) {
      return Role.UNSURE;
    }
    return whyStandingBy != null ? Role.STANDS_BY : serves.hasPassed() ? Role.UNSURE : Role.SERVES;
  }

  /** Whether engines of another release of Warren still run the tasks. Never blocks. */
  public boolean awaitsOtherRelease() {
    return awaitsOtherRelease;
  }

  /** Whether this engine may publish tasks, and let them begin. Never blocks. */
  public boolean serves() {
    return role() == Role.SERVES;
  }

  /** Tries for the lease soon, because a worker has come. Never blocks. */
  public void keepSoon() {
    job.now(this::keep);
  }

  /** Tells the holder, if that is another engine, that tasks were cancelled. Never blocks. */
  public void cancelled() {
    if (!serves()) {
      hasCancelled.set(true);
    }
  }

  private synchronized void keep() {
    if (isClosed || !renewal.hasPassed()) {
      return;
    }
    if (hasCancelled.getAndSet(false)) {
      row.noteCancel();
    }
    if (lacksWorker()) {
      standBy(
          "this instance has warren.embedded=true and no worker (warren.worker.enabled); it stores tasks, and an instance with a worker has to run them");
      return;
    }
    int takenBack = 0;
    while (true) {
      Deadline end = terms.servesUntil(LENGTH.minus(EVERY));
      if (serves() && database.isPostgres()) {
        Optional<Duration> next = terms.renew(row, cancels, database.idle());
        if (next.isPresent()) {
          serves = end;
          renewal = Deadline.in(next.get());
          return;
        }
      }
      boolean isHeld = row.hold();
      LeaseRow.Holder holder = row.read();
      if (!isHeld || !row.isMine(holder)) {
        standBy(holder);
        return;
      }
      if (holder.leftBehind() == null) {
        serve(end, takenBack, holder.cancels());
        return;
      }
      serves = Deadline.in(Duration.ZERO);
      takenBack += row.clear(tasks::takeBack);
    }
  }

  private boolean lacksWorker() {
    if (withoutWorker != null && !withoutWorker.all().isEmpty()) {
      withoutWorker = null;
    }
    return withoutWorker != null;
  }

  private void serve(Deadline end, int takenBack, long cancelsSoFar) {
    boolean wasServing = serves();
    if (whyStandingBy != null || takenBack > 0) {
      log.info(
          "This instance runs the stored tasks now; {} that the last one had handed out are due again",
          takenBack);
    }
    serves = end;
    whyStandingBy = null;
    awaitsOtherRelease = false;
    renewal = Deadline.in(WHILE_BUSY);
    if (!wasServing) {
      after.wakeAll();
    }
    if (cancels != cancelsSoFar) {
      tasks.stopCancelled();
      cancels = cancelsSoFar;
    }
  }

  private void standBy(LeaseRow.Holder holder) {
    LeaseTerms its = LeaseTerms.of(holder.name());
    awaitsOtherRelease = its == terms;
    standBy(
        awaitsOtherRelease
            ? "engines of another release of Warren run the tasks of this store; this instance stores new tasks, and runs tasks about 15 s after the last of those engines has stopped"
            : its.whyOthersStandBy(String.valueOf(holder.host())));
  }

  private void standBy(String why) {
    if (!why.equals(whyStandingBy)) {
      log.warn("Standing by: {}", why);
    }
    serves = Deadline.in(Duration.ZERO);
    whyStandingBy = why;
  }

  /** The details of this engine's health. Never blocks. */
  public Map<String, String> details() {
    String why = whyStandingBy;
    Map<String, String> details = new LinkedHashMap<>();
    details.put("broker", terms.broker);
    details.put(
        "role", why != null ? "stands by" : serves() ? "runs tasks" : "waits for the database");
    if (why != null) {
      details.put("reason", why);
    }
    return details;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    job.close();
    serves = Deadline.in(Duration.ZERO);
    try {
      terms.release(row);
    } catch (StoreUnavailableException e) {
      log.debug("Database unavailable; the lease ends by itself", e);
    }
  }
}
