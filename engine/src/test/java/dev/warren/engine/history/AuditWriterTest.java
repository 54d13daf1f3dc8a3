package dev.warren.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.Await;
import dev.warren.engine.db.StoreUnavailableException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class AuditWriterTest {

  private final List<AuditEntry> written = new CopyOnWriteArrayList<>();
  private volatile @Nullable RuntimeException failure;

  private static AuditEntry entry(int number) {
    return new AuditEntry(
        new UUID(0, number), Instant.EPOCH, "me", "queue.pause", "mail", "", 1, 200);
  }

  private void write(List<AuditEntry> batch) {
    RuntimeException planned = failure;
    if (planned != null) {
      throw planned;
    }
    written.addAll(batch);
  }

  @Test
  void whatWaitsIsWrittenAtTheEnd() {
    List<AuditEntry> entries = IntStream.range(0, 2500).mapToObj(i -> entry(i)).toList();
    try (AuditWriter writer = new AuditWriter(this::write)) {
      writer.start();
      entries.forEach(writer::add);
    }

    assertThat(written).isEqualTo(entries);
  }

  @Test
  void entriesWaitForTheDatabaseAndTooManyAreCounted() throws Exception {
    failure = new StoreUnavailableException("planned", new IllegalStateException(), true);
    try (AuditWriter writer = new AuditWriter(this::write)) {
      IntStream.range(0, AuditWriter.MOST_WAITING + 7).forEach(i -> writer.add(entry(i)));
      assertThat(writer.missing()).isEqualTo(7);

      writer.start();
      failure = null;
      Await.until("all are written", () -> written.size() == AuditWriter.MOST_WAITING);
    }
  }

  @Test
  void entriesThatTheDatabaseRefusesDoNotStopTheOthers() throws Exception {
    CountDownLatch refused = new CountDownLatch(1);
    try (AuditWriter writer =
        new AuditWriter(batch -> {
          if (refused.getCount() > 0) {
            refused.countDown();
            throw new IllegalArgumentException("planned");
          }
          written.addAll(batch);
        })) {
      writer.start();
      writer.add(entry(1));
      assertThat(refused.await(10, TimeUnit.SECONDS)).isTrue();
      writer.add(entry(2));
    }

    assertThat(written).containsExactly(entry(2));
  }
}
