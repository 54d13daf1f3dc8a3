package dev.warren.worker.settle;

import dev.warren.QueueType;
import dev.warren.concurrent.Threads;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.connection.ChannelErrors;
import dev.warren.rabbit.connection.Channels;
import dev.warren.rabbit.reply.ChordReplies;
import dev.warren.time.Deadline;
import dev.warren.time.RetryLoop;
import dev.warren.wire.ChordMessage;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.Canvas;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.codec.Decoded;
import dev.warren.wire.codec.OneLine;
import dev.warren.worker.job.Job;
import dev.warren.worker.job.TaskReport;
import dev.warren.worker.job.UnsettledJobs;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the callbacks of chords. Each callback waits in the broker's delay levels, and workers check
 * it periodically. It runs once the results of all tasks before it are there. Thread-safe.
 *
 * <ul>
 *   <li>C1: a callback runs only while its worker holds the results, which the broker gives to one
 *       consumer at a time. If its worker is lost, a callback is treated like any other task.
 *   <li>C2: the results are deleted only after the callback's reply is confirmed and its delivery
 *       acknowledged. A crash can leave a second message for a callback. That message finds the
 *       results taken or gone, and never runs the callback.
 * </ul>
 */
public record Chords(
    Broker broker,
    WireFormat wire,
    Settlement settlement,
    Republisher republisher,
    Replies replies) {

  private static final Logger log = LoggerFactory.getLogger(Chords.class);

  /** Header that counts how often workers have checked the callback. */
  private static final String CHECKS = "warren_chord_looks";

  /** Header that counts how often the queue with the results was missing. */
  private static final String MISSED = "warren_chord_missed";

  private static final int CHECKS_BEFORE_GONE = 2;

  private static final Duration FIRST_PAUSE = Duration.ofMillis(250);

  /**
   * As long as a worker still answers for a task that it has released: see {@link UnsettledJobs}.
   */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(3);

  /**
   * Returns a chord's callback, as {@link Job#callback}. Blocks for a few calls to the broker.
   *
   * @return null if there is nothing to run now; the delivery is then settled, or will be
   */
  public @Nullable TaskMessage resolve(
      Delivery delivery, BiConsumer<TaskMessage, String> failed, TaskMessage task) {
    Decoded<ChordMessage> decoded = ChordMessage.read(task);
    ChordMessage chord = decoded.value();
    if (chord == null || !ChordReplies.isOne(chord.queue())) {
      settlement.deadLetter(
          delivery, Decoded.Reason.BAD_SHAPE.code(), OneLine.of(String.valueOf(decoded.detail())));
      return null;
    }
    try {
      if (isNewFromCelery(delivery)) {
        QueueType type = broker.settings().queue(delivery.queue()).type();
        ChordReplies.declareForCelery(broker.consuming().connection(), chord.queue(), type);
      }
      return new Check(delivery, failed, task, chord).resolve();
    } catch (IOException | TimeoutException | RuntimeException e) {
      log.info(
          "Failed to check the results of chord {}; trying again: {}", task.id(), e.toString());
      checkLater(delivery);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      republisher.requeue(delivery);
    }
    return null;
  }

  /**
   * Whether a Celery client sent this chord and no worker has checked it yet. Such a chord has no
   * queue until one of its tasks has ended.
   */
  private static boolean isNewFromCelery(Delivery delivery) {
    return count(delivery, CHECKS) == 0
        && !ChordMessage.TASK.equals(delivery.message().headers().get("task"));
  }

  private static int count(Delivery delivery, String header) {
    return Math.min(30, delivery.history().count(header));
  }

  private void checkLater(Delivery delivery) {
    int checks = count(delivery, CHECKS);
    Duration longer = FIRST_PAUSE.multipliedBy(1L + checks / 2);
    settlement.delayChord(
        delivery,
        longer.compareTo(LONGEST_PAUSE) < 0 ? longer : LONGEST_PAUSE,
        Map.of(CHECKS, checks + 1, MISSED, 0));
  }

  /**
   * Cleans up after a callback that ended without a call, because it was revoked or has expired.
   */
  public void endedUncalled(Delivery delivery, TaskMessage task) {
    ChordMessage chord = ChordMessage.is(task) ? ChordMessage.read(task).value() : null;
    if (chord != null && ChordReplies.isOne(chord.queue())) {
      whenEnded(delivery, () -> delete(chord.queue()));
    }
  }

  /**
   * Runs an action on a new thread after the delivery is settled, because the action waits for the
   * broker.
   */
  private static void whenEnded(Delivery delivery, Runnable action) {
    delivery
        .done()
        .whenComplete((done, failure) -> Threads.named("warren-chord").newThread(action).start());
  }

  /** Deletes the results; retries for the publish timeout while the broker is unavailable. */
  private void delete(String queue) {
    try {
      new RetryLoop(FIRST_PAUSE, LONGEST_PAUSE)
          .on(e -> e instanceof Exception failure && !ChannelErrors.isRefused(failure))
          .until(Deadline.in(broker.settings().publishTimeout()))
          .run(() -> Channels.delete(broker.consuming().connection(), queue));
    } catch (Exception e) {
      log.info("queue '{}' stays until it expires: {}", queue, e.toString());
    }
  }

  /** One check of a chord's results, for one delivery of its callback. */
  private final class Check {

    private final Delivery delivery;
    private final BiConsumer<TaskMessage, String> failed;
    private final TaskMessage task;
    private final ChordMessage chord;

    Check(
        Delivery delivery,
        BiConsumer<TaskMessage, String> failed,
        TaskMessage task,
        ChordMessage chord) {
      this.delivery = delivery;
      this.failed = failed;
      this.task = task;
      this.chord = chord;
    }

    @Nullable TaskMessage resolve() throws IOException, TimeoutException, InterruptedException {
      ChordReplies found =
          ChordReplies.take(
              broker.consuming().connection(),
              wire,
              chord.queue(),
              chord.parts(),
              broker.settings().maxMessageBytes());
      return switch (found.state()) {
        case GONE -> gone();
        case TOO_LARGE ->
            fail(
                "its results have together more bytes than warren.max-message-bytes allows (%d)"
                    .formatted(broker.settings().maxMessageBytes()));
        case TAKEN, WAITING -> await(found);
        default -> call(found);
      };
    }

    /**
     * Handles a chord whose queue does not exist. If the callback has run, its caller has the reply
     * and ignores this one, and the follow-up tasks are sent. Otherwise the queue was deleted or
     * has expired. A broker that starts may not know all of its queues yet, so workers check again
     * first.
     */
    private @Nullable TaskMessage gone() {
      int times = count(delivery, MISSED);
      if (times < CHECKS_BEFORE_GONE) {
        settlement.delayChord(delivery, LONGEST_PAUSE, Map.of(MISSED, times + 1));
        return null;
      }
      String why =
          "there is no queue '%s' with its results: it has run before, or the queue was deleted, or has expired"
              .formatted(chord.queue());
      log.info("chord {} is not called: {}", task.id(), why);
      failed.accept(task.in(Canvas.NONE), why);
      return null;
    }

    private @Nullable TaskMessage await(ChordReplies found) {

      Instant now = broker.clock().instant();
      if (found.state() == ChordReplies.State.WAITING && !now.isBefore(chord.until())) {
        return fail(
            "%d of its %d tasks had not ended at %s"
                .formatted(
                    chord.parts().size() - found.ready(), chord.parts().size(), chord.until()));
      }
      if (found.ready() > 0) {
        Map<String, Integer> progress =
            Map.of("current", found.ready(), "total", chord.parts().size());
        replies.announce(delivery, task, new TaskReport(TaskStatus.PROGRESS, progress, null, null));
      }
      checkLater(delivery);
      return null;
    }

    private @Nullable TaskMessage call(ChordReplies found) {

      CompletableFuture<Void> reported = forwardResults(found);
      ChordResults results = ChordResults.of(chord, found::reply);
      String failure = results.failure();
      if (failure != null) {
        found.close();
        return fail(failure);
      }
      whenEnded(
          delivery,
          () -> {
            if (!delivery.comesAgain()) {
              delete(chord.queue());
              discardBlobs(results);
            }
            found.close();
          });
      if (chord.callback() != null) {
        return chord.call(task, results.values());
      }
      settlement.endChord(delivery, reported, header(), chord.arranged(results.values()));
      return null;
    }

    /**
     * Deletes the blobs of results that only the callback has got. A task of Celery's own passes
     * them on as they are.
     */
    private void discardBlobs(ChordResults results) {
      Signature callback = chord.callback();
      if (callback != null && chord.listener() == null && !callback.task().startsWith("celery.")) {
        results.values().forEach(value -> wire.payloads().discard(wire.payloads().blobsIn(value)));
      }
    }

    /** The task that precedes a callback that has no call of its own. */
    private TaskMessage header() {
      String last = chord.parts().get(chord.parts().size() - 1);
      return TaskMessage.of(last, task.task(), List.of(), Map.of())
          .in(task.canvas())
          .withHeaders(task.headers());
    }

    /** Forwards the results of the header to a client that waits for them. */
    private CompletableFuture<Void> forwardResults(ChordReplies found) {
      String listener = chord.listener();
      return listener == null
          ? CompletableFuture.completedFuture(null)
          : CompletableFuture.allOf(
              chord.parts().stream()
                  .map(found::reply)
                  .filter(Objects::nonNull)
                  .map(reply -> replies.forward(delivery, listener, reply))
                  .toArray(CompletableFuture<?>[]::new));
    }

    private @Nullable TaskMessage fail(String why) {

      whenEnded(delivery, () -> delete(chord.queue()));
      failed.accept(task, why);
      return null;
    }
  }
}
