package dev.warren.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Chain;
import dev.warren.Progress;
import dev.warren.Signal;
import dev.warren.StoredTasks;
import dev.warren.StreamEvent;
import dev.warren.StreamEvent.Chunk;
import dev.warren.StreamEvent.Retraction;
import dev.warren.TaskCall;
import dev.warren.TaskId;
import dev.warren.TaskRef;
import dev.warren.TaskStatus;
import dev.warren.TaskStream;
import dev.warren.TaskValue;
import dev.warren.WarrenException;
import dev.warren.Workflows;
import dev.warren.payload.AesGcmCodec;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Retry;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Progress, values, streams and labels of a running task, with encryption. */
@Tag("slow")
class OutputProbeTest {
  private static final TaskStream<String> LOG = TaskStream.of("log", String.class);
  private static final TaskValue<String> STAGE = TaskValue.of("stage", String.class);
  private static final Signal<Boolean> GO = Signal.of("go", Boolean.class);
  private static final TaskRef<Object> PLAIN = TaskRef.of("plain", Object.class);
  private static final TaskRef<Object> DURABLE = TaskRef.of("durable", Object.class);
  private static final TaskRef<Object> ROUNDS = TaskRef.of("rounds", Object.class);
  private static final Duration HOUR = Duration.ofHours(1);

  private final List<Consumer<TaskContext>> codes = new CopyOnWriteArrayList<>();

  @AutoClose
  private final WarrenProbe probe =
      WarrenProbe.builder()
          .register(new Work())
          .codec(new AesGcmCodec("k1", Map.of("k1", "A".repeat(43) + "=")))
          .start();

  private final StoredTasks tasks = probe.warren().stored();

  final class Work {
    @Durable("rounds")
    public Object rounds(int left, TaskContext c) {
      say(c, "a");
      c.step("say", () -> say(c, "b"));
      return left == 0 ? "done" : c.continueAs(ROUNDS.with(left - 1));
    }

    @Task(value = "plain", backoff = "1m")
    public void plain(int code, TaskContext c) {
      codes.get(code).accept(c);
    }

    @Durable("durable")
    @Task(backoff = "1m")
    public void durable(int code, TaskContext c) {
      codes.get(code).accept(c);
    }
  }

  private TaskCall<Object> call(TaskRef<Object> task, Consumer<TaskContext> code) {
    codes.add(code);
    return task.with(codes.size() - 1);
  }

  private TaskId<Object> run(TaskCall<Object> call) {
    TaskId<Object> id = tasks.enqueue(call);
    probe.drain();
    return id;
  }

  private static void say(TaskContext c, String letters) {
    letters.chars().forEach(letter -> c.append(LOG, Character.toString(letter)));
  }

  private List<StreamEvent<String>> events(TaskId<?> id, long after) {
    return tasks.read(id, LOG, after, Duration.ZERO).events();
  }

  private String text(TaskId<?> id) {
    return String.join("", tasks.read(id, LOG, 0, Duration.ZERO).chunks());
  }

  private TaskStatus<Object> status(TaskId<Object> id) {
    return tasks.find(id).orElseThrow();
  }

  /** Each attempt says one of the texts, and all but the last fail. */
  private TaskId<Object> attempts(String... texts) {
    return run(
        call(
                PLAIN,
                c -> {
                  say(c, texts[c.attempt() - 1]);
                  if (c.attempt() < texts.length) {
                    throw new IllegalStateException("again");
                  }
                })
            .maxRetries(texts.length));
  }

  @Test
  void aRetriedAttemptAddsOnlyWhatIsNew() {
    TaskId<Object> id = attempts("ab", "abc");
    assertThat(text(id)).isEqualTo("ab");

    probe.advance(HOUR);

    assertThat(tasks.follow(id, LOG, 2)).containsExactly(new Chunk<>(3, "c"));
  }

  @Test
  void anAttemptThatSaysSomethingElseRetractsOnlyForThoseWhoHaveReadIt() {
    TaskId<Object> id = attempts("abcd", "abX");

    probe.advance(HOUR);

    assertThat(events(id, 4)).containsExactly(new Retraction<>(5, 3, 4), new Chunk<>(6, "X"));
    assertThat(events(id, 0))
        .containsExactly(new Chunk<>(1, "a"), new Chunk<>(2, "b"), new Chunk<>(6, "X"));
  }

  @Test
  void aShorterAttemptRetractsTheRestOnceItHasSucceededAndASilentOneNothing() {
    TaskId<Object> shorter = attempts("abc", "a", "ab");
    TaskId<Object> silent = attempts("abc", "");

    probe.advance(HOUR);

    assertThat(events(shorter, 3)).containsExactly(new Retraction<>(4, 3, 3));
    assertThat(text(silent)).isEqualTo("abc");
  }

  @Test
  void withACrashAtEveryStepEachChunkComesOnceInsideAndOutsideSteps() {
    probe.crashAtEveryStep();
    TaskId<Object> id =
        run(
            call(
                DURABLE,
                c -> {
                  say(c, "a");
                  c.step("one", () -> say(c, "bc"));
                  say(c, "d");
                  try {
                    c.sleep("nap", HOUR);
                  } finally {
                    say(c, "e");
                  }
                  c.step("two", () -> CompletableFuture.runAsync(() -> say(c, "f")).join());
                  say(c, "g");
                  c.apply("child", PLAIN.with(1));
                  say(c, "h");
                }));
    codes.add(c -> {});
    assertThat(text(id)).isEqualTo("abcd");

    probe.advance(HOUR);

    assertThat(text(id)).isEqualTo("abcdefgh");
    assertThat(tasks.read(id, LOG, 0, Duration.ZERO).next())
        .as("nothing was retracted")
        .isEqualTo(8);
  }

  @Test
  void aStepThatDiffersRetractsOnlyItsOwnChunks() {
    AtomicInteger tries = new AtomicInteger();
    TaskId<Object> id =
        run(
            call(
                DURABLE,
                c ->
                    c.step(
                        "model",
                        Retry.times(2).backoff("1m"),
                        Boolean.class,
                        () -> {
                          Consumer<String> tokens = c.appender(LOG);
                          if (tries.incrementAndGet() > 1) {
                            tokens.accept("z");
                            return true;
                          }
                          tokens.accept("x");
                          CompletableFuture.runAsync(() -> c.step("beside", () -> say(c, "-")))
                              .join();
                          tokens.accept("y");
                          throw new IllegalStateException("cut off");
                        })));
    assertThat(text(id)).isEqualTo("x-y");

    probe.advance(HOUR);

    assertThat(events(id, 3))
        .containsExactly(new Retraction<>(4, 1, 1), new Retraction<>(5, 3, 3), new Chunk<>(6, "z"));
    assertThat(text(id)).isEqualTo("-z");
  }

  @Test
  void eachRoundOfContinueAsGoesOnWithTheStream() {
    TaskId<Object> id = run(ROUNDS.with(2));

    assertThat(text(id)).isEqualTo("ababab");
  }

  @Test
  void progressAndValuesOutlastWaitsAndNoReplayTakesThemBack() {
    TaskId<Object> id =
        run(
            call(
                DURABLE,
                c -> {
                  c.progress(1, 3);
                  c.publish(STAGE, "begun");
                  c.sleep("nap", HOUR);
                  c.step(
                      "pack",
                      () -> {
                        c.progress(2, 3);
                        c.publish(STAGE, "packed");
                      });
                  c.sleep("rest", HOUR);
                  c.awaitSignal("go", GO);
                }));
    assertThat(status(id).progress()).isEqualTo(new Progress(1, 3));
    assertThat(tasks.value(id, STAGE)).hasValue("begun");

    probe.advance(HOUR.multipliedBy(3));
    assertThat(status(id).progress()).isEqualTo(new Progress(2, 3));
    assertThat(tasks.value(id, STAGE)).hasValue("packed");

    tasks.cancel(id);
    probe.drain();
    assertThat(status(id).progress()).isEqualTo(Progress.UNKNOWN);
    assertThat(tasks.value(tasks.retry(id), STAGE)).as("it keeps the steps").hasValue("packed");
  }

  @Test
  void aReaderThatWaitsRunsTheTaskAndFailsIfNothingIsDue() {
    TaskId<Object> id =
        tasks.enqueue(
            call(
                DURABLE,
                c -> {
                  c.publish(STAGE, "waiting");
                  c.awaitSignal("go", GO);
                }));

    assertThat(tasks.value(id, STAGE)).isEmpty();
    assertThat(tasks.value(id, STAGE, HOUR)).hasValue("waiting");
    assertThatThrownBy(() -> tasks.follow(id, LOG, 0).toList())
        .hasMessageContaining("nothing is due");
  }

  @Test
  void aDirectTaskAndAnUnknownIdGetClearErrors() {
    assertThatThrownBy(() -> probe.warren().pool().apply(call(PLAIN, c -> say(c, "a"))))
        .hasMessageContaining("need a stored task");
    assertThatThrownBy(() -> text(TaskId.of(UUID.randomUUID().toString())))
        .isInstanceOf(WarrenException.NoSuchTaskException.class);
  }

  @Test
  void aTaskBeyondABoundFailsWithTheReasonAlsoIfItsLastCallWasTheOne() {
    String large = "x".repeat(90_000);
    Map<String, Consumer<TaskContext>> cases =
        Map.of(
            "may have 131072", c -> c.append(LOG, large + large),
            "at most 100 values and streams",
                c ->
                    IntStream.range(0, 101)
                        .forEach(i -> c.publish(TaskValue.of("v" + i, Integer.class), i)),
            "more than 1048576 bytes",
                c ->
                    IntStream.range(0, 9)
                        .forEach(i -> c.publish(TaskValue.of("v" + i, String.class), large)),
            "more than 16777216 bytes",
                c -> IntStream.range(0, 141).forEach(i -> c.append(LOG, large)));

    cases.forEach((reason, code) ->
        assertThat(status(run(call(PLAIN, code))).failure()).hasMessageContaining(reason));
  }

  @Test
  void childrenUndoCallsAndMembersHaveTheLabelsOfTheirTask() {
    TaskCall<Object> idle = call(PLAIN, c -> {});
    run(
        call(
                DURABLE,
                c -> {
                  c.undoWith("undo", idle.label("role", "undo"));
                  c.apply("child", idle.label("role", "child"));
                  throw new DoNotRetry("as planned");
                })
            .label("tenant", "acme")
            .label("role", "parent"));
    run(Workflows.call(Chain.of(idle.label("role", "member"))).label("tenant", "acme"));

    assertThat(probe.tasks("task:plain label.tenant:acme"))
        .extracting(task -> task.labels().get("role"))
        .containsExactlyInAnyOrder("child", "undo", "member");
  }
}
