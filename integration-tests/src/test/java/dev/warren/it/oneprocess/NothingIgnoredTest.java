package dev.warren.it.oneprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Cron;
import dev.warren.Schedules;
import dev.warren.engine.api.SchedulesApi;
import dev.warren.engine.db.Database;
import dev.warren.engine.schedule.ScheduleReader;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** No setting is ignored, and no cron line is guessed at. */
class NothingIgnoredTest {
  @AutoClose private final Instance one = new Instance(Instance.newH2());

  @Test
  void theStartNamesTheMistypedSettingOfEachPartAndNoOther() {
    one.set("warren.payloads.key.k1", "x")
        .set("warren.producer.retension", "1d")
        .set("warren.worker.concurency", 1)
        .set("warren.jdbc.create-table", true)
        .set("warren.engine.shema", "x")
        .set("warren.producer.read-only", true)
        .set("warren.console.path", "/tasks");

    assertThatThrownBy(one::start)
        .hasMessageContainingAll("key.k1", "retension", "concurency", "create-table ", "shema")
        .hasMessageNotContainingAny("read-only", "console.path");
  }

  @Test
  void anAmbiguousCronLineNeedsItsDialectUnlessItIsStored() {
    Schedules schedules = one.start().beans.getBean(Schedules.class);
    Cron line = Cron.of("0 6 1 * MON", ZoneOffset.UTC);

    assertThatThrownBy(() -> schedules.put("report", line, Chores.PLAIN.with("a")))
        .hasMessageContaining("dialect to spring or crontab");

    schedules.put("report", line.dialect(Cron.Dialect.SPRING), Chores.PLAIN.with("a"));
    one.ofEngine(Database.class)
        .standalone("update schedule set definition = replace(definition, ?, '')")
        .param(",\"dialect\":\"spring\"")
        .update();
    var stored = one.ofEngine(SchedulesApi.class).get("report");
    assertThat(stored.definition().json()).doesNotContain("dialect");
    assertThat(
            one.ofEngine(ScheduleReader.class)
                .stored(stored)
                .ticks()
                .next(Instant.parse("2040-01-01T00:00:00Z"), 1))
        .containsExactly(Instant.parse("2040-10-01T06:00:00Z"));
  }
}
