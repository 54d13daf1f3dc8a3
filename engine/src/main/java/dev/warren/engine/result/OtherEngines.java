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
  private final WireFormat wire;
  private final TaskWatch watch;
  private final AfterCommit after;
  private @Nullable EngineNews news; // guarded by this

  public OtherEngines(WireFormat wire, TaskWatch watch, AfterCommit after) {
    this.wire = wire;
    this.watch = watch;
    this.after = after;
  }

  /** Joins the engines that share a queue of results. */
  public synchronized void join(Broker broker, String resultQueue) {
    if (news == null) {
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
