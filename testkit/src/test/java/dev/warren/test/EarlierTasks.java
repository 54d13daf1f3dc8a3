package dev.warren.test;

import dev.warren.Signal;
import dev.warren.TaskRef;
import dev.warren.worker.Durable;
import dev.warren.worker.Retry;
import dev.warren.worker.Subtask;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The code that has written {@code steps-of-048412c6.sql}, under that release. */
final class EarlierTasks {
  static final Signal<Boolean> GO = Signal.of("go", Boolean.class);
  private static final TaskRef<Object> BOOK = TaskRef.of("book", Object.class);

  final List<String> ledger = new CopyOnWriteArrayList<>();
  volatile boolean isBroken;

  @Task("book")
  public void book(String entry) {
    if (isBroken && entry.equals("work")) {
      throw new IllegalStateException("a bug");
    }
    ledger.add(entry);
  }

  @Durable("held")
  public void held(TaskContext c) {
    c.step("charge", () -> book("charge"));
    c.apply("work", BOOK.with("work"));
  }

  @Durable("resumed")
  public void resumed(TaskContext c) {
    Subtask<Object> work = c.start("work", BOOK.with("work"));
    work.get();
    c.awaitAny("first", List.of(work));
    c.awaitSignal("go", GO);
  }

  @Durable("parent")
  public void parent(TaskContext c) {
    c.apply("gate", TaskRef.of("gate", Object.class).with());
    c.step("ship", () -> book("ship"));
  }

  @Durable("gate")
  public void gate(TaskContext c) {
    c.awaitSignal("go", GO);
  }

  @Durable("locked")
  public void locked(TaskContext c) {
    c.step("lock", () -> book("lock"));
    try {
      c.apply("work", BOOK.with("work"));
    } finally {
      c.step("unlock", () -> book("unlock"));
    }
  }

  @Durable("undone")
  public void undone(TaskContext c) {
    for (String name : List.of("a", "b", "work")) {
      c.step(
          name,
          Retry.times(1),
          () -> {
            c.undoWith("free", BOOK.with("free " + name));
            book(name);
          });
    }
    c.awaitSignal("go", GO);
  }

  @Durable("alike")
  public void alike(TaskContext c) {
    c.apply("poll", BOOK.with("1"));
    c.apply("poll (try 2)", BOOK.with("2"));
    c.awaitSignal("go", GO);
  }
}
