package dev.warren.worker.step;

import dev.warren.WarrenException;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.concurrent.Threads;
import dev.warren.time.Deadline;
import dev.warren.wire.step.StepAnswer;
import dev.warren.wire.step.StepAnswer.Refused;
import dev.warren.wire.step.StepAnswer.Written;
import dev.warren.wire.step.StepRequest;
import dev.warren.wire.step.Writing;
import dev.warren.wire.step.Writing.Piece;
import dev.warren.worker.DoNotRetry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Takes the values and chunks of one run to its store, many in a request. Thread-safe.
 *
 * <ul>
 *   <li>O1: one request is open at a time, and the chunks of a try keep their order.
 *   <li>O2: what waits is bounded: a writer that is far ahead sends it itself.
 *   <li>O3: after a failure nothing more is sent, and the task's code gets that failure at least
 *       once.
 *   <li>O4: no request is open or begins after {@link #close} has returned.
 * </ul>
 *
 * A thread that holds {@code sending} may take the lock of this object, never the reverse.
 */
final class OutputSender {
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final int MOST_WAITING_BYTES = 512 * 1024;
  private static final int AROUND_A_PIECE = 250;

  /** A stream of one try. */
  private record Source(Object ofTry, String stream) {}

  private final StepLine line;
  private final Object sending = new Object();
  private int requests; // guarded by sending

  // all guarded by this
  private final Map<String, String> values = new LinkedHashMap<>();
  private final Map<Source, Piece> pieces = new LinkedHashMap<>();
  private long waitingBytes;
  private boolean hasThread;
  private boolean isClosed;
  private @Nullable Supplier<RuntimeException> failure;
  private boolean hasThrown;
  private boolean isReleased;

  OutputSender(StepLine line) {
    this.line = line;
  }

  synchronized void publish(String name, String json) {
    requireWorking();
    values.put(name, json);
    added(json);
  }

  /** Adds the chunk at a place. Without a chunk, the try has succeeded with so many. */
  synchronized void append(
      Object ofTry, Supplier<UUID> origin, String stream, int place, @Nullable String json) {
    Source source = new Source(ofTry, stream);
    if (json == null) {
      Piece open = pieces.get(source);
      pieces.put(
          source,
          new Piece(
              stream,
              origin.get(),
              open == null ? place : open.from(),
              open == null ? List.of() : open.chunks(),
              false,
              true));
      return;
    }
    requireWorking();
    pieces
        .computeIfAbsent(
            source,
            first -> new Piece(stream, origin.get(), place, new ArrayList<>(), false, false))
        .chunks()
        .add(json);
    added(json);
  }

  private void added(String json) {
    waitingBytes += json.length() + Writing.AROUND_A_CHUNK;
    if (!hasThread && !isClosed) {
      hasThread = true;
      Threads.named("warren-output").newThread(this::sendNowAndThen).start();
    }
  }

  /** O2. */
  void keepUp() {
    synchronized (this) {
      if (waitingBytes <= MOST_WAITING_BYTES) {
        return;
      }
    }
    flush();
  }

  /** Blocks until the store has all. Throws a failure that the task's code has not got yet. */
  void flush() {
    sendAll();
    synchronized (this) {
      if (!hasThrown) {
        requireWorking();
      }
    }
  }

  /** Whether the store has given this run up, or does not answer. */
  synchronized boolean isReleased() {
    return isReleased;
  }

  /** Sends what is left. Never throws. */
  void close() {
    synchronized (this) {
      isClosed = true;
      notifyAll();
    }
    sendAll();
  }

  private void requireWorking() {
    if (failure != null) {
      hasThrown = true;
      throw failure.get();
    }
  }

  private void sendNowAndThen() {
    while (awaitTurn()) {
      sendAll();
    }
  }

  /** The thread ends when it finds nothing to send, and the next writer starts another. */
  private synchronized boolean awaitTurn() {
    Deadline end = Deadline.in(PAUSE);
    try {
      while (!isClosed && !end.hasPassed()) {
        TimeUnit.NANOSECONDS.timedWait(this, end.leftNanos());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    hasThread = !isClosed && waitingBytes > 0 && !Thread.currentThread().isInterrupted();
    return hasThread;
  }

  private void sendAll() {
    synchronized (sending) {
      Map<String, String> itsValues;
      Deque<Piece> itsPieces;
      synchronized (this) {
        itsValues = failure == null ? new LinkedHashMap<>(values) : Map.of();
        itsPieces = new ArrayDeque<>(failure == null ? pieces.values() : List.of());
        values.clear();
        pieces.clear();
        waitingBytes = 0;
      }
      try {
        boolean works = true;
        while (works && !(itsValues.isEmpty() && itsPieces.isEmpty())) {
          works = send(cut(itsValues, itsPieces), itsPieces);
        }
      } catch (RuntimeException e) {
        failed(
            () -> new WarrenException("the values and chunks of this task cannot be sent: " + e, e),
            false);
      }
    }
  }

  /** Takes as much as one message holds. */
  private Writing cut(Map<String, String> allValues, Deque<Piece> allPieces) {
    long room = Writing.MOST_BYTES;
    Map<String, String> someValues = new LinkedHashMap<>();
    for (Map.Entry<String, String> value : allValues.entrySet()) {
      room -= Writing.bytesInMessage(value.getValue());
      if (room < 0 && !someValues.isEmpty()) {
        break;
      }
      someValues.put(value.getKey(), value.getValue());
    }
    allValues.keySet().removeAll(someValues.keySet());
    List<Piece> some = new ArrayList<>();
    while (room > 0 && !allPieces.isEmpty()) {
      Piece piece = allPieces.peek();
      int count = Writing.fitting(piece.chunks(), room);
      room -=
          AROUND_A_PIECE
              + piece.chunks().stream().limit(count).mapToLong(Writing::bytesInMessage).sum();
      if (room < 0 && !(some.isEmpty() && someValues.isEmpty())) {
        break;
      }
      allPieces.remove();
      if (count < piece.chunks().size()) {
        allPieces.push(piece.tail(count, false));
        some.add(piece.head(count));
        break;
      }
      some.add(piece);
    }
    return new Writing(++requests, someValues, some);
  }

  /** Puts back what has to go again. Returns false after a failure. */
  private boolean send(Writing writing, Deque<Piece> unsent) {
    StepAnswer answer = line.ask(new StepRequest.Write(writing));
    if (answer instanceof StepAnswer.Ended) {
      return failed(
          () ->
              new WarrenException(
                  "this run of the task is given up, so its values and chunks are not stored; let the task end"),
          true);
    }
    if (!(answer instanceof Written(_, Writing.Receipt receipt))) {
      String why = answer instanceof Refused refused ? refused.why() : "no receipt has come";
      return failed(
          () ->
              new EngineUnavailableException(
                  "the values and chunks of this task are not stored: " + why),
          false);
    }
    String refusal = receipt.refusal();
    if (refusal != null) {
      return failed(() -> new DoNotRetry(refusal), false);
    }
    for (int i = writing.pieces().size() - 1; i >= receipt.pieces(); i--) {
      Piece piece = writing.pieces().get(i);
      unsent.push(i == receipt.pieces() ? beyond(piece, receipt.earlier()) : piece);
    }
    return true;
  }

  /** Returns a piece without the chunks that an earlier try has appended, too. */
  private Piece beyond(Piece piece, List<String> earlier) {
    int both = Math.min(earlier.size(), piece.chunks().size());
    int same = 0;
    while (same < both && areEqual(earlier.get(same), piece.chunks().get(same))) {
      same++;
    }
    return piece.tail(same, same < both);
  }

  private boolean areEqual(String one, String other) {
    try {
      return one.equals(other) || decoded(one).equals(decoded(other));
    } catch (EncodingException e) {
      return false; // its key is gone, so readers need the new one
    }
  }

  private JsonNode decoded(String json) {
    return line.wire().payloads().decode(line.wire().mapper().readTree(json));
  }

  private synchronized boolean failed(Supplier<RuntimeException> why, boolean endsTheRun) {
    failure = why;
    isReleased = endsTheRun;
    return false;
  }
}
