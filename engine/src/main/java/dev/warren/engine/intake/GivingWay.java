package dev.warren.engine.intake;

import dev.warren.WarrenException;
import dev.warren.concurrent.SerialScheduler;
import dev.warren.engine.result.ResultConsumer;
import dev.warren.transport.OwnEngine;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves replies, new tasks and requests to the store's other engines while this one cannot write
 * to the database. The last engine keeps consuming, so that callers learn the cause from it. Also
 * leaves them, and all tasks, to the engines of another release until those have stopped.
 */
@NullMarked
final class GivingWay implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(GivingWay.class);
  private static final Duration PERIOD = Duration.ofMillis(500);

  private final BooleanSupplier isStoreAway;
  private final BooleanSupplier awaitsOtherRelease;
  private final ResultConsumer results;
  private final IntakeConsumers intake;
  private final OwnEngine own;
  private final SerialScheduler thread = new SerialScheduler("warren-giving-way");
  private boolean givesWay; // used by that thread, once it has started

  GivingWay(
      BooleanSupplier isStoreAway,
      BooleanSupplier awaitsOtherRelease,
      ResultConsumer results,
      IntakeConsumers intake,
      OwnEngine own) {
    this.isStoreAway = isStoreAway;
    this.awaitsOtherRelease = awaitsOtherRelease;
    this.results = results;
    this.intake = intake;
    this.own = own;
  }

  void start() {
    look();
    thread.every(PERIOD, this::look);
  }

  private void look() {
    boolean waits = awaitsOtherRelease.getAsBoolean();
    boolean should = (waits || isStoreAway.getAsBoolean()) && hasOthers();
    if (should && !givesWay) {
      if (!waits) {
        log.warn("This engine cannot write to the database, and leaves its work to the others");
        own.givesWay(intake.isConsumed());
      }
      results.pause();
      intake.pause();
    } else if (!should && givesWay) {
      log.info("This engine takes replies, new tasks and requests again");
      own.givesWay(false);
      intake.resume();
      results.resume();
    }
    givesWay = should;
    own.holdsWorker(waits);
  }

  private boolean hasOthers() {
    try {
      return results.consumers() > (givesWay ? 0 : 1);
    } catch (WarrenException e) {
      log.debug("The broker does not tell of other engines", e);
      return false;
    }
  }

  @Override
  public void close() {
    thread.close();
    own.givesWay(false);
  }
}
