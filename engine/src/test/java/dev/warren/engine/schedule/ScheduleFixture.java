package dev.warren.engine.schedule;

import dev.warren.QueueSettings;
import dev.warren.WarrenSettings;
import dev.warren.engine.SchedulesProperties;
import dev.warren.engine.TaskStore;
import dev.warren.engine.accept.RequestFixture;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskQuery;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.wire.Precondition;
import dev.warren.wire.WireFormat;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import tools.jackson.databind.JsonNode;

/** What a producer has for schedules, on a database with its tables and without a broker. */
final class ScheduleFixture {

  final MeterRegistry meters = new SimpleMeterRegistry();
  final ScheduleReader reader;
  final TaskStore tasks;
  final ScheduleStore store;
  final Schedules schedules;
  final ScheduleRuns runs;
  final DueSchedules due;
  final CodeDeclarations declarations;

  /**
   * @param maxTasks how many tasks may be unfinished
   */
  ScheduleFixture(DataSource source, Clock clock, int maxTasks) {
    tasks = StoreFixture.on(source);
    store = new ScheduleStore(tasks.database, tasks.inserts, tasks.cancels);
    reader =
        new ScheduleReader(
            RequestFixture.tasks(
                WarrenSettings.defaults().withQueue("side", QueueSettings.AS_IT_IS), clock),
            RequestFixture.BINDER,
            new SchedulesProperties(null, null, null, null, null));
    schedules = new Schedules(store, reader, clock);
    TickTasks tickTasks = new TickTasks(new WireFormat(1_000_000));
    TaskCapacity capacity = tasks.capacity(maxTasks);
    runs = new ScheduleRuns(store, schedules, reader, tickTasks, capacity, clock);
    due = new DueSchedules(store, reader, tickTasks, capacity, new ScheduleMeters(meters), clock);

    declarations = new CodeDeclarations(store, schedules, reader, clock);
  }

  /** Creates or replaces a schedule; single quotes stand for double ones. */
  void put(String id, String body) {
    schedules.put(id, json(body), Precondition.NONE, false);
  }

  static JsonNode json(String body) {
    return Schedules.json(body.replace('\'', '"'));
  }

  /** Runs passes until none is due. */
  void poll() {
    while (due.handleSome()) {
      // more are due
    }
  }

  /** The runs of a schedule, oldest first. */
  List<ScheduleRun> runsOf(String id) {
    return store.runs(id, null, 100_000).stream()
        .map(ScheduleStore.RunOfTask::run)
        .sorted(Comparator.comparing(ScheduleRun::tick))
        .toList();
  }

  /** Outcomes and reasons, oldest first: {@code MISSED late x3, FIRED}. */
  String outcomes(String id) {
    return runsOf(id).stream()
        .map(run ->
            run.outcome()
                + (run.reason() == null ? "" : " " + run.reason())
                + (Integer.valueOf(1).equals(run.count()) ? "" : " x" + run.count()))
        .collect(Collectors.joining(", "));
  }

  /** The tasks of this name, newest first. */
  List<StoredTask> tasksOf(String name) {
    return tasks
        .list(new TaskQuery(Set.of(), name, null, null, TaskFilter.ALL, null, 100_000))
        .tasks();
  }
}
