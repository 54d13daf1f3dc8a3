package dev.warren.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.StoredMap;
import dev.warren.StoredTasks;
import dev.warren.TaskQuery;
import dev.warren.TaskStatus;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.WarrenException.TaskRefusedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Repairs an order and a strictly ordered map whose payments fail, by each way that Warren advises.
 * The seed chooses the failures and the repairs. Each payment must be made once. Not thread-safe.
 */
final class Operator {
  private static final List<String> ITEMS = List.of("item-1", "item-2", "item-3");
  private static final List<String> OF_ORDER =
      List.of("charge-1", "charge-2", "refund-2", "refund-1");
  private static final List<String> PAYMENTS =
      Stream.concat(ITEMS.stream(), OF_ORDER.stream()).toList();
  private static final String UNDO = "warren.undo";

  private enum Repair {
    RETRY_CALL,
    RETRY_ALL_CALLS,
    RESUME,
    FAIL_UNDO,
    RETRY_UNDO
  }

  private final Site site;
  private final StoredTasks tasks;
  private final Random random;
  private final String account;
  private final TaskQuery own;
  private final StoredMap<String> map;
  private final List<Repair> history = new ArrayList<>();

  /** Starts the order and the map. */
  Operator(Site site, long seed) {
    this.site = site;
    tasks = site.tasks;
    random = new Random(new SplittableRandom(seed).nextLong());
    account = "account" + seed;
    own = TaskQuery.label("account", account);
    PAYMENTS.forEach(one -> site.bank.failuresLeft.put(account + " " + one, 2 * random.nextInt(3)));
    tasks.enqueue(Bank.ORDER.with(account).label("account", account));
    map =
        tasks.map(
            Bank.PAY.with(account).label("account", account).key(account).strictlyInOrder(), ITEMS);
  }

  /** Tries some repairs, without waiting for them. Returns whether nothing was left to do. */
  boolean work() {
    try {
      if (paid().containsAll(PAYMENTS)
          && find(own.unfinished()).isEmpty()
          && find(undos().failed().notRetried()).isEmpty()) {
        return true;
      }
      repairSome();
    } catch (TaskRefusedException | EngineUnavailableException | OutcomeUnknownException e) {
      // The next round sees what is left.
    }
    return false;
  }

  private void repairSome() {
    List<Repair> repairs = new ArrayList<>(List.of(Repair.values()));
    Collections.shuffle(repairs, random);
    for (Repair repair : repairs.subList(0, 3)) {
      if (perform(repair)) {
        history.add(repair);
      }
    }
  }

  /** Returns whether there was a task to repair. */
  private boolean perform(Repair repair) {
    TaskQuery calls = own.task(Bank.PAY).failed();
    List<TaskStatus<?>> found =
        find(
            switch (repair) {
              case RETRY_CALL -> calls;
              case RETRY_ALL_CALLS -> calls.notRetried();
              case RESUME -> own.held();
              case FAIL_UNDO -> undos().held();
              case RETRY_UNDO -> undos().failed();
            });
    if (found.isEmpty()) {
      return false;
    }
    TaskStatus<?> task = found.get(random.nextInt(Math.min(3, found.size()))); // one of the newest
    switch (repair) {
      case RETRY_CALL, RETRY_UNDO -> tasks.retryUnlessRetried(task.id());
      case RETRY_ALL_CALLS -> tasks.retryAll(calls);
      case RESUME -> tasks.resume(task.id());
      case FAIL_UNDO -> tasks.fail(task.id(), true);
    }
    return true;
  }

  private TaskQuery undos() {
    return own.task(UNDO);
  }

  private List<TaskStatus<?>> find(TaskQuery query) {
    return tasks.search(query).items();
  }

  private List<String> paid() {
    return site.bank.ledger.stream()
        .filter(entry -> entry.startsWith(account + " "))
        .map(entry -> entry.substring(account.length() + 1))
        .toList();
  }

  /** Checks each effect, and that a retry of all failures finds nothing to repeat. */
  void judge() {
    assertThat(tasks.retryAll(own.task(Bank.PAY).failed()).changed())
        .as("retries that are left; %s", this)
        .isZero();
    assertThat(paid()).as("%s", this).containsExactlyInAnyOrderElementsOf(PAYMENTS);
    assertThat(paid()).as("%s", this).containsSubsequence(ITEMS);
    assertThat(map.results().stream()).as("%s", this).containsExactlyElementsOf(ITEMS);
  }

  @Override
  public String toString() {
    return "%s has paid %s after %s".formatted(account, paid(), history);
  }
}
