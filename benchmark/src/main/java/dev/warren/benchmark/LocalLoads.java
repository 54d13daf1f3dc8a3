package dev.warren.benchmark;

import dev.warren.AsyncResult;
import dev.warren.BoundedQueue;
import dev.warren.ResultStream;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.worker.Task;
import dev.warren.worker.WorkerProperties;
import dev.warren.worker.plain.Worker;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Warren's side of {@link LocalRates}, in two slots. Prints each load and its rate, with a tab. */
public final class LocalLoads {
  private static final TaskRef<Long> SQUARE = TaskRef.of("square", Long.class);
  private static final TaskRef<byte[]> ECHO = TaskRef.of("echo", byte[].class);
  private static final TaskRef<String> SHOUT = TaskRef.of("shout", String.class);
  private static final TaskRef<Order> DISCOUNT = TaskRef.of("discount", Order.class);
  private static final TaskRef<Integer> REST = TaskRef.of("rest", Integer.class);
  private static final TaskRef<Void> FILL = TaskRef.of("fill", Void.class);
  private static final int SLOTS = 2;
  private static final int BOUND = 100;
  private static final int RUNS = 6;

  private LocalLoads() {}

  /** An item that travels as JSON. */
  public record Order(int id, String customer, double price) {}

  /** The tasks. */
  public record Tasks(Warren warren) {
    @Task("square")
    public long square(long x) {
      return x * x;
    }

    @Task("echo")
    public byte[] echo(byte[] data) {
      return data;
    }

    @Task("shout")
    public String shout(String text) {
      return text.toUpperCase(Locale.ROOT);
    }

    @Task("discount")
    public Order discount(Order order) {
      return new Order(order.id, order.customer, order.price * 0.9);
    }

    @Task("rest")
    public int rest(int millis) throws InterruptedException {
      if (millis > 0) {
        Thread.sleep(millis);
      }
      return millis;
    }

    @Task("fill")
    public void fill(int count) throws InterruptedException {
      try (BoundedQueue<Integer> queue = warren.queue("numbers", BOUND, Integer.class)) {
        for (int i = 0; i < count; i++) {
          queue.put(i);
        }
      }
    }
  }

  private interface Work {
    void run(int count) throws InterruptedException;
  }

  /** The one argument is {@code threads} or {@code children}. */
  public static void main(String[] args) throws InterruptedException {
    try (Warren warren = Warren.local()) {
      boolean inThreads = args[0].equals("threads");
      if (inThreads) {
        WorkerProperties two = WorkerProperties.defaults().withConcurrency(SLOTS);
        var _ = Worker.builder(warren).register(new Tasks(warren)).properties(two).start();
      }
      WorkerPool pool = inThreads ? warren.pool() : warren.pool(SLOTS, Tasks.class);
      calls(pool);
      maps(pool);
      queue(pool, warren.queue("numbers", BOUND, Integer.class));
    }
  }

  private static void calls(WorkerPool pool) throws InterruptedException {
    report(
        "`apply`",
        3_000,
        count -> {
          for (long i = 0; i < count; i++) {
            require(i * i, pool.apply(SQUARE, i));
          }
        });
    report(
        "`applyAsync`",
        20_000,
        count -> {
          List<AsyncResult<Long>> all = items(count, i -> pool.applyAsync(SQUARE, i));
          for (int i = 0; i < count; i++) {
            require((long) i * i, all.get(i).get());
          }
        });
    report(
        "`imap`",
        20_000,
        count -> {
          try (ResultStream<Long> all = pool.imap(SQUARE, items(count, i -> i))) {
            for (long i = 0; i < count; i++) {
              require(i * i, all.next());
            }
          }
        });
  }

  private static void maps(WorkerPool pool) throws InterruptedException {
    byte[] block = new byte[512_000];
    report(
        "`map` of numbers", 1_000_000, n -> require(4L, pool.map(SQUARE, items(n, i -> i)).get(2)));
    report(
        "`map` of strings",
        200_000,
        n -> require("CUSTOMER 2", pool.map(SHOUT, items(n, i -> "customer " + i)).get(2)));
    report(
        "`map` of records",
        100_000,
        n ->
            require(
                new Order(0, "customer 0", 0),
                pool.map(DISCOUNT, items(n, i -> new Order(i, "customer " + i, i / 4.0))).get(0)));
    report(
        "`map` of 512 kB blocks",
        200,
        n -> require(block, pool.map(ECHO, items(n, i -> block.clone()), 1).get(2)));
    report(
        "`map` of uneven durations",
        400,
        n -> require(10, pool.map(REST, items(n, i -> i >= n - n / 10 ? 10 : 0)).get(n - 1)));
  }

  private static void queue(WorkerPool pool, BoundedQueue<Integer> queue)
      throws InterruptedException {
    report(
        "a queue of 100",
        20_000,
        count -> {
          AsyncResult<Void> filling = pool.applyAsync(FILL, count);
          for (int i = 0; i < count; i++) {
            require(i, queue.take());
          }
          filling.get();
        });
  }

  private static <T> List<T> items(int count, IntFunction<T> item) {
    return IntStream.range(0, count).mapToObj(item).toList();
  }

  private static void require(Object expected, @Nullable Object result) {
    if (!Objects.deepEquals(expected, result)) {
      throw new IllegalStateException("expected " + expected + ", but got " + result);
    }
  }

  /** The rate is the median of the second half of the runs. */
  private static void report(String load, int count, Work work) throws InterruptedException {
    double[] rates = new double[RUNS];
    for (int run = 0; run < RUNS; run++) {
      long began = System.nanoTime();
      work.run(count);
      rates[run] = count * 1e9 / (System.nanoTime() - began);
    }
    Arrays.sort(rates, RUNS / 2, RUNS);
    System.out.println(load + "\t" + rates[RUNS * 3 / 4]);
  }
}
