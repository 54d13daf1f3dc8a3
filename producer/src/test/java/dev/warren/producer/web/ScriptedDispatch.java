package dev.warren.producer.web;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.warren.engine.MapTaskStore;
import dev.warren.engine.Tasks;
import dev.warren.engine.accept.IntakeBarrier;
import dev.warren.engine.accept.NewTask;
import dev.warren.engine.accept.Submissions;
import dev.warren.engine.accept.Submitted;
import dev.warren.engine.result.Cancellations;
import dev.warren.engine.result.Cancellations.Cancelled;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.NotAcceptedException.Reason;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/**
 * Says what may become of a submission or a cancellation, so that each answer of the API can be
 * provoked. What really becomes of them is tested with a real broker and a real database.
 */
public final class ScriptedDispatch implements Submissions, Cancellations {

  /** What was submitted. */
  public record Sent(@Nullable NewTask task, @Nullable Idempotency idempotency) {}

  public final List<Sent> sent = new CopyOnWriteArrayList<>();

  /** The ids of what was submitted. */
  public final List<UUID> ids = new CopyOnWriteArrayList<>();

  private final MapTaskStore store;
  private volatile @Nullable CompletableFuture<Submitted> next;
  private volatile @Nullable Cancelled cancelled;

  ScriptedDispatch(MapTaskStore store) {
    this.store = store;
  }

  public void reset() {
    sent.clear();
    ids.clear();
    next = null;
    cancelled = null;
  }

  void failsWith(RuntimeException failure) {
    next = CompletableFuture.failedFuture(failure);
  }

  public void refuses(Reason reason) {
    failsWith(new NotAcceptedException(reason, "planned"));
  }

  public void answersWith(Submitted submitted) {
    next = CompletableFuture.completedFuture(submitted);
  }

  /** Answers when the test completes the future. */
  public CompletableFuture<Submitted> answersLater() {
    CompletableFuture<Submitted> later = new CompletableFuture<>();
    next = later;
    return later;
  }

  public void cancelGives(StoredTask task, boolean ended, boolean requested) {
    store.put(task);
    cancelled = new Cancelled(task, ended, requested);
  }

  @Override
  public CompletableFuture<Submitted> submit(
      NewTask task, @Nullable Idempotency idempotency, Consumer<UUID> created) {
    sent.add(new Sent(task, idempotency));
    UUID id = StoreIds.next(Tasks.NOON.toEpochMilli());
    created.accept(id);
    ids.add(id);
    return answer(id, task.task(), task);
  }

  private CompletableFuture<Submitted> answer(UUID id, String name, @Nullable NewTask task) {
    CompletableFuture<Submitted> scripted = next;
    if (scripted != null) {
      return scripted;
    }
    StoredTask row =
        StoredTask.submitted(
            id,
            name,
            task == null ? "tasks" : task.queue(),
            task == null ? TaskOptions.NONE : task.options(),
            Tasks.NOON,
            null);
    store.put(row);
    return CompletableFuture.completedFuture(new Submitted(row, false));
  }

  @Override
  public Optional<Cancelled> cancel(UUID task) {
    store.find(task); // as the real one: the database may be away
    return Optional.ofNullable(cancelled).filter(one -> one.task().id().equals(task));
  }

  @Override
  public List<Cancelled> cancelGroup(UUID group) {
    throw new UnsupportedOperationException("not for tasks");
  }

  @TestConfiguration(proxyBeanMethods = false)
  static class Configuration {

    @Bean
    @Primary
    MapTaskStore mapTaskStore() {
      return new MapTaskStore();
    }

    /** These tests have no broker, and so no call on its way. */
    @Bean
    @Primary
    IntakeBarrier emptyIntake() {
      IntakeBarrier barrier = mock();
      when(barrier.passed()).thenReturn(CompletableFuture.completedFuture(true));
      return barrier;
    }

    @Bean
    @Primary
    ScriptedDispatch scriptedDispatch(MapTaskStore store) {
      return new ScriptedDispatch(store);
    }
  }
}
