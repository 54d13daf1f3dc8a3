package dev.warren.benchmark;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * The least that a stored task costs on copies of Warren's tables, with all their columns and
 * indexes, and with durable commits. It has no options, retries or recovery.
 *
 * <p>Without a broker, a task that finds a free slot is inserted as started, and any other is
 * claimed later. With one, each task is a persistent message, which is acknowledged after the
 * commit of its end. A {@link FloorWorker} replies instead, and its reply is acknowledged then.
 */
final class Floor implements StoredLoad.Jobs {
  static final int SLOTS = 32;
  static final String UNFINISHED = "select 1 from task where state in ('QUEUED', 'STARTED')";

  private static final JsonMapper JSON = JsonMapper.shared();

  private static final String INSERT =
      """
      , content as (insert into task_content select id, value, '{}' from r)
      insert into task (id, task, queue, state, max_retries, attempts, retries, submitted_at, publish_at, heard_at,
                        accepted, cancel_requested, life)
      select id, 'bench.timed', 'floor', case when eager then 'STARTED' else 'QUEUED' end, 0, 0, 0, now(),
             case when not eager then now() end, case when eager then now() end, true, false, 1 from r
      """;
  private static final String CLAIM =
      """
      update task t set state = 'STARTED', run_state = value, publish_at = null, heard_at = now(), started_at = now()
      from r where t.id = r.id and t.run_state is null
      """;
  private static final String STEP =
      """
      insert into task_step (task_id, name, step_number, kind, step_value, bytes, started_at, ended_at)
      select r.id, value, 1, 'STEP', '1', 1, now(), now() from r join task t on t.id = r.id and t.result is null for update of t
      """;
  private static final String END =
      """
      update task t set state = 'SUCCEEDED', attempts = 1, worker = 'floor', started_at = now(), finished_at = now(),
        result = value, result_bytes = length(value), publish_at = null, heard_at = null
      from r where t.id = r.id and t.result is null
      """;

  private final AtomicLong ids = new AtomicLong();
  private final AtomicInteger active = new AtomicInteger();
  private final ExecutorService slots = Executors.newFixedThreadPool(SLOTS);
  private final Map<UUID, CompletableFuture<String>> results = new ConcurrentHashMap<>();
  private final String queue;
  private final Writer inserts;
  private final Writer claims;
  private final Writer steps;
  private final Writer ends;
  private final @Nullable Channel out;
  private final @Nullable Inbox in;

  private volatile List<String> stepNames = List.of(); // written between rounds

  /** Where tasks run. */
  enum Mode {
    /** In this JVM, without a broker. */
    EMBEDDED,
    /** In this JVM, behind the broker. */
    BROKER,
    /** In a {@link FloorWorker}. */
    SEPARATE_WORKER
  }

  /** A row of a statement. The tag is that of the delivery which has brought it. */
  record Row(UUID id, String value, boolean eager, long tag) {
    static Row of(Delivery task) {
      return new Row(
          UUID.fromString(task.getProperties().getCorrelationId()),
          new String(task.getBody(), StandardCharsets.UTF_8),
          false,
          task.getEnvelope().getDeliveryTag());
    }
  }

  private interface AfterCommit {
    void accept(List<Row> rows) throws IOException;
  }

  Floor(Arguments arguments, DataSource database, Mode mode) throws Exception {
    queue = arguments.text("store", "");
    for (String table : List.of("task", "task_content", "task_step")) {
      new JdbcTemplate(database)
          .execute(
              "create table %1$s (like %2$s.%1$s including all)"
                  .formatted(table, arguments.text("like", "")));
    }
    inserts = new Writer(database, INSERT, this::dispatch);
    claims = new Writer(database, CLAIM, rows -> {});
    steps = new Writer(database, STEP, rows -> {});
    ends = new Writer(database, END, this::ended);
    if (mode == Mode.EMBEDDED) {
      out = null;
      in = null;
      return;
    }
    out = publisher(arguments, queue);
    if (mode == Mode.BROKER) {
      in = new Inbox(arguments, queue, slots);
      in.consume(task -> run(Row.of(task)));
    } else {
      in = new Inbox(arguments, FloorWorker.replyQueue(queue), slots);
      in.consume(reply -> {
        var _ =
            ends.addAll(FloorWorker.parse(reply.getBody(), reply.getEnvelope().getDeliveryTag()));
      });
    }
  }

  /** Declares a queue, and returns a channel with confirms on a new connection. */
  static Channel publisher(Arguments arguments, String queue) throws Exception {
    Channel channel = connect(arguments, queue);
    channel.confirmSelect();
    return channel;
  }

  private static Channel connect(Arguments arguments, String queue) throws Exception {
    ConnectionFactory factory = new ConnectionFactory();
    factory.setUri(arguments.broker());
    factory.setRequestedHeartbeat(0);
    Channel channel = factory.newConnection().createChannel();
    channel.queueDeclare(queue, true, false, false, Map.of());
    return channel;
  }

  @Override
  public void beginRound(Set<Way> way) {
    stepNames = way.contains(Way.STEPS) ? NothingWorker.STEPS : List.of();
  }

  @Override
  public Callable<long[]> submit(Set<Way> way) {
    return submit(way, WarrenCaller.ARGUMENT);
  }

  @Override
  public Callable<long[]> submit(Set<Way> way, String argument) {
    UUID id = new UUID(ids.incrementAndGet(), 1);
    CompletableFuture<String> result = new CompletableFuture<>();
    results.put(id, result);
    boolean eager = out == null && active.incrementAndGet() <= SLOTS;
    inserts.add(new Row(id, JSON.writeValueAsString(List.of(argument)), eager, 0)).join();
    return () -> JSON.readValue(result.get(1, TimeUnit.MINUTES), long[].class);
  }

  private void dispatch(List<Row> rows) throws IOException {
    for (Row row : rows) {
      if (out == null) {
        slots.execute(() -> run(row));
      } else {
        AMQP.BasicProperties persistent =
            new AMQP.BasicProperties.Builder()
                .deliveryMode(2)
                .correlationId(row.id.toString())
                .build();
        out.basicPublish("", queue, true, persistent, row.value.getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  private void run(Row task) {
    if (!task.eager && (in == null || !stepNames.isEmpty())) {
      claims.add(new Row(task.id, "{}", false, 0)).join();
    }
    Row end =
        execute(
            task,
            () -> stepNames.forEach(name -> steps.add(new Row(task.id, name, false, 0)).join()));
    if (out == null) {
      active.decrementAndGet();
    }
    var _ = ends.add(end);
  }

  /** Parses a task's arguments, runs its body, and returns the row of its result. */
  static Row execute(Row task, Runnable body) {
    JSON.readValue(task.value, String[].class);
    long began = NothingWorker.nanosSince1970();
    body.run();
    String result = JSON.writeValueAsString(new long[] {began, NothingWorker.nanosSince1970()});
    return new Row(task.id, result, false, task.tag);
  }

  private void ended(List<Row> rows) throws IOException {
    rows.forEach(row -> Objects.requireNonNull(results.remove(row.id)).complete(row.value));
    if (in != null) {
      in.acknowledge(rows);
    }
  }

  @Override
  public String unfinished() {
    return UNFINISHED;
  }

  @Override
  public void close() {
    slots.shutdownNow();
  }

  /** Consumes a queue, and acknowledges many deliveries with one frame. */
  static final class Inbox {
    private final Channel channel;
    private final String queue;
    private final Executor handlers;

    // One thread at a time acknowledges, and only it uses these two.
    private final Set<Long> endedTags = new HashSet<>();
    private long acknowledged;

    Inbox(Arguments arguments, String queue, Executor handlers) throws Exception {
      this.channel = connect(arguments, queue);
      this.queue = queue;
      this.handlers = handlers;
    }

    void consume(Consumer<Delivery> handler) throws IOException {
      channel.basicQos(1000);
      channel.basicConsume(
          queue, (_, message) -> handlers.execute(() -> handler.accept(message)), _ -> {});
    }

    /** Acknowledges the deliveries of these rows, as far as no earlier one is open. */
    void acknowledge(List<Row> rows) throws IOException {
      rows.forEach(row -> endedTags.add(row.tag));
      long before = acknowledged;
      while (endedTags.remove(acknowledged + 1)) {
        acknowledged++;
      }
      if (acknowledged > before) {
        channel.basicAck(acknowledged, true);
      }
    }
  }

  /**
   * Commits all rows that wait with one statement. One thread writes at a time: that of a lone row,
   * and then a helper, for the rows that arrive meanwhile.
   */
  private static final class Writer {
    private final PreparedStatement statement;
    private final AfterCommit after;
    private final ExecutorService helper = Executors.newSingleThreadExecutor();

    // Guarded by this.
    private List<Row> waiting = new ArrayList<>();
    private CompletableFuture<Boolean> nextCommit = new CompletableFuture<>();
    private boolean isBusy;

    Writer(DataSource database, String sql, AfterCommit after) throws SQLException {
      Connection connection = database.getConnection();
      try (Statement settings = connection.createStatement()) {
        settings.execute(
            "set plan_cache_mode = force_generic_plan; set enable_seqscan = off; set enable_hashjoin = off; set enable_mergejoin = off");
      }
      this.statement =
          connection.prepareStatement(
              "with r as (select * from unnest(?::uuid[], ?::text[], ?::boolean[]) r(id, value, eager)) "
                  + sql);
      this.after = after;
    }

    CompletableFuture<Boolean> add(Row row) {
      return addAll(List.of(row));
    }

    /** Adds rows to one commit. */
    CompletableFuture<Boolean> addAll(List<Row> rows) {
      CompletableFuture<Boolean> commit;
      synchronized (this) {
        waiting.addAll(rows);
        commit = nextCommit;
        if (isBusy) {
          return commit;
        }
        isBusy = true;
      }
      write();
      return commit;
    }

    private void write() {
      List<Row> rows;
      CompletableFuture<Boolean> commit;
      synchronized (this) {
        rows = waiting;
        commit = nextCommit;
        waiting = new ArrayList<>();
        nextCommit = new CompletableFuture<>();
      }
      try {
        statement.setObject(1, rows.stream().map(row -> row.id.toString()).toArray(String[]::new));
        statement.setObject(2, rows.stream().map(Row::value).toArray(String[]::new));
        statement.setObject(3, rows.stream().map(Row::eager).toArray(Boolean[]::new));
        if (statement.executeUpdate() != rows.size()) {
          throw new SQLException("not all rows were written");
        }
        after.accept(rows);
      } catch (SQLException | IOException e) {
        e.printStackTrace();
        Runtime.getRuntime().halt(1);
      }
      commit.complete(true);
      synchronized (this) {
        isBusy = !waiting.isEmpty();
        if (isBusy) {
          helper.execute(this::write);
        }
      }
    }
  }
}
