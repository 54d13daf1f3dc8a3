package dev.warren.engine.embed;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.engine.TaskProperties;
import dev.warren.engine.bulk.BulkLoop;
import dev.warren.engine.claim.ClaimLoop;
import dev.warren.engine.db.Database;
import dev.warren.engine.db.SqlValues;
import dev.warren.engine.dispatch.EngineLease;
import dev.warren.engine.dispatch.OutboxRelay;
import dev.warren.engine.dispatch.PublishedMarker;
import dev.warren.engine.durable.RepairLoop;
import dev.warren.engine.flow.Admission;
import dev.warren.engine.flow.Limits;
import dev.warren.engine.intake.ReplyForwarder;
import dev.warren.engine.intake.RequestThreads;
import dev.warren.engine.problem.ProblemList;
import dev.warren.engine.queue.PausedQueues;
import dev.warren.engine.queue.QueueDiscovery;
import dev.warren.engine.queue.QueuePauses;
import dev.warren.engine.retention.Housekeeping;
import dev.warren.engine.schedule.ScheduleLoop;
import dev.warren.engine.schedule.WorkerDeclarations;
import dev.warren.engine.schema.ScratchDatabase;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.engine.task.TaskReads;
import dev.warren.engine.worker.WorkerRegistry;
import dev.warren.transport.Transport;
import dev.warren.wire.Precondition;
import dev.warren.wire.WireFormat;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The engine of a test: on a store in memory, and with its transport's clock. It is the engine of
 * an application without RabbitMQ, but its loops take a turn only when they are asked to. One
 * thread at a time may ask; all methods block for the database.
 */
public final class SteppedEngine implements AutoCloseable {

  private static final String NEXT_TASK =
      "select publish_at from task where publish_at > :now order by publish_at limit 1";
  private static final String NEXT_TICK =
      "select next_at from schedule where next_at > :now order by next_at limit 1";
  private static final String HAS_TURNS =
      "select exists (select 1 from turn) or exists (select 1 from turn_request)";

  // H2 parses the locking statements of the loops at each use, and these only once.
  private static final String HAS_SCHEDULES = "select 1 from schedule limit 1";
  private static final String HAS_RECIPIENTS = "select 1 from task_recipient limit 1";
  private static final String HAS_DUE_PLANS = "select 1 from task where due_rank = -1 limit 1";
  private static final String HAS_DUE_TASKS = "select 1 from task where publish_at <= ? limit 1";

  private final HikariDataSource pool;
  private final GenericApplicationContext context;
  private final Clock clock;
  private final Database database;
  private final OutboxRelay relay;
  private final PublishedMarker marker;
  private final Admission admission;
  private final ScheduleLoop schedules;
  private final ReplyForwarder forwarder;
  private final RequestThreads requests;
  private final boolean prunes;

  private SteppedEngine(HikariDataSource pool, GenericApplicationContext context, Clock clock) {
    this.pool = pool;
    this.context = context;
    this.clock = clock;
    this.database = bean(Database.class);
    this.relay = bean(OutboxRelay.class);
    this.marker = bean(PublishedMarker.class);
    this.admission = bean(Admission.class);
    this.schedules = bean(ScheduleLoop.class);
    this.forwarder = bean(ReplyForwarder.class);
    this.requests = bean(RequestThreads.class);
    this.prunes =
        context.getEnvironment().containsProperty("warren.producer.retention")
            || !bean(TaskProperties.class).taskRetention().isEmpty();
  }

  /** Starts an engine with an empty store. It keeps finished tasks unless a retention is set. */
  public static SteppedEngine start(
      Transport broker, WireFormat wire, ConfigurableEnvironment environment) {
    HikariDataSource pool = ScratchDatabase.open();
    try {
      GenericApplicationContext context = new GenericApplicationContext();
      context.setClassLoader(SteppedEngine.class.getClassLoader());
      context.setEnvironment(environment);
      PrivateContext.scan(context, "dev.warren.engine");
      PrivateContext.supply(context, broker, wire, new SimpleMeterRegistry(), pool);
      context.registerBean("clock", Clock.class, broker::clock, bean -> bean.setPrimary(true));
      context.refresh();
      SteppedEngine engine = new SteppedEngine(pool, context, broker.clock());
      engine.stopLoops();

      return engine;
    } catch (RuntimeException | Error e) {
      ScratchDatabase.drop(pool);
      throw e;
    }
  }

  private void stopLoops() {
    relay.stopLoop();
    bean(EngineLease.class).keepForGood();
    bean(ClaimLoop.class).stopLoop();
    bean(BulkLoop.class).liftHighestRate();
    admission.close();
    schedules.close();
    forwarder.close();
    marker.close();
    bean(WorkerDeclarations.class).close();
    bean(QueueDiscovery.class).close();
    bean(Housekeeping.class).close();
    bean(RepairLoop.class).close();
    bean(ProblemList.class).close();
  }

  /** One of the engine's services. Thread-safe. */
  public <T> T bean(Class<T> type) {
    return context.getBean(type);
  }

  /** Whether a request is open, or a workflow advances. Never blocks. */
  public boolean isBusy() {
    return requests.isBusy() || relay.isPublishing();
  }

  /**
   * Gives each loop a turn.
   *
   * @param window how many tasks that take turns may wait in a queue
   * @return whether another step may find more to do
   */
  public boolean step(int window) throws InterruptedException {
    marker.flush();
    if (exists(HAS_SCHEDULES)) {
      schedules.fireDue();
    }
    boolean hasAdmitted = admission.step(window);
    boolean hasPublished = exists(HAS_DUE_PLANS) && relay.step();
    return (exists(HAS_RECIPIENTS) && forwarder.step()) || hasAdmitted || hasPublished;
  }

  private boolean exists(String query, Object... parameters) {
    return database.read(() -> database.exists(query, parameters));
  }

  /** Claims due tasks for the room that the workers have. */
  public void claim() {
    if (exists(HAS_DUE_TASKS, SqlValues.time(clock.instant()))) {
      bean(ClaimLoop.class).step();
    }
  }

  /** Lets the next step admit again what a limit has held back. */
  public void retry() {
    admission.wake(false);
  }

  /** The next time at which a step has work, unless tasks change before. */
  public Optional<Instant> nextDue() {
    return database.read(() ->
        Stream.of(
                time(NEXT_TASK),
                time(NEXT_TICK).filter(tick -> schedules.isEnabled()),
                Optional.of(admission.next())
                    .filter(next -> next.isAfter(clock.instant()))
                    .filter(next -> database.sql(HAS_TURNS).query(Boolean.class).single()))
            .flatMap(Optional::stream)
            .min(Comparator.naturalOrder()));
  }

  private Optional<Instant> time(String query) {
    return database
        .sql(query)
        .param("now", SqlValues.time(clock.instant()))
        .query(OffsetDateTime.class)
        .optional()
        .map(OffsetDateTime::toInstant);
  }

  /** Counts the unfinished tasks, and deletes those that are older than a retention that is set. */
  public void keepHouse() {
    TaskCapacity capacity = bean(TaskCapacity.class);
    capacity.added((int) (bean(TaskReads.class).countUnfinished() - capacity.unfinished()));
    if (prunes) {
      bean(Housekeeping.class).pruneNow();
    }
  }

  /** Whether a worker's heartbeat has arrived. Never blocks. */
  public boolean knows(String worker) {
    return bean(WorkerRegistry.class).find(worker).isPresent();
  }

  /** Takes over what settings and the code of workers declare. Returns false if one is silent. */
  public boolean readDeclarations() {
    bean(Limits.class).readAgain();
    return bean(WorkerDeclarations.class).declareNow();
  }

  /** Empties the store. */
  public void clear() {
    bean(PausedQueues.class)
        .names()
        .forEach(
            queue -> bean(QueuePauses.class).resume(queue, "the end of a test", Precondition.NONE));
    marker.flush();
    ScratchDatabase.clear(pool);
    bean(ClaimLoop.class).clear();
    keepHouse();
    admission.wake(false);
  }

  /** Forgets the workers, and the queues that it has learned from them. */
  public void forgetWorkers() {
    bean(WorkerRegistry.class).clear();
    bean(Transport.class).knownQueues().learned().clear();
  }

  @Override
  public void close() {
    context.close();
    ScratchDatabase.drop(pool);
  }
}
