package dev.warren.worker.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.BoundedQueue;
import dev.warren.Chain;
import dev.warren.Chord;
import dev.warren.Group;
import dev.warren.JoinableQueue;
import dev.warren.QueueSettings;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.worker.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;

/** A call runs with the arguments and on the object that it had when it was submitted. */
@NullMarked
@Timeout(60)
class SubmittedArgumentsTest {
  private static final int ITEMS = 300;
  private static final TaskRef<String> SHOW = TaskRef.of("show", String.class);
  private static final TaskRef<List<String>> ALL = TaskRef.of("all", new TypeReference<>() {});

  record Job(String item, List<BoundedQueue<String>> queues) {}

  static class Work {
    final BlockingQueue<String> shown = new LinkedBlockingQueue<>();

    @Task("show")
    public String show(List<Integer> numbers) {
      shown.add(numbers.toString());
      return numbers.toString();
    }

    @Task("all")
    public List<String> all(List<String> results) {
      return results;
    }

    @Task("produce")
    public void produce(BoundedQueue<String> queue) throws InterruptedException {
      try (queue) {
        queue.put("bound " + queue.remainingCapacity());
      }
    }

    @Task
    public void nested(Job job) throws InterruptedException {
      job.queues().getFirst().put(job.item());
    }

    @Task
    public Job consume(JoinableQueue<Job> queue) throws InterruptedException {
      Job job = Objects.requireNonNull(queue.take());
      queue.taskDone();
      return job;
    }
  }

  static class Vat {
    private final int percent;

    Vat(int percent) {
      this.percent = percent;
    }

    @Task
    public long gross(long net) {
      return net + net * percent / 100;
    }
  }

  static class English {
    @Task("greet")
    public String greet() {
      return "hello";
    }
  }

  static class French extends English {
    @Override
    public String greet() {
      return "salut";
    }
  }

  private final Work work = new Work();

  /** Its queue has one place and no worker, so most items are unsent when the call returns. */
  @AutoClose
  private final Warren warren =
      Warren.local(WarrenSettings.defaults().withQueue("tasks", QueueSettings.bounded(1)));

  private final WorkerPool pool = warren.pool("tasks");

  private void start(Object tasks, String queue) {
    Worker.builder(warren).register(tasks).queue(queue).start();
  }

  @ParameterizedTest
  @ValueSource(strings = {"map", "starmap", "imap", "group", "chord", "interrupted map"})
  void aCallerMayReuseItsListAndItsItems(String way) throws Exception {
    List<Integer> item = new ArrayList<>(List.of(1));
    List<List<Integer>> items = new ArrayList<>(Collections.nCopies(ITEMS, item));
    Group<String> group = Group.of(Collections.nCopies(ITEMS, SHOW.with(item)));
    Callable<List<String>> results =
        switch (way) {
          case "map" -> pool.mapAsync(SHOW, items)::get;
          case "starmap" -> pool.starmapAsync(SHOW, Collections.nCopies(ITEMS, List.of(item)))::get;
          case "imap" -> pool.imap(SHOW, items).stream()::toList;
          case "group" -> pool.applyAsync(group)::get;
          case "chord" -> pool.applyAsync(Chord.of(group, ALL.with()))::get;
          default -> interruptedMap(items);
        };

    item.set(0, 2);
    items.clear();
    start(work, "tasks");

    assertThat(results.call()).hasSize(ITEMS).containsOnly("[1]");
  }

  private Callable<List<String>> interruptedMap(List<List<Integer>> items) {
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> pool.map(SHOW, items)).isInstanceOf(InterruptedException.class);
    return () -> {
      List<String> all = new ArrayList<>();
      while (all.size() < ITEMS) {
        all.add(work.shown.take());
      }
      return all;
    };
  }

  @Test
  void anItemThatCannotBeCopiedFailsAlone() {
    start(work, "tasks");
    Runnable code = () -> {};

    try (var results = pool.imap(SHOW, List.of(code, List.of(1)))) {
      assertThatThrownBy(results::next).hasMessageContaining("lambda");
      assertThat(results.next()).isEqualTo("[1]");
    }
  }

  @Test
  void aReferenceRunsOnItsOwnObjectOrIsRefused() throws Exception {
    Vat standard = new Vat(19);
    Vat reduced = new Vat(7);
    start(standard, "tasks");
    start(reduced, "books");
    start(new English(), "words");

    assertThat(pool.apply(standard::gross, 100L)).isEqualTo(119);
    assertThat(pool.apply(TaskCall.of(reduced::gross, 100L).onQueue("books"))).isEqualTo(107);
    assertThat(warren.pool("words").apply(new English()::greet)).isEqualTo("hello");
    assertThat(
            List.<ThrowingCallable>of(
                () -> pool.apply(reduced::gross, 100L),
                () -> pool.map(reduced::gross, List.of(100L)),
                () ->
                    pool.apply(
                        Chain.of(SHOW.with(List.of())).thenOnly(TaskCall.of(reduced::gross, 1L))),
                () -> warren.pool("later").applyAsync(new Vat(0)::gross, 100L),
                () -> warren.pool("words").apply(new French()::greet)))
        .allSatisfy(call ->
            assertThatThrownBy(call)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("another object"));
  }

  @Test
  void aQueueTravelsByItsNameAndSettings() throws Exception {
    start(work, "tasks");
    BoundedQueue<String> lines = warren.queue("lines", 5, String.class);
    JoinableQueue<Job> jobs = warren.joinableQueue("jobs", 1, Job.class);

    pool.apply(work::produce, lines);
    assertThat(lines.take()).isEqualTo("bound 5");
    pool.mapAsync(TaskRef.of("produce", Void.class), List.of(lines)).get();
    assertThat(lines.take()).isEqualTo("bound 5");

    jobs.put(new Job("twice passed", List.of(lines)));
    pool.apply(work::nested, Objects.requireNonNull(pool.apply(work::consume, jobs)));
    jobs.join();
    assertThat(lines.take()).isEqualTo("twice passed");
  }

  @Test
  void theQueueOfAnotherWarrenIsRefused() {
    start(work, "tasks");
    try (Warren other = Warren.local()) {
      assertThatThrownBy(() -> pool.apply(work::produce, other.queue("lines", 5, String.class)))
          .hasMessageContaining("belongs to another Warren");
    }
  }
}
