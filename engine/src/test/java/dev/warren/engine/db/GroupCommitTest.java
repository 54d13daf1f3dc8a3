package dev.warren.engine.db;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.concurrent.Gathering;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

class GroupCommitTest {

  private static final int LIMIT = 20;

  @Test
  void whatIsAskedForIsDoneTogether() throws Exception {
    try (GroupCommit<Integer, Integer> batcher = new GroupCommit<>("batch", 10, List::copyOf)) {
      assertThat(batcher.add(7).get(LIMIT, TimeUnit.SECONDS)).isEqualTo(7);
    }
  }

  @Test
  void aBatchIsBoundedByBytes() throws Exception {
    CompletableFuture<Boolean> allWait = new CompletableFuture<>();
    try (GroupCommit<Long, Integer> sizes =
        new GroupCommit<>(
            "batch",
            100,
            bytes -> bytes,
            new Gathering(Duration.ZERO),
            batch ->
                allWait.join() ? Collections.nCopies(batch.size(), batch.size()) : List.of())) {
      List<CompletableFuture<Integer>> outcomes =
          Stream.generate(() -> sizes.add(GroupCommit.MAX_BYTES / 2)).limit(9).toList();
      allWait.complete(true);

      for (CompletableFuture<Integer> batchSize : outcomes) {
        assertThat(batchSize.get(LIMIT, TimeUnit.SECONDS)).isBetween(1, 2);
      }
    }
  }

  @Test
  void whatWaitsIsBoundedByBytesUntilItIsWritten() {
    CompletableFuture<Boolean> works = new CompletableFuture<>();
    try (GroupCommit<Long, Long> writes =
        new GroupCommit<>(
            "batch",
            100,
            bytes -> bytes,
            new Gathering(Duration.ZERO),
            batch -> works.join() ? batch : List.of())) {
      CompletableFuture<Long> large = writes.add(GroupCommit.MAX_WAITING_BYTES + 1);

      assertThat(writes.add(1L)).isCompletedExceptionally();
      works.complete(true);
      assertThat(large).succeedsWithin(LIMIT, TimeUnit.SECONDS);
      assertThat(writes.add(1L)).succeedsWithin(LIMIT, TimeUnit.SECONDS);
    }
  }

  @Test
  void afterTheEndItIsRefused() {
    GroupCommit<Integer, Integer> batcher = new GroupCommit<>("batch", 10, List::copyOf);
    batcher.close();

    assertThat(batcher.add(1))
        .failsWithin(LIMIT, TimeUnit.SECONDS)
        .withThrowableOfType(ExecutionException.class)
        .withCauseInstanceOf(StoreUnavailableException.class);
  }

  @RepeatedTest(20)
  void whatIsAskedForWhileItEndsIsDoneOrRefused() throws Exception {
    GroupCommit<Integer, Integer> batcher = new GroupCommit<>("batch", 10, List::copyOf);
    CountDownLatch asking = new CountDownLatch(1);
    List<CompletableFuture<Integer>> asked = new ArrayList<>();
    Thread thread =
        new Thread(() -> {
          for (int i = 0; i < 20_000; i++) {
            asked.add(batcher.add(i));
            asking.countDown();
          }
        });
    thread.start();
    assertThat(asking.await(LIMIT, TimeUnit.SECONDS)).isTrue();
    batcher.close();
    thread.join();

    CompletableFuture<Void> all =
        CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new));
    assertThat(all.handle((done, failure) -> true)).succeedsWithin(LIMIT, TimeUnit.SECONDS);
  }
}
