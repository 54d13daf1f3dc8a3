package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.Calls;
import dev.warren.Secret;
import dev.warren.StoredTasks;
import dev.warren.TaskApi;
import dev.warren.TaskCall;
import dev.warren.TaskKey;
import dev.warren.TaskRef;
import dev.warren.WarrenSettings;
import dev.warren.payload.AesGcmCodec;
import dev.warren.test.rig.Rig;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Batch;
import dev.warren.worker.Task;
import java.sql.Connection;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ScriptUtils;
import tools.jackson.databind.json.JsonMapper;

/** Two calls are the same only if they would arrive the same, whatever compares them. */
@NullMarked
@Timeout(120)
class EqualCallsTest {

  sealed interface Move {}

  record Credit(long cents) implements Move {}

  record Debit(long cents) implements Move {}

  record Order(@Secret Move move) {}

  record Meeting(ZonedDateTime at) {}

  enum Size {
    SMALL,
    LARGE;

    @Override
    public String toString() {
      return "a size";
    }
  }

  @TaskApi
  interface Ledger {
    void any(Object value);

    void all(Set<Move> moves);

    void typed(@TaskKey Move move);
  }

  static final class Work implements Ledger {
    @Override
    public void any(Object value) {}

    @Override
    public void all(Set<Move> moves) {}

    @Override
    public void typed(Move move) {}

    @Task(value = "sealed", key = "move")
    public void sealed(Move move) {}

    @Task(value = "exact", key = "credit")
    public void exact(Credit credit) {}

    @Task("book")
    public void book(Object value) {}

    @Task("change")
    @Batch(size = 3, maxWait = "1m")
    public List<String> change(Move move, Object note, List<Integer> users) {
      return users.stream().map(_ -> move + " " + note.getClass().getSimpleName()).toList();
    }
  }

  private static final TaskRef<Object> BOOK = TaskRef.of("book", Object.class);
  private static final Calls<Ledger> LEDGER = Calls.of(Ledger.class);
  private static final Move CREDIT = new Credit(500);
  private static final Move DEBIT = new Debit(500);
  private static final ZonedDateTime BERLIN =
      ZonedDateTime.parse("2030-01-15T09:00+01:00[Europe/Berlin]");
  private static final ZonedDateTime LAGOS =
      ZonedDateTime.parse("2030-01-15T09:00+01:00[Africa/Lagos]");

  /** A call, one that is the same, and one whose plain JSON is the same, too. */
  record Case(TaskCall<?> call, TaskCall<?> same, TaskCall<?> other) {

    static Case of(Object value, Object other) {
      return new Case(BOOK.with(value), BOOK.with(value), BOOK.with(other));
    }
  }

  /** {@code keys-of-dde6a643-*.sql} has what that release stored for these calls. */
  static Map<String, Case> cases() {
    Map<String, Case> cases = new LinkedHashMap<>();
    cases.put("subtype", Case.of(CREDIT, DEBIT));
    cases.put("list", Case.of(List.of(CREDIT, DEBIT), List.of(DEBIT, CREDIT)));
    cases.put("zone", Case.of(BERLIN, LAGOS));
    cases.put("offset", Case.of(new Meeting(BERLIN), new Meeting(BERLIN.withFixedOffsetZone())));
    cases.put("secret field", Case.of(new Order(CREDIT), new Order(DEBIT)));
    cases.put("secret", Case.of(new Secret.Value(new Credit(1)), new Secret.Value(new Debit(1))));
    cases.put("label", Case.of(Size.SMALL, Size.LARGE));
    cases.put(
        "set",
        new Case(
            all(new Debit(2), DEBIT, new Credit(1), CREDIT),
            all(CREDIT, new Credit(1), DEBIT, new Debit(2)),
            all(new Credit(2), DEBIT, new Debit(1), CREDIT)));
    cases.put("open", new Case(any(5L), any(5L), any(5)));
    return cases;
  }

  private static TaskCall<?> all(Move... moves) {
    return LEDGER.run(it -> it.all(new LinkedHashSet<>(List.of(moves))));
  }

  private static TaskCall<?> any(Object value) {
    return LEDGER.run(it -> it.any(value));
  }

  /** The engine of the kit's builder has no codecs, so it could not compare encrypted arguments. */
  static WarrenProbe probe(boolean isEncrypted) {
    if (!isEncrypted) {
      return WarrenProbe.of(new Work());
    }
    WireFormat wire = new WireFormat(100_000);
    String key = Base64.getEncoder().encodeToString(new byte[32]);
    wire.payloads().add(new AesGcmCodec("k", Map.of("k", key)));
    Rig rig =
        Rig.forApplication(WarrenSettings.defaults(), wire, new AbstractEnvironment() {}, false);
    rig.begin();
    SubmittedCalls calls = new SubmittedCalls(wire.mapper());
    return new WarrenProbe(
        rig.warren(calls::add, UnaryOperator.identity()), calls, rig, rig::close);
  }

  private static boolean isNew(WarrenProbe probe, TaskCall<?> call) {
    int before = count(probe);
    probe.warren().stored().enqueue(later(call));
    return count(probe) > before;
  }

  private static int count(WarrenProbe probe) {
    return new JdbcTemplate(store(probe)).queryForList("select id from task").size();
  }

  private static DataSource store(WarrenProbe probe) {
    return probe.lookUps().rig().ask(DataSource.class, store -> store);
  }

  static TaskCall<?> later(TaskCall<?> call) {
    return call.countdown(Duration.ofDays(1));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKeyTellsApartWhatWouldArriveDifferently(boolean isEncrypted) {
    try (WarrenProbe probe = probe(isEncrypted)) {
      StoredTasks tasks = probe.warren().stored();
      cases()
          .forEach((name, it) -> {
            assertThat(Stream.of(it.call, it.same, it.other).map(one -> isNew(probe, one.unique())))
                .as(name)
                .containsExactly(true, false, true);
            // The second key belongs to a duplicate, of whose arguments the store has only a hash.
            for (String key : List.of(name, name + " again")) {
              tasks.enqueue(later(it.call).unique(name).idempotencyKey(key));
              assertThat(isNew(probe, it.same.unique(name).idempotencyKey(key))).as(key).isFalse();
              assertThatThrownBy(
                      () -> tasks.enqueue(later(it.other).unique(name).idempotencyKey(key)), key)
                  .hasMessageContaining("other arguments");
            }
          });
    }
  }

  @Test
  void aTaskKeyNamesItsSubtypeExactlyIfARestCallerMustSendIt() {
    try (WarrenProbe probe = probe(false)) {
      Stream.of(
              LEDGER.run(it -> it.typed(CREDIT)),
              TaskRef.of("sealed", Object.class).with(DEBIT),
              TaskRef.of("sealed", Object.class)
                  .with(
                      JsonMapper.shared().createObjectNode().put("cents", 5).put("@type", "Debit")),
              TaskRef.of("exact", Object.class).with(CREDIT))
          .forEach(call -> probe.warren().stored().enqueue(later(call)));

      assertThat(
              new JdbcTemplate(store(probe))
                  .queryForList("select flow from task", String.class).stream()
                      .map(flow -> JsonMapper.shared().readTree(flow).path("key").asString()))
          .containsExactlyInAnyOrder(
              "{\"@type\":\"Credit\",\"cents\":500}",
              "{\"@type\":\"Debit\",\"cents\":500}",
              "{\"@type\":\"Debit\",\"cents\":5}",
              "{\"cents\":500}");
    }
  }

  @Test
  void mapsBatchesAndAssertionsTellThemApartToo() throws InterruptedException {
    try (WarrenProbe probe = probe(false)) {
      StoredTasks tasks = probe.warren().stored();
      TaskCall<Object> map = BOOK.with(CREDIT).idempotencyKey("k");
      assertThat(tasks.map(map, List.of(BERLIN)).id())
          .isEqualTo(tasks.map(map, List.of(BERLIN)).id());
      assertThatThrownBy(() -> tasks.map(map, List.of(LAGOS))).hasMessageContaining("other items");
      assertThatThrownBy(() -> tasks.map(BOOK.with(DEBIT).idempotencyKey("k"), List.of(BERLIN)))
          .hasMessageContaining("other arguments");

      TaskRef<String> change = TaskRef.of("change", String.class);
      List<AsyncResult<String>> results = new ArrayList<>();
      results.add(probe.warren().pool().applyAsync(change, CREDIT, 5, 1));
      results.add(probe.warren().pool().applyAsync(change, DEBIT, 5, 2));
      results.add(probe.warren().pool().applyAsync(change, DEBIT, 5L, 3));
      assertThat(List.of(results.get(0).get(), results.get(1).get(), results.get(2).get()))
          .containsExactly(CREDIT + " Integer", DEBIT + " Integer", DEBIT + " Long");

      tasks.enqueue(BOOK.with(new Credit(7)));
      probe.assertEnqueued(BOOK.with(new Credit(7))).assertNotEnqueued(BOOK.with(new Debit(7)));

      // REST and Celery name the subtype in a member, and have no classes of numbers.
      assertThat(isNew(probe, BOOK.with(DEBIT, 7L).unique())).isTrue();
      assertThat(isNew(probe, BOOK.with(Map.of("@type", "Debit", "cents", 500), 7).unique()))
          .isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theKeysOfTheLastReleaseMatchTheirOwnCalls(boolean isEncrypted) throws Exception {
    try (WarrenProbe probe = probe(isEncrypted)) {
      StoredTasks tasks = probe.warren().stored();
      String script = "keys-of-dde6a643-%s.sql".formatted(isEncrypted ? "encrypted" : "clear");
      try (Connection store = store(probe).getConnection()) {
        ScriptUtils.executeSqlScript(store, new ClassPathResource(script));
      }
      int stored = count(probe);

      storeKeys(tasks, true);
      assertThat(count(probe)).isEqualTo(stored);
      cases().forEach((name, it) -> assertThat(isNew(probe, it.same.unique())).as(name).isFalse());

      if (!isEncrypted) { // else the old rows do not tell
        TaskCall<?> other = later(BOOK.with(DEBIT));
        assertThatThrownBy(() -> tasks.enqueue(other.idempotencyKey("subtype")))
            .hasMessageContaining("other arguments");
        assertThat(isNew(probe, other.unique())).isTrue();
      }
    }
  }

  static void storeKeys(StoredTasks tasks, boolean isRepeat) {
    cases()
        .forEach((name, it) -> {
          TaskCall<?> call = later(isRepeat ? it.same : it.call);
          tasks.enqueue(call.unique().idempotencyKey(name));
          tasks.enqueue(call.unique().idempotencyKey(name + " again"));
        });
    tasks.map(later(BOOK.with(CREDIT)).idempotencyKey("map"), List.of(BERLIN));
  }
}
