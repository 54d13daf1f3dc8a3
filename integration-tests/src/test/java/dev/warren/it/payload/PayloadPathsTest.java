package dev.warren.it.payload;

import static dev.warren.it.payload.app.Texts.CALLS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.GetResponse;
import dev.warren.AsyncResult;
import dev.warren.Callbacks;
import dev.warren.Chain;
import dev.warren.Chord;
import dev.warren.Cron;
import dev.warren.Group;
import dev.warren.Schedules;
import dev.warren.Shared;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.EncodingException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WarrenException.TaskRefusedException;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.EmbeddedProducer;
import dev.warren.it.kit.PlainAmqp;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.TaskApi;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.TestPostgres;
import dev.warren.it.payload.app.TextTasks;
import dev.warren.payload.AesGcmCodec;
import dev.warren.payload.BlobCodec;
import dev.warren.payload.BlobStore;
import dev.warren.payload.FolderBlobStore;
import dev.warren.test.WarrenProbe;
import dev.warren.worker.Durable;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.plain.Worker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each value here is encrypted, and each long one is a blob. The engine has neither codec. */
@SuppressWarnings("try") // a worker only has to run
class PayloadPathsTest {

  private static final String LONG = "long".repeat(50);
  private static final String UPPER = LONG.toUpperCase(Locale.ROOT);
  private static final Map<String, String> KEYS =
      Map.of("k1", "A".repeat(43) + "=", "k2", "B".repeat(42) + "A=");
  private static final AesGcmCodec FIRST_KEY = new AesGcmCodec("k1", Map.of("k1", KEYS.get("k1")));
  private static final TaskCall<String> UPPER_CALL = CALLS.call(texts -> texts.upper(LONG));

  private static String uri;
  @AutoClose private static EmbeddedProducer producer;
  @AutoClose private static PlainAmqp amqp;

  @TempDir private Path folder;
  @AutoClose private Warren warren;
  private WorkerPool pool;

  @BeforeAll
  static void startEngine() {
    uri = TestBroker.shared().newVirtualHost();
    producer =
        ProducerProcess.on(uri)
            .set("warren.producer.allow-clients", "schedules")
            .queue("tasks")
            .database(TestPostgres.shared().newDatabase(), TestPostgres.USER, TestPostgres.PASSWORD)
            .startEmbedded();
    amqp = PlainAmqp.to(uri);
  }

  @BeforeEach
  void connect() {
    warren = Warren.connect(uri).codec(FIRST_KEY).codec(blobs(Duration.ofDays(1)));
    pool = warren.pool();
    amqp.purge("tasks.dead");
  }

  private BlobCodec blobs(Duration keep) {
    return new BlobCodec(new FolderBlobStore(folder), 100, keep);
  }

  private Worker worker() {
    return worker(FIRST_KEY, blobs(Duration.ofDays(1)));
  }

  private static Worker worker(AesGcmCodec keys, BlobCodec blobs) {
    return Worker.builder(uri).register(new TextTasks()).codec(keys).codec(blobs).start();
  }

  private List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  private static <R> R get(AsyncResult<R> handle) throws Exception {
    return handle.get(Deadline.TASK);
  }

  private static void takeEachDirectPath(WorkerPool pool, Runnable waitForRetry) throws Exception {
    TaskRef<String> append = CALLS.call(texts -> texts.append("", "")).task();
    AsyncResult<String> retried = pool.applyAsync(CALLS.call(texts -> texts.failUntil(LONG, 2)));
    waitForRetry.run();

    assertThat(get(retried)).isEqualTo(LONG);
    assertThat(get(pool.applyAsync(append.with(LONG).kwarg("more", UPPER))))
        .isEqualTo(LONG + UPPER);
    assertThat(get(pool.applyAsync(Chain.of(UPPER_CALL).then(append.with(LONG)))))
        .isEqualTo(UPPER + LONG);
    Group<String> group = Group.of(List.of(UPPER_CALL, UPPER_CALL.task().with("a")));
    assertThat(get(pool.applyAsync(group))).containsExactly(UPPER, "A");
    assertThat(
            get(
                pool.applyAsync(
                    Chord.of(group, TaskRef.of("Texts.join", String.class).with(LONG)))))
        .isEqualTo(UPPER + LONG + "A");
    assertThat(pool.map(UPPER_CALL.task(), List.of("a", LONG, "b"), 2))
        .containsExactly("A", UPPER, "B");
    assertThat(pool.starmap(append, List.of(List.of("a", LONG), List.of("b", "c")), 2))
        .containsExactly("a" + LONG, "bc");
  }

  private static void takeEachReplacement(WorkerPool pool) throws Exception {
    TaskCall<String> byAChain = CALLS.call(texts -> texts.replaced(LONG));
    TaskCall<List<String>> byAGroup = CALLS.call(texts -> texts.spread(LONG));

    assertThat(get(pool.applyAsync(byAChain))).isEqualTo(UPPER + LONG);
    assertThat(get(pool.applyAsync(byAGroup))).containsExactly(UPPER, LONG + "!");
  }

  private static void storeAndRepeat(StoredTasks tasks) throws Exception {
    TaskId<String> id = tasks.enqueue(UPPER_CALL.idempotencyKey("order 7"));

    assertThat(get(tasks.result(id))).isEqualTo(UPPER);
    assertThat(tasks.find(id).orElseThrow().result()).isEqualTo(UPPER);
    assertThat(get(tasks.result(tasks.retry(id)))).isEqualTo(UPPER);
    assertThat(tasks.enqueue(UPPER_CALL.idempotencyKey("order 7"))).isEqualTo(id);
    assertThatThrownBy(() -> tasks.enqueue(UPPER_CALL.task().with(UPPER).idempotencyKey("order 7")))
        .isInstanceOf(TaskRefusedException.class);
  }

  @Test
  void valuesTakeEachDirectPathAndTheirBlobsGoWithTheirTasks() throws Exception {
    AsyncResult<String> early = pool.applyAsync(UPPER_CALL);
    assertThat(files()).hasSize(1);

    try (Worker worker = worker()) {
      assertThat(get(early)).isEqualTo(UPPER);
      takeEachDirectPath(pool, () -> {});

      Deadline.awaitAsserted(
          "all blobs are gone", Deadline.TASK, () -> assertThat(files()).isEmpty());
    }
  }

  @Test
  void theTasksOfAReplacementGetEncodedArguments() throws Exception {
    try (Worker worker = worker()) {
      takeEachReplacement(pool);

      // Four arguments and a result of theirs, which no caller sees; they expire.
      Deadline.awaitAsserted(
          "the others are gone", Deadline.TASK, () -> assertThat(files()).hasSize(5));
    }
  }

  @Test
  void aStoredTaskIsRetriedAndRepeatedByAnEngineWithoutCodecs() throws Exception {
    try (Worker worker = worker()) {
      storeAndRepeat(warren.stored());
      assertThatThrownBy(() -> warren.stored().enqueue(UPPER_CALL.unique()))
          .hasMessageContaining("needs a key, because encoded arguments cannot be compared");
    }
  }

  public static final class WithSteps {
    private static final Signal<String> MORE = Signal.of("more", String.class);

    @Durable("durable")
    public String run(String text, TaskContext steps) {
      String twice = steps.step("twice", String.class, () -> text + text);
      return twice + steps.awaitSignal("wait", MORE);
    }
  }

  @Test
  void theValuesOfStepsAndSignalsAreEncodedInTheStore() throws Exception {
    try (Worker worker =
        Worker.builder(uri)
            .register(new WithSteps())
            .codec(FIRST_KEY)
            .codec(blobs(Duration.ofDays(1)))
            .start()) {
      TaskId<String> id = warren.stored().enqueue(TaskRef.of("durable", String.class).with(LONG));
      warren.stored().signal(id, WithSteps.MORE, "signalled");

      assertThat(get(warren.stored().result(id))).isEqualTo(LONG + LONG + "signalled");
      assertThat(producer.rest().get("/api/v1/tasks/" + id + "/steps").body())
          .contains("twice", "wait", "warren-blob-")
          .doesNotContain(LONG, "signalled");
    }
  }

  @Test
  void theTestKitTakesTheSamePathsThroughTheCodecs() throws Exception {
    try (WarrenProbe probe =
        WarrenProbe.builder()
            .register(new TextTasks())
            .codec(FIRST_KEY)
            .codec(blobs(Duration.ofDays(1)))
            .start()) {
      var upper = probe.warren().pool().applyAsync(UPPER_CALL);
      assertThat(files()).hasSize(1);
      assertThat(upper.get()).isEqualTo(UPPER);

      takeEachDirectPath(probe.warren().pool(), () -> probe.advance(Duration.ofSeconds(1)));
      takeEachReplacement(probe.warren().pool());
      storeAndRepeat(probe.warren().stored());
      probe.assertEnqueued(UPPER_CALL);
    }
  }

  @Test
  void aTaskWithAnUnknownKeyIsADeadLetterThatRunsOnceWorkersHaveTheKey() throws Exception {
    try (Warren rotated = Warren.connect(uri).codec(new AesGcmCodec("k2", KEYS))) {
      AsyncResult<List<String>> chunk;
      try (Worker worker = worker()) {
        chunk = rotated.pool().mapAsync(UPPER_CALL.task(), List.of("a", "b"), 2, Callbacks.none());
        assertThatThrownBy(() -> get(chunk))
            .isInstanceOf(TaskFailedException.class)
            .hasMessageContaining("key 'k2' is unknown");
      }
      var letters = producer.rest().get("/api/v1/dead-letters/tasks").json().path("messages");
      assertThat(letters.valueStream().map(letter -> letter.path("reason").asString()))
          .containsExactly("undecodable-payload", "undecodable-payload");

      CountDownLatch items = new CountDownLatch(2);
      try (Worker worker =
          Worker.builder(uri)
              .register(new TextTasks())
              .codec(new AesGcmCodec("k1", KEYS))
              .intercept((context, next) -> {
                items.countDown();
                return next.call();
              })
              .start()) {
        for (var letter : letters) {
          producer
              .rest()
              .post(
                  "/api/v1/dead-letters/tasks/" + letter.path("key").asString() + "/requeue",
                  Map.of());
        }
        Deadline.await("both items run", Deadline.TASK, () -> items.getCount() == 0);
      }
    }
  }

  @Test
  void aMissingBlobIsNamedAndItsTaskIsADeadLetterWithItsBodyAsItWas() throws Exception {
    AsyncResult<String> result = pool.applyAsync(CALLS.call(texts -> texts.failUntil(LONG, 1)));
    GetResponse sent = amqp.awaitOne("tasks", Deadline.TASK);
    amqp.put("tasks", sent.getProps(), sent.getBody());
    String blob = files().get(0);
    Files.delete(folder.resolve(blob));

    try (Worker worker = worker()) {
      assertThatThrownBy(() -> get(result))
          .hasMessageContainingAll("PayloadNotDecodable", blob + " is not in folder " + folder);
      assertThat(amqp.awaitOne("tasks.dead", Deadline.TASK).getBody()).isEqualTo(sent.getBody());
    }
  }

  @Test
  void aCallerWithoutTheKeyOfAResultIsToldWhichItLacks() {
    try (Worker worker = worker(new AesGcmCodec("k2", KEYS), blobs(Duration.ofDays(1)))) {
      assertThatThrownBy(() -> get(pool.applyAsync(UPPER_CALL)))
          .isInstanceOf(EncodingException.class)
          .hasMessageContainingAll("the result of task", "key 'k2' is unknown");
    }
  }

  /** Reads fail until they have counted down the latch. */
  private BlobCodec blobsAfter(CountDownLatch refusals) {
    BlobStore real = new FolderBlobStore(folder);
    BlobStore away =
        new BlobStore() {
          @Override
          public byte @Nullable [] get(String name) throws IOException {
            if (refusals.getCount() > 0) {
              refusals.countDown();
              throw new IOException("no route");
            }
            return real.get(name);
          }

          @Override
          public void put(String name, byte[] content) throws IOException {
            real.put(name, content);
          }

          @Override
          public void delete(String name) throws IOException {
            real.delete(name);
          }

          @Override
          public void list(Consumer<String> names) throws IOException {
            real.list(names);
          }
        };

    return new BlobCodec(away, 100, Duration.ofDays(1));
  }

  @Test
  void aTaskWaitsWhileTheBlobStoreIsAway() throws Exception {
    CountDownLatch refusals = new CountDownLatch(4); // all tries of one delivery

    try (Worker worker = worker(FIRST_KEY, blobsAfter(refusals))) {
      assertThat(get(pool.applyAsync(UPPER_CALL))).isEqualTo(UPPER);
      assertThat(refusals.getCount()).isZero();
    }
  }

  /** Each way to declare a shared value. */
  public static class Readers {
    @Task("plain")
    public String plain(String text) {
      return text;
    }

    @Task("reference")
    public String reference(Shared<String> text) {
      return text.get();
    }

    @Task("nested")
    public String nested(List<Shared<String>> texts) {
      return texts.get(0).get();
    }

    @Task("unread")
    public String unread(Shared<String> text) {
      return "unread";
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "reference", "nested"})
  void aTaskWaitsWhileTheStoreOfItsSharedValueIsAway(String task) throws Exception {
    CountDownLatch refusals = new CountDownLatch(4);
    BlobCodec onlyLarge = new BlobCodec(new FolderBlobStore(folder)); // the reference is no blob

    try (Warren caller = Warren.connect(uri).codec(FIRST_KEY).codec(onlyLarge);
        Shared<String> text = caller.pool().share("text");
        Worker worker = readers(blobsAfter(refusals))) {
      Object argument = task.equals("nested") ? List.of(text) : text;

      assertThat(get(caller.pool().applyAsync(TaskRef.of(task, String.class).with(argument))))
          .isEqualTo("text");
      assertThat(refusals.getCount()).isZero();
    }
  }

  @Test
  void aSharedValueThatIsGoneFailsOnlyTheTaskThatReadsIt() throws Exception {
    Shared<String> closed = pool.share("text");
    closed.close();

    try (Worker worker = readers(blobs(Duration.ofDays(1)))) {
      assertThat(get(pool.applyAsync(TaskRef.of("unread", String.class).with(closed))))
          .isEqualTo("unread");
      assertThatThrownBy(
              () -> get(pool.applyAsync(TaskRef.of("reference", String.class).with(closed))))
          .hasMessageContaining("close it only after");
    }
  }

  private static Worker readers(BlobCodec blobs) {
    return Worker.builder(uri).register(new Readers()).codec(FIRST_KEY).codec(blobs).start();
  }

  @Test
  void theBlobsOfACallWithAFollowUpStayForASecondDelivery() throws Exception {
    try (Worker worker = worker()) {
      assertThat(get(pool.applyAsync(UPPER_CALL.onFailure(UPPER_CALL.task().with("a")))))
          .isEqualTo(UPPER);
      warren.close(); // waits for deletions

      assertThat(files()).hasSize(2);
    }
  }

  @Test
  void oldBlobsGoUnlessAStoredTaskOrItsRetryNeedsThem() throws Exception {
    StoredTasks tasks = warren.stored();
    TaskId<String> retry;
    try (Worker worker = worker()) {
      TaskId<String> deleted = tasks.enqueue(UPPER_CALL.label("kind", "deleted"));
      TaskId<String> retried = tasks.enqueue(UPPER_CALL.label("kind", "deleted"));
      get(tasks.result(retried));
      get(tasks.result(deleted));
      retry =
          TaskId.of(
              TaskApi.id(
                  producer
                      .rest()
                      .post(
                          "/api/v1/tasks/" + retried + "/retry",
                          Map.of("options", Map.of("countdown", 3600)))),
              UPPER_CALL.task());
      TaskId<String> waiting = tasks.enqueue(UPPER_CALL.countdown(Duration.ofHours(1)));
      assertThatThrownBy(() -> get(pool.applyAsync(CALLS.call(texts -> texts.failUntil(LONG, 9)))));
      Files.writeString(folder.resolve("notes.txt"), "not Warren's");
      deleteAll("label.kind:deleted");
      Deadline.await(
          "both are deleted",
          Deadline.TASK,
          () -> tasks.find(retried).isEmpty() && tasks.find(deleted).isEmpty());
      assertThat(files()).hasSize(7);

      try (Worker sweeping = worker(FIRST_KEY, blobs(Duration.ofSeconds(1)))) {
        Deadline.await("three blobs go", Deadline.TASK, () -> files().size() <= 4);
      }

      assertThat(files())
          .map(name -> name.replaceFirst(".*-of-", ""))
          .containsExactlyInAnyOrder(
              "notes.txt", waiting.toString(), retried.toString(), retried.toString());
      assertThat(tasks.cancel(retry)).isTrue();
      assertThat(get(tasks.result(tasks.retry(retry)))).isEqualTo(UPPER);
    }
  }

  @Test
  void anOldSharedValueStaysWhileAStoredTaskHasItInAnEncryptedArgument() throws Exception {
    Shared<String> text = pool.share("text");
    TaskId<String> waiting =
        warren
            .stored()
            .enqueue(
                TaskRef.of("nested", String.class)
                    .with(List.of(text))
                    .countdown(Duration.ofDays(1)));
    List<String> needed = files();
    pool.share("of no task");

    try (Worker sweeping = readers(blobs(Duration.ofSeconds(1)))) {
      Deadline.await("the other value goes", Deadline.TASK, () -> needed.containsAll(files()));

      assertThat(warren.stored().cancel(waiting)).isTrue();
      assertThat(get(warren.stored().result(warren.stored().retry(waiting)))).isEqualTo("text");
    }
  }

  @Test
  void anOldSharedValueStaysWhileAScheduleHasIt() throws Exception {
    Schedules schedules = warren.stored().schedules();
    try (Warren sharing =
        Warren.connect(uri).codec(FIRST_KEY).codec(new BlobCodec(new FolderBlobStore(folder)))) {
      sharing
          .stored()
          .schedules()
          .put(
              "shared",
              Cron.of("0 0 1 1 *", ZoneOffset.UTC),
              TaskRef.of("nested", String.class).with(List.of(pool.share("text"))));
    }
    List<String> needed = files();
    pool.share("of no task");

    try (Worker sweeping = readers(blobs(Duration.ofSeconds(1)))) {
      Deadline.await("the other value goes", Deadline.TASK, () -> needed.containsAll(files()));

      assertThat(get(warren.stored().result(schedules.runNow("shared")))).isEqualTo("text");
    } finally {
      schedules.delete("shared");
    }
  }

  @Test
  void anOldSharedValueGoesWhereNoEngineHasEverRun() throws Exception {
    pool.share("text");

    try (Worker sweeping =
        Worker.builder(TestBroker.shared().newVirtualHost())
            .register(new Readers())
            .codec(blobs(Duration.ofSeconds(1)))
            .start()) {
      Deadline.await("it goes", Deadline.TASK, () -> files().isEmpty());
    }
  }

  private static void deleteAll(String search) {
    Map<String, Object> request =
        new HashMap<>(
            Map.of("action", "delete", "filter", "state:succeeded " + search, "dryRun", true));
    Rest.Answer dryRun = producer.rest().post("/api/v1/bulk", request);
    request.remove("dryRun");
    request.put("token", dryRun.json().path("token").asString());
    assertThat(producer.rest().post("/api/v1/bulk", request).status()).isEqualTo(202);
  }
}
