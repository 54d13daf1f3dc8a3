package dev.warren.benchmark;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.StartWorkflowOptions;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Queue;
import dev.dbos.transact.workflow.Workflow;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * One caller of DBOS, through a queue that is polled each millisecond. DBOS would also poll for the
 * result. So a call ends here when its workflow runs, which spares DBOS the last commit.
 */
final class DbosQueueLoad implements Load {
  static final String KIND = "dbos-queue";

  private final Semaphore runs = new Semaphore(0);
  private final ResultTable tables;
  private final DBOS dbos;
  private final DbosKeys.Work work;

  /** A workflow that tells its caller. */
  public record Telling(Semaphore runs) implements DbosKeys.Work {
    @Override
    @Workflow
    public long run() {
      runs.release();
      return 1;
    }
  }

  DbosQueueLoad(Arguments arguments) throws SQLException {
    tables = new ResultTable("dbos", arguments, 10);
    dbos =
        new DBOS(
            DBOSConfig.defaults(KIND)
                .withDataSource(tables.database())
                .withDatabaseSchema("dbos_queue"));
    dbos.registerQueue(new Queue(KIND).withPollingInterval(Duration.ofMillis(1)));
    work = dbos.registerProxy(DbosKeys.Work.class, new Telling(runs));
    dbos.launch();
  }

  @Override
  public RemoteClient.Round round(String way, int size, Duration time) throws Exception {
    long began = System.nanoTime();
    long[] nanos = Callers.run(1, time, this::call);
    return RemoteClient.Round.of(
        nanos.length, Latencies.of(nanos, (System.nanoTime() - began) / 1e9));
  }

  private long call() throws InterruptedException {
    long began = System.nanoTime();
    dbos.startWorkflow(work::run, new StartWorkflowOptions().withQueue(KIND));
    if (!runs.tryAcquire(1, TimeUnit.MINUTES)) {
      throw new IllegalStateException("a workflow has not run within a minute");
    }
    return System.nanoTime() - began;
  }

  @Override
  public void close() {
    dbos.shutdown();
    tables.close();
  }
}
