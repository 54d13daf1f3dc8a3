package dev.warren.benchmark;

import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.telemetry.WarrenTelemetry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Calls with {@link WorkerPool#applyAsync}; a body of 256 bytes. */
final class WarrenCaller implements Caller {

  /** With what is around it, a body of 256 bytes. */
  static final String ARGUMENT = "x".repeat(186);

  private final Warren warren;
  private final Map<String, WorkerPool> pools = new ConcurrentHashMap<>();

  WarrenCaller(String broker, boolean coalesced) {
    warren = Warren.connect(broker, WarrenSettings.defaults().withCoalescedReplies(coalesced));
  }

  WarrenCaller(String broker, WarrenTelemetry telemetry) {
    warren = Warren.connect(broker, WarrenSettings.defaults(), telemetry);
  }

  @Override
  public void call(String queue, Done done) {
    done.after(pool(queue).applyAsync(NothingWorker.IGNORE, ARGUMENT));
  }

  /** The pool of a queue; the first call declares the queue. */
  WorkerPool pool(String queue) {
    return pools.computeIfAbsent(queue, warren::pool);
  }

  @Override
  public void close() {
    warren.close();
  }
}
