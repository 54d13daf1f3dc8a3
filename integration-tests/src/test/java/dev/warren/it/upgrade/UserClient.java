package dev.warren.it.upgrade;

import dev.warren.AsyncResult;
import dev.warren.Chain;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WorkerPool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.core.env.SimpleCommandLinePropertySource;

/** A user's client of {@link UserWorker}, which links against every release. */
public final class UserClient {

  private static final TaskRef<String> MARK = TaskRef.of("user.mark", String.class);
  private static final TaskRef<String> SLOW = TaskRef.of("user.slow", String.class);
  private static final TaskRef<String> FLAKY = TaskRef.of("user.flaky", String.class);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private UserClient() {}

  /** With {@code --until=FILE}, submits until the file exists. Without it, fills and crashes. */
  public static void main(String[] args) throws Exception {
    SimpleCommandLinePropertySource given = new SimpleCommandLinePropertySource(args);
    try (Warren warren = Warren.connect(given.getProperty("broker"))) {
      if (given.containsProperty("until")) {
        load(warren.pool("tasks"), given.getProperty("name"), Path.of(given.getProperty("until")));
      } else {
        fill(warren);
        Runtime.getRuntime().halt(0);
      }
    }
  }

  /** Submits plain, delayed, retried and chained tasks, and prints each tag that must have run. */
  private static void load(WorkerPool pool, String name, Path until) throws Exception {
    Map<String, AsyncResult<String>> handles = new LinkedHashMap<>();
    List<String> steps = new ArrayList<>();
    for (int i = 0; !Files.exists(until); i++) {
      String tag = name + "-" + i;
      handles.put(
          tag,
          switch (i % 10) {
            case 0 -> pool.applyAsync(MARK.with(tag).countdown(Duration.ofSeconds(3)));
            case 1 -> pool.applyAsync(FLAKY.with(tag));
            case 2 -> pool.applyAsync(SLOW.with(tag, 300));
            case 3 -> {
              steps.add(tag + "-step");
              yield pool.applyAsync(Chain.of(MARK.with(tag + "-step")).thenOnly(MARK.with(tag)));
            }
            default -> pool.applyAsync(MARK.with(tag));
          });
      Thread.sleep(40);
    }
    for (Map.Entry<String, AsyncResult<String>> handle : handles.entrySet()) {
      System.out.println("result " + handle.getValue().get(PATIENCE) + " of " + handle.getKey());
    }
    steps.forEach(tag -> System.out.println("result " + tag + " of " + tag));
  }

  /** Leaves a task of each kind behind. A worker takes {@code tasks} and {@code gone}. */
  private static void fill(Warren warren) throws Exception {
    warren.queue("items", 5, String.class).put("item");
    WorkerPool tasks = warren.pool("tasks");
    WorkerPool gone = warren.pool("gone");
    for (WorkerPool pool : List.of(tasks, gone)) { // the worker declares what delays need
      pool.applyAsync(MARK.with("first").countdown(Duration.ofSeconds(3))).get(PATIENCE);
    }
    warren.pool("idle").applyAsync(MARK.with("waiting")).acceptance().get();
    tasks.applyAsync(TaskRef.of("user.fail", String.class).with()).await(PATIENCE);
    tasks.applyAsync(MARK.with("delayed").countdown(Duration.ofSeconds(33))).acceptance().get();
    tasks.applyAsync(MARK.with("due").countdown(Duration.ofSeconds(15))).acceptance().get();
    gone.applyAsync(MARK.with("stranded").countdown(Duration.ofSeconds(15))).acceptance().get();
    tasks.applyAsync(SLOW.with("finished", 1000)).acceptance().get();
  }
}
