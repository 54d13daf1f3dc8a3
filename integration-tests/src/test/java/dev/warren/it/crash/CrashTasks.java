package dev.warren.it.crash;

import dev.warren.it.crash.Event.Kind;
import dev.warren.worker.Batch;
import dev.warren.worker.BatchContext;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.springframework.stereotype.Component;

/** The campaign's tasks. */
@Component
class CrashTasks {

  static final String NAME = "crash.work";
  static final String BATCH = "crash.batch";
  static final String TICK = "crash.tick";
  static final String ITEM = "crash.item";
  static final long FAILING_ITEM = 1;

  /** Writes down that it runs, takes its time, and returns {@link #result} of its key. */
  @Task(NAME)
  public long work(String file, long key, long millis, TaskContext context)
      throws IOException, InterruptedException {
    String name = String.valueOf(key);
    Executions.write(file, Kind.BEGIN, name, context.id(), context.attempt());
    Thread.sleep(millis);
    Executions.write(file, Kind.END, name, context.id(), context.attempt());
    return result(key);
  }

  /** The same for many calls at once, in the time of the slowest. */
  @Task(BATCH)
  @Batch(size = 4, maxWait = "5ms")
  public List<Long> batch(String file, List<Long> keys, List<Long> millis, BatchContext batch)
      throws IOException, InterruptedException {
    for (Kind kind : List.of(Kind.BEGIN, Kind.END)) {
      Thread.sleep(kind == Kind.END ? Collections.max(millis) : 0);
      for (int i = 0; i < keys.size(); i++) {
        TaskContext call = batch.calls().get(i);
        Executions.write(file, kind, String.valueOf(keys.get(i)), call.id(), call.attempt());
      }
    }
    return keys.stream().map(CrashTasks::result).toList();
  }

  /** The items of a map. In a chunk, those behind the failing one wait in the store. */
  @Task(ITEM)
  @Batch(size = 4, maxWait = "5ms")
  public List<Long> items(long offset, List<Long> items, BatchContext batch)
      throws InterruptedException {
    Thread.sleep(50);
    for (int i = 0; i < items.size(); i++) {
      if (items.get(i) == FAILING_ITEM) {
        batch.fail(i, new IllegalStateException("as planned"));
      }
    }
    return items.stream().map(item -> offset + item).toList();
  }

  /** The task of a schedule; the tick is its key. */
  @Task(TICK)
  public long tick(String file, Instant tick, TaskContext context)
      throws IOException, InterruptedException {
    return work(file, tick.getEpochSecond(), 0, context);
  }

  /** What the task of a key must return. */
  static long result(long key) {
    return key * 31 + 7;
  }
}
