package dev.warren.worker.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.worker.WorkerProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuspectsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {"16; [1]", "17; [17, 1]", "10000; [10000, 1250, 156, 19, 1]"})
  void eachFurtherLossNarrowsTheGroupAndOnlyALossAloneEndsATask(int slots, String groups) {
    Suspects suspects = new Suspects(WorkerProperties.defaults().withConcurrency(slots));
    List<Integer> together = new ArrayList<>();
    for (int losses = 2; losses < suspects.maxLosses(); losses++) {
      int begun = 0;
      while (suspects.tryBegin(losses, new CompletableFuture<>())) {
        begun++;
      }
      together.add(begun);
    }

    assertThat(together).hasToString(groups);
  }

  @Test
  void theListenerFindsRoomOnceASuspectHasEnded() {
    Suspects suspects = new Suspects(WorkerProperties.defaults().withConcurrency(1));
    List<Boolean> rooms = new ArrayList<>();
    suspects.onRoom(() -> rooms.add(suspects.hasRoom(2)));
    CompletableFuture<Void> over = new CompletableFuture<>();
    suspects.tryBegin(2, over);
    assertThat(suspects.hasRoom(2)).isFalse();

    over.complete(null);

    assertThat(rooms).containsExactly(true);
  }
}
