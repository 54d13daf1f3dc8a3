package dev.warren.benchmark;

import dev.warren.AsyncResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Calls many queues in turn. The name {@code q*3} stands for the queues q-0, q-1 and q-2. */
final class SpreadCaller implements Caller {

  private final WarrenCaller caller;
  private final Map<String, List<String>> known = new HashMap<>();
  private int calls;

  /**
   * @param pending how many more handles wait all the time, for a queue without workers
   */
  SpreadCaller(String broker, int pending) {
    this.caller = new WarrenCaller(broker, false);
    for (int i = 1; i <= pending; i++) {
      AsyncResult<?> handle =
          caller.pool("bench-growth-unserved").applyAsync(NothingWorker.NOTHING, i);
      if (i % 1_000 == 0) { // a longer burst would exceed the publish timeout
        handle.acceptance().join();
      }
    }
  }

  static List<String> queues(String name) {
    String[] parts = name.split("\\*");
    return IntStream.range(0, Integer.parseInt(parts[1]))
        .mapToObj(i -> parts[0] + "-" + i)
        .toList();
  }

  @Override
  public void call(String name, Done done) {
    List<String> queues = known.computeIfAbsent(name, this::declared);
    caller.call(queues.get(calls++ % queues.size()), done);
  }

  /** The first call declares all queues, so that no later round pays for that. */
  private List<String> declared(String name) {
    List<String> queues = queues(name);
    queues.forEach(caller::pool);
    return queues;
  }

  @Override
  public void close() {
    caller.close();
  }
}
