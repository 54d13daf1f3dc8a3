package dev.warren.engine.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.warren.engine.worker.WorkerEvent;
import dev.warren.engine.worker.WorkerRegistry;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

@NullMarked
class WorkerLivenessTest {

  @ParameterizedTest
  @CsvSource({"w, 1003, 60, 3", "w, 999, 60, 0", "w, 1010, 4, 0", "other, 1003, 60, 0"})
  void onlyALaterHeartbeatOfTheSameProcessShowsThatARunLives(
      String name, int sentAt, int uptime, int seconds) {
    String heartbeat =
        """
        {"type":"worker-heartbeat","sw_ident":"warren","hostname":"%s","timestamp":%d,"warren":{"uptime":%d}}
        """
            .formatted(name, sentAt, uptime);
    WorkerRegistry workers = new WorkerRegistry(mock(), mock(), () -> 0);
    workers.add(
        Objects.requireNonNull(
            WorkerEvent.read(
                JsonMapper.shared().readTree(heartbeat), Instant.ofEpochSecond(2000))));

    assertThat(WorkerLiveness.of(workers).aliveSince("w", Instant.ofEpochSecond(1000)))
        .hasSeconds(seconds);
  }
}
