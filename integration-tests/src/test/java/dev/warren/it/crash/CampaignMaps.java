package dev.warren.it.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.ResultStream;
import dev.warren.StoredMap;
import dev.warren.TaskCall;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.WarrenException.EngineUnavailableException;
import dev.warren.WarrenException.OutcomeUnknownException;
import dev.warren.it.kit.Deadline;
import dev.warren.payload.BlobCodec;
import dev.warren.payload.FolderBlobStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Stores one map after the other while everything breaks, with and without chunks. Each item reads
 * a shared value, and must end with its own result or failure.
 */
final class CampaignMaps implements AutoCloseable {
  private static final List<Long> ITEMS = LongStream.range(0, 6).boxed().toList();
  private static final long OFFSET = 1_000;
  private static final long POLL_MILLIS = 200;

  private final Warren warren;
  private final TaskCall<Long> call;
  private volatile boolean isLast; // written by the campaign's thread
  private final FutureTask<List<StoredMap<Long>>> storing = new FutureTask<>(this::store);

  /** Begins at once, on a thread of its own. */
  CampaignMaps(Cluster cluster) {
    warren =
        Warren.connect(cluster.broker().uri())
            .codec(new BlobCodec(new FolderBlobStore(cluster.blobs())));
    call =
        TaskRef.of(CrashTasks.ITEM, Long.class)
            .with(warren.pool().share(OFFSET))
            .onQueue(cluster.queue());
    new Thread(storing, "campaign-maps").start();
  }

  private List<StoredMap<Long>> store() throws Exception {
    List<StoredMap<Long>> maps = new ArrayList<>();
    do {
      TaskCall<Long> keyed = call.idempotencyKey("map-" + maps.size());
      int chunkSize = maps.size() % 2 == 0 ? ITEMS.size() : 1;
      StoredMap<Long> map = poll(() -> Optional.of(warren.stored().map(keyed, ITEMS, chunkSize)));
      maps.add(poll(() -> Optional.of(map).filter(one -> one.status().isFinished())));
    } while (!isLast);
    return maps;
  }

  /** Repeats a request until it has a value. {@link #judge} bounds the wait. */
  private static <T> T poll(Supplier<Optional<T>> request) throws InterruptedException {
    while (true) {
      try {
        Optional<T> answer = request.get();
        if (answer.isPresent()) {
          return answer.get();
        }
      } catch (BrokerUnavailableException
          | EngineUnavailableException
          | OutcomeUnknownException e) {
        // A fault lasts.
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  /** Stores no more maps, and judges each item. Returns the number of maps. */
  int judge() throws Exception {
    isLast = true;
    List<StoredMap<Long>> maps = storing.get(Deadline.HEALED.toSeconds(), TimeUnit.SECONDS);
    for (StoredMap<Long> map : maps) {
      try (ResultStream<Long> results = map.results()) {
        for (long item : ITEMS) {
          if (item == CrashTasks.FAILING_ITEM) {
            assertThatThrownBy(() -> results.next(Deadline.HEALED))
                .hasMessageContaining("as planned");
          } else {
            assertThat(results.next(Deadline.HEALED)).as(map.id()).isEqualTo(OFFSET + item);
          }
        }
      }
      assertThat(map.await(Deadline.HEALED))
          .isEqualTo(new StoredMap.Status(ITEMS.size(), ITEMS.size(), 1, true));
    }
    return maps.size();
  }

  @Override
  public void close() {
    storing.cancel(true);
    warren.close();
  }
}
