package dev.warren.engine.dispatch;

import dev.warren.engine.db.IdleState;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The terms on which an engine holds the {@link EngineLease}, for each way to its workers. */
@NullMarked
public enum LeaseTerms {
  /** Tasks are published. The engine serves until it sees another holder. */
  RABBITMQ("rabbitmq", "RabbitMQ", false) {
    // Skips every other turn.
    private static final Duration WHILE_IDLE = Duration.ofMillis(1500);

    @Override
    Deadline servesUntil(Duration leased) {
      return Deadline.NEVER;
    }

    @Override
    String peers(String me) {
      return holder + "%";
    }

    @Override
    Optional<Duration> renew(LeaseRow row, long cancels, IdleState idle) {
      return idle.probeAlone(probe -> row.renew(cancels, probe), answer -> answer.orElse(0))
          .map(renewed -> idle.isIdle() ? WHILE_IDLE : EngineLease.WHILE_BUSY);
    }

    @Override
    String whyOthersStandBy(String host) {
      return "engines on RabbitMQ run the tasks of this store; this instance has warren.embedded=true, and takes over when they have all stopped";
    }
  },

  /** Tasks are claimed from the store. The engine serves only for as long as it has leased. */
  CLAIMS("store", "in this process", true) {
    // Each instance learns of cancels from the rows that it owns, so renewals can be rare.
    private static final Duration RENEWAL = Duration.ofSeconds(6);

    @Override
    Deadline servesUntil(Duration leased) {
      return Deadline.in(leased);
    }

    @Override
    String peers(String me) {
      return me;
    }

    // The instance's own lease asks whether the store is idle.
    @Override
    Optional<Duration> renew(LeaseRow row, long cancels, IdleState idle) {
      return row.renew(cancels, "0").map(renewed -> RENEWAL);
    }

    @Override
    String whyOthersStandBy(String host) {
      return "instances with warren.embedded=true run the tasks of this store, such as one on %s; this one takes over when they have all stopped"
          .formatted(host);
    }

    // The last instance lets others take over at once.
    @Override
    void release(LeaseRow row) {
      row.release();
    }
  };

  /** Begins the name of the holder that all engines on these terms are together. */
  final String holder;

  /** Where the broker is, for the engine's health. */
  final String broker;

  /** What the overview shows as {@code embedded}. */
  public final boolean isEmbedded;

  LeaseTerms(String holder, String broker, boolean isEmbedded) {
    this.holder = holder;
    this.broker = broker;
    this.isEmbedded = isEmbedded;
  }

  /** Returns the terms of a holder that the store names. */
  static LeaseTerms of(String holder) {
    return holder.startsWith(RABBITMQ.holder) ? RABBITMQ : CLAIMS;
  }

  /** Returns until when an engine may serve that has the lease for so long. */
  abstract Deadline servesUntil(Duration leased);

  /** Returns the SQL pattern of the holders whose tasks need not be taken back. */
  abstract String peers(String me);

  /** Extends the lease, and returns the time until the next renewal; empty if it has news. */
  abstract Optional<Duration> renew(LeaseRow row, long cancels, IdleState idle);

  /** Explains to an engine on other terms why it stands by. */
  abstract String whyOthersStandBy(String host);

  /** Ends the lease at the engine's stop. */
  void release(LeaseRow row) {}
}
