package dev.warren.client.result;

import dev.warren.Callbacks;
import dev.warren.Progress;
import dev.warren.WarrenException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.wire.TaskIds;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The handle of one map or group, which collects the results in the order of the items.
 *
 * <p>The handle ends after all its items have. The first failure that arrived becomes the handle's
 * failure, as in Python.
 */
public final class MapResult<R> extends FutureResult<List<@Nullable R>> implements ItemResults {
  /** Sends the items. */
  public interface Sender {
    /** Sends no more, and cancels the items that are on their way. */
    void cancel(WarrenException why);

    /** Returns whether more tasks are about to be sent, although no result arrives. */
    boolean isSending();
  }

  private final Set<String> queues;

  /** The values, each at the index of its item. */
  private final List<@Nullable Object> values;

  private final AtomicLong succeeded = new AtomicLong();
  private final AtomicLong unfinished;
  private final AtomicReference<@Nullable WarrenException> firstFailure = new AtomicReference<>();
  private volatile @Nullable Sender sender; // written once, before the caller gets this handle

  /**
   * @param queues those of the items
   * @param size how many items there are
   * @param type the class of all results
   */
  public MapResult(
      Set<String> queues,
      int size,
      Class<?> type,
      Callbacks<? super List<@Nullable R>> callbacks,
      CallbackRunner runner) {
    super(TaskIds.nextLocal(), callbacks, runner);
    this.queues = queues;
    this.values = NumberList.orPlain(type, size);
    this.unfinished = new AtomicLong(size);
  }

  public void isSentBy(Sender its) {
    sender = its;
  }

  /** As {@link Sender#isSending}. */
  public boolean isSending() {
    Sender its = sender;
    return its != null && !hasEnded() && its.isSending();
  }

  @Override
  public void allAccepted() {
    accepted();
  }

  @Override
  public void succeeded(long index, List<@Nullable Object> some) {
    if (values instanceof NumberList numbers && some instanceof NumberList part) {
      numbers.setAll((int) index, part);
    } else {
      for (int i = 0; i < some.size(); i++) {
        values.set((int) index + i, some.get(i));
      }
    }
    succeeded.addAndGet(some.size());
    ended(some.size());
  }

  @Override
  public void failed(long index, WarrenException failure) {
    neverSent(1, failure);
  }

  /** Fails so many items, which have no results. */
  public void neverSent(long items, WarrenException failure) {
    firstFailure.compareAndSet(null, failure);
    ended(items);
  }

  /** Returns how many items have not ended. */
  public long unfinished() {
    return unfinished.get();
  }

  @SuppressWarnings("unchecked") // only values that were bound to R are in the list
  private void ended(long items) {
    if (unfinished.addAndGet(-items) > 0) {
      return;
    }
    WarrenException failure = firstFailure.get();
    if (failure == null) {
      succeed((List<@Nullable R>) values);
    } else {
      fail(failure);
    }
  }

  @Override
  public Progress progress() {
    return new Progress(succeeded.get(), values.size());
  }

  @Override
  public boolean cancel() {
    return abort(new TaskRevokedException(id(), "cancelled by its caller"));
  }

  /** Fails this handle at once, and cancels its items. Returns whether this was its first end. */
  public boolean abort(WarrenException why) {
    boolean isFirst = fail(why);
    Sender its = sender;
    if (isFirst && its != null) {
      its.cancel(why);
    }
    return isFirst;
  }

  @Override
  protected Set<String> awaitedQueues() {
    return queues;
  }

  @Override
  protected String whereabouts() {
    return "map or group %s has done %d of %d items"
        .formatted(id(), values.size() - unfinished(), values.size());
  }
}
