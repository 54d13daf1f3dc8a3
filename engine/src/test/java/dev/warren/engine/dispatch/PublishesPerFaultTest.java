package dev.warren.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.WarrenSettings;
import dev.warren.engine.TaskStore;
import dev.warren.engine.TickingClock;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.rabbit.publish.PublishOutcome;
import dev.warren.wire.WireFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * However often the broker stalls, leases are renewed and answers are lost: a task is published
 * once, and once more for each fault.
 */
@Tag("slow")
class PublishesPerFaultTest {

  private static final int TASKS = 12;
  private static final int STEPS = 400;
  private static final int MOST_QUIET_STEPS = 200;
  private static final Duration STEP = Duration.ofMillis(500);

  private final TickingClock clock = new TickingClock();
  private final TaskStore store = StoreFixture.memory();
  private final WireFormat wire = new WireFormat(1000);
  private final List<Pending> unanswered = new ArrayList<>();
  private final Map<UUID, Integer> publishes = new HashMap<>();
  private final Map<UUID, Integer> faults = new HashMap<>();
  private final TaskPublisher publisher =
      new TaskPublisher(
          (queue, message) -> {
            CompletableFuture<PublishOutcome> confirm = new CompletableFuture<>();
            unanswered.add(new Pending(confirm));
            return confirm;
          },
          new TaskMessages(
              wire, () -> "results", WarrenSettings.DEFAULT_INTAKE, clock, clock, () -> 0),
          store.outbox,
          clock);

  private record Pending(CompletableFuture<PublishOutcome> confirm) {}

  @AfterEach
  void stop() {
    publisher.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void aTaskIsPublishedOnceAndOnceMoreForEachFault(long seed) {
    Random random = new Random(seed);
    for (int i = 0; i < TASKS; i++) {
      add();
    }
    for (int step = 0; step < STEPS; step++) {
      boolean stalls = random.nextInt(3) > 0; // for several seconds at a time, mostly
      step(random, stalls ? 0 : random.nextInt(TASKS), 4);
    }
    for (int step = 0; step < MOST_QUIET_STEPS; step++) {
      step(random, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    publishes.forEach(
        (id, times) -> assertThat(times).isLessThanOrEqualTo(1 + faults.getOrDefault(id, 0)));
    assertThat(publishes).hasSize(TASKS);
  }

  private void add() {
    Instant now = DatabaseTime.micros(clock.instant());
    StoredTask task =
        StoredTask.submitted(
            StoreIds.next(now.toEpochMilli()), "demo.sleep", "tasks", TaskOptions.NONE, now, null);
    store.add(List.of(new NewRow(task, "[1]", "{}", now, false, null)));
  }

  /**
   * Half a second of the relay's life.
   *
   * @param answers how many publishes the broker answers
   * @param oneIn one of so many answers is lost
   */
  private void step(Random random, int answers, int oneIn) {
    clock.tick(STEP);
    for (Claim claim : store.claimDue(clock.instant(), publisher.leaseEnd(), TASKS, Set.of())) {
      publish(claim);
    }
    publisher.renew();
    for (int i = 0; i < answers && !unanswered.isEmpty(); i++) {
      boolean isLost = oneIn != Integer.MAX_VALUE && random.nextInt(oneIn) == 0;
      unanswered
          .remove(random.nextInt(unanswered.size()))
          .confirm()
          .complete(isLost ? PublishOutcome.UNKNOWN : PublishOutcome.ACCEPTED);
    }
  }

  private void publish(Claim claim) {
    UUID id = claim.task().id();
    publishes.merge(id, 1, Integer::sum);
    publisher
        .publish(claim.lease(), "tasks", publisher.message(claim))
        .thenAccept(answer -> {
          if (answer.outcome() == PublishOutcome.ACCEPTED) {
            store.sent(List.of(answer.lease()), clock.instant());
          } else {
            faults.merge(id, 1, Integer::sum);
          }
        });
  }
}
