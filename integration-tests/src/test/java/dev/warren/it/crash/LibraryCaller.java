package dev.warren.it.crash;

import dev.warren.AsyncResult;
import dev.warren.QueueSettings;
import dev.warren.QueueType;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.QueueFullException;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.it.crash.Event.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A program that submits through the library, writes down what each handle says, and goes on until
 * a file tells it to stop; then it waits for its handles.
 */
final class LibraryCaller {

  /** So many handles are open at once. */
  private static final int WINDOW = 32;

  /** How long a submission may wait for the broker. */
  private static final Duration PUBLISH_TIMEOUT = Duration.ofSeconds(15);

  private static final TaskRef<Long> WORK = TaskRef.of(CrashTasks.NAME, Long.class);
  private static final long LOOK_MILLIS = 100;
  private static final int REJECTED_PAUSE_MILLIS = 200;

  private final History history;
  private final String name;
  private final WorkerPool pool;
  private final String journal;
  private final Semaphore free = new Semaphore(WINDOW);

  private LibraryCaller(History history, String name, WorkerPool pool, String journal) {
    this.history = history;
    this.name = name;
    this.pool = pool;
    this.journal = journal;
  }

  /**
   * The program.
   *
   * @param args the broker's URIs, the queue, its bound, the journal, the file for events, the
   *     first key, how many seconds handles may need after the end, and the milliseconds between
   *     two submissions
   */
  public static void main(String[] args) throws InterruptedException {
    String queue = args[1];
    QueueSettings bounded =
        new QueueSettings(Integer.parseInt(args[2]), QueueType.QUORUM, null, null);
    WarrenSettings settings =
        WarrenSettings.defaults().withQueue(queue, bounded).withPublishTimeout(PUBLISH_TIMEOUT);
    Path events = Path.of(args[4]);
    long firstKey = Long.parseLong(args[5]);
    try (History history = new History(events);
        Warren warren = Warren.connect(args[0].split(",")[0], settings)) {
      LibraryCaller caller =
          new LibraryCaller(history, events.getFileName().toString(), warren.pool(queue), args[3]);
      System.out.println("submitting");
      caller.submitUntil(stopFile(events), firstKey, Long.parseLong(args[7]));
      caller.awaitHandles(Duration.ofSeconds(Long.parseLong(args[6])));
    }
    System.out.println("done");
    System.exit(0);
  }

  /** The file whose existence ends the submissions of the caller with these events. */
  static Path stopFile(Path events) {
    return events.resolveSibling(events.getFileName() + ".stop");
  }

  private void submitUntil(Path stop, long firstKey, long pauseMillis) throws InterruptedException {
    for (long key = firstKey; !Files.exists(stop); key++) {
      if (free.tryAcquire(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
        submit(key);
        TimeUnit.MILLISECONDS.sleep(pauseMillis);
      } else {
        key--;
      }
    }
  }

  private void awaitHandles(Duration limit) throws InterruptedException {
    free.tryAcquire(WINDOW, limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void submit(long key) throws InterruptedException {
    String name = String.valueOf(key);
    history.add(Kind.SUBMIT, this.name, name, "", "");
    AsyncResult<Long> handle = pool.applyAsync(call(key));
    handle.acceptance().thenRun(() -> history.add(Kind.ACCEPTED, this.name, name, handle.id(), ""));
    handle
        .toCompletableFuture()
        .whenComplete((value, failure) -> ended(name, handle.id(), value, cause(failure)));
  }

  /** Most are short; some take a while, some are delayed first. */
  private TaskCall<Long> call(long key) {
    int dice = ThreadLocalRandom.current().nextInt(20);
    TaskCall<Long> call = WORK.with(journal, key, dice == 0 ? 500 : 5);
    return dice == 1 || dice == 2 ? call.countdown(Duration.ofMillis(500L * dice)) : call;
  }

  /** A future that depends on another one wraps its failure. */
  private static @Nullable Throwable cause(@Nullable Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  private void ended(String key, String id, @Nullable Long value, @Nullable Throwable failure) {
    if (failure == null) {
      history.add(Kind.READ, name, key, id, "SUCCEEDED " + value);
    } else if (isRejection(failure)) {
      history.add(Kind.REJECTED, name, key, "", failure.getClass().getSimpleName());
    } else if (failure instanceof OutcomeUnknownException) {
      history.add(Kind.UNKNOWN, name, key, "", failure.getClass().getSimpleName());
    } else {
      String said = failure.getClass().getSimpleName() + ": " + failure.getMessage();
      history.add(Kind.READ, name, key, id, "FAILED " + said);
    }
    if (failure == null) {
      free.release();
    } else {
      // Not at once: a full queue would be asked again without end.
      CompletableFuture.delayedExecutor(REJECTED_PAUSE_MILLIS, TimeUnit.MILLISECONDS)
          .execute(free::release);
    }
  }

  private static boolean isRejection(Throwable failure) {
    return List.of(
            QueueFullException.class, BrokerUnavailableException.class, NoSuchQueueException.class)
        .contains(failure.getClass());
  }
}
