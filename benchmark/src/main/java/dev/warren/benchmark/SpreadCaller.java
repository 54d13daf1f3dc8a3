package dev.warren.benchmark;

import dev.warren.AsyncResult;
import java.util.List;
import java.util.stream.IntStream;

/** Calls many queues in turn. The name {@code q} stands for the queues q-0, q-1 and so on. */
final class SpreadCaller implements Caller {

  private final WarrenCaller caller;
  private final int count;
  private List<String> queues = List.of();
  private int calls;

  /**
   * @param count the number of queues
   * @param pending how many more handles wait all the time, for a queue without workers
   */
  SpreadCaller(String broker, int count, int pending) {
    this.count = count;
    this.caller = new WarrenCaller(broker, false);
    for (int i = 1; i <= pending; i++) {
      AsyncResult<?> handle =
          caller.pool("bench-growth-unserved").applyAsync(NothingWorker.NOTHING, i);
      if (i % 1_000 == 0) { // a longer burst would exceed the publish timeout
        handle.acceptance().join();
      }
    }
  }

  static List<String> queues(String name, int count) {
    return IntStream.range(0, count).mapToObj(i -> name + "-" + i).toList();
  }

  @Override
  public void call(String name, Done done) {
    if (queues.isEmpty()) { // declares all queues, so that no later round pays for that
      queues = queues(name, count);
      queues.forEach(caller::pool);
    }
    caller.call(queues.get(calls++ % count), done);
  }

  @Override
  public void close() {
    caller.close();
  }
}
