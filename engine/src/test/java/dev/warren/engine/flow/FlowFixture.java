package dev.warren.engine.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.WarrenSettings;
import dev.warren.engine.TaskStore;
import dev.warren.engine.TickingClock;
import dev.warren.engine.accept.NewTask;
import dev.warren.engine.accept.RequestFixture;
import dev.warren.engine.accept.Resubmission;
import dev.warren.engine.accept.TaskInserts.Earlier;
import dev.warren.engine.db.Database;
import dev.warren.engine.schema.StoreFixture;
import dev.warren.engine.schema.StoreSql;
import dev.warren.engine.task.AfterCommit;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.StoreIds;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskUpdate;
import dev.warren.wire.Precondition;
import dev.warren.wire.TaskError;
import dev.warren.wire.TaskStatus;
import dev.warren.wire.TurnNote;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import tools.jackson.databind.json.JsonMapper;

/** A store whose admission, relay, workers and clock a test plays by hand. */
public abstract class FlowFixture {

  protected final TickingClock clock = new TickingClock();
  protected DataSource source;
  protected TaskStore store;
  protected LimitRows limits;
  protected AdmissionRound rounds;
  protected FlowReads reads;
  protected int window = 1000;
  boolean isStopped;
  boolean canRecall;
  WorkerLiveness workers = WorkerLiveness.ASSUMED;

  /** An empty database with the store's tables. */
  protected abstract DataSource emptyDatabase();

  @BeforeEach
  void makeAStore() {
    source = emptyDatabase();
    store = StoreFixture.on(source);
    limits = new LimitRows(new Database(source), new AfterCommit());
    rounds = newRounds();
    reads = new FlowReads(new Database(source));
  }

  /** A call with options as they are posted, but with single quotes. */
  NewRow call(String task, String args, String options) {
    Instant now = clock.instant();
    NewTask read =
        RequestFixture.tasks(WarrenSettings.defaults(), clock)
            .read(
                JsonMapper.shared()
                    .readTree(
                        "{'task':'%s','options':{%s}}"
                            .formatted(task, options)
                            .replace('\'', '"')));
    StoredTask stored =
        StoredTask.submitted(
            StoreIds.next(now.toEpochMilli()), task, read.queue(), read.options(), now, null);
    return new NewRow(
        stored, args, "{}", stored.dueAt() == null ? now : stored.dueAt(), true, null);
  }

  /** Returns the id of the task that the call leads to. */
  UUID submit(NewRow row) {
    Earlier earlier = store.add(List.of(row)).get(0);
    return earlier == null ? row.task().id() : earlier.id();
  }

  UUID submit(String options) {
    return submit(call("t", "[]", options));
  }

  List<UUID> submit(int count, String options) {
    List<NewRow> rows = Stream.generate(() -> call("t", "[]", options)).limit(count).toList();
    store.add(rows);
    return rows.stream().map(row -> row.task().id()).toList();
  }

  void limit(String name, String json) {
    limits.put(
        name,
        LimitBody.read(
            name, JsonMapper.shared().readTree(json.replace('\'', '"')), RequestFixture.BINDER),
        Precondition.NONE);
  }

  /** Runs rounds until none has work, and publishes nothing. */
  List<Claim> claim() {
    AdmissionRound.Queues queues =
        new AdmissionRound.Queues(
            queue -> window,
            queue -> clock.instant().plusSeconds(4),
            _ -> isStopped,
            _ -> canRecall,
            workers);
    List<Claim> claims = new ArrayList<>();
    for (int round = 0; round < 100; round++) {
      AdmissionRound.Admitted admitted = rounds.run(clock, queues);
      claims.addAll(admitted.claims());
      if (admitted.next().isAfter(clock.instant())) {
        return claims;
      }
    }
    throw new AssertionError("the rounds do not end");
  }

  /**
   * Gives a round a minute, so that the server does not take a crowded machine for a frozen one.
   */
  AdmissionRound newRounds() {
    return new AdmissionRound(new Database(source), new AfterCommit(), Duration.ofMinutes(1));
  }

  /** Returns the tasks that go to their queue now. */
  List<UUID> admit() {
    List<Claim> claims = claim();
    store.sent(claims.stream().map(Claim::lease).toList(), clock.instant());
    return claims.stream().map(claim -> claim.task().id()).toList();
  }

  List<UUID> start(List<UUID> ids) {
    store.apply(
        ids.stream().map(id -> reply(id, TaskStatus.STARTED, null, null)).toList(),
        clock.instant());
    return ids;
  }

  List<UUID> succeed(List<UUID> ids) {
    store.apply(
        ids.stream().map(id -> reply(id, TaskStatus.SUCCESS, "1", null)).toList(), clock.instant());
    return ids;
  }

  /** Fails for good, or with a retry after a time. */
  void fail(UUID id, @Nullable Duration retry, @Nullable TurnNote note) {
    store.apply(
        List.of(reply(id, TaskStatus.FAILURE, note == null ? null : note.json().toString(), retry)),
        clock.instant());
  }

  private TaskUpdate reply(
      UUID id, TaskStatus status, @Nullable String result, @Nullable Duration retry) {
    Instant now = clock.instant();
    return new TaskUpdate(
        id,
        0,
        status,
        result,
        status == TaskStatus.FAILURE ? new TaskError("E", "no", null) : null,
        "w",
        task(id).retries() + 1,
        now,
        now,
        new TaskUpdate.Extras(retry == null ? null : now.plus(retry), null, true));
  }

  StoredTask task(UUID id) {
    return store.find(id).orElseThrow();
  }

  NewRow retryOf(UUID id) {
    return Resubmission.row(
        StoreIds.next(clock.millis()), task(id), store.content(id).orElseThrow(), clock.instant());
  }

  void delete(UUID id) {
    Database database = new Database(source);
    database.write(() -> store.retention.remove(List.of(id)));
  }

  /** Runs work in an open transaction of another thread, and ends that after the other work. */
  void whileUncommitted(Consumer<Database> inside, boolean commits, Runnable meanwhile) {
    CompletableFuture<Void> written = new CompletableFuture<>();
    CompletableFuture<Void> ends = new CompletableFuture<>();
    Database database = new Database(source);
    CompletableFuture<Void> other =
        CompletableFuture.runAsync(
            () ->
                database.write(() -> {
                  inside.accept(database);
                  written.complete(null);
                  ends.orTimeout(30, TimeUnit.SECONDS).join();
                  if (!commits) {
                    throw new IllegalStateException("rolled back");
                  }
                }),
            work -> new Thread(work).start());
    CompletableFuture.anyOf(written, other).orTimeout(30, TimeUnit.SECONDS).join();
    meanwhile.run();
    ends.complete(null);
    assertThat(other.handle((done, failure) -> failure == null).join()).isEqualTo(commits);
  }

  long rows(String table) {
    return new StoreSql(source).single("select count(*) from " + table, Long.class);
  }
}
