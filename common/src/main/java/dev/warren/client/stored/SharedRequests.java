package dev.warren.client.stored;

import dev.warren.concurrent.Gathering;
import dev.warren.wire.CoalescedReplies;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Lets the requests that arrive while an earlier message awaits its answers share the next message,
 * and so one transaction of the engine. A request that is alone goes at once. Thread-safe; never
 * blocks.
 */
final class SharedRequests {

  /** A slow or frozen engine holds up no further request for longer. */
  private static final Duration LONGEST_WAIT = Duration.ofMillis(50);

  private static final int MOST = 200;
  private static final int MOST_BYTES = 256 * 1024;

  /** The broker, and a timer. */
  interface Line {

    /** Publishes a message unless a future is complete. Fails the future if that is impossible. */
    void request(WireMessage message, CompletableFuture<?> until);

    /** Runs an action later, unless a future completes first. */
    void after(Duration time, CompletableFuture<?> unless, Runnable action);

    ScheduledExecutorService timer();
  }

  private record Asked(WireMessage message, CompletableFuture<?> answer) {}

  private final Line line;
  private final List<Asked> waiting = new ArrayList<>(); // guarded by this, as are the next two
  private final Gathering gathering = new Gathering(Gathering.FOR_CALLERS);
  private boolean isOpen;

  SharedRequests(Line line) {
    this.line = line;
  }

  /** Sends a request, unless its answer completes first. Fails that if it cannot be sent. */
  void send(WireMessage request, CompletableFuture<?> answer) {
    if (request.body().length > MOST_BYTES || !CoalescedReplies.canHold(request)) {
      line.request(request, answer);
      return;
    }
    synchronized (this) {
      waiting.add(new Asked(request, answer));
    }
    sendWaiting();
  }

  private void sendWaiting() {
    List<Asked> all;
    synchronized (this) {
      if (isOpen
          || waiting.isEmpty()
          || !gathering.isEnough(waiting.size(), line.timer(), this::sendWaiting)) {
        return;
      }
      all = waiting.stream().filter(one -> !one.answer.isDone()).toList();
      waiting.clear();
      isOpen = true;
    }
    CompletableFuture<?> over = answered(all);
    line.after(LONGEST_WAIT, over, () -> over.complete(null));
    int from = 0;
    long bytes = 0;
    for (int to = 1; to <= all.size(); to++) {
      bytes += all.get(to - 1).message.body().length;
      if (to == all.size()
          || to - from == MOST
          || bytes + all.get(to).message.body().length > MOST_BYTES) {
        publish(all.subList(from, to));
        from = to;
        bytes = 0;
      }
    }
    var _ = over.whenComplete((done, failure) -> ended(all.size()));
  }

  private void ended(int requests) {
    synchronized (this) {
      isOpen = false;
      gathering.ended(requests, waiting.size());
    }
    sendWaiting();
  }

  private void publish(List<Asked> some) {
    CompletableFuture<?> until = answered(some);
    var _ =
        until.whenComplete((done, failure) -> {
          if (failure != null) {
            some.forEach(one -> one.answer.completeExceptionally(failure));
          }
        });
    line.request(CoalescedReplies.of(some.stream().map(Asked::message).toList()), until);
  }

  /** Completes normally once each of the requests has an answer or has failed. */
  private static CompletableFuture<?> answered(List<Asked> some) {
    return CompletableFuture.allOf(
        some.stream()
            .map(one -> one.answer.handle((value, failure) -> true))
            .toArray(CompletableFuture<?>[]::new));
  }
}
