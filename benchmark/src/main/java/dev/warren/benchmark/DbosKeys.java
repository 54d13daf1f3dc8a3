package dev.warren.benchmark;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.StartWorkflowOptions;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Queue;
import dev.dbos.transact.workflow.Workflow;
import dev.warren.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** DBOS with a partitioned queue that runs one workflow of each key at a time, in one JVM. */
final class DbosKeys implements AutoCloseable {

  static final int KEYS = 100;
  static final int TASKS = 2000;

  private static final String QUEUE = "keys";
  private static final int CALLERS = 8;

  private final DBOS dbos;
  private final Work work;
  private final JdbcTemplate jdbc;

  /** A workflow without steps. */
  public interface Work {
    long run();
  }

  /** Returns when it ran. */
  public static class Now implements Work {
    @Override
    @Workflow
    public long run() {
      return NothingWorker.nanosSince1970();
    }
  }

  DbosKeys(DataSource database) {
    jdbc = new JdbcTemplate(database);
    dbos =
        new DBOS(
            DBOSConfig.defaults("keys").withDataSource(database).withDatabaseSchema("dbos_keys"));
    dbos.registerQueue(
        new Queue(QUEUE)
            .withPartitioningEnabled(true)
            .withConcurrency(1)
            .withPollingInterval(Duration.ofMillis(10)));
    work = dbos.registerProxy(Work.class, new Now());
    dbos.launch();
  }

  double tasksPerSecond() throws InterruptedException {
    long began = System.nanoTime();
    ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
    List<CompletableFuture<?>> calls = new ArrayList<>();
    for (int i = 0; i < TASKS; i++) {
      StartWorkflowOptions options =
          new StartWorkflowOptions().withQueue(QUEUE).withQueuePartitionKey("k" + i % KEYS);
      calls.add(CompletableFuture.runAsync(() -> dbos.startWorkflow(work::run, options), callers));
    }
    calls.forEach(CompletableFuture::join);
    callers.shutdown();
    Deadline patience = Deadline.in(Duration.ofMinutes(10));
    while (!patience.hasPassed()
        && !jdbc.queryForList(
                "select 1 from dbos_keys.workflow_status where status in ('ENQUEUED', 'PENDING') limit 1")
            .isEmpty()) {
      Thread.sleep(100);
    }
    return TASKS * 1e9 / (System.nanoTime() - began);
  }

  @Override
  public void close() {
    dbos.close();
  }
}
