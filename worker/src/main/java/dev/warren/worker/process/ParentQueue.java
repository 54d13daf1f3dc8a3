package dev.warren.worker.process;

import dev.warren.WarrenException.QueueClosedException;
import dev.warren.queue.ItemPort;
import org.jspecify.annotations.Nullable;

/** A child's handle of a queue in its parent. Thread-safe. */
final class ParentQueue implements ItemPort.End {
  private final ParentLink link;
  private final String name;
  private final int handle;
  private final @Nullable SharedCredits credits;

  /** The parent gives the number of a closed handle to the next one, so nothing may follow it. */
  private boolean isClosed; // guarded by this

  ParentQueue(ParentLink link, String name, int handle, @Nullable SharedCredits credits) {
    this.link = link;
    this.name = name;
    this.handle = handle;
    this.credits = credits;
  }

  @Override
  public boolean put(byte[] item, long nanos) throws InterruptedException {
    synchronized (this) {
      requireOpen();
      if (credits != null && credits.spend()) {
        link.tell(LinkRequest.PUT_ON_CREDIT, handle, item);
        return true;
      }
    }
    return ask(LinkRequest.PUT, handle, nanos, item).count() == 1;
  }

  @Override
  public ItemPort.@Nullable Taken take(long nanos) throws InterruptedException {
    FieldFrames.Fields answer = ask(LinkRequest.TAKE, handle, nanos);
    long receipt = answer.number();
    return receipt < 0 ? null : new ItemPort.Taken(receipt, answer.bytes());
  }

  @Override
  public synchronized void done(long receipt) {
    requireOpen(); // the item has returned to its queue
    link.tell(LinkRequest.DONE, handle, receipt);
  }

  @Override
  public synchronized void giveBack(long receipt) {
    requireOpen();
    link.askBriefly(name, LinkRequest.GIVE_BACK, handle, receipt);
  }

  @Override
  public boolean join(long nanos) throws InterruptedException {
    return ask(LinkRequest.JOIN, handle, nanos).count() == 1;
  }

  private FieldFrames.Fields ask(LinkRequest request, Object... fields)
      throws InterruptedException {
    ParentLink.Question question;
    synchronized (this) {
      requireOpen();
      question = link.begin(request, fields);
    }
    return link.await(name, question);
  }

  @Override
  public synchronized int size() {
    requireOpen();
    return link.askBriefly(name, LinkRequest.SIZE, handle).count();
  }

  @Override
  public void delete() {
    end(LinkRequest.DELETE);
  }

  @Override
  public void close() {
    end(LinkRequest.CLOSE);
  }

  private synchronized void end(LinkRequest request) {
    if (!isClosed) {
      isClosed = true;
      link.askBriefly(name, request, handle);
    }
  }

  private void requireOpen() {
    if (isClosed) {
      throw new QueueClosedException(name);
    }
  }
}
