package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.StoredMap;
import dev.warren.TaskRef;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.worker.Batch;
import dev.warren.worker.Task;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A claimed task passes no message, and still gets the values that a message would give it. */
@Tag(Ci.IN_PROCESS)
class ClaimedCallsTest {

  public record Order(String text, BigDecimal amount, Instant at, List<Long> lines) {}

  public static class Echoes {
    @Task("echo.thread")
    public Order inThread(Order order) {
      return order;
    }

    @Task("echo.batch")
    @Batch(size = 3, maxWait = "10ms")
    public List<Order> inBatch(List<Order> orders) {
      return orders;
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void singleCallsAndChunksReachTasksAndBatches(boolean isEncoded, @TempDir Path blobs)
      throws Exception {
    List<Order> orders =
        IntStream.of(1, 300_000, 2, 3, 4)
            .mapToObj(size ->
                new Order(
                    "é".repeat(size),
                    new BigDecimal("0.1000000000000000000010"),
                    Instant.parse("2030-01-01T00:00:00.000000001Z"),
                    List.of(Long.MAX_VALUE, 1L)))
            .toList();
    try (Instance one = new Instance(Instance.newH2()).set("warren.worker.concurrency", 1)) {
      if (isEncoded) {
        one.set("warren.payloads.keys.k1", Base64.getEncoder().encodeToString(new byte[32]));
        one.set("warren.payloads.blobs.folder", blobs.toString());
      }
      one.start(Echoes.class);
      for (String name : List.of("echo.thread", "echo.batch")) {
        TaskRef<Order> echo = TaskRef.of(name, Order.class);
        for (Order order : orders.subList(0, 2)) {
          assertThat(one.result(one.tasks().enqueue(echo.with(order)))).as(name).isEqualTo(order);
        }
        StoredMap<Order> map = one.tasks().map(echo.with(), orders, 4);

        assertThat(map.await(Deadline.TASK).failed()).as(name).isZero();
        assertThat(map.results()).toIterable().as(name).containsExactlyElementsOf(orders);
      }
    }
  }
}
