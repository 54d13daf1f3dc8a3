package dev.warren.benchmark;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import java.sql.SQLException;
import java.time.Duration;

/** The callers of {@link DurableBenchmark} on DBOS's side, with DBOS itself. */
final class DbosLoad implements Load {
  /** What DBOS makes a proxy of. */
  public interface ThreeSteps {
    int run(int given);

    int plain(int given);
  }

  /** The same steps as {@link NothingWorker#threeSteps}. */
  public record Steps(DBOS dbos) implements ThreeSteps {
    @Override
    @Workflow
    public int run(int given) {
      return dbos.runStep(() -> given, "a")
          + dbos.runStep(() -> given, "b")
          + dbos.runStep(() -> given, "c");
    }

    @Override
    @Workflow
    public int plain(int given) {
      return given;
    }
  }

  private final ResultTable tables;
  private final DBOS dbos;
  private final ThreeSteps proxy;

  DbosLoad(Arguments arguments) throws SQLException {
    tables = new ResultTable("dbos", arguments, 40);
    dbos = new DBOS(DBOSConfig.defaults("benchmark").withDataSource(tables.database()));
    proxy = dbos.registerProxy(ThreeSteps.class, new Steps(dbos));
    dbos.launch();
  }

  @Override
  public RemoteClient.Round round(String way, int size, Duration time) throws Exception {
    long began = System.nanoTime();
    long[] nanos = Callers.run(size, time, () -> call(way.equals(DurableLoad.PLAIN)));
    return RemoteClient.Round.of(
        nanos.length, Latencies.of(nanos, (System.nanoTime() - began) / 1e9));
  }

  private long call(boolean isPlain) {
    long began = System.nanoTime();
    dbos.startWorkflow(() -> isPlain ? proxy.plain(1) : proxy.run(1)).getResult();
    return System.nanoTime() - began;
  }

  @Override
  public void close() {
    dbos.shutdown();
    tables.close();
  }
}
