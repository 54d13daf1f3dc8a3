package dev.warren.it.model;

import dev.warren.Group;
import dev.warren.TaskRef;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Payments that fail a given number of times, and a ledger of those that were made. Thread-safe.
 */
public class Bank {
  static final TaskRef<String> PAY = TaskRef.of("bank.pay", String.class);
  static final TaskRef<Object> ORDER = TaskRef.of("bank.order", Object.class);

  final List<String> ledger = new CopyOnWriteArrayList<>();
  final Map<String, Integer> failuresLeft = new ConcurrentHashMap<>();

  @Task(value = "bank.pay", maxRetries = 1, backoff = "10ms")
  public String pay(String account, String what) {
    if (failuresLeft.merge(account + " " + what, -1, Integer::sum) >= 0) {
      throw new IllegalStateException("the bank is closed");
    }
    ledger.add(account + " " + what);
    return what;
  }

  @Durable(value = "bank.order", backoff = "10ms")
  public void order(String account, TaskContext context) {
    context.apply(
        "charges", Group.of(PAY.with(account, "charge-1"), PAY.with(account, "charge-2")));
    context.undoWith("first", PAY.with(account, "refund-1"));
    context.undoWith("second", PAY.with(account, "refund-2"));
    throw new DoNotRetry("out of stock");
  }
}
