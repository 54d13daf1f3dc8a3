package dev.warren.engine.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.warren.engine.TaskStore;
import dev.warren.engine.db.Database;
import dev.warren.engine.history.SeriesQuery.Dimension;
import dev.warren.engine.history.SeriesQuery.Metric;
import dev.warren.engine.history.SeriesQuery.Point;
import dev.warren.engine.history.TaskCounts.Count;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.schema.StoreSql;
import dev.warren.engine.search.TaskFilter;
import dev.warren.engine.search.TaskFilter.Condition;
import dev.warren.engine.search.TaskFilter.Field;
import dev.warren.engine.search.TaskFilterReader;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.GroupPart;
import dev.warren.engine.task.Idempotency;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskOutcome;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.engine.task.Updates;
import dev.warren.wire.TaskStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How tasks are counted, and what becomes of the counts, on each kind of database. */
public abstract class SeriesContract {

  private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

  private final TaskCounts counts = new TaskCounts();
  private DataSource source;
  private TaskSeries series;

  /** An empty database with its tables. */
  protected abstract DataSource emptyDatabase();

  @BeforeEach
  void begin() {
    source = emptyDatabase();
    series = new TaskSeries(new Database(source));
  }

  private static Count count(String queue, TaskOutcome outcome, long tasks) {
    return new Count(queue, "mail.send", "w", outcome, tasks, "4:" + tasks, "", "");
  }

  private List<Point> read(Metric metric, TaskFilter filter, Duration ago, int step) {
    long from = NOW.minus(ago).getEpochSecond() / step * step;
    return series.read(
        new SeriesQuery(
            metric,
            Dimension.QUEUE,
            filter,
            EnumSet.allOf(TaskOutcome.class),
            from,
            NOW.getEpochSecond(),
            step));
  }

  @Test
  void eachStepOfATaskIsCountedOnceItIsCommitted() {
    TaskStore store = StoreFixture.on(source, counts);
    UUID id = added(store);
    UUID cancelled = added(store);
    store.cancel(cancelled, NOW);
    store.cancel(cancelled, NOW);
    TaskUpdate end =
        new TaskUpdate(
            id,
            0,
            TaskStatus.SUCCESS,
            "1",
            null,
            "w",
            1,
            NOW.plusMillis(4),
            NOW.plusMillis(12),
            TaskUpdate.Extras.NONE); // by the worker's clock
    store.apply(List.of(Updates.started(id, 1), end, end), NOW.plusSeconds(9));

    assertThat(counts.take())
        .containsExactlyInAnyOrder(
            new Count("q", "t", "", TaskOutcome.SUBMITTED, 2, "", "", ""),
            new Count("q", "t", "", TaskOutcome.REVOKED, 1, "", "", ""),
            new Count("q", "t", "w", TaskOutcome.SUCCEEDED, 1, "6:1", "4:1", ""));
  }

  @Test
  void theKeysWithTheMostTasksKeepTheirOwnCountsWhenRowsAreSummedUp() {
    series.add(
        NOW.minusSeconds(900),
        IntStream.rangeClosed(1, 300)
            .mapToObj(i ->
                new Count(
                    "q", "t", "w", TaskOutcome.SUCCEEDED, i, "", "", TaskCounts.digest("k" + i)))
            .toList());
    series.tidy(NOW, Duration.ofMinutes(1));

    assertThat(Stream.of("key:k300", "key:k30", "queue:q"))
        .map(search ->
            read(
                    Metric.THROUGHPUT,
                    new TaskFilterReader("q", NOW).read(search),
                    Duration.ofHours(1),
                    300)
                .stream()
                .mapToLong(Point::tasks)
                .sum())
        .containsExactly(300L, 0L, 45_150L);
  }

  private static UUID added(TaskStore store) {
    UUID id = StoreIds.next(NOW.toEpochMilli());
    StoredTask task = StoredTask.submitted(id, "t", "q", TaskOptions.NONE, NOW, null);
    store.add(List.of(new NewRow(task, "[]", "{}", NOW, true, null)));
    return id;
  }

  @Test
  void thePartsOfAGroupAreCountedOnceItIsAccepted() {
    TaskStore store = StoreFixture.on(source, counts);
    Idempotency key = new Idempotency("key", "fingerprint");
    UUID first = openGroup(store);
    assertThat(counts.take()).isEmpty();

    store.sealGroup(first, 2, key, NOW);
    assertThat(counts.take())
        .containsExactly(new Count("q", "t", "", TaskOutcome.SUBMITTED, 2, "", "", ""));

    store.sealGroup(openGroup(store), 2, key, NOW); // a repeated request
    assertThat(counts.take()).isEmpty();
  }

  private static UUID openGroup(TaskStore store) {
    UUID group = StoreIds.next(NOW.toEpochMilli());
    store.openGroup(group, "t", "q", 1, NOW);
    store.add(List.of(part(group, 0), part(group, 1)));
    return group;
  }

  private static NewRow part(UUID group, int item) {
    GroupPart place = new GroupPart(group, item, 1, 0, 0, 0, false);
    UUID id = StoreIds.nextPart(NOW.toEpochMilli());
    StoredTask task = StoredTask.submitted(id, "t", "q", TaskOptions.NONE, NOW, place);
    return new NewRow(task, "[1]", "{}", null, true, null);
  }

  @Test
  void aCancelledTaskWhoseWorkerIsLostIsCountedAsRevoked() {
    TaskStore store = StoreFixture.on(source, counts);
    UUID id = added(store);
    store.sent(
        store.claimDue(NOW, NOW.plusSeconds(5), 1, Set.of()).stream().map(Claim::lease).toList(),
        NOW);
    store.apply(List.of(Updates.started(id, 1)), NOW);
    store.cancel(id, NOW);
    counts.take();

    store.republish(store.silent("q", NOW.plusSeconds(10), 10), NOW.plusSeconds(10));

    assertThat(counts.take())
        .containsExactly(new Count("q", "t", "w1", TaskOutcome.REVOKED, 1, "", "", ""));
  }

  @Test
  void theCountsOfAllProducersAddUp() {
    series.add(NOW.minusSeconds(18), List.of(count("a", TaskOutcome.SUCCEEDED, 3)));
    series.add(NOW.minusSeconds(17), List.of(count("a", TaskOutcome.FAILED, 1)));
    series.add(NOW.minusSeconds(9), List.of(count("b", TaskOutcome.FAILED, 5)));

    assertThat(read(Metric.RUN, TaskFilter.ALL, Duration.ofSeconds(20), 10))
        .extracting(Point::index, Point::name, Point::tasks)
        .containsExactlyInAnyOrder(tuple(0, "a", 4L), tuple(1, "b", 5L));
    assertThat(series.failures(NOW.minusSeconds(20))).isEqualTo(6);
  }

  @Test
  void aSearchChoosesWhatIsCounted() {
    series.add(
        NOW.minusSeconds(9),
        List.of(count("a", TaskOutcome.FAILED, 1), count("b", TaskOutcome.FAILED, 5)));
    TaskFilter notA =
        new TaskFilter(
            List.of(new Condition(Field.QUEUE, true, List.of(new TaskFilter.Text("a*")))));

    assertThat(read(Metric.THROUGHPUT, notA, Duration.ofSeconds(20), 5))
        .singleElement()
        .returns("b", Point::name);
  }

  @Test
  void oldRowsAreMergedWithoutALossAndThenDeleted() {
    Instant old = NOW.minus(Duration.ofHours(3)); // the begin of 5 minutes
    for (int i = 0; i < 60; i++) {
      series.add(old.plusSeconds(i * 5L), List.of(count("a", TaskOutcome.SUCCEEDED, 2)));
    }
    series.add(NOW.minusSeconds(60), List.of(count("a", TaskOutcome.SUCCEEDED, 1)));

    series.tidy(NOW, Duration.ofMinutes(1));

    assertThat(rows())
        .as("5 min and 1 h of the old rows, 5 s and 30 s of the new one")
        .isEqualTo(4);
    assertThat(read(Metric.RUN, TaskFilter.ALL, Duration.ofHours(3), 300))
        .contains(new Point(0, "a", 120, "4:120"));

    series.prune(NOW.plus(TaskSeries.KEPT));
    series.prune(NOW.plus(TaskSeries.KEPT));

    assertThat(rows()).isZero();
  }

  @Test
  void everyStepHasEachCountOnceWhileRowsAreSummedUpAndArriveLate() {
    for (int tasks = 1; tasks <= 12; tasks++) {
      series.add(
          NOW.minusSeconds(tasks % 4 * 2_000 + 5), List.of(count("a", TaskOutcome.FAILED, 1)));
      series.tidy(NOW, Duration.ZERO);
      series.tidy(NOW, Duration.ZERO);

      for (int step : List.of(5, 30, 60, 300, 3_600)) {
        assertThat(
                read(Metric.RUN, TaskFilter.ALL, Duration.ofHours(2), step).stream()
                    .mapToLong(Point::tasks)
                    .sum())
            .as("step %d", step)
            .isEqualTo(tasks);
      }
      assertThat(series.failures(NOW.minus(Duration.ofHours(2)))).isEqualTo(tasks);
    }
  }

  @Test
  void rowsWithoutTimesAreMergedWithOthers() {
    Instant old = NOW.minus(Duration.ofHours(3));
    for (String times : List.of("4:1", "", "4:1")) {
      series.add(old, List.of(new Count("a", "t", "w", TaskOutcome.REVOKED, 1, times, times, "")));
    }

    series.tidy(NOW, Duration.ofMinutes(1));

    assertThat(rows()).as("5 min and 1 h").isEqualTo(2);
    assertThat(read(Metric.WAIT, TaskFilter.ALL, Duration.ofHours(3), 300))
        .containsExactly(new Point(0, "a", 3, "4:2"));
  }

  @Test
  void tidyingEndsAtItsLimitAndTheNextCallContinues() {
    for (int hours : List.of(3, 4, 5)) {
      Instant old = NOW.minus(Duration.ofHours(hours));
      series.add(old, List.of(count("a", TaskOutcome.SUCCEEDED, 1)));
    }

    series.tidy(NOW, Duration.ZERO);
    assertThat(detailedRows()).isEqualTo(2);

    series.tidy(NOW, Duration.ofMinutes(1));
    assertThat(detailedRows()).isZero();
  }

  private long detailedRows() {
    return new StoreSql(source)
        .list("select bucket from task_series where step = 5 and not summed", Long.class)
        .size();
  }

  private int rows() {
    Integer rows = new StoreSql(source).single("select count(*) from task_series", Integer.class);
    return rows == null ? -1 : rows;
  }
}
