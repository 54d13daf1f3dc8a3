package dev.warren.engine.submit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PendingInsertTest {

  private final StoredTask queued = task();
  private final StoredTask claimed = task();
  private final List<StoredTask> stored = new ArrayList<>();
  private final PendingInsert insert = new PendingInsert(queued, stored::add);

  private static StoredTask task() {
    return StoredTask.submitted(UUID.randomUUID(), "t", "q", TaskOptions.NONE, Instant.EPOCH, null);
  }

  @Test
  void aClaimThatIsFirstStoresItsOwnState() {
    assertThat(insert.run(claimed)).isTrue();
    assertThat(insert.await(Duration.ZERO)).isTrue();
    assertThat(stored).containsExactly(claimed);
  }

  @Test
  void aLateClaimStoresNothing() {
    assertThat(insert.await(Duration.ZERO)).isFalse();
    assertThat(insert.run(claimed)).isFalse();
    assertThat(stored).containsExactly(queued);
  }

  @Test
  void aFailedInsertGrantsNoClaimAndFailsItsWriter() {
    PendingInsert failing =
        new PendingInsert(
            queued,
            task -> {
              throw new IllegalStateException("away");
            });

    assertThat(failing.run(claimed)).isFalse();
    assertThatThrownBy(() -> failing.await(Duration.ZERO)).hasMessage("away");
  }
}
