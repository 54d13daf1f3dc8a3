package dev.warren.client.stored;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.WarrenException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.concurrent.Threads;
import dev.warren.time.Backoff;
import dev.warren.time.Deadline;
import dev.warren.wire.IntakeFormat.Operation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Takes entries past an intake whose only active consumer may be frozen. It sends them as requests,
 * which go to the engines in turn. Thread-safe; never blocks.
 *
 * <ol>
 *   <li><b>I1</b> Each entry is also in the intake, so one may be dropped here at any time.
 *   <li><b>I2</b> One request is repeated at a time, with growing pauses. So engines that are only
 *       slow get little more work.
 * </ol>
 */
@NullMarked
final class IntakeBypass {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_AGE = Duration.ofSeconds(10);
  private static final int MAX_REQUEST_BYTES = 256 * 1024;
  private static final int MAX_WAITING_BYTES = 8 * 1024 * 1024;
  private static final Logger log = LoggerFactory.getLogger(IntakeBypass.class);

  private record Waiting(Intake.Entry entry, CompletableFuture<Void> stored, Deadline end) {}

  private final RabbitEngineLine line;
  private final BooleanSupplier isIntakeSilent;
  private final Deque<Waiting> waiting = new ArrayDeque<>(); // guarded by this, as are the next two
  private long bytes;
  private boolean isSending;

  IntakeBypass(RabbitEngineLine line, BooleanSupplier isIntakeSilent) {
    this.line = line;
    this.isIntakeSilent = isIntakeSilent;
  }

  /** Adds an entry without an order. An engine's answer completes the future, if one comes. */
  synchronized void add(Intake.Entry entry, CompletableFuture<Void> stored) {
    if (bytes < MAX_WAITING_BYTES) {
      waiting.add(new Waiting(entry, stored, Deadline.in(MAX_AGE)));
      bytes += entry.bytes().length;
      if (!isSending) {
        isSending = true;
        sendNextSoon();
      }
    }
  }

  private void sendNextSoon() {
    Threads.later(line.timer(), 0, this::sendNext);
  }

  private void sendNext() {
    List<Waiting> batch = nextBatch();
    if (!batch.isEmpty()) {
      CompletableFuture<Boolean> ended = new CompletableFuture<>();
      var _ = ended.whenComplete((_, _) -> sendNextSoon());
      send(batch, ended, new Backoff(FIRST_PAUSE, MAX_PAUSE));
    }
  }

  private synchronized List<Waiting> nextBatch() {
    List<Waiting> batch = new ArrayList<>();
    for (long size = 0; size < MAX_REQUEST_BYTES && !waiting.isEmpty(); ) {
      Waiting next = waiting.remove();
      bytes -= next.entry.bytes().length;
      if (isWanted(next)) {
        batch.add(next);
        size += next.entry.bytes().length;
      }
    }
    isSending = !batch.isEmpty();
    return batch;
  }

  private boolean isWanted(Waiting one) {
    return isIntakeSilent.getAsBoolean() && !one.end.hasPassed() && !line.isClosed();
  }

  private void send(List<Waiting> batch, CompletableFuture<Boolean> ended, Backoff pauses) {
    if (!isWanted(batch.getLast())) {
      ended.complete(false);
      return;
    }
    line.after(pauses.next(), ended, () -> send(batch, ended, pauses));
    List<String> entries = batch.stream().map(one -> new String(one.entry.bytes(), UTF_8)).toList();
    try {
      var _ =
          line.ask(Operation.STORE, Map.of("entries", entries))
              .thenAccept(answer -> {
                ended.complete(true);
                settle(batch, answer.path("refusals"));
              });
    } catch (WarrenException e) {
      log.debug("Failed to send tasks past the intake; they wait there", e);
    }
  }

  private static void settle(List<Waiting> batch, JsonNode refusals) {
    for (int place = 0; place < batch.size(); place++) {
      Waiting one = batch.get(place);
      JsonNode why = refusals.get(String.valueOf(place));
      if (why == null) {
        one.stored.complete(null);
      } else {
        one.stored.completeExceptionally(
            new TaskRefusedException(one.entry.id().toString(), why.asString("")));
      }
    }
  }
}
