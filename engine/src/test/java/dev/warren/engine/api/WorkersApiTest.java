package dev.warren.engine.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.engine.worker.KnownWorker;
import dev.warren.engine.worker.WorkerEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class WorkersApiTest {

  private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

  @Test
  void aViewShowsWhatAWarrenWorkerReports() {
    KnownWorker worker =
        known(
            "12@host-a",
            """
            ,"sw_ident":"warren","sw_ver":"1.2","pid":12,"active":3,"processed":9,"loadavg":[1,2,3],
            "warren":{"slots":8,"busy":3,"draining":true,"paused":["mail"],"uptime":60,"rss":1024,
              "application":{"name":"shop","version":"2.4"},
              "queues":{"tasks":{"weight":2,"running":3,"held":5,"renewed":1,"finished":6,"seconds":1.5},
                "mail":{}}}\
            """);

    WorkersApi.Worker view = WorkersApi.describe(worker);

    assertThat(view.kind()).isEqualTo("warren");
    assertThat(view.slots()).isEqualTo(new WorkersApi.SlotsView(8, 3, true));
    assertThat(view.queues())
        .containsExactly(
            new WorkersApi.QueueShareView("tasks", 2, 3, 5, 1, false),
            new WorkersApi.QueueShareView("mail", 1, 0, 0, 0, true));
    assertThat(view.process().application())
        .isEqualTo(new WorkersApi.ApplicationView("shop", "2.4"));
    assertThat(view.process().host()).isEqualTo("host-a");
    assertThat(view.process().memoryBytes()).isEqualTo(1024);
    assertThat(view.process().clockSkewSeconds()).isEqualTo(7);
  }

  @Test
  void theOverviewCountsNoSlotOfASilentWorker() {
    KnownWorker online = known("a", ",\"active\":3,\"warren\":{\"slots\":8}");
    KnownWorker killed =
        new KnownWorker(online.event(), KnownWorker.Status.SILENT, Duration.ofMinutes(2));

    assertThat(OverviewApi.slots(List.of(online, killed)))
        .extracting("busy", "all")
        .containsExactly(3, 8);
  }

  @Test
  void wrongTypesInAnEventDoNoHarm() {
    KnownWorker worker =
        known(
            "odd",
            ",\"freq\":\"x\",\"active\":-1,\"warren\":{\"slots\":\"y\",\"queues\":{\"q\":7}}");

    assertThat(WorkersApi.describe(worker).slots().busy()).isZero();
  }

  private static KnownWorker known(String name, String more) {
    String json =
        "{\"type\":\"worker-heartbeat\",\"hostname\":\"%s\",\"freq\":2.0,\"timestamp\":%s%s}"
            .formatted(name, NOW.getEpochSecond() + 7, more);
    WorkerEvent event = WorkerEvent.read(JsonMapper.shared().readTree(json), NOW);
    return new KnownWorker(event, KnownWorker.Status.ONLINE, Duration.ZERO);
  }
}
