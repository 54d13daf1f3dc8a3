package dev.warren.worker.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.wire.WireFormat;
import dev.warren.worker.Schedule;
import dev.warren.worker.Schedule.Overlap;
import dev.warren.worker.Task;
import dev.warren.worker.execute.DeclaredSchedules;
import dev.warren.worker.execute.TaskRegistry;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.databind.json.JsonMapper;

class ScheduleBeansTest {

  private static final JsonMapper JSON = JsonMapper.shared();

  private final MockEnvironment environment =
      new MockEnvironment().withProperty("report.cron", "0 3 * * *").withProperty("off", "-");

  static class Reports {
    @Task("report.daily")
    @Schedule(cron = "${report.cron}", zone = "Europe/Berlin", args = "[\"${tick}\"]")
    @Schedule(id = "hourly", every = "1h", overlap = Overlap.QUEUE_ONE, override = true)
    @Schedule(id = "switched-off", cron = "${off}")
    public void report() {}

    @Task("report.unscheduled")
    public void other() {}
  }

  @Test
  void theSchedulesOfAllTasksAreFound() {
    DeclaredSchedules found = find(Reports.class);

    assertThat(found.schedules().keySet())
        .containsExactly("hourly", "report.daily", "switched-off");
    assertThat(JSON.writeValueAsString(found.schedules().get("report.daily").definition()))
        .isEqualTo(
            "{\"when\":[{\"cron\":\"0 3 * * *\"}],\"task\":\"report.daily\","
                + "\"zone\":\"Europe/Berlin\",\"catchUpWindow\":\"366d\",\"catchUp\":\"last\","
                + "\"overlap\":\"skip\",\"args\":[\"${tick}\"],\"kwargs\":{},\"options\":{}}");
    assertThat(found.schedules().get("hourly").definition()).containsEntry("overlap", "queueOne");
    assertThat(found.schedules().get("hourly").override()).isTrue();
    assertThat(found.schedules().get("switched-off").off()).isTrue();
  }

  @Test
  void theHashChangesWithTheSchedules() {
    String hash = find(Reports.class).hash();

    assertThat(find(Reports.class).hash()).isEqualTo(hash);
    environment.setProperty("report.cron", "0 4 * * *");
    assertThat(find(Reports.class).hash()).isNotEqualTo(hash);
  }

  static class Capitals {
    @Task("report.sendDaily")
    @Schedule(cron = "@daily")
    public void run() {}
  }

  @Test
  void aScheduleWithoutAnIdTakesAValidOneFromTheNameOfItsTask() {
    assertThat(find(Capitals.class).schedules()).containsOnlyKeys("report.senddaily");
  }

  static class WrongCron {
    @Task("t")
    @Schedule(cron = "0 25 * * *")
    public void run() {}
  }

  static class TwoTimes {
    @Task("t")
    @Schedule(cron = "@daily", every = "1h")
    public void run() {}
  }

  static class WrongArguments {
    @Task("t")
    @Schedule(cron = "@daily", args = "7")
    public void run() {}
  }

  static class WrongZone {
    @Task("t")
    @Schedule(cron = "@daily", zone = "Berlin")
    public void run() {}
  }

  static class SameId {
    @Task("t")
    @Schedule(cron = "@daily")
    @Schedule(cron = "@hourly")
    public void run() {}
  }

  static class NoId {
    @Task("Preview")
    @Schedule(cron = "@daily")
    public void run() {}
  }

  static class NoProperty {
    @Task("t")
    @Schedule(cron = "${no.such.property}")
    public void run() {}
  }

  static class NoTask {
    @Schedule(cron = "@daily")
    public void run() {}
  }

  static class NoTaskTwice {
    @Schedule(id = "a", cron = "@daily")
    @Schedule(id = "b", cron = "@hourly")
    public void run() {}
  }

  static class NoDialect {
    @Task("t")
    @Schedule(cron = "0 6 1 * MON")
    public void run() {}
  }

  static class Ambiguous {
    @Task("t")
    @Schedule(id = "unnamed", cron = "0 6 * * MON", args = "[\"${tick}\"]")
    @Schedule(id = "named", cron = "0 6 1 * MON", dialect = Schedule.Dialect.CRONTAB)
    public void run(Instant tick) {}
  }

  @Test
  void theStartFailsWhereDialectsDisagreeAndNoneIsNamed() {
    DeclaredSchedules found = find(Ambiguous.class);

    assertThatThrownBy(() -> find(NoDialect.class)).hasMessageContaining("spring or crontab");
    assertThat(found.schedules().get("named").definition()).containsEntry("dialect", "crontab");
  }

  @Test
  void argumentsThatTheTaskDoesNotTakeStopTheStart() {
    try (var context = new AnnotationConfigApplicationContext(Ambiguous.class)) {
      TaskRegistry registry = new TaskRegistry(new WireFormat(1 << 20));
      new TaskBeans(context, registry).register();
      ScheduleBeans beans = new ScheduleBeans(context, environment, null, JSON);
      DeclaredSchedules all = beans.find();

      beans.requireFit(
          new DeclaredSchedules(
              "", all.build(), "", Map.of("unnamed", all.schedules().get("unnamed"))),
          registry);
      assertThatThrownBy(() -> beans.requireFit(all, registry))
          .isInstanceOf(ConfigurationException.class)
          .hasMessageContainingAll("@Schedule named", "argument 'tick' is missing");
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        NoTask.class,
        NoTaskTwice.class,
        WrongCron.class,
        TwoTimes.class,
        WrongArguments.class,
        WrongZone.class,
        SameId.class,
        NoId.class,
        NoProperty.class
      })
  void aWrongAnnotationStopsTheStartAndNamesTheMethod(Class<?> bean) {
    assertThatThrownBy(() -> find(bean))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageStartingWith("@Schedule on " + bean.getSimpleName() + ".run: ");
  }

  private DeclaredSchedules find(Class<?> bean) {
    try (var context = new AnnotationConfigApplicationContext(bean)) {
      return new ScheduleBeans(context, environment, null, JSON).find();
    }
  }
}
