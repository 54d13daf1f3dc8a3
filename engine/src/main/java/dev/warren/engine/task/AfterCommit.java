package dev.warren.engine.task;

import dev.warren.engine.db.Database;
import dev.warren.wire.step.PlanFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects what follows the commit of a transaction. Code inside a transaction only adds to it, so
 * no caller has to pass anything on. Thread-safe. Receivers must not block.
 */
public final class AfterCommit {
  // Each is set once, when its receiver is created.
  private volatile Consumer<StoredTask> waiters = task -> {};
  private volatile Consumer<List<StoredTask>> workers = tasks -> {};
  private volatile ObjLongConsumer<UUID> readers = (task, changes) -> {};
  private volatile Consumer<UUID> outputEnds = task -> {};
  private volatile Consumer<List<UUID>> engines = tasks -> {};
  private volatile Runnable relay = () -> {};
  private volatile @Nullable Runnable claims;
  private volatile Consumer<Boolean> admission = onlyStarts -> {};
  private volatile IntConsumer capacity = tasks -> {};
  private volatile Consumer<CountedTask> series = task -> {};

  /** Tells those who wait for these tasks. */
  public void changed(List<StoredTask> tasks) {
    Database.afterCommit(() -> {
      tasks.forEach(waiters);
      List<UUID> ended =
          tasks.stream().filter(task -> task.state().isFinished()).map(StoredTask::id).toList();
      ended.forEach(outputEnds);
      engines.accept(ended);
    });
  }

  /** Tells the readers of a task that its values and streams have had so many changes. */
  public void wrote(UUID task, long changes) {
    Database.afterCommit(() -> readers.accept(task, changes));
  }

  /** Asks the workers to skip or stop these tasks. */
  public void stop(List<StoredTask> tasks) {
    Database.afterCommit(() -> workers.accept(tasks));
  }

  /** Wakes whoever takes due tasks: the relay, or without a broker the claims. */
  public void wakeRelay() {
    Database.afterCommit(Objects.requireNonNullElse(claims, relay));
  }

  /** As {@link #wakeRelay}, for these tasks. Only the relay takes those that the engine runs. */
  public void due(List<StoredTask> tasks) {
    if (tasks.stream().anyMatch(task -> PlanFormat.is(task.task()))) {
      Database.afterCommit(relay);
    }
    if (tasks.stream().anyMatch(task -> !PlanFormat.is(task.task()))) {
      wakeRelay();
    }
  }

  /** Tells those who wait, and the admission, that a committed statement has started tasks. */
  public void started(List<StoredTask> tasks) {
    tasks.forEach(waiters);
    if (tasks.stream().anyMatch(StoredTask::takesTurns)) {
      admission.accept(true);
    }
  }

  public void onClaimable(Runnable receiver) {
    claims = receiver;
  }

  /** Wakes the admission, and tells it whether tasks have only started. */
  public void wakeAdmission(boolean onlyStarts) {
    Database.afterCommit(() -> admission.accept(onlyStarts));
  }

  /** Wakes the relay and the admission now, outside a transaction. */
  public void wakeAll() {
    relay.run();
    Optional.ofNullable(claims).ifPresent(Runnable::run);
    admission.accept(false);
  }

  /** Counts new tasks against the store's bound; a negative number removes them. */
  public void added(int tasks) {
    Database.afterCommit(() -> capacity.accept(tasks));
  }

  /** Counts outcomes for the charts. */
  public void count(List<CountedTask> tasks) {
    Database.afterCommit(() -> tasks.forEach(series));
  }

  public void onChanged(Consumer<StoredTask> receiver) {
    waiters = receiver;
  }

  public void onEnded(Consumer<List<UUID>> receiver) {
    engines = receiver;
  }

  public void onOutput(ObjLongConsumer<UUID> written, Consumer<UUID> ended) {
    readers = written;
    outputEnds = ended;
  }

  public void onStop(Consumer<List<StoredTask>> receiver) {
    workers = receiver;
  }

  public void onDue(Runnable receiver) {
    relay = receiver;
  }

  public void onTurns(Consumer<Boolean> receiver) {
    admission = receiver;
  }

  public void onAdded(IntConsumer receiver) {
    capacity = receiver;
  }

  public void onCounted(Consumer<CountedTask> receiver) {
    series = receiver;
  }
}
