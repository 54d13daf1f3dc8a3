package dev.warren.client.result;

import dev.warren.concurrent.Threads;
import dev.warren.wire.Payloads;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.PlainValues;
import dev.warren.wire.codec.ValueReader;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Turns the results in a client's replies into values. What needs a blob store runs on threads of
 * this class, so that it holds up no other reply. The client's bound on its handles also bounds the
 * work that waits here. Thread-safe.
 */
public final class ResultReader implements AutoCloseable {

  private static final int THREADS = 4;
  private static final Duration IDLE = Duration.ofSeconds(30);
  private static final Duration LAST_DELETIONS = Duration.ofSeconds(5);

  private final JsonMapper mapper;
  private final PlainValues plain;
  private final Payloads payloads;
  private final Set<Runnable> deletions = ConcurrentHashMap.newKeySet(); // that have not begun
  private final AtomicInteger jobs = new AtomicInteger();
  private final ThreadPoolExecutor threads =
      Threads.pool("warren-payloads", THREADS, Integer.MAX_VALUE, IDLE);

  public ResultReader(WireFormat wire) {
    this.mapper = wire.mapper();
    this.plain = wire.plainValues();
    this.payloads = wire.payloads();
  }

  Payloads payloads() {
    return payloads;
  }

  /** Throws what the codecs throw, or {@link ValueReader.MisfitException}. */
  public @Nullable Object bind(JsonNode result, JavaType type) {
    JsonNode json = payloads.decode(result);
    Object value = plain.read(json, type);
    return value == null ? ValueReader.readInFull(mapper, json, type) : value;
  }

  /** Binds the results of a chunk at once. Returns null unless all are numbers of the type. */
  public @Nullable List<@Nullable Object> bindNumbers(List<JsonNode> results, JavaType type) {
    return NumberList.of(results, type.getRawClass());
  }

  /** Runs a job that may block. After {@link #close} it does not run: all handles have ended. */
  public void later(Runnable job) {
    jobs.incrementAndGet();
    try {
      threads.execute(() -> {
        Threads.guarded("warren-payloads", job).run();
        jobs.decrementAndGet();
      });
    } catch (RejectedExecutionException closed) {
      jobs.decrementAndGet();

      // A blob that is left expires.
    }
  }

  /** Whether a job waits or runs. */
  public boolean isBusy() {
    return jobs.get() > 0;
  }

  /** Deletes blobs in the background once a result has succeeded, unless they are to be kept. */
  void discardAfter(CompletableFuture<?> result, BooleanSupplier isKept, List<String> blobs) {
    Runnable deletion =
        () -> {
          if (result.isDone() && !result.isCompletedExceptionally() && !isKept.getAsBoolean()) {
            later(() -> payloads.discard(blobs));
          }
        };
    deletions.add(deletion);
    var _ = result.whenComplete((value, failure) -> begin(deletion));
  }

  private synchronized void begin(Runnable deletion) {
    if (deletions.remove(deletion)) {
      deletion.run();
    }
  }

  /** A caller can get its result and close before that result's deletion has begun. */
  @Override
  public void close() {
    synchronized (this) {
      deletions.forEach(this::begin);
    }
    Threads.finish(threads, LAST_DELETIONS);
  }
}
