package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Calls;
import dev.warren.Chain;
import dev.warren.Cron;
import dev.warren.Group;
import dev.warren.Secret;
import dev.warren.Shared;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskApi;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskValue;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import dev.warren.Workflows;
import dev.warren.payload.AesGcmCodec;
import dev.warren.worker.Batch;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.util.LinkedCaseInsensitiveMap;

/** An ordinary value arrives as it left, whichever way it takes, and none arrives in part. */
@NullMarked
@Timeout(120)
class OrdinaryValuesTest {
  private static final UUID ID = new UUID(1, 2);
  private static final ZonedDateTime BERLIN =
      ZonedDateTime.parse("2030-01-15T09:00+01:00[Europe/Berlin]");

  /** Each keeps its class where only {@code Object} is declared. */
  private static final List<Object> PLAIN =
      List.of(
          "text",
          "",
          ID.toString(),
          true,
          'c',
          (byte) 1,
          (short) 2,
          3,
          4L,
          Long.MAX_VALUE,
          0.1f,
          0.1,
          5.0,
          -0.0,
          1e300,
          BigInteger.TEN,
          BigInteger.TEN.pow(30),
          new BigDecimal("20"),
          new BigDecimal("19.90"),
          new BigDecimal("1E+3"),
          ID,
          URI.create("https://a.example/b"),
          new File("/a/b"),
          Path.of("/a/b"),
          Locale.GERMANY,
          Currency.getInstance("EUR"),
          BERLIN,
          BERLIN.withFixedOffsetZone(),
          BERLIN.withZoneSameInstant(ZoneId.of("UTC")),
          Instant.parse("2030-01-02T10:00:00.123456789Z"),
          LocalDate.of(2030, 1, 2),
          LocalTime.of(9, 30),
          LocalDateTime.of(2030, 1, 2, 9, 30),
          OffsetDateTime.parse("2030-01-02T10:00+05:30"),
          OffsetTime.parse("10:00+05:30"),
          Year.of(2030),
          YearMonth.of(2030, 1),
          Month.MAY,
          MonthDay.of(1, 2),
          DayOfWeek.MONDAY,
          Duration.ofMillis(1500),
          Period.ofDays(3),
          BERLIN.getZone(),
          ZoneOffset.ofHours(2),
          TimeZone.getTimeZone(BERLIN.getZone()),
          Date.from(Instant.ofEpochMilli(5)),
          GregorianCalendar.from(BERLIN),
          java.sql.Date.valueOf("2030-01-02"),
          Time.valueOf("09:30:00"),
          Timestamp.valueOf("2030-01-02 09:30:00.123456"),
          new byte[] {1, 2},
          new int[] {1},
          new long[] {1},
          new double[] {1},
          new String[] {"a"},
          new Object[] {1L, "a"},
          List.of(),
          Arrays.asList(1L, 2L, null, 3, "a", ID),
          new LinkedHashSet<>(List.of("payer", "payee", "amount")),
          Set.of(ID),
          Map.of(),
          Map.of(1L, 2L),
          Map.of(LocalDate.of(2030, 1, 2), List.of(BERLIN)),
          Map.of("a", Map.of("b", List.of(Map.of("c", 'd')))),
          row(),
          Collections.unmodifiableMap(row()));

  private static Map<String, Object> row() {
    Map<String, Object> row = new LinkedCaseInsensitiveMap<>();
    row.put("EMAIL", "pat@example.com");
    row.put("ID", 7L);
    return row;
  }

  enum Level {
    HIGH;

    @Override
    public String toString() {
      return "Urgent";
    }
  }

  sealed interface Change {}

  record Deposit(long cents, Object note) implements Change {}

  record Withdrawal(long cents, Object note) implements Change {}

  record Closed() implements Change {}

  enum Freeze implements Change {
    BY_COURT
  }

  record Box<T>(T content) {}

  /** Has each of {@link #PLAIN}, and the values that need a declared class. */
  record Model(
      List<Object> plain,
      ZonedDateTime time,
      Optional<ZonedDateTime> maybe,
      @Secret Map<String, Object> secret,
      Number number,
      Temporal temporal,
      Date date,
      Map<Object, String> byAnyKey,
      Map<Level, ChronoUnit> enums,
      Change change,
      List<Change> changes,
      Box<Object> box,
      Map<String, Object> row) {}

  private static final Model MODEL =
      new Model(
          PLAIN,
          BERLIN,
          Optional.of(BERLIN),
          Map.of("pin", 1234L),
          (short) 1,
          LocalDate.of(2030, 1, 2),
          Timestamp.valueOf("2030-01-02 09:30:00.000001"),
          Map.of(ID, "a"),
          Map.of(Level.HIGH, ChronoUnit.DAYS),
          new Withdrawal(5, ID),
          List.of(new Deposit(5, 1L), new Withdrawal(5, 'x'), new Closed(), Freeze.BY_COURT),
          new Box<>(BigDecimal.ONE),
          row());

  record Order(int price, String coupon) {}

  record RenamedOrder(int price, @Nullable String voucher) {}

  @TaskApi
  interface Typed {
    Model keep(Model model);
  }

  private static final Order ORDER = new Order(1000, "HALF-PRICE");
  private static final TaskRef<Model> ECHO = TaskRef.of("echo", Model.class);
  private static final TaskRef<Object> ANY = TaskRef.of("any", Object.class);
  private static final Signal<Model> SENT = Signal.of("sent", Model.class);
  private static final TaskValue<Model> SHOWN = TaskValue.of("shown", Model.class);

  static final class Work implements Typed {
    final Queue<Object> got = new ConcurrentLinkedQueue<>();

    @Override
    public Model keep(Model model) {
      return model;
    }

    @Task("echo")
    public Model echo(Model model) {
      got.add(model);
      return model;
    }

    @Task("any")
    public Object any(Object value) {
      return value;
    }

    @Task("sealed")
    public Change sealed(Change change) {
      return change;
    }

    @Task("shared")
    public Model shared(Shared<Model> model) {
      return model.get();
    }

    @Task("batch")
    @Batch
    public List<Model> batch(List<Model> models) {
      return models;
    }

    @Durable("durable")
    public Model durable(TaskContext context) {
      Model signalled = context.awaitSignal("wait", SENT);
      Model stepped = context.step("step", Model.class, () -> signalled);
      context.publish(SHOWN, stepped);
      return context.apply("child", ECHO.with(stepped));
    }

    @Task("summary")
    public Map<String, Object> summary() {
      return Map.of("rows", 3, "last", ORDER);
    }

    @Task("order")
    public Order order() {
      return ORDER;
    }

    @Task("bill")
    public int bill(RenamedOrder order) {
      return order.price();
    }

    @Task("level")
    public void level(Level level, Instant at, Map<String, Integer> counts) {}
  }

  private final Work work = new Work();
  @AutoClose private final WarrenProbe probe = WarrenProbe.of(work);
  private final StoredTasks tasks = probe.warren().stored();

  /** Spells out the class of each part, which {@code equals} and {@code toString} may hide. */
  private static String spelled(@Nullable Object value) {
    return switch (value) {
      case null -> "null";
      case Model m ->
          spelled(
              List.of(
                  m.plain,
                  m.time,
                  m.maybe,
                  m.secret,
                  m.number,
                  m.temporal,
                  m.date,
                  m.byAnyKey,
                  m.enums,
                  m.change,
                  m.changes,
                  m.box,
                  m.row));
      case Deposit one -> one + spelled(one.note);
      case Withdrawal one -> one + spelled(one.note);
      case Box<?> box -> spelled(box.content);
      case Map<?, ?> map ->
          "Map %s %s %s"
              .formatted(
                  spelled(List.copyOf(map.keySet())),
                  spelled(List.copyOf(map.values())),
                  map.containsKey("email"));
      case Collection<?> all ->
          (all instanceof Set<?> ? "Set" : "List")
              + all.stream().map(OrdinaryValuesTest::spelled).toList();
      case Object[] all -> all.getClass().getSimpleName() + spelled(Arrays.asList(all));
      case GregorianCalendar time -> "Calendar " + time.toZonedDateTime();
      default -> value.getClass().getSimpleName() + Arrays.deepToString(new Object[] {value});
    };
  }

  private <R> @Nullable R stored(TaskCall<R> call) throws InterruptedException {
    TaskId<R> id = tasks.enqueue(call);
    probe.advance(Duration.ofSeconds(1));
    return tasks.result(id).get();
  }

  private interface Way {
    @Nullable Object pass() throws Exception;
  }

  private static void assertEachGives(Object sent, Map<String, Way> ways) {
    SoftAssertions.assertSoftly(softly ->
        ways.forEach((name, way) ->
            softly
                .assertThatCode(() -> assertThat(spelled(way.pass())).isEqualTo(spelled(sent)))
                .as(name)
                .doesNotThrowAnyException()));
  }

  private static Map<String, Way> directWays(Warren warren) {
    WorkerPool pool = warren.pool();
    Map<String, Way> ways = new LinkedHashMap<>();
    ways.put("pool", () -> pool.apply(ECHO.with(MODEL)));
    ways.put("keyword", () -> pool.apply(ECHO.with().kwarg("model", MODEL)));
    ways.put("typed", () -> pool.apply(Calls.of(Typed.class).call(typed -> typed.keep(MODEL))));
    ways.put("secret", () -> pool.apply(ECHO.with(new Secret.Value(MODEL))));
    ways.put("map", () -> pool.map(ECHO, List.of(MODEL, MODEL), 2).getLast());
    ways.put("starmap", () -> pool.starmap(ECHO, List.of(List.of(MODEL))).getLast());
    ways.put("batch", () -> pool.apply(TaskRef.of("batch", Model.class).with(MODEL)));
    ways.put("chain", () -> pool.applyAsync(Chain.of(ECHO.with(MODEL)).then(ECHO.with())).get());
    ways.put("group", () -> pool.applyAsync(Group.of(List.of(ECHO.with(MODEL)))).get().getLast());
    ways.put(
        "share",
        () -> {
          try (Shared<Model> shared = pool.share(MODEL)) {
            return pool.apply(TaskRef.of("shared", Model.class).with(shared));
          }
        });
    ways.put(
        "queue",
        () -> {
          var queue = warren.queue("models", 1, Model.class);
          queue.put(MODEL);
          return queue.take();
        });
    return ways;
  }

  @Test
  void allValuesArriveAsTheyLeftOnEachDirectWay() {
    assertEachGives(MODEL, directWays(probe.warren()));
    try (Warren local = Warren.local(work)) {
      assertEachGives(MODEL, directWays(local));
    }
    String key = Base64.getEncoder().encodeToString(new byte[32]);
    try (Warren encrypting = Warren.local(work).codec(new AesGcmCodec("k", Map.of("k", key)))) {
      assertEachGives(MODEL, directWays(encrypting));
    }
  }

  @Test
  void allValuesArriveAsTheyLeftOnEachStoredWay() {
    Map<String, Way> ways = new LinkedHashMap<>();
    ways.put("enqueue", () -> stored(ECHO.with(MODEL)));
    ways.put("idempotent", () -> stored(ECHO.with(MODEL).idempotencyKey("once")));
    ways.put("unique", () -> stored(ECHO.with(MODEL).unique()));
    ways.put("typed", () -> stored(Calls.of(Typed.class).call(typed -> typed.keep(MODEL))));
    ways.put("map", () -> tasks.map(ECHO, List.of(MODEL, MODEL)).results().next());
    ways.put(
        "workflow", () -> stored(Workflows.call(Chain.of(ECHO.with(MODEL)).then(ECHO.with()))));
    ways.put(
        "schedule",
        () -> {
          work.got.clear();
          tasks.schedules().put("s", Cron.every(Duration.ofDays(1)), ECHO.with(MODEL));
          probe.advance(Duration.ofDays(1));
          return work.got.remove();
        });
    TaskId<Model> durable = tasks.enqueue(TaskRef.of("durable", Model.class).with());
    ways.put(
        "signal, step and child",
        () -> {
          tasks.signal(durable, SENT, MODEL);
          return tasks.result(durable).get();
        });
    ways.put("value", () -> tasks.value(durable, SHOWN).orElseThrow());

    assertEachGives(MODEL, ways);
  }

  @Test
  void aBareValueKeepsItsClassAsAnArgumentAndAsAResult() {
    TaskRef<Change> sealed = TaskRef.of("sealed", Change.class);
    try (Warren local = Warren.local(work)) {
      for (Object value : PLAIN.stream().filter(one -> !(one instanceof byte[])).toList()) {
        assertEachGives(
            value,
            Map.of(
                "pool", () -> local.pool().apply(ANY.with(new Object[] {value})),
                "stored", () -> stored(ANY.with(new Object[] {value}))));
      }
      for (Change change : MODEL.changes) {
        assertEachGives(change, Map.of("pool", () -> local.pool().apply(sealed.with(change))));
      }
    }
  }

  @Test
  void aRepeatWithTheSameSetInAnotherOrderIsTheSameCall() throws InterruptedException {
    List<String> columns = new ArrayList<>(List.of("payer", "payee", "amount"));
    TaskId<Object> first =
        tasks.enqueue(ANY.with(new LinkedHashSet<>(columns)).idempotencyKey("7"));

    assertThat(tasks.enqueue(ANY.with(new LinkedHashSet<>(columns.reversed())).idempotencyKey("7")))
        .isEqualTo(first);
    assertThat(spelled(tasks.result(first).get())).isEqualTo(spelled(new LinkedHashSet<>(columns)));
    assertThatThrownBy(() -> tasks.enqueue(ANY.with(Set.of("payer")).idempotencyKey("7")))
        .hasMessageContaining("another call");
  }

  @Test
  void anObjectInsideAnObjectIsRefusedByItsReaderAndFailsNoFinishedWork()
      throws InterruptedException {
    assertThat(stored(TaskRef.of("summary", Void.class).with())).isNull();

    Stream.<ThrowingCallable>of(
            () -> stored(TaskRef.of("summary", Object.class).with()),
            () -> stored(ANY.with(ORDER)),
            () -> stored(ANY.with(Map.of("level", Level.HIGH))))
        .forEach(way -> assertThatThrownBy(way).hasMessageContaining("declare its class"));
  }

  @Test
  void javaNeverReadsInPartWhatJavaHasWritten() {
    WorkerPool pool = probe.warren().pool();
    TaskRef<Integer> bill = TaskRef.of("bill", Integer.class);
    TaskCall<RenamedOrder> order = TaskRef.of("order", RenamedOrder.class).with();
    Map<String, ThrowingCallable> ways = new LinkedHashMap<>();
    ways.put("argument", () -> pool.apply(bill.with(ORDER)));
    ways.put("map", () -> pool.map(bill, List.of(ORDER, ORDER), 2));
    ways.put("chain", () -> pool.applyAsync(Chain.of(order).then(bill.with())).get());
    ways.put("result", () -> pool.apply(order));
    ways.put("stored result", () -> stored(order));
    ways.put(
        "item",
        () -> {
          probe.warren().queue("orders", 1, Order.class).put(ORDER);
          probe.warren().queue("orders", 1, RenamedOrder.class).take();
        });

    ways.forEach((name, way) -> assertThatThrownBy(way, name).hasMessageContaining("'coupon'"));
  }

  @Test
  void theErrorOfAMistypedArgumentDoesNotQuoteIt() {
    TaskRef<Void> level = TaskRef.of("level", Void.class);
    String at = "2030-01-02T10:00:00Z";
    Map.of(
            "has no constant", level.with("4242", at, Map.of()),
            "no number", level.with("HIGH", 4242L, Map.of()),
            "ISO-8601", level.with("HIGH", "4242", Map.of()),
            "at *, expected a valid Integer", level.with("HIGH", at, Map.of("4242", "x4242")))
        .forEach((why, call) ->
            assertThatThrownBy(() -> probe.warren().pool().apply(call))
                .hasMessageContaining(why)
                .message()
                .doesNotContainPattern("[^-0-9a-f]x?4242[^-0-9a-f]"));
  }
}
