package dev.warren.queue;

import dev.warren.WarrenException.QueueClosedException;
import dev.warren.concurrent.TaskWaits;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A queue of items in this process. Thread-safe.
 *
 * <p>A round trip for each put would slow a child process down. So a child's handle gets
 * <i>credits</i>: places that it fills without asking.
 *
 * <ul>
 *   <li>M1: The waiting items and the reserved places never exceed the bound. A place is reserved
 *       from the grant of its credit until its item arrives, or the credit is taken back.
 *   <li>M2: Credits are taken back without the child's help, before any put waits or fails. So they
 *       block nobody.
 *   <li>M3: An item whose credit is spent counts as waiting, because its put may have returned.
 *   <li>M4: A taken item that is not confirmed returns to its place when its handle is closed.
 * </ul>
 */
public final class MemoryQueue {
  /** A number of credits that this process shares with a child. */
  public interface Credits {
    int get();

    void add(int count);

    /** Sets them to 0, and returns how many there were. */
    int takeAll();
  }

  private static final int MAX_CREDITS = 1_024;

  /** A frozen child may have spent a credit without sending its item. */
  private static final long MAX_ARRIVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final String name;
  private final int bound;
  private final @Nullable Duration expiry;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition hasItem = lock.newCondition();
  private final Condition hasRoom = lock.newCondition();
  private final Condition isAllDone = lock.newCondition();

  // guarded by the lock
  private final Deque<ItemPort.Taken> items = new ArrayDeque<>();
  private final Set<Handle> handles = new LinkedHashSet<>();
  private @Nullable Handle lastSender;
  private Deadline unusedUntil = Deadline.NEVER;
  private long receipts;
  private long moves;
  private int reserved;
  private int unconfirmed;
  private int waitingPuts;
  private int waitingTasks;

  MemoryQueue(String name, int bound, @Nullable Duration expiry) {
    this.name = name;
    this.bound = bound;
    this.expiry = expiry;
  }

  int bound() {
    return bound;
  }

  Handle open() {
    Handle handle = new Handle();
    var _ = locked(() -> handles.add(handle));
    return handle;
  }

  /** Returns whether the queue has no handle, and was deleted or has expired. */
  boolean isGone() {
    return locked(() -> handles.isEmpty() && unusedUntil.hasPassed());
  }

  int waitingTasks() {
    return locked(() -> waitingTasks);
  }

  long moves() {
    return locked(() -> moves);
  }

  /** Drops the items that wait. Returns whether the queue has no handle. */
  boolean clear() {
    return locked(() -> {
      items.clear();
      hasRoom.signalAll();
      isAllDone.signalAll();
      return handles.isEmpty();
    });
  }

  void closeHandles() {
    locked(() -> List.copyOf(handles)).forEach(Handle::close);
  }

  private <T> T locked(Supplier<T> work) {
    lock.lock();
    try {
      return work.get();
    } finally {
      lock.unlock();
    }
  }

  private int free() {
    return bound - items.size() - reserved;
  }

  private int onTheirWay() {
    return reserved == 0 ? 0 : handles.stream().mapToInt(Handle::spent).sum();
  }

  private void add(byte[] item) {
    items.addLast(new ItemPort.Taken(receipts++, item));
    moves++;
    hasItem.signal();
  }

  /** One handle of the queue. */
  public final class Handle implements ItemPort.End {
    // guarded by the queue's lock
    private final NavigableMap<Long, ItemPort.Taken> taken = new TreeMap<>();
    private @Nullable Credits credits;
    private int granted;
    private boolean isOfChild;
    private boolean isClosed;

    /**
     * Makes this the handle of a child process.
     *
     * @param shared null if the child has to ask for each place
     */
    public void belongsToChild(@Nullable Credits shared) {
      lock.lock();
      try {
        isOfChild = true;
        credits = shared;
      } finally {
        lock.unlock();
      }
    }

    /** Adds the item for which the child has spent a credit. Never blocks. */
    public void putOnCredit(byte[] item) {
      lock.lock();
      try {
        if (granted > 0) {
          granted--;
          reserved--;
        }
        lastSender = this;
        add(item);
      } finally {
        lock.unlock();
      }
    }

    @Override
    public boolean put(byte[] item, long nanos) throws InterruptedException {
      lock.lock();
      waitingPuts++;
      try {
        for (long left = nanos; !makeRoom(); left = await(hasRoom, left)) {
          if (left <= 0) {
            return false;
          }
        }
        add(item);
        if (waitingPuts == 1) {
          grant((free() + 1) / 2); // the rest is for other children
        } else if (free() > 0) {
          hasRoom.signal();
        }
        return true;
      } finally {
        waitingPuts--;
        lock.unlock();
      }
    }

    private boolean makeRoom() {
      requireOpen();
      if (free() <= 0 && reserved > 0) {
        handles.forEach(Handle::takeCreditsBack); // M2
      }
      return free() > 0;
    }

    private void grant(int places) {
      int count = Math.min(places, MAX_CREDITS - granted);
      if (credits != null && count > 0) {
        granted += count;
        reserved += count;
        credits.add(count);
      }
    }

    private void takeCreditsBack() {
      int count = credits == null ? 0 : credits.takeAll();
      granted -= count;
      reserved -= count;
    }

    private int spent() {
      return credits == null ? 0 : granted - credits.get();
    }

    @Override
    public ItemPort.@Nullable Taken take(long nanos) throws InterruptedException {
      lock.lock();
      try {
        requireOpen();
        long left = nanos;
        while (items.isEmpty() && left > 0) {
          left = await(hasItem, left);
        }
        for (left = MAX_ARRIVAL_NANOS; items.isEmpty() && left > 0 && onTheirWay() > 0; ) { // M3
          left = await(hasItem, left);
        }
        return takeNow();
      } finally {
        lock.unlock();
      }
    }

    /** Takes the oldest item, if one has arrived. Never blocks. */
    public ItemPort.@Nullable Taken takeNow() {
      lock.lock();
      try {
        ItemPort.Taken first = isClosed ? null : items.pollFirst();
        if (first != null) {
          taken.put(first.receipt(), first);
          unconfirmed++;
          moves++;
          if (waitingPuts > 0) {
            hasRoom.signal();
          } else if (lastSender != null) {
            lastSender.grant(free());
          }
        }
        return first;
      } finally {
        lock.unlock();
      }
    }

    @Override
    public void done(long receipt) {
      lock.lock();
      try {
        if (taken.remove(receipt) != null && --unconfirmed == 0 && items.isEmpty()) {
          isAllDone.signalAll();
        }
      } finally {
        lock.unlock();
      }
    }

    @Override
    public void giveBack(long receipt) {
      lock.lock();
      try {
        ItemPort.Taken item = taken.remove(receipt);
        if (item != null) {
          items.addFirst(item);
          unconfirmed--;
          hasItem.signal();
        }
      } finally {
        lock.unlock();
      }
    }

    @Override
    public boolean join(long nanos) throws InterruptedException {
      lock.lock();
      try {
        requireOpen();
        for (long left = nanos; size() + unconfirmed > 0; left = await(isAllDone, left)) {
          if (left <= 0) {
            return false;
          }
        }
        return true;
      } finally {
        lock.unlock();
      }
    }

    @SuppressWarnings("WaitNotInLoop") // each caller has the loop
    private long await(Condition change, long nanos) throws InterruptedException {
      int task = isOfChild || TaskWaits.isInSlot() ? 1 : 0;
      waitingTasks += task;
      try {
        long left = change.awaitNanos(nanos);
        requireOpen();
        return left;
      } finally {
        waitingTasks -= task;
      }
    }

    @Override
    public int size() {
      return locked(() -> items.size() + onTheirWay());
    }

    @Override
    public void delete() {
      lock.lock();
      try {
        close();
        items.clear();
        unusedUntil = Deadline.in(Duration.ZERO);
        wakeAll();
      } finally {
        lock.unlock();
      }
    }

    @Override
    public void close() {
      lock.lock();
      try {
        if (handles.remove(this)) {
          isClosed = true;
          takeCreditsBack();
          reserved -= granted;
          granted = 0;
          credits = null;
          taken.descendingMap().values().forEach(items::addFirst); // M4
          unconfirmed -= taken.size();
          taken.clear();
          unusedUntil = expiry == null ? Deadline.NEVER : Deadline.in(expiry);
          wakeAll();
        }
      } finally {
        lock.unlock();
      }
    }

    private void wakeAll() {
      hasItem.signalAll();
      hasRoom.signalAll();
      isAllDone.signalAll();
    }

    private void requireOpen() {
      if (isClosed) {
        throw new QueueClosedException(name);
      }
    }
  }
}
