package dev.warren.engine.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.worker.KnownWorker.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class WorkerRegistryTest {

  private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1_000); // it may overflow
  private final WorkerRegistry registry =
      new WorkerRegistry(new CeleryWorkers(), new Throughput(Set.of(), nanos::get), nanos::get);

  private static WorkerEvent event(String type, String worker, String more) {
    String json =
        "{\"type\":\"%s\",\"hostname\":\"%s\",\"freq\":2.0,\"timestamp\":%s%s}"
            .formatted(type, worker, NOW.getEpochSecond() + 7, more);
    return Objects.requireNonNull(
        WorkerEvent.read(JsonMapper.shared().readTree(json), NOW), "an event of a worker");
  }

  private void heartbeat(String worker) {
    registry.add(event("worker-heartbeat", worker, ""));
  }

  private Status status(String worker) {
    return registry.find(worker).orElseThrow().status();
  }

  private void pass(Duration time) {
    nanos.addAndGet(time.toNanos());
  }

  @ParameterizedTest
  @CsvSource({"0, ONLINE", "8, ONLINE", "9, SILENT", "599, SILENT", "600, OFFLINE"})
  void aWorkerThatStopsReportingIsFirstSilentAndThenOffline(int seconds, Status expected) {
    heartbeat("1@host");
    pass(Duration.ofSeconds(seconds));

    assertThat(status("1@host")).isEqualTo(expected);
  }

  @Test
  void aWorkerThatSaysGoodbyeIsOfflineAtOnceAndForgottenAfterAnHour() {
    heartbeat("1@host");
    registry.add(event("worker-offline", "1@host", ""));
    assertThat(status("1@host")).isEqualTo(Status.OFFLINE);
    assertThat(registry.live()).isEmpty();

    pass(WorkerRegistry.FORGOTTEN);

    assertThat(registry.all()).isEmpty();
  }

  @Test
  void beyondTheBoundTheWorkerIsForgottenThatWasSilentForTheLongestTime() {
    for (int i = 0; i < WorkerRegistry.MOST; i++) {
      heartbeat("worker-" + i);
    }
    heartbeat("worker-0");
    heartbeat("one-more");

    assertThat(registry.all()).hasSize(WorkerRegistry.MOST);
    assertThat(registry.find("worker-1")).isEmpty();
    assertThat(registry.find("worker-0")).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[]",
        "null",
        "{}",
        "{\"type\":\"task-started\",\"hostname\":\"a\"}",
        "{\"type\":\"worker-heartbeat\"}",
        "{\"type\":\"worker-heartbeat\",\"hostname\":{}}"
      })
  void otherMessagesAreIgnored(String json) {
    assertThat(WorkerEvent.read(JsonMapper.shared().readTree(json), NOW)).isNull();
  }
}
