package dev.warren.engine.intake;

import dev.warren.concurrent.Gathering;
import dev.warren.concurrent.Threads;
import dev.warren.engine.api.QueriesApi;
import dev.warren.engine.db.GroupCommit;
import dev.warren.engine.result.TaskWatch;
import dev.warren.engine.result.Watch;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCache;
import dev.warren.time.Deadline;
import dev.warren.transport.LocalEngine;
import dev.warren.wire.IntakeFormat;
import dev.warren.wire.TaskIds;
import dev.warren.wire.WireFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Tells the handles in the engine's JVM of their tasks. Thread-safe; never blocks.
 *
 * <ol>
 *   <li><b>I1</b> An end that this engine records arrives with its commit. The one poll of {@link
 *       TaskWatch} finds those of other instances.
 *   <li><b>I2</b> A watch registers first, and then reads its task, unless this engine has just
 *       written it.
 *   <li><b>I3</b> A task that the poll misses is looked up again: its call may be in an outbox, or
 *       turn out to be a duplicate.
 * </ol>
 */
final class LocalWatches implements AutoCloseable {

  /** Each result may be as large as a message. */
  private static final int MAX_LOOKUPS = 50;

  private static final Duration NEW_ID = Duration.ofMillis(100);
  private static final Duration ARRIVAL = Duration.ofMillis(10);

  private final ScheduledExecutorService timer = Threads.scheduler("warren-handles-timer");
  private final QueriesApi store;
  private final StatusReports reports;
  private final TaskWatch tasks;
  private final TaskCache cache;
  private final IntakeFormat format;
  private final GroupCommit<Handle, Boolean> lookups =
      new GroupCommit<>(
          "warren-handles", MAX_LOOKUPS, handle -> 0, new Gathering(Duration.ZERO), this::lookUp);

  LocalWatches(
      QueriesApi store, StatusReports reports, TaskWatch tasks, TaskCache cache, WireFormat wire) {
    this.store = store;
    this.reports = reports;
    this.tasks = tasks;
    this.cache = cache;
    this.format = wire.intake();
  }

  /** As {@link LocalEngine#watch}. */
  Runnable watch(UUID id, LocalEngine.Watcher watcher) {
    Handle handle = new Handle(id, watcher);
    if (handle.register() && !cache.isJustUnderWay(id)) {
      if (isArriving(id)) {
        Threads.later(timer, ARRIVAL.toMillis(), handle::lookUpUnlessArrived);
      } else {
        var _ = lookups.add(handle); // if that fails, the poll reads it
      }
    }
    return handle::cancel;
  }

  /** A new id that the cache would know is most likely on its way from an outbox. */
  private boolean isArriving(UUID id) {
    Instant made = id.version() == 7 ? TaskIds.createdAt(id.toString()) : null;
    return made != null
        && made.plus(NEW_ID).isAfter(Instant.now())
        && cache.database().canWriteOptimistically()
        && !cache.hasJustStartedOrEnded(id);
  }

  private List<Boolean> lookUp(List<Handle> handles) {
    Map<UUID, StoredTask> found = new HashMap<>();
    store
        .findAll(handles.stream().map(handle -> handle.id).toList())
        .forEach(task -> found.put(task.id(), task));
    Map<UUID, UUID> aliases =
        store.aliases(
            handles.stream()
                .map(handle -> handle.id)
                .filter(id -> !found.containsKey(id))
                .toList());
    for (Handle handle : handles) {
      StoredTask task = found.get(handle.id);
      UUID holder = aliases.get(handle.id);
      if (task != null) {
        handle.offer(task);
      } else if (holder != null) {
        handle.id = holder;
        handle.watchAgain();
      } else {
        handle.missing();
      }
    }
    return Collections.nCopies(handles.size(), true);
  }

  @Override
  public void close() {
    timer.shutdownNow();
    lookups.close();
  }

  private final class Handle implements Watch.Listener<StoredTask> {
    private final LocalEngine.Watcher watcher;
    private volatile Watch<StoredTask>.@Nullable Registration place; // written under this lock
    private volatile UUID id; // written by the thread of lookups, as is the next
    private @Nullable Deadline nextNotice;
    private volatile boolean isCancelled;

    Handle(UUID id, LocalEngine.Watcher watcher) {
      this.id = id;
      this.watcher = watcher;
    }

    /** Returns false if the engine has stopped. */
    boolean register() {
      Watch<StoredTask>.Registration earlier;
      Watch<StoredTask>.Registration next;
      synchronized (this) {
        earlier = place;
        next = tasks.registerLocal(id, this);
        place = next;
      }
      if (earlier != null) {
        earlier.cancel();
      }
      if (next == null) {
        watcher.stopped();
      } else if (isCancelled) {
        next.cancel();
      }
      return next != null;
    }

    void watchAgain() {
      if (register()) {
        var _ = lookups.add(this);
      }
    }

    void lookUpUnlessArrived() {
      if (!isCancelled && !cache.isJustUnderWay(id)) {
        var _ = lookups.add(this);
      }
    }

    void offer(StoredTask task) {
      Optional.ofNullable(place).ifPresent(current -> current.offer(task));
    }

    /** The first miss is usual for a call from an outbox, and the client checks each notice. */
    void missing() {
      if (nextNotice == null) {
        nextNotice = Deadline.in(Duration.ZERO);
      } else if (nextNotice.hasPassed()) {
        nextNotice = Deadline.in(IntakeFormat.WATCH_FOR);
        watcher.unknown();
      }
    }

    void cancel() {
      isCancelled = true;
      Optional.ofNullable(place).ifPresent(current -> current.cancel());
    }

    @Override
    public void onChange(StoredTask task, boolean isLast) {
      if (isLast || task.progress() != null) {
        watcher.report(format.answer(reports.brief(task)));
      }
    }

    @Override
    public void onEnd() {
      watchAgain();
    }
  }
}
