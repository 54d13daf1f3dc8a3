package dev.warren.it.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.AsyncResult;
import dev.warren.Callbacks;
import dev.warren.ProcessPoolSettings;
import dev.warren.ResultStream;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException;
import dev.warren.WarrenException.TaskFailedException;
import dev.warren.WorkerPool;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.ShortLivedJvm;
import dev.warren.it.kit.TestBroker;
import dev.warren.worker.Snooze;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import dev.warren.worker.plain.Worker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs seeded scripts of items as a map, as a stream and as single tasks. Each item must have the
 * same attempts and the same outcome in all three.
 */
class MapEqualsSingleTasksTest {
  private static final TaskRef<String> PLAY = TaskRef.of("play", String.class);
  private static final TaskRef<String> TIMED = TaskRef.of("timed", String.class);
  private static final int ITEMS = 400;
  private static final int LARGE = 600_000;

  @TempDir Path folder;

  /**
   * One item.
   *
   * @param script a letter for each attempt; the last one repeats
   */
  public record Item(String log, int index, String script) {}

  /** Writes a byte for each attempt, so that its count outlasts a killed process. */
  public static class Scripts {
    @Task(value = "play", maxRetries = 2, backoff = "10ms", retryOn = IOException.class)
    public String play(Item item) throws IOException, InterruptedException {
      Files.write(
          Path.of(item.log, item.index + " has id " + TaskContext.current().id()), new byte[0]);

      Path log = Path.of(item.log, String.valueOf(item.index));
      Files.write(log, new byte[1], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      int attempt = (int) Math.min(Files.size(log), item.script.length());
      switch (item.script.charAt(attempt - 1)) {
        case 'R' -> throw new IOException("may pass");
        case 'F' -> throw new IllegalStateException("for good");
        case 'Z' -> throw Snooze.of(Duration.ofMillis(5));
        case 'K' -> Runtime.getRuntime().halt(9);
        case 'T' -> Thread.sleep(60_000);
        case 'S' -> Thread.sleep(120);
        case 'L' -> {
          return item.index + "x".repeat(LARGE);
        }
        default -> {}
      }
      return "value " + item.index;
    }

    @Task(value = "timed", timeLimit = "3s")
    public String timed(Item item) throws IOException, InterruptedException {
      return play(item);
    }
  }

  @Test
  void inThreads() throws Exception {
    try (Warren warren = Warren.local(new Scripts())) {
      compare(
          warren.pool(),
          PLAY,
          scripts(1, 40, "R.", "RR.", "R", "F", "RF", "Z.", "ZRZR.", "S", "L"));
      compare(warren.pool(), TIMED, scripts(2, 2, "T", "F"));
    }
  }

  @Test
  void inChildren() throws Exception {
    try (Warren warren = Warren.local()) {
      WorkerPool pool =
          warren.pool(
              ProcessPoolSettings.of(2)
                  .running(Scripts.class)
                  .withJvmArgs(ShortLivedJvm.options()));
      compare(pool, PLAY, scripts(3, 9, "K.", "R.", "R", "F", "Z.", "S", "L", "RK.", "K"));
      compare(pool, TIMED, scripts(4, 2, "T", "F"));
    }
  }

  @Test
  @SuppressWarnings("try") // the worker is only closed
  void onRabbitMq() throws Exception {
    String uri = TestBroker.shared().newVirtualHost();
    try (Warren warren = Warren.connect(uri);
        Worker worker = Worker.builder(uri).register(new Scripts()).start()) {
      compare(
          warren.pool(),
          PLAY,
          scripts(5, 40, "R.", "RR.", "R", "F", "RF", "Z.", "ZRZR.", "S", "L"));
      compare(warren.pool(), TIMED, scripts(6, 2, "T", "F"));
    }
  }

  /** Returns scripts that succeed at once, but for so many that take these in turn. */
  private static List<String> scripts(long seed, int faulty, String... kinds) {
    Random random = new Random(seed + 10L * Integer.getInteger("warren.test.turn", 0));
    List<String> scripts = new ArrayList<>(Collections.nCopies(ITEMS, "."));
    for (int i = 0; i < faulty; i++) {
      scripts.set(random.nextInt(ITEMS), kinds[i % kinds.length]);
    }
    return scripts;
  }

  private void compare(WorkerPool pool, TaskRef<String> task, List<String> scripts)
      throws Exception {
    List<Item> singles = items(scripts);
    List<AsyncResult<String>> handles =
        singles.stream().map(item -> pool.applyAsync(task, item)).toList();
    List<String> expected = new ArrayList<>();
    for (AsyncResult<String> handle : handles) {
      expected.add(outcome(() -> handle.get(Deadline.HEALED), null));
    }

    List<Item> streamed = items(scripts);
    ResultStream<String> stream = pool.imap(task, streamed);
    List<String> outcomes = new ArrayList<>();
    for (Item item : streamed) {
      String name = "item %d of %s".formatted(item.index, task.name());
      outcomes.add(outcome(() -> stream.next(Deadline.HEALED), name));
    }
    assertThat(outcomes).isEqualTo(expected);
    assertThat(attempts(streamed)).isEqualTo(attempts(singles));

    List<Item> mapped = items(scripts);
    AsyncResult<List<String>> map = pool.mapAsync(task, mapped, ITEMS / 4, Callbacks.none());
    assertThatThrownBy(() -> map.get(Deadline.HEALED))
        .hasMessageMatching("(?s)item \\d+ of " + task.name() + ".*");
    assertThat(attempts(mapped)).isEqualTo(attempts(singles));
    assertThat(map.progress().current())
        .isEqualTo(handles.stream().filter(AsyncResult::isSuccessful).count());
  }

  private List<Item> items(List<String> scripts) throws IOException {
    String log = Files.createTempDirectory(folder, "attempts").toString();
    return IntStream.range(0, ITEMS).mapToObj(i -> new Item(log, i, scripts.get(i))).toList();
  }

  /**
   * @param name how a failure has to begin, or null
   */
  private static String outcome(Callable<String> result, String name) throws Exception {
    try {
      String value = result.call();
      return value.length() + " " + value.hashCode();
    } catch (WarrenException e) {
      assertThat(e).hasMessageStartingWith(name == null ? "task" : name);
      return e instanceof TaskFailedException failed
          ? failed.remoteType() + ": " + failed.remoteMessage()
          : e.getClass().getSimpleName();
    }
  }

  private static List<String> attempts(List<Item> items) throws IOException {
    try (Stream<Path> files = Files.list(Path.of(items.get(0).log))) {
      assertThat(
              files
                  .map(file -> file.getFileName().toString().split(" has id "))
                  .filter(parts -> parts.length == 2)
                  .map(parts -> parts[1]))
          .as("each item has one id of its own")
          .hasSize(ITEMS)
          .doesNotHaveDuplicates();
    }
    List<String> all = new ArrayList<>();

    for (Item item : items) {
      long count = Files.size(Path.of(item.log, String.valueOf(item.index)));
      if (count != 1 || !item.script.equals(".")) {
        all.add("%d %s: %d".formatted(item.index, item.script, count));
      }
    }
    return all;
  }
}
