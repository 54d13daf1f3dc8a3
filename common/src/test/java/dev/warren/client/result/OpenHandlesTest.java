package dev.warren.client.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import dev.warren.Callbacks;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A run that waits for something else, such as an HTTP response, must get no spare slot. */
class OpenHandlesTest {
  private static final String QUEUE = "of-open-handles";

  private final CompletableFuture<Void> end = new CompletableFuture<>();

  @AfterEach
  void endAll() {
    end.complete(null);
  }

  private OpenHandles waitingRun() throws Exception {
    return waitingRun(end::join);
  }

  private OpenHandles waitingRun(Runnable task) throws Exception {
    CompletableFuture<OpenHandles> run = new CompletableFuture<>();
    Thread slot =
        new Thread(
            () -> {
              run.complete(OpenHandles.begin());
              task.run();
            });
    slot.start();
    await().until(() -> LockSupport.getBlocker(slot) instanceof Future);
    return run.get();
  }

  private void callFromAnotherThread() {
    CompletableFuture.runAsync(
            () -> OpenHandles.add(end.copy(), () -> QUEUE), work -> new Thread(work).start())
        .join();
  }

  @Test
  void aCallOfOtherCodeCountsOnlyOnceTheRunIsSuspected() throws Exception {
    long began = System.nanoTime();
    OpenHandles run = waitingRun();
    callFromAnotherThread();

    assertThat(run.awaitedQueues()).isEmpty();
    assertThat(run.suspect(List.of("another-queue"), began, false)).isFalse();
    assertThat(run.suspect(List.of(QUEUE), began, false)).isTrue();
    assertThat(run.awaitedQueues()).contains(QUEUE);
  }

  @Test
  void codeThatWasCallingBeforeTheRunBeganIsNotSuspected() throws Exception {
    OpenHandles run = waitingRun();
    callFromAnotherThread();
    long began = System.nanoTime();
    callFromAnotherThread();

    assertThat(run.suspect(List.of(QUEUE), began, false)).isFalse();
  }

  @Test
  void aWaitInALibraryCountsOnlyAfterALongStandstill() throws Exception {
    Method task = OpenHandlesTest.class.getDeclaredMethod("endAll");
    OpenHandles run =
        waitingRun(
            () -> {
              OpenHandles.runs(task);
              OpenHandles.add(end.copy(), () -> QUEUE);
              assertThat(end).succeedsWithin(Duration.ofMinutes(1)); // AssertJ is the library
            });

    assertThat(run.suspect(List.of(QUEUE), 0, false)).isFalse();
    assertThat(run.awaitedQueues()).isEmpty();
    assertThat(run.suspect(List.of(QUEUE), 0, true)).isTrue();
    assertThat(run.awaitedQueues()).contains(QUEUE);
  }

  @Test
  void aFutureThatTheRunHasDroppedCountsOnlyOnceSomethingDependsOnIt() throws Exception {
    CompletableFuture<Void> dropped = new CompletableFuture<>();
    OpenHandles run =
        waitingRun(
            () -> {
              var unused =
                  OpenHandles.wrappedBy(
                      dropped,
                      () -> {
                        OpenHandles.add(end.copy(), () -> QUEUE);
                        return true;
                      });
              end.join();
            });

    assertThat(run.awaitedQueues()).isEmpty();
    var unused = CompletableFuture.allOf(dropped);
    assertThat(run.awaitedQueues()).contains(QUEUE);
  }

  @Test
  void aHandleThatTheRunHasDroppedCountsOnlyOnceSomethingDependsOnIt() throws Exception {
    CallbackRunner runner = mock(CallbackRunner.class);
    List<PendingResult<String>> dropped = new CopyOnWriteArrayList<>();
    OpenHandles run =
        waitingRun(
            () -> {
              PendingResult<String> handle =
                  new PendingResult<>("id", "task", null, null, Callbacks.none(), runner, null);
              handle.acceptedBy(QUEUE);
              handle.passesToCaller(() -> true);
              dropped.add(handle);
              end.join();
            });

    assertThat(run.awaitedQueues()).isEmpty();
    var unused = dropped.get(0).toCompletableFuture();
    assertThat(run.awaitedQueues()).contains(QUEUE);
  }
}
