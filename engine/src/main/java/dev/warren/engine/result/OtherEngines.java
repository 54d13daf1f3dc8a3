package dev.warren.engine.result;

import dev.warren.engine.task.AfterCommit;
import dev.warren.rabbit.Broker;
import dev.warren.rabbit.EngineNews;
import dev.warren.wire.WireFormat;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Connects the callers that wait here to the ends that other engines record. Thread-safe. */
@NullMarked
public final class OtherEngines implements AutoCloseable {
  private final Broker broker;
  private final WireFormat wire;
  private final TaskWatch watch;
  private final AfterCommit after;
  private @Nullable EngineNews news; // guarded by this

  public OtherEngines(Broker broker, WireFormat wire, TaskWatch watch, AfterCommit after) {
    this.broker = broker;
    this.wire = wire;
    this.watch = watch;
    this.after = after;
  }

  /** Joins the engines that share a queue of results. A broker in this process has no others. */
  public synchronized void join(String resultQueue) {
    if (news == null && broker.inProcess() == null) {
      String store = resultQueue.substring(WireFormat.STORE_REPLIES.length());
      news = new EngineNews(broker, wire, store, watch::endedElsewhere);
      watch.whileAwaited(news::awaited);
      after.onEnded(news::ended);
    }
  }

  @Override
  public synchronized void close() {
    if (news != null) {
      news.close();
    }
  }
}
