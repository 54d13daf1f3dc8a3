package dev.warren.engine.accept;

import dev.warren.engine.db.Database;
import dev.warren.engine.db.GroupCommit;
import dev.warren.engine.db.SqlValues;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.time.Deadline;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.codec.WireMessage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells when all calls that the intake has now are stored, by whichever engine. Only then is an
 * unknown id known to be no task's. A mark goes through the intake, and its active consumer writes
 * it to the store. Questions that come together share a mark. Thread-safe; never blocks.
 */
public final class IntakeBarrier implements AutoCloseable {
  /** Why it is not known whether a task exists. */
  public static final String UNSURE =
      "the store has no such task yet, but the intake is behind or unavailable, and it may be there; try again later";

  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final Duration POLL = Duration.ofMillis(5);
  private static final Duration KEPT = Duration.ofMinutes(1);

  private final Database database;
  private volatile @Nullable Function<WireMessage, CompletableFuture<PublishOutcome>> intake;
  private final Clock clock;
  private final GroupCommit<Boolean, Boolean> questions =
      new GroupCommit<>(
          "warren-intake-marks", 20_000, all -> Collections.nCopies(all.size(), pass()));
  private volatile boolean hasIntake = true; // written by the thread that starts the consumers

  private final Queue<CompletableFuture<?>> bypassing = new ConcurrentLinkedQueue<>();

  public IntakeBarrier(Database database, Clock clock) {
    this.database = database;
    this.clock = clock;
  }

  /** Completes within a few seconds: with false if the mark has not passed. Never fails. */
  public CompletableFuture<Boolean> passed() {
    if (intake == null) { // all calls bypass the intake
      return CompletableFuture.completedFuture(bypassing.isEmpty());
    }
    return hasIntake
        ? questions.add(true).exceptionally(failure -> false)
        : CompletableFuture.completedFuture(true);
  }

  /** Sets the way of marks, if there is an intake. Call it at the start. */
  public void sendsBy(Function<WireMessage, CompletableFuture<PublishOutcome>> way) {
    intake = way;
  }

  /** Sets whether the intake is this store's. */
  public void hasIntake(boolean isOurs) {
    hasIntake = isOurs;
  }

  /** Lets marks also wait for the commit of calls that this engine has got without the intake. */
  @SuppressWarnings("CollectionUndefinedEquality") // by identity
  public void include(CompletableFuture<?> commit) {
    bypassing.add(commit);
    var _ = commit.whenComplete((done, failure) -> bypassing.remove(commit));
  }

  private boolean pass() {
    CompletableFuture<?> own =
        CompletableFuture.allOf(bypassing.toArray(CompletableFuture<?>[]::new));
    UUID mark = UUID.randomUUID();
    Deadline end = Deadline.in(PATIENCE);
    CompletableFuture<PublishOutcome> sent =
        Objects.requireNonNull(intake).apply(IntakeFormat.mark(mark));
    while (!end.hasPassed() && !sent.isCompletedExceptionally()) {
      LockSupport.parkNanos(POLL.toNanos());
      if (!own.isDone()) {
        continue;
      }
      if (sent.getNow(null) == PublishOutcome.UNROUTABLE
          || database.read(
              () -> database.exists("select id from intake_mark where id = ?", mark))) {
        return !own.isCompletedExceptionally();
      }
    }
    return false;
  }

  /** Records marks that have arrived behind calls which are all stored now. Blocks. */
  public void arrived(List<UUID> marks) {
    Instant now = clock.instant();
    database.write(() -> {
      database
          .sql("{deleteFrom intake_mark, primary} where passed_at < ?")
          .param(SqlValues.time(now.minus(KEPT)))
          .update();
      database.batch(
          "insert into intake_mark (id, passed_at) values (?, ?) {ifAbsent id}",
          marks,
          (to, id) -> to.id(id).timestamp(now));
    });
  }

  @Override
  public void close() {
    questions.close();
  }
}
