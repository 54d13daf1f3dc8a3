package dev.warren.client.submit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.spy;

import dev.warren.QueueStatus;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException;
import dev.warren.client.result.ItemResults;
import dev.warren.process.TaskPort;
import dev.warren.wire.TaskMessage;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ChunkSenderTest {
  private final CountDownLatch asked = new CountDownLatch(1);
  private final CompletableFuture<QueueStatus> answer = new CompletableFuture<>();

  /** Runs no task, and is slow to tell its backlog. */
  private final class SlowParent implements TaskPort {
    @Override
    public String replyQueue() {
      return "replies";
    }

    @Override
    public void submit(String queue, TaskMessage task, int bytes, boolean waitsForRoom) {}

    @Override
    public void revoke(Collection<String> ids) {}

    @Override
    public QueueStatus status(String queue) {
      asked.countDown();
      return answer.join();
    }

    @Override
    public void close() {}
  }

  private static final class Stream implements ItemResults {
    @Override
    public boolean isStream() {
      return true;
    }

    @Override
    public void succeeded(long index, List<Object> values) {}

    @Override
    public void failed(long index, WarrenException failure) {}
  }

  @Test
  void theTimerGoesOnWhileAStalledStreamAsksForTheBacklog() throws Exception {
    try (Warren warren = Warren.local()) {
      PoolContext client = spy((PoolContext) warren);
      doReturn(new SlowParent()).when(client).portTo(anyString());
      PoolTasks tasks =
          new PoolTasks(client, "q", () -> "replies", new PoolLifecycle("q"), null, null);
      ChunkSender sender =
          ChunkSender.ofStream(tasks, TaskRef.of("t", Long.class), 1, new Stream());
      try {
        sender.add(Collections.nCopies(10_000, 1));

        assertThat(asked.await(20, SECONDS)).isTrue();
        assertThat(client.timer().submit(() -> "free").get(5, SECONDS)).isEqualTo("free");
      } finally {
        answer.complete(new QueueStatus("q", 1, null, 1, 0, 0));
      }
    }
  }
}
