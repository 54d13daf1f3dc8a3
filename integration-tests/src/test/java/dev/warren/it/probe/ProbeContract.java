package dev.warren.it.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatObject;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.Calls;
import dev.warren.Chain;
import dev.warren.Chord;
import dev.warren.Group;
import dev.warren.StoredTasks;
import dev.warren.TaskApi;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskName;
import dev.warren.TaskRef;
import dev.warren.Unique;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.NoSuchQueueException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.WarrenException.TaskRevokedException;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Deadline;
import dev.warren.test.WarrenProbe;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What an application sees, the same in memory and on a broker with an engine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ProbeContract {

  record Order(long id, List<String> items) {}

  interface Repository<T> {
    T echo(T value);
  }

  @TaskApi(queue = "shop")
  interface Shop extends Repository<Order> {
    int add(int a, int b);

    int sum(List<Integer> numbers);

    @TaskName(value = "shop.greet", aliases = "Shop.hello")
    String greet(String name, Optional<String> greeting);

    int flaky(int failures);

    int fail(String why);

    void note(String tag);

    Object unwritable();

    String tenant(Object ignored);

    String handOver(boolean toGroup);

    String step(String journal, String name, int failures);
  }

  static final Calls<Shop> SHOP = Calls.of(Shop.class);

  private final Map<String, String> notes = new ConcurrentHashMap<>();

  private final Map<String, List<String>> journals = new ConcurrentHashMap<>();

  abstract static class Base<T> implements Repository<T> {
    @Override
    public T echo(T value) {
      assertThat(value).isInstanceOf(Order.class);
      return value;
    }
  }

  final class ShopTasks extends Base<Order> implements Shop {
    @Override
    public int add(int a, int b) {
      return a + b;
    }

    @Override
    public int sum(List<Integer> numbers) {
      return numbers.stream().mapToInt(n -> n).sum();
    }

    @Override
    public String greet(String name, Optional<String> greeting) {
      return greeting.orElse("Hello") + " " + name;
    }

    @Override
    @Task(maxRetries = 1, backoff = "100ms")
    public int flaky(int failures) {
      int attempt = TaskContext.current().attempt();
      if (attempt <= failures) {
        throw new IllegalStateException("attempt " + attempt);
      }
      return attempt;
    }

    @Override
    public int fail(String why) {
      throw new DoNotRetry(why);
    }

    @Override
    public void note(String tag) {
      notes.merge(tag, TaskContext.current().parentId() + " " + TENANT.get(), String::concat);
    }

    @Override
    public Object unwritable() {
      return (Runnable) () -> {};
    }

    @Override
    public String tenant(Object ignored) {
      return TENANT.get();
    }

    @Override
    @Task(maxRetries = 1, backoff = "100ms")
    public String step(String journal, String name, int failures) {
      journal(journal).add(name);
      if (Collections.frequency(journal(journal), name) <= failures) {
        throw new IllegalStateException(name);
      }
      return name;
    }

    @Override
    public String handOver(boolean toGroup) {
      TaskCall<String> next = SHOP.call(shop -> shop.tenant(0));
      return toGroup
          ? TaskContext.current().replaceWith(Group.of(next, next)).toString()
          : TaskContext.current().replaceWith(next);
    }
  }

  private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

  WarrenProbe probe;
  private WorkerPool pool;
  private StoredTasks tasks;

  abstract WarrenProbe.Builder choose(WarrenProbe.Builder builder);

  abstract void limit(String name, int concurrent);

  @BeforeAll
  void start() {
    probe =
        choose(WarrenProbe.builder())
            .register(new ShopTasks())
            .intercept((context, next) -> {
              TENANT.set(Objects.toString(context.headers().get("tenant"), null));
              try {
                return context.headers().containsKey("skip") ? null : next.call();
              } finally {
                TENANT.remove();
              }
            })
            .start();
    probe
        .warren()
        .intercept(call -> TENANT.get() == null ? call : call.header("tenant", TENANT.get()));
    pool = probe.warren().pool("shop");
    tasks = probe.warren().stored();
  }

  @AfterEach
  void forgetTheTenant() {
    TENANT.remove();
  }

  @AfterAll
  void stop() {
    probe.close();
  }

  enum Way {
    DIRECT,
    STORED
  }

  private <R> AsyncResult<R> submit(Way way, TaskCall<R> call) {
    return way == Way.DIRECT ? pool.applyAsync(call) : tasks.result(tasks.enqueue(call));
  }

  private <R> R run(Way way, TaskCall<R> call) throws Exception {
    return submit(way, call).get(Deadline.TASK);
  }

  @ParameterizedTest
  @EnumSource
  void aTypedCallRunsAMethodThatItsBeanInherits(Way way) throws Exception {
    Order order = new Order(7, List.of("tea"));

    assertThatObject(run(way, SHOP.call(shop -> shop.echo(order)))).isEqualTo(order);
    probe.assertEnqueued(SHOP.call(shop -> shop.echo(order)));
  }

  @ParameterizedTest
  @EnumSource
  void aMessageFromBeforeANewNameAndANewOptionalParameterStillRuns(Way way) throws Exception {
    assertThat(run(way, TaskRef.of("Shop.hello", String.class).with("Ann").onQueue("shop")))
        .isEqualTo("Hello Ann");
    assertThatObject(run(way, SHOP.call(shop -> shop.greet("Ann", Optional.of("Hi")))))
        .isEqualTo("Hi Ann");
  }

  @ParameterizedTest
  @EnumSource
  void whatCannotTravelOrDoesNotFitFails(Way way) {
    assertThatThrownBy(() -> run(way, SHOP.call(shop -> shop.tenant((Runnable) () -> {}))))
        .isInstanceOf(EncodingException.class);
    assertThatThrownBy(() -> run(way, SHOP.call(Shop::unwritable)))
        .isInstanceOf(TaskFailedException.class)
        .hasMessageContaining("ResultNotEncodable");
    assertThatThrownBy(
            () -> run(way, TaskRef.of("Shop.add", Integer.class).with(1.5, 2).onQueue("shop")))
        .isInstanceOf(TaskFailedException.class)
        .hasMessageContaining("argument 'a'");
    assertThatThrownBy(
            () -> run(way, TaskRef.of("Shop.add", Order.class).with(1, 2).onQueue("shop")))
        .isInstanceOf(EncodingException.class);
  }

  @ParameterizedTest
  @EnumSource
  void aRetryAndADelayWaitForTheirTime(Way way) throws Exception {
    AsyncResult<Integer> retried = submit(way, SHOP.call(shop -> shop.flaky(1)));
    AsyncResult<Integer> exhausted = submit(way, SHOP.call(shop -> shop.flaky(2)));
    AsyncResult<Integer> distant =
        submit(way, SHOP.call(shop -> shop.add(1, 1)).countdown(Duration.ofHours(1)));
    AsyncResult<Integer> expired =
        submit(
            way,
            SHOP.call(shop -> shop.add(1, 1)).expiresAt(probe.clock().instant().minusSeconds(30)));

    probe.advance(Duration.ofMillis(300));

    assertThat(retried.get(Deadline.TASK)).isEqualTo(2);
    assertThatThrownBy(() -> exhausted.get(Deadline.TASK)).hasMessageContaining("attempt 2");
    assertThatThrownBy(() -> expired.get(Deadline.TASK)).isInstanceOf(TaskRevokedException.class);
    assertThat(distant.isReady()).isFalse();
    assertThat(distant.cancel()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aFollowUpRunsOnceAfterAFinalFailureWithItsContext(Way way) throws Exception {
    TENANT.set("acme");
    AsyncResult<Integer> failed =
        submit(
            way,
            SHOP.call(shop -> shop.flaky(9))
                .onFailure(SHOP.run(shop -> shop.note("failed" + way))));
    run(
        way,
        SHOP.call(shop -> shop.add(1, 1)).onFailure(SHOP.run(shop -> shop.note("fine" + way))));

    probe.advance(Duration.ofMillis(300));

    Deadline.await("it has followed", Deadline.TASK, () -> notes.containsKey("failed" + way));
    assertThat(notes)
        .containsEntry("failed" + way, failed.id() + " acme")
        .doesNotContainKey("fine" + way);
    probe.assertNotEnqueued(SHOP.run(shop -> shop.note("fine" + way)));
  }

  @ParameterizedTest
  @EnumSource
  void anInterceptorThatSkipsTheTaskFailsIt(Way way) {
    assertThatThrownBy(() -> run(way, SHOP.call(shop -> shop.add(1, 1)).header("skip", "yes")))
        .hasMessageContaining("without running the task");
  }

  @Test
  void contextReachesEveryPathAndNoOtherTask() throws Exception {
    TaskCall<String> tenant = SHOP.call(shop -> shop.tenant(0));
    TENANT.set("acme");

    assertThat(run(Way.STORED, tenant)).isEqualTo("acme");
    assertThat(pool.apply(Chain.of(tenant).then(SHOP, Shop::tenant))).isEqualTo("acme");
    assertThat(pool.apply(Group.of(tenant, tenant))).containsOnly("acme");
    assertThat(pool.apply(Chord.of(Group.of(tenant), SHOP, Shop::tenant))).isEqualTo("acme");
    assertThat(pool.map(tenant.task(), List.of(1, 2, 3), 2)).containsOnly("acme");
    assertThat(pool.imap(tenant.task(), List.of(1)).next()).isEqualTo("acme");
    assertThatObject(pool.apply(SHOP.call(shop -> shop.handOver(false)))).isEqualTo("acme");
    assertThat(pool.apply(TaskRef.of("Shop.handOver", Object.class), true))
        .isEqualTo(List.of("acme", "acme"));
    TENANT.remove();
    assertThat(pool.apply(tenant)).isNull();
  }

  @Test
  void stubsChainsAndChordsComputeAndFailAsOne() throws Exception {
    TaskCall<Integer> three = SHOP.call(shop -> shop.add(1, 2));
    TaskCall<Integer> failing = SHOP.call(shop -> shop.fail("no"));

    assertThat(pool.stub(Shop.class).add(2, 3)).isEqualTo(5);
    assertThatObject(pool.apply(Chain.of(three).then(SHOP, (shop, sum) -> shop.add(sum, 4))))
        .isEqualTo(7);
    assertThat(pool.apply(Chord.of(Group.of(three, three), SHOP, Shop::sum))).isEqualTo(6);
    assertThat(pool.starmap(three.task(), List.of(List.of(1, 1), List.of(2, 2))))
        .containsExactly(2, 4);
    assertThatThrownBy(() -> pool.stub(Shop.class).fail("no"))
        .isInstanceOf(TaskFailedException.class)
        .hasMessageContaining("DoNotRetry: no");
    assertThatThrownBy(() -> pool.apply(Chain.of(failing).thenOnly(three)))
        .hasMessageContaining("DoNotRetry: no");
    assertThatThrownBy(() -> pool.apply(Chord.of(Group.of(three, failing), SHOP, Shop::sum)))
        .hasMessageContaining("ChordError");
    assertThatThrownBy(() -> pool.apply(three.onQueue("nowhere")))
        .isInstanceOf(NoSuchQueueException.class);
  }

  @Test
  void theStoreKeepsOneTaskForAKeyAndRefusesWhatRestWould() throws Exception {
    TaskCall<Integer> call =
        SHOP.call(shop -> shop.flaky(3)).maxRetries(3).idempotencyKey("one").label("a", "b");
    TaskId<Integer> id = tasks.enqueue(call);

    assertThat(tasks.enqueue(call)).isEqualTo(id);
    probe.advance(Duration.ofSeconds(1));
    assertThat(tasks.result(id).get(Deadline.TASK)).isEqualTo(4);
    assertThat(tasks.find(id).orElseThrow().labels()).containsEntry("a", "b");
    assertThat(tasks.cancel(id)).isFalse();
    assertThat(tasks.retry(id)).isNotEqualTo(id);
    assertThatThrownBy(() -> tasks.enqueue(SHOP.call(shop -> shop.flaky(0)).idempotencyKey("one")))
        .isInstanceOf(TaskRefusedException.class);
    assertThatThrownBy(() -> tasks.enqueue(SHOP.call(shop -> shop.flaky(0)).maxRetries(101)))
        .hasMessageContaining("maxRetries");
    assertThatThrownBy(() ->
            tasks.enqueue(
                SHOP.call(shop -> shop.flaky(0))
                    .onFailure(SHOP.run(shop -> shop.note("x")).onQueue("nowhere"))))
        .hasMessageContaining("the option onFailure.queue must be");
  }

  private List<String> journal(String name) {
    return journals.computeIfAbsent(name, first -> new CopyOnWriteArrayList<>());
  }

  private static TaskCall<String> step(String journal, String name, int failures) {
    return SHOP.call(shop -> shop.step(journal, name, failures));
  }

  /** Lets the tasks of a paused limit run, and returns their results. */
  private List<String> open(String limit, List<TaskId<String>> ids) throws Exception {
    limit(limit, 1);
    List<String> results = new ArrayList<>();
    for (TaskId<String> id : ids) {
      results.add(tasks.result(id).get(Deadline.TASK));
    }
    return results;
  }

  @Test
  void aLimitMustExistAndZeroPausesItAndThenItsKeysTakeTurns() throws Exception {
    assertThatThrownBy(() -> tasks.enqueue(step("fair", "none", 0).limits("fair")))
        .isInstanceOf(TaskRefusedException.class)
        .hasMessageContaining("there is no limit 'fair'");
    limit("fair", 0);
    List<TaskId<String>> ids =
        Stream.of("a1", "a2", "a3", "a4", "b1")
            .map(name ->
                tasks.enqueue(step("fair", name, 0).key(name.substring(0, 1)).limits("fair")))
            .toList();

    probe.drain();
    assertThat(journal("fair")).isEmpty();

    open("fair", ids);
    assertThat(journal("fair"))
        .containsSubsequence("a1", "a2", "a3", "a4")
        .containsSubsequence("b1", "a3");
  }

  @Test
  void anOrderedTaskKeepsItsKeyInItsBackoffAndTheKeyGoesOnAfterAFinalFailure() throws Exception {
    tasks.enqueue(step("order", "once", 1).key("order").inOrder());
    tasks.enqueue(step("order", "always", 2).key("order").inOrder());
    AsyncResult<String> last = submit(Way.STORED, step("order", "last", 0).key("order").inOrder());

    probe.advance(Duration.ofMillis(500));

    assertThat(last.get(Deadline.TASK)).isEqualTo("last");
    assertThat(journal("order")).containsExactly("once", "once", "always", "always", "last");
  }

  @Test
  void aStrictKeyStopsAtAFinalFailureUntilThatTaskRunsAgain() throws Exception {
    TaskId<String> first =
        tasks.enqueue(step("strict", "first", 2).key("strict").strictlyInOrder());
    AsyncResult<String> next =
        submit(Way.STORED, step("strict", "next", 0).key("strict").inOrder());
    probe.advance(Duration.ofMillis(300));
    assertThatThrownBy(() -> tasks.result(first).get(Deadline.TASK))
        .isInstanceOf(TaskFailedException.class);
    assertThat(journal("strict")).containsExactly("first", "first");

    tasks.retry(first);

    assertThat(next.get(Deadline.TASK)).isEqualTo("next");
    assertThat(journal("strict")).containsExactly("first", "first", "first", "next");
  }

  @Test
  void aDuplicateLeadsToTheTaskThatExistsForAsLongAsThatHoldsItsKey() throws Exception {
    limit("unique", 0);
    Unique hour = Unique.of("hour").within(Duration.ofHours(1));
    List<TaskId<String>> ids =
        Stream.of(
                step("unique", "a", 0).unique("doc"),
                step("unique", "b", 0).unique("doc"),
                step("unique", "c", 0).unique(),
                step("unique", "c", 0).unique(),
                step("unique", "d", 0).unique(),
                step("unique", "e", 0).unique(hour))
            .map(call -> tasks.enqueue(call.limits("unique")))
            .toList();

    assertThat(open("unique", ids)).containsExactly("a", "a", "c", "c", "d", "e");
    assertThat(run(Way.STORED, step("unique", "f", 0).unique("doc"))).isEqualTo("f");
    assertThat(run(Way.STORED, step("unique", "g", 0).unique(hour))).isEqualTo("e");
    assertThat(journal("unique")).containsExactly("a", "c", "d", "e", "f");

    TaskId<String> live =
        tasks.enqueue(step("unique", "h", 0).unique("doc").countdown(Duration.ofDays(99)));
    assertThatThrownBy(() -> tasks.retry(ids.get(0)))
        .isInstanceOf(TaskRefusedException.class)
        .hasMessageContaining(live + " holds its unique key");
    assertThat(tasks.cancel(tasks.enqueue(step("unique", "i", 0).unique("doc")))).isTrue();
    assertThatThrownBy(() -> tasks.result(live).get(Deadline.TASK))
        .isInstanceOf(TaskRevokedException.class);
  }

  @Test
  void aDebouncedSeriesRunsOnceWithItsNewestArguments() throws Exception {
    limit("series", 0);
    List<TaskId<String>> ids =
        Stream.of("a", "b", "c")
            .map(name ->
                tasks.enqueue(
                    step("series", name, 0)
                        .limits("series")
                        .debounce("doc", Duration.ofMillis(20), Duration.ofSeconds(1))))
            .toList();

    probe.advance(Duration.ofMillis(20));

    assertThat(open("series", ids)).containsExactly("c", "c", "c");
    assertThat(journal("series")).containsExactly("c");
  }
}
