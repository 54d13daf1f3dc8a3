package dev.warren.worker.local;

import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.rabbit.reply.ChordReplies;
import dev.warren.wire.ChordMessage;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskMessage;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.Canvas;
import dev.warren.wire.celery.Signature;
import dev.warren.wire.codec.WireMessage;
import dev.warren.worker.job.TaskReport;
import dev.warren.worker.outcome.Outcome;
import dev.warren.worker.settle.ChordResults;
import dev.warren.worker.settle.Continuation;
import dev.warren.worker.settle.Replacement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the ends of tasks to their callers, and starts the tasks that follow: the next step of a
 * chain, a follow-up, a replacement, or the callback of a chord. Thread-safe.
 */
final class LocalReplies {
  private static final Logger log = LoggerFactory.getLogger(LocalReplies.class);

  /** The results of a chord so far, and its callback once that has come. */
  private static final class Chord {
    final Map<String, ReplyMessage> results = new HashMap<>();
    @Nullable Runnable callback;
    int expected = Integer.MAX_VALUE;
  }

  private final MemoryHub source;
  private final WireFormat wire;
  private final ScheduledExecutorService timer;
  private final Map<String, Consumer<ReplyMessage>> listeners = new ConcurrentHashMap<>();
  private final Map<String, Consumer<ReplyMessage>> stores = new ConcurrentHashMap<>(); // by task
  private final Map<String, Chord> chords = new HashMap<>(); // by their queues; guarded by itself

  LocalReplies(MemoryHub source, WireFormat wire, ScheduledExecutorService timer) {
    this.source = source;
    this.wire = wire;
    this.timer = timer;
  }

  void listen(String address, Consumer<ReplyMessage> listener) {
    listeners.put(address, listener);
  }

  /** Takes the replies to a stored task that direct tasks have replaced, up to the last one. */
  void replyToStore(String task, Consumer<ReplyMessage> store) {
    stores.put(task, store);
  }

  void forget(String address) {
    listeners.remove(address);
  }

  /** Sends a reply. One for a caller that is gone is dropped. */
  void send(@Nullable String address, ReplyMessage reply) {
    Consumer<ReplyMessage> listener = address == null ? null : listeners.get(address);
    if (listener != null) {
      listener.accept(reply);
    } else if (address != null && address.startsWith(WireFormat.STORE_REPLIES)) {
      Consumer<ReplyMessage> store =
          reply.status().isTerminal() ? stores.remove(reply.taskId()) : stores.get(reply.taskId());
      Optional.ofNullable(store).ifPresent(it -> it.accept(reply));
    } else if (address != null && ChordReplies.isOne(address) && reply.status().isTerminal()) {
      update(address, chord -> chord.results.put(reply.taskId(), reply));
    }
  }

  /** Sends the last reply of a task, and the tasks that follow it. */
  void end(String queue, TaskMessage task, ReplyMessage reply) {
    if (!task.canvas().isFollowed()) {
      send(task.replyTo(), reply);
      return;
    }
    Continuation next = new Continuation(task, queue, source.host().clock().instant(), false);
    if (reply.status() == TaskStatus.SUCCESS) {
      start(queue, task, () -> next.afterSuccess(reply.result()));
    } else {
      next.neverRun().stream()
          .filter(step -> step.id() != null)
          .forEach(step -> send(step.replyTo(), failure(step.id(), reply.status(), reply.error())));
      if (reply.status() == TaskStatus.FAILURE) {
        start(queue, task.in(Canvas.NONE), next::afterFailure);
      }
    }
    send(task.replyTo(), reply);
  }

  /** Ends a task without a run. */
  private void fail(String queue, TaskMessage task, String type, String why) {
    end(
        queue,
        task,
        TaskReport.failed(type, why, null)
            .reply(task, "", source.host().clock().instant(), null, null));
  }

  static ReplyMessage failure(String id, TaskStatus status, @Nullable TaskError error) {
    return new ReplyMessage(id, status, null, error, null, 0, null, Instant.now());
  }

  /** Starts the tasks that run in place of one. */
  void replace(String queue, TaskMessage task, List<Signature> steps) {
    Continuation next = new Continuation(task, queue, source.host().clock().instant(), false);
    start(queue, task, () -> next.inPlace(Replacement.of(task, steps, wire.mapper())));
  }

  /** If a follower cannot be sent, the task before it fails, and so do all that depend on it. */
  private void start(String queue, TaskMessage ended, Supplier<List<Continuation.Sending>> all) {
    try {
      for (Continuation.Sending next : all.get()) {
        WireMessage message = wire.writeTask(next.task());
        TaskMessage task = Objects.requireNonNull(wire.readTask(message).value());
        if (ChordMessage.is(task)) {
          awaitResults(next.queue(), task);
        } else {
          source.follow(next.queue(), task, message.body().length);
        }
      }
    } catch (InterruptedException | WarrenException e) {
      log.warn("A task that follows task {} cannot be sent: {}", ended.id(), e.getMessage());
      String type = e instanceof EncodingException ? "ArgumentsNotEncodable" : "NotSent";
      fail(queue, ended, type, String.valueOf(e.getMessage()));
    }
  }

  // --- chords ------------------------------------------------------------------------------------

  /** Keeps the callback of a chord until its tasks have ended, or its time is over. */
  void awaitResults(String queue, TaskMessage task) {
    ChordMessage message = Objects.requireNonNull(ChordMessage.read(task).value());
    Duration left = Duration.between(source.host().clock().instant(), message.until());
    Future<?> timeout =
        source
            .host()
            .after(left, () -> update(message.queue(), chord -> chord.expected = 0), timer);
    update(
        message.queue(),
        chord -> {
          chord.expected = Math.min(chord.expected, message.parts().size());
          chord.callback =
              () -> {
                timeout.cancel(false);
                call(queue, task, message, chord.results);
              };
        });
  }

  private void update(String name, Consumer<Chord> change) {
    Runnable callback;
    synchronized (chords) {
      Chord chord = chords.computeIfAbsent(name, key -> new Chord());
      change.accept(chord);
      callback = chord.results.size() >= chord.expected ? chord.callback : null;
      if (callback != null) {
        chords.remove(name);
      }
    }
    if (callback != null) {
      callback.run();
    }
  }

  private void call(
      String queue, TaskMessage task, ChordMessage chord, Map<String, ReplyMessage> replies) {
    int missing = chord.parts().size() - replies.size();
    ChordResults results = ChordResults.of(chord, replies::get);
    String failure =
        missing > 0
            ? "%d of its %d tasks have not ended in time".formatted(missing, chord.parts().size())
            : results.failure();
    Signature callback = chord.callback();
    if (failure != null) {
      fail(queue, task, "ChordError", Outcome.bounded(failure));
    } else if (callback == null) {
      Continuation next = new Continuation(task, queue, source.host().clock().instant(), false);
      start(queue, task, () -> next.afterSuccess(chord.arranged(results.values())));
    } else {
      List<@Nullable Object> args = new ArrayList<>(List.of(results.values()));
      args.addAll(callback.args());
      TaskMessage call = task.calling(callback.task(), args, callback.kwargs());
      start(queue, task, () -> List.of(new Continuation.Sending(queue, call)));
    }
  }
}
