package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.warren.Calls;
import dev.warren.Chain;
import dev.warren.Cron;
import dev.warren.Group;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskApi;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStream;
import dev.warren.TaskValue;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.worker.Batch;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A value arrives equal, or is refused, whichever way it takes. */
@Timeout(120)
class ValuesOnEveryWayTest {
  record Login(String user, @JsonIgnore @Nullable String token) {}

  static class Price {
    public int cents = 1000;
  }

  static final class Reduced extends Price {}

  record Box<T>(List<T> items) {}

  @TaskApi
  interface Billing {
    int bill(Price price);
  }

  private static final Login LOSSY = new Login("ada", "t-1");
  private static final String LOSS = "Login.token would arrive as null";
  private static final TaskRef<String> GREET = TaskRef.of("greet", String.class);
  private static final Signal<Login> ENTERED = Signal.of("entered", Login.class);
  private static final Calls<Billing> BILLING = Calls.of(Billing.class);

  static final class Work implements Billing {
    final AtomicInteger effects = new AtomicInteger();

    @Override
    public int bill(Price price) {
      return price.cents;
    }

    @Task("greet")
    public String greet(Login login) {
      return login.user();
    }

    @Task(value = "result", maxRetries = 3)
    public Login result(int unused) {
      effects.incrementAndGet();
      return LOSSY;
    }

    @Task(value = "batch", maxRetries = 3)
    @Batch
    public List<Login> batch(List<Integer> calls) {
      return calls.stream().map(this::result).toList();
    }

    @Durable("step")
    public void step(TaskContext context) {
      context.step("log in", Login.class, () -> result(0));
    }

    @Durable("child")
    public void child(TaskContext context) {
      context.undoWith("greet", GREET.with(LOSSY));
    }

    @Task("describe")
    public String describe(Object value) {
      return value.getClass().getSimpleName();
    }

    @Task("unbox")
    public int unbox(Box<Box<Price>> box) {
      return box.items().size();
    }

    @Task("total")
    public int total(List<Price> prices) {
      return prices.size();
    }

    @Task("zeros")
    public double[] zeros(double zero) {
      return new double[] {zero};
    }

    @Task("value")
    public void value(TaskContext context) {
      context.publish(TaskValue.of("login", Login.class), LOSSY);
    }

    @Task("stream")
    public void stream(TaskContext context) {
      context.append(TaskStream.of("logins", Login.class), LOSSY);
    }
  }

  private final Work work = new Work();
  @AutoClose private final WarrenProbe probe = WarrenProbe.of(work);
  private final StoredTasks tasks = probe.warren().stored();
  private final WorkerPool pool = probe.warren().pool();

  @Test
  void eachSenderRefusesAValueThatWouldChange() throws InterruptedException {
    Login whole = new Login("ada", null);
    TaskId<String> id = tasks.enqueue(GREET.with(whole));
    Map<String, ThrowingCallable> ways = new LinkedHashMap<>();
    ways.put("enqueue", () -> tasks.enqueue(GREET.with(LOSSY)));
    ways.put("keyword", () -> tasks.enqueue(GREET.with().kwarg("login", LOSSY)));
    ways.put("follow-up", () -> tasks.enqueue(GREET.with(whole).onFailure(GREET.with(LOSSY))));
    ways.put("stored map", () -> tasks.map(GREET, List.of(whole, LOSSY)));
    ways.put(
        "schedule",
        () -> tasks.schedules().put("s", Cron.every(Duration.ofDays(1)), GREET.with(LOSSY)));
    ways.put("signal", () -> tasks.signal(id, ENTERED, LOSSY));
    ways.put("stored signal", () -> tasks.enqueue(ENTERED.to(id, LOSSY)));
    ways.put("pool", () -> pool.apply(GREET.with(LOSSY)));
    ways.put("map", () -> pool.map(GREET, List.of(whole, LOSSY)));
    ways.put("starmap", () -> pool.starmap(GREET, List.of(List.of(whole), List.of(LOSSY))));
    ways.put("group", () -> pool.applyAsync(Group.of(List.of(GREET.with(LOSSY)))).get());
    ways.put(
        "chain",
        () -> pool.applyAsync(Chain.of(GREET.with(whole)).thenOnly(GREET.with(LOSSY))).get());
    ways.put("share", () -> pool.share(LOSSY).close());
    ways.put("queue", () -> probe.warren().queue("logins", 1, Login.class).put(LOSSY));

    ways.forEach((way, send) -> assertThatThrownBy(send, way).hasMessageContaining(LOSS));
    assertThat(tasks.result(id).get()).isEqualTo("ada");
  }

  @Test
  void aBareValueKeepsItsClassWhereTheTaskDeclaresObject() throws InterruptedException {
    TaskRef<String> describe = TaskRef.of("describe", String.class);
    List<Object> items = List.of(1L, 2L, 3, 0.5, new byte[] {1}, "AQ==", 4L);
    List<String> classes = items.stream().map(work::describe).toList();

    assertThat(pool.map(describe, items, 4)).isEqualTo(classes);
    assertThat(pool.starmap(describe, items.stream().map(List::of).toList())).isEqualTo(classes);
    assertThat(tasks.map(describe, items).results())
        .toIterable()
        .containsExactlyElementsOf(classes);
    assertThat(tasks.result(tasks.enqueue(describe.with(new byte[] {1}))).get())
        .isEqualTo("byte[]");
    try (Warren local = Warren.local(work)) {
      assertThat(local.pool().map(describe, items, 4)).isEqualTo(classes);
    }
  }

  @Test
  void aCallByNameIsRefusedIfItsObjectWouldArriveAsASuperclass() throws InterruptedException {
    TaskRef<Integer> total = TaskRef.of("total", Integer.class);

    assertThat(pool.apply(total.with(List.of(new Price(), new Price() {})))).isEqualTo(2);
    assertThatThrownBy(() -> pool.apply(total.with(List.of(new Price(), new Reduced()))))
        .hasMessageContainingAll("would arrive as a plain Price", "declare its own class");
  }

  @Test
  void aSubclassInsideAGenericBeanIsRefusedToo() throws InterruptedException {
    Function<Price, TaskCall<Integer>> unbox =
        price ->
            TaskRef.of("unbox", Integer.class).with(new Box<>(List.of(new Box<>(List.of(price)))));

    assertThat(pool.apply(unbox.apply(new Price()))).isOne();
    assertThatThrownBy(() -> pool.apply(unbox.apply(new Reduced())))
        .hasMessageContaining("would arrive as a plain Price");
  }

  @Test
  void negativeZeroKeepsItsSign() throws InterruptedException {
    TaskCall<double[]> call = TaskRef.of("zeros", double[].class).with(-0.0);

    assertThat(List.of(pool.apply(call)[0], tasks.result(tasks.enqueue(call)).get()[0]))
        .containsOnly(-0.0);
  }

  @Test
  void aValueThatNoParameterCouldHoldIsRefusedWithItsRemedy() {
    Map.of(
            "pass a List",
            new TreeSet<>(String.CASE_INSENSITIVE_ORDER),
            "toAbsolutePath",
            Path.of("a"),
            "give it getters; or pass a record",
            new Object(),
            "(?i)",
            Pattern.compile("a", Pattern.CASE_INSENSITIVE),
            "rename a key",
            List.of(Map.of("__type__", "date", "__value__", "2030-01-01")))
        .forEach((remedy, value) ->
            assertThatThrownBy(() -> tasks.enqueue(GREET.with(value)), remedy)
                .hasMessageContaining(remedy));

    tasks.enqueue(
        GREET.with(
            Path.of("a").toAbsolutePath(),
            Map.of("id", new UUID(1, 2)),
            Map.of("__type__", "cat", "__value__", 1)));
  }

  @Test
  void aTypedCallIsCheckedAgainstTheTypeOfItsParameter() {
    List<ThrowingCallable> ways =
        List.of(
            () -> tasks.enqueue(BILLING.call(billing -> billing.bill(new Reduced()))),
            () -> tasks.map(BILLING.task(Billing::bill), List.of(new Reduced())),
            () -> pool.apply(BILLING.call(billing -> billing.bill(new Reduced()))),
            () -> pool.map(BILLING.task(Billing::bill), List.of(new Price(), new Reduced())));

    ways.forEach(
        send -> assertThatThrownBy(send).hasMessageContaining("Reduced would arrive as a plain"));
  }

  @Test
  void aTaskThatMakesSuchAValueEndsWithTheCauseAndHasItsEffectOnce() {
    List<TaskId<Login>> ids = new ArrayList<>();
    for (String task : List.of("result", "batch")) {
      ids.add(tasks.enqueue(TaskRef.of(task, Login.class).with(1)));
    }
    for (String task : List.of("step", "child", "value", "stream")) {
      ids.add(tasks.enqueue(TaskRef.of(task, Login.class).with()));
    }
    var map = tasks.map(TaskRef.of("result", Login.class), List.of(1, 2));

    probe.advance(Duration.ofHours(1));

    assertThat(ids)
        .allSatisfy(
            id -> assertThat(tasks.find(id).orElseThrow().failure()).hasMessageContaining(LOSS));
    assertThat(map.status().failed()).isEqualTo(2);
    assertThatThrownBy(() -> pool.apply(TaskRef.of("result", Login.class).with(1)))
        .hasMessageContaining(LOSS);
    assertThat(work.effects).hasValue(6);
  }
}
