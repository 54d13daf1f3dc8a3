package dev.warren.engine.intake;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.concurrent.Gathering;
import dev.warren.concurrent.Threads;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.Dialect;
import dev.warren.engine.db.GroupCommit;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.logging.OncePerMinute;
import dev.warren.time.RetryLoop;
import dev.warren.transport.LocalEngine;
import dev.warren.wire.ReplyMessage;
import dev.warren.wire.WireFormat;
import dev.warren.wire.codec.WireMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import tools.jackson.databind.JsonNode;

/**
 * The door for a client in the engine's JVM. Thread-safe.
 *
 * <ol>
 *   <li><b>I1</b> New tasks are stored in the order of their calls. Those that come while a
 *       statement runs share the next.
 *   <li><b>I2</b> Without a broker, a task that the store cannot take yet waits here, and all later
 *       ones behind it. So none overtakes another, and only a stop drops one.
 * </ol>
 */
final class LocalCalls implements LocalEngine, AutoCloseable {

  private static final int MAX_CALLS = 1000;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(200);
  private static final Logger log = LoggerFactory.getLogger(LocalCalls.class);

  /**
   * The calls of one {@link #accept}.
   *
   * @param caller its thread, which does not wait for the database's return
   */
  private record Batch(List<Call> calls, Thread caller) {}

  private final ClientRequests requests;
  private final LocalWatches watches;
  private final OfferReader reader;

  private final boolean hasFallback;

  private final boolean callersMayWrite;
  private final GroupCommit<Batch, List<Optional<String>>> commits;
  private final OncePerMinute logLimit = new OncePerMinute();
  private final Executor adopting = Threads.scheduler("warren-own-intake");
  private volatile boolean isClosed;

  /**
   * A client's code follows an answer, and must not run on a thread that records results. It holds
   * no thread while idle, and stays open for the requests that are under way at the close.
   */
  private final ScheduledExecutorService answering = Threads.scheduler("warren-answers");

  /**
   * @param hasFallback whether a caller can leave its tasks with a broker (I2)
   */
  LocalCalls(
      ClientRequests requests,
      LocalWatches watches,
      WireFormat wire,
      Database database,
      boolean hasFallback) {
    this.reader = new OfferReader(wire);
    this.requests = requests;
    this.watches = watches;
    this.hasFallback = hasFallback;
    this.callersMayWrite =
        database.dialect() != Dialect.H2; // an interrupt would close a file of H2
    this.commits =
        new GroupCommit<>(
            "warren-own-intake",
            MAX_CALLS,
            batch -> batch.calls.stream().mapToLong(call -> call.entry().length).sum(),
            new Gathering(hasFallback ? Duration.ZERO : Gathering.FOR_CALLERS),
            this::commit);
  }

  @Override
  public CompletableFuture<List<Optional<String>>> accept(List<Call> calls, boolean mayBlock) {
    Batch batch = new Batch(calls, Thread.currentThread());
    // Spring would bind the engine's connection to the caller's transaction. The interrupt of a
    // virtual thread would close it, with the writes of other callers.
    if (mayBlock
        && callersMayWrite
        && !Thread.currentThread().isVirtual()
        && !TransactionSynchronizationManager.isSynchronizationActive()) {
      CompletableFuture<List<Optional<String>>> tried = commits.addOrRun(batch);
      if (!tried.isCompletedExceptionally() || isClosed) {
        return tried;
      }
    }
    CompletableFuture<List<Optional<String>>> commit = commits.add(batch);
    if (hasFallback) {
      requests.barrier().include(commit);
    }
    return commit;
  }

  private List<List<Optional<String>>> commit(List<Batch> batches) {
    List<Offer> offers = new ArrayList<>(batches.size());
    batches.forEach(batch -> batch.calls.forEach(call -> offers.add(OfferReader.local(call))));
    List<Optional<String>> refusals;
    try {
      refusals =
          hasFallback || batches.get(0).caller.equals(Thread.currentThread())
              ? requests.helpers().writer().store(offers)
              : storePatiently(offers);
    } catch (RuntimeException | Error e) {
      throw new OutcomeUnknownException("the engine has not committed it", "", e);
    }
    List<List<Optional<String>>> each = new ArrayList<>(batches.size());
    int from = 0;
    for (Batch batch : batches) {
      each.add(refusals.subList(from, from + batch.calls.size()));
      from += batch.calls.size();
    }
    return each;
  }

  private List<Optional<String>> storePatiently(List<Offer> offers) {
    CompletableFuture<Boolean> over = new CompletableFuture<>();
    try {
      return new RetryLoop(RETRY_PAUSE, RETRY_PAUSE)
          .on(e ->
              e instanceof StoreUnavailableException
                  || e instanceof BrokerUnavailableException
                  || e instanceof NotAcceptedException)
          .onFirstRetry(e -> {
            requests.barrier().include(over);
            if (logLimit.tryAcquire("waiting")) {
              log.warn("New tasks wait for the store: {}", e.getMessage());
            }
          })
          .pausingWith(pause -> !isClosed && Threads.sleep(pause))
          .call(() -> requests.helpers().writer().store(offers));
    } finally {
      over.complete(true);
    }
  }

  @Override
  public CompletableFuture<?> adopt(WireMessage task) {
    List<Offer> offers = reader.read(task);
    return CompletableFuture.runAsync(() -> storePatiently(offers), adopting);
  }

  @Override
  public long room() {
    return requests.helpers().capacity().room();
  }

  @Override
  public void ask(JsonNode request, Consumer<ReplyMessage> answers) {
    Recipient client =
        new Recipient("", "", answer -> Threads.later(answering, 0, () -> answers.accept(answer)));
    requests.answerApart(new ClientRequests.Request(client, request));
  }

  @Override
  public Runnable watch(UUID task, Watcher watcher) {
    return watches.watch(task, watcher);
  }

  @Override
  public void close() {
    isClosed = true;
    commits.close();
  }
}
