package dev.warren.it.batch;

import dev.warren.Secret;
import dev.warren.StoredMap;
import dev.warren.TaskApi;
import dev.warren.TaskRef;
import dev.warren.it.journal.Journal;
import dev.warren.worker.Batch;
import dev.warren.worker.BatchContext;
import dev.warren.worker.DoNotRetry;
import dev.warren.worker.Durable;
import dev.warren.worker.Isolation;
import dev.warren.worker.RetryLater;
import dev.warren.worker.Task;
import dev.warren.worker.TaskContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import org.springframework.stereotype.Component;

/**
 * Tasks whose items say what they do. Each run notes its items, and each result has its run's size.
 */
@Component
public class BatchWork {
  static final TaskRef<String> UPPER = TaskRef.of("b.upper", String.class);
  static final TaskRef<String> SMALL = TaskRef.of("b.small", String.class);
  static final TaskRef<String> APART = TaskRef.of("b.apart", String.class);
  static final TaskRef<String> NOTED = TaskRef.of("b.noted", String.class);

  static final TaskRef<String> NOTED_BATCH = TaskRef.of("b.notedBatch", String.class);
  static final TaskRef<String> PATIENT = TaskRef.of("b.patient", String.class);
  static final TaskRef<String> TAGGED = TaskRef.of("b.tagged", String.class);
  static final TaskRef<String> TENANT = TaskRef.of("b.tenant", String.class);
  static final TaskRef<Integer> LENGTH = TaskRef.of("b.length", Integer.class);
  static final TaskRef<Object> ALL_OF = TaskRef.of("b.allOf", Object.class);

  static final List<List<String>> RUNS = new CopyOnWriteArrayList<>();
  static final Set<String> BROKEN = ConcurrentHashMap.newKeySet();
  static final Semaphore RELEASE = new Semaphore(0);
  static final CompletableFuture<Boolean> UNSTUCK = new CompletableFuture<>();

  /** What callers see. */
  @TaskApi
  public interface Lengths {
    int length(String text);
  }

  /** Waits so long that only a full batch runs. */
  @Task(value = "b.upper", maxRetries = 1, backoff = "10ms", retryOn = IOException.class)
  @Batch(size = 4, maxWait = "1m", halveOnFailure = true)
  public List<String> upper(List<String> texts, BatchContext batch) throws InterruptedException {
    return small(texts, batch);
  }

  @Task(
      value = "b.small",
      maxRetries = 1,
      backoff = "10ms",
      retryOn = {IOException.class, TimeoutException.class})
  @Batch(size = 4, maxWait = "10ms", halveOnFailure = true)
  public List<String> small(List<String> texts, BatchContext batch) throws InterruptedException {
    RUNS.add(List.copyOf(texts));
    List<String> results = new ArrayList<>();
    for (String text : texts) {
      switch (text) {
        case "throw" -> throw new IllegalArgumentException("poison");
        case "no" -> throw new DoNotRetry("all of them");
        case "halt" -> Runtime.getRuntime().halt(9);
        case "hold" -> RELEASE.acquire();
        case "stuck" -> UNSTUCK.join();
        case "frozen" -> RELEASE.acquireUninterruptibly();
        case "busy" -> throw RetryLater.after(Duration.ZERO);
        case "deaf" -> {
          try {
            RELEASE.acquire();
          } catch (InterruptedException e) {
            return Collections.nCopies(texts.size(), "undone");
          }
        }
        default -> {}
      }
      if (BROKEN.contains(text)) {
        batch.fail(results.size(), new IllegalStateException(text + " is broken"));
      } else if (text.equals("flaky") && batch.calls().get(results.size()).attempt() == 1) {
        batch.fail(results.size(), new IOException("not yet"));
      } else if (text.equals("later")) {
        batch.fail(results.size(), RetryLater.after(Duration.ofHours(1)));
      } else if (text.startsWith("soon")) {
        batch.fail(results.size(), RetryLater.after(Duration.ZERO));
      }
      results.add(text.toUpperCase(Locale.ROOT));
    }
    results.remove("DROP");
    return results;
  }

  @Task(value = "b.apart", isolation = Isolation.PROCESS)
  @Batch(size = 4, maxWait = "1m")
  public List<String> apart(List<String> texts, BatchContext batch) throws InterruptedException {
    return small(texts, batch).stream().map(text -> text + texts.size()).toList();
  }

  /** Notes its item. The first run of "hang" ignores interrupts, and never ends. */
  @Task(value = "b.noted", isolation = Isolation.PROCESS)
  public String noted(String file, String item) throws IOException {
    Journal journal = Journal.at(file);
    boolean hangs = item.equals("hang") && !journal.begun().contains(item);
    journal.note(item);
    if (hangs) {
      new Semaphore(0).acquireUninterruptibly();
    } else if (item.equals("halt")) {
      Runtime.getRuntime().halt(9);
    }
    return item;
  }

  /** Notes each batch in the file that its items name before their last slash. */
  @Task(value = "b.notedBatch", isolation = Isolation.PROCESS)
  @Batch(size = 2)
  public List<String> notedBatch(List<String> paths, BatchContext batch) throws Exception {
    List<String> items =
        paths.stream().map(path -> Path.of(path).getFileName().toString()).toList();
    Journal.at(Path.of(paths.get(0)).getParent().toString()).note(String.join("+", items));
    return small(items, batch);
  }

  @Task("b.patient")
  @Batch(size = 4, maxWait = "1m", maxBytes = 3000)
  public List<String> patient(List<String> texts) {
    return Collections.nCopies(texts.size(), "of " + texts.size());
  }

  @Task("b.tagged")
  @Batch(size = 2, maxWait = "1m")
  public List<String> tagged(String tag, List<String> texts) {
    return texts.stream().map(text -> tag + texts).toList();
  }

  @Task("b.tenant")
  @Batch(size = 2, maxWait = "1m")
  public List<String> tenant(List<Integer> ignored, BatchContext batch, TaskContext context) {
    return batch.calls().stream()
        .map(call -> call.headers().get("tenant") + " in " + context.headers().get("tenant"))
        .toList();
  }

  @Task("b.length")
  @Batch(api = Lengths.class)
  public List<Integer> length(List<String> texts) {
    return texts.stream().map(String::length).toList();
  }

  /** A value to share. */
  public record Account(String name, @Secret String password) {}

  @Task("b.login")
  public void login(Account account) {
    throw new IllegalStateException("refused: " + account);
  }

  @Task("b.large")
  @Batch
  public List<String> large(List<Integer> lengths) {
    return lengths.stream().map("x"::repeat).toList();
  }

  @Durable("b.allOf")
  public StoredMap.Status allOf(String map, TaskContext context) {
    return context.apply("all", StoredMap.end(map));
  }
}
